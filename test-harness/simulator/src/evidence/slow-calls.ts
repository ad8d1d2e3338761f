import type { NodeId } from '@lockstep/api';
import type { Sentence } from '@lockstep/sentences';
import type { Lead } from './leads.ts';
import { formatMs } from '../text/index.ts';
import type { Exchange } from './call-history.ts';
import type { Finding } from './disk-history.ts';
import { groupBy } from './footprint.ts';
import { listNodes } from './list-nodes.ts';
import type { Records } from './records.ts';
import { say } from './words.ts';

/** How far back from a failure we look for late replies, in ms. */
const RECENT_MS = 5_000;

/** How many replies in a row must be late. A network that delays only some messages rarely delays this many. */
const MIN_LATE = 5;

/** How many rounds of calls a sentence lists, at the start of a request and at its end. */
const ROUNDS = { first: 4, last: 2 };

/** Detects a timeout that is shorter than the round trip, so that a caller never sees the replies. */
export function describeLateReplies({ calls: { exchanges } }: Records, nowMs: number): Finding | undefined {
  const recent = exchanges.filter(({ returnedMs = -Infinity }) => returnedMs >= nowMs - RECENT_MS);
  for (const link of groupBy(recent, ({ from, to, method }) => `${from} ${to} ${method}`)) {
    const last = link.at(-1);
    if (last === undefined || link.length < MIN_LATE || !link.every(isLate)) continue;
    const { from, to, method, sentMs, returnedMs = 0, deadlineMs = 0 } = last;
    const times = { timeout: formatMs(deadlineMs - sentMs), latency: formatMs(returnedMs - sentMs) };
    return { sentence: say('late replies', { from, to, method, count: link.length, ...times }), events: [] };
  }
  return undefined;
}

function isLate({ returnedMs = 0, deadlineMs = Infinity }: Exchange): boolean {
  return returnedMs > deadlineMs;
}

/** Lists the calls that a server made for a client's request, and the servers that it never asked. */
export function describeRequestCalls(
  { calls: { exchanges }, boots }: Records,
  { key, sinceMs }: Lead & { readonly kind: 'request' },
  node: NodeId,
): Finding | undefined {
  const names = [JSON.stringify(key), `{${key}: `, ` ${key}: `];
  const own = exchanges.filter(
    ({ from, sentMs, request }) =>
      from === node && sentMs >= sinceMs && names.some((name) => request.includes(name)),
  );
  const rounds = groupBy(own, (one) => `${formatMs(one.sentMs)} ${one.method} ${outcomeOf(one)}`).flatMap(
    describeRound,
  );
  if (rounds.length === 0) return undefined;
  const omitted = rounds.length - ROUNDS.first - ROUNDS.last;
  if (omitted > 1) rounds.splice(ROUNDS.first, omitted, say('more rounds', { count: omitted }));
  const nodes = listNodes(boots.map((boot) => boot.node)).filter(
    (other) => other !== node && !own.some(({ to }) => to === other),
  );
  const parts = [
    say('calls for a key', { node, parts: rounds }),
    ...(nodes.length === 0 ? [] : [say('never asked', { nodes })]),
  ];
  return { sentence: say('sentences', { parts }), events: [] };
}

function outcomeOf(exchange: Exchange): 'round lost' | 'round unanswered' | 'round late' | 'round answered' {
  if (exchange.arrivalsMs.length === 0) return 'round lost';
  if (exchange.returnedMs === undefined) return 'round unanswered';
  return isLate(exchange) ? 'round late' : 'round answered';
}

function describeRound(calls: readonly Exchange[]): Sentence[] {
  const to = listNodes(calls.map((one) => one.to));
  return calls
    .slice(0, 1)
    .map((one) => say(outcomeOf(one), { at: formatMs(one.sentMs), method: one.method, to }));
}
