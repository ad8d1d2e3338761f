import type { NodeId } from '@lockstep/api';
import type { Sentence } from '@lockstep/sentences';
import { formatMs } from '../../text/index.ts';
import type { Exchange } from '../call-history.ts';
import { say } from '../words.ts';

/** A shorter gap between two requests doesn't count as an outage. */
const MIN_OUTAGE_MS = 1_000;

/** Tests often cut servers off for a few seconds, so only a longer outage is worth reporting on its own. */
const LONG_OUTAGE_MS = 10_000;

/** We need at least this many calls before we report a pattern. */
const MIN_CALLS = 3;

/** Matches a list with items, binary data, or a truncated part that could hide either. */
const PAYLOAD = /\[(?!\])| bytes|…/;

/**
 * Describes the last outage of a node that has been behind since `sinceMs`. An outage that ended long before
 * `sinceMs` counts only if the node has received no data since the outage.
 */
export function describeOutage(
  exchanges: readonly Exchange[],
  { node, sinceMs }: { readonly node: NodeId; readonly sinceMs: number },
): Sentence | undefined {
  const sent = exchanges.filter(({ to }) => to === node);
  const timeOf = ({ arrivalsMs: [atMs = 0] }: Exchange): number => atMs;
  const arrived = sent
    .filter(({ arrivalsMs }) => arrivalsMs.length > 0)
    .sort((a, b) => timeOf(a) - timeOf(b));
  const times = arrived.map(timeOf);
  const end = times.findLastIndex((atMs, i) => atMs - (times[i - 1] ?? atMs) >= MIN_OUTAGE_MS);
  const [fromMs, toMs] = [times[end - 1], times[end]];
  if (fromMs === undefined || toMs === undefined) return undefined;
  const lost = sent.filter((one) => one.arrivalsMs.length === 0 && one.sentMs > fromMs && one.sentMs < toMs);
  if (lost.length < MIN_CALLS) return undefined;
  const span = { length: formatMs(toMs - fromMs), from: formatMs(fromMs), to: formatMs(toMs) };
  const outage = say('unreachable', { node, ...span });
  const later = arrived.slice(end);
  const field = emptyFieldOf(later);
  if (field === undefined)
    return toMs < sinceMs - MIN_OUTAGE_MS || toMs - fromMs < LONG_OUTAGE_MS ? undefined : outage;
  const from = [...new Set(later.map((one) => one.from))].sort();
  const empty = say('only empty requests', { node, from, count: later.length, field });
  return say('sentences', { parts: [outage, empty] });
}

/** If the requests carry no data apart from a list that is always empty, returns the name of that list. */
export function emptyFieldOf(calls: readonly Exchange[]): string | undefined {
  const [empty, field] = /(\w+): \[\]/.exec(calls[0]?.request ?? '') ?? [];
  if (empty === undefined || calls.length < MIN_CALLS) return undefined;
  return calls.every(({ request }) => request.includes(empty) && !PAYLOAD.test(request)) ? field : undefined;
}
