/*
 * Lists requests in the order in which their groups received them. In the order of sending, a move looks flawless even
 * if one of its requests arrives seconds later and undoes the next move.
 */
import { factsOf, methodOf, quote, quoteBriefly } from '@lockstep/test-harness/explain';
import type { Evidence, ReceivedFact, RepliedFact, SentFact, StoreRun } from '@lockstep/test-harness/explain';
import { formatMs } from '@lockstep/test-harness/suite';
import { groupOf } from '../src/names.ts';
import { configNumberOf, contentsOf, isRedirect } from './calls.ts';
import { say } from './words.ts';

/** A request that took longer than this to arrive counts as delayed. */
const DELAYED_MS = 100;

/** One delivery of a request. The network may deliver a request twice. */
export interface Arrival {
  readonly received: ReceivedFact;
  readonly reply: RepliedFact | undefined;
}

/** Returns the deliveries of some calls, without those that a follower turned away, and with one of equal retries. */
export function arrivalsOf(store: StoreRun, calls: readonly SentFact[], untilMs = Infinity): Arrival[] {
  const wanted = new Set(calls);
  const replies = new Map(store.replies.map((reply) => [reply.received, reply]));
  const arrivals = factsOf(store.run, 'received')
    .filter(({ call, atMs }) => wanted.has(call) && atMs <= untilMs)
    .map((received) => ({ received, reply: replies.get(received) }))
    .filter(({ reply }) => !isRedirect(reply?.value));

  const kept = new Set<Arrival>();
  const lastByGroup = new Map<number | undefined, Arrival>();
  for (const arrival of arrivals) {
    const previous = lastByGroup.get(receiverOf(arrival));
    if (previous !== undefined && kindOf(previous) === kindOf(arrival)) kept.delete(previous);
    lastByGroup.set(receiverOf(arrival), arrival);
    kept.add(arrival);
  }
  return [...kept];
}

/** Describes the last of one shard's arrivals. Late ones come first, because a full report drops its last rows. */
export function describeShardArrivals(arrivals: readonly Arrival[], count: number): Evidence[] {
  const listed = arrivals.slice(-count).map((arrival) => {
    const earlier = arrivals.slice(0, arrivals.indexOf(arrival));
    return { arrival, newer: earlier.findLast((other) => hasOvertaken(other, arrival)) };
  });
  const isLate = ({ arrival, newer }: (typeof listed)[number]): boolean =>
    newer !== undefined || isDelayed(arrival);
  return listed
    .toReversed()
    .toSorted((a, b) => Number(isLate(b)) - Number(isLate(a)))
    .map(({ arrival, newer }) => describeArrival(arrival, newer));
}

/** Describes a request and its reply, and the newer request that had reached the group first. */
export function describeArrival(arrival: Arrival, newer?: Arrival): Evidence {
  const { received, reply } = arrival;
  const { call, node } = received;
  const line = reply?.lines?.[0];
  const sentence = say('arrived', {
    node,
    from: call.node,
    request: `${methodOf(call)} ${quoteBriefly(call.value)}`,
    sent: isDelayed(arrival) ? say('sent at', { at: formatMs(call.atMs) }) : '',
    outcome: reply === undefined ? say('no reply', {}) : say('replied', { reply: quote(reply.value) }),
    place: line === undefined ? '' : ` (${line.name})`,
    late: newer === undefined ? '' : say('overtaken', { at: formatMs(newer.received.atMs) }),
  });
  return { at: received, sentence };
}

function receiverOf({ received }: Arrival): number | undefined {
  return groupOf(received.node);
}

function isDelayed({ received }: Arrival): boolean {
  return received.atMs - received.call.atMs > DELAYED_MS;
}

/** Any server of a group may send or receive a retry. */
function kindOf(arrival: Arrival): string {
  const { node, method, value } = arrival.received.call;
  return [
    groupOf(node) ?? node,
    method,
    isDelayed(arrival),
    contentsOf([value, arrival.reply?.value]),
  ].join();
}

/** Reports whether an earlier arrival at the same group was another request that is newer than this one. */
function hasOvertaken(earlier: Arrival, arrival: Arrival): boolean {
  if (receiverOf(earlier) !== receiverOf(arrival)) return false;
  const [first, second] = [earlier.received.call, arrival.received.call];
  const [firstNumber, secondNumber] = [configNumberOf(first), configNumberOf(second)];
  if (firstNumber > 0 && secondNumber > 0 && firstNumber !== secondNumber) return firstNumber > secondNumber;
  const isRetry = first.method === second.method && contentsOf(first.value) === contentsOf(second.value);
  return !isRetry && first.node === second.node && first.atMs > second.atMs;
}
