/* What happened on the channel between a primary and its backup. */
import type { NodeId } from '@lockstep/api';
import { describeCall, factsOf, leadOf, paragraph } from '@lockstep/test-harness/explain';
import type { FailedRun, Finding, Lead, Received, Returned, Sent } from '@lockstep/test-harness/explain';
import { formatMs } from '@lockstep/test-harness/suite';
import { say } from './words.ts';

/** Even a reliable network reorders messages by up to this many ms. */
const JITTER_MS = 1;

/** The time that a packet takes from a server to the switch, in ms. */
const REACTION_MS = 0.25;

/** `from` got an input at `sinceMs`, and `to` still doesn't have it. */
interface Gap extends Lead {
  readonly kind: 'gap';
  readonly from: NodeId;
  readonly to: NodeId;
  readonly sinceMs: number;
}

/** At `atMs`, a server gave up on a healthy peer, or released an output that it had made at `sinceMs`. */
interface Decision extends Lead {
  readonly kind: 'suspicion' | 'unacknowledged';
  readonly node: NodeId;
  readonly atMs: number;
  readonly sinceMs?: number;
}

/** Describes the first request after a missing input, if it never arrived or was overtaken. */
export function overtakenRequest(run: FailedRun): Finding[] {
  const gap = leadOf<Gap>(run, 'gap');
  const [first, ...later] = factsOf(run, 'sent').filter(
    ({ node, to, atMs }) => node === gap?.from && to === gap.to && atMs >= gap.sinceMs,
  );
  const arrivalOf = ({ received }: Sent): number => received?.atMs ?? Infinity;
  const next = first && later.find((call) => arrivalOf(call) < arrivalOf(first) - JITTER_MS);
  if (first === undefined) return [];
  if (next === undefined) return paragraph([first.received === undefined && describeCall(first)]);
  const times = { sent: formatMs(next.atMs), arrived: formatMs(arrivalOf(next)) };
  const order =
    first.received === undefined
      ? say('skipped', times)
      : say('overtaken', { ...times, at: formatMs(arrivalOf(first)) });
  return paragraph([describeCall(first), order, describeCall(next)], [next.received, first.received]);
}

/** Says how long a server had gone without a message when it gave up on its peer. */
export function silence(run: FailedRun): Finding[] {
  const lead = leadOf<Decision>(run, 'suspicion');
  const last = lead && lastMessage(run, lead);
  if (lead === undefined || last === undefined) return [];
  const pair = [last.call.node, last.call.to];
  const { length: count } = factsOf(run, 'sent').filter(
    ({ node, to, atMs }) => pair.includes(node) && pair.includes(to) && atMs > last.atMs && atMs <= lead.atMs,
  );
  const values = {
    node: lead.node,
    at: formatMs(lead.atMs),
    silence: formatMs(lead.atMs - last.atMs),
    count,
  };
  return paragraph([say('silence', values), describeCall(last.call)], [last, lead]);
}

/** Describes the reply that preceded an output, if its request is older than that output. */
export function oldReply(run: FailedRun): Finding[] {
  const lead = leadOf<Decision>(run, 'unacknowledged');
  const last = lead && lastMessage(run, lead);
  if (lead?.sinceMs === undefined || last?.kind !== 'returned') return [];
  if (last.atMs < Math.max(lead.sinceMs, lead.atMs - REACTION_MS) || last.call.atMs >= lead.sinceMs)
    return [];
  return paragraph([
    say('old reply', { node: lead.node, at: formatMs(last.atMs), since: formatMs(lead.sinceMs) }),
    describeCall(last.call),
  ]);
}

function lastMessage({ facts }: FailedRun, { node, atMs }: Decision): Received | Returned | undefined {
  return facts.findLast(
    (one): one is Received | Returned =>
      (one.kind === 'received' || one.kind === 'returned') && one.node === node && one.atMs <= atMs,
  );
}
