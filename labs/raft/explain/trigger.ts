import type { NodeId } from '@lockstep/api';
import {
  describeMessage,
  factsOf,
  messageAt,
  observationsOf,
  quote,
  restartOf,
} from '@lockstep/test-harness/explain';
import type { Evidence, Finding } from '@lockstep/test-harness/explain';
import type { LogRun } from '../src/leads.ts';
import { say } from './words.ts';

/** Shows the message that a server was handling when it broke a safety rule. */
export function trigger(run: LogRun): Finding[] {
  const { kind, property, node = '' } = run.violation;
  if (kind !== 'safety' || property === 'contract') return [];
  const bootMs = restartOf(run, node)?.atMs ?? 0;
  const events = observationsOf(run, 'restored').filter((one) => one.node === node && one.atMs >= bootMs);
  const evidence = [handling(run, node, run.endMs), describeSnapshot(run, node), unfinishedWrite(run)];
  return evidence.some(Boolean) || events.length > 0 ? [{ evidence, events: events.slice(-1) }] : [];
}

/** Describes the message that a server was handling at this instant, and its reply. */
export function handling(run: LogRun, node: NodeId, atMs: number): Evidence | undefined {
  const at = messageAt(run, node, atMs);
  if (at === undefined) return undefined;
  const reply = factsOf(run, 'replied').findLast(({ received }) => received === at);
  const sentence = describeMessage(at);
  return {
    at,
    sentence: reply ? say('with its reply', { handling: sentence, reply: quote(reply.value) }) : sentence,
  };
}

/** Shows the snapshot that ends just before the index of the violation. */
function describeSnapshot(run: LogRun, node: NodeId): Evidence | undefined {
  const index = run.violation.phrase?.values['index'];
  const at = [...observationsOf(run, 'compacted'), ...observationsOf(run, 'restored')].findLast(
    (one) => one.node === node && one.seen.index + 1 === index,
  );
  return at && { at, sentence: say(`snapshot/${at.seen.kind}`, { node, index: at.seen.index }) };
}

/** Shows the unfinished write of a server that the violation says was counted too early. */
function unfinishedWrite(run: LogRun): Evidence | undefined {
  const culprit = run.violation.phrase?.values['culprit'];
  const named: unknown[] =
    typeof culprit === 'object' && 'id' in culprit ? Object.values(culprit.values).flat() : [];
  const at = factsOf(run, 'wrote').findLast(
    ({ node, durableMs, lostMs }) => named.includes(node) && (durableMs ?? lostMs) === undefined,
  );
  const keys = at?.entries.slice(0, 3).map(([key]) => quote(key)) ?? [];
  return at && { at, sentence: say('still writing', { node: at.node, keys }) };
}
