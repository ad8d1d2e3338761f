/* Goes back from something that never finished to the last message that handed it to someone. */
import type { Evidence, FailedRun, Finding } from '../../suite/explainer.ts';
import type { Stall } from '../../suite/verdict.ts';
import { formatMs } from '../../text/index.ts';
import type { Replied, Sent } from '../../trace/record.ts';
import { describeCalls, describeKind, fateOf, IN_FLIGHT_MS, kindsOfCalls, methodOf } from '../calls.ts';
import { factsOf, leadOf, listNodes, type Facts } from '../facts.ts';
import { quote, shapeOf } from '../values.ts';
import { say } from './words.ts';

/** How many calls, or kinds of calls, a report lists. */
const MAX_LISTED = 3;

/** Shows the last request or reply whose content passes a test, and what became of it and of its receiver. */
export function lastHandover(run: Facts, isAbout: (value: unknown) => boolean): Finding[] {
  const message = run.facts.findLast(
    (fact): fact is Sent | Replied =>
      (fact.kind === 'sent' || fact.kind === 'replied') && isAbout(fact.value),
  );
  if (message === undefined) return [];
  const call = message.kind === 'sent' ? message : message.call;
  const arrival = message.kind === 'sent' ? call.received : call.returned;
  const crash = factsOf(run, 'crash').find(
    ({ node, atMs }) => node === arrival?.node && atMs >= arrival.atMs,
  );
  const crashed = crash && { at: crash, sentence: say('crashed', { node: crash.node }) };
  return [{ evidence: [{ at: message, sentence: describeKind(run, [call]) }, crashed] }];
}

/** Shows the last lost replies whose content was never delivered later. It skips kinds that keep recurring. */
export function lostReplies(run: FailedRun<unknown>): Finding[] {
  const replies = factsOf(run, 'replied');
  const kindOf = ({ call, value }: Replied): string => `${methodOf(call)} ${shapeOf(value)}`;
  const routine = new Set(replies.filter(({ atMs }) => atMs > 0.75 * run.endMs).map(kindOf));
  const delivered = new Set<string>();
  const lost = replies.toReversed().filter((reply) => {
    if (routine.has(kindOf(reply))) return false;
    const content = quote(reply.value, 400);
    const isNew = !delivered.has(content);
    delivered.add(content);
    // A reply without any number can't name a task.
    return isNew && fateOf(reply.call) !== 'answered' && /\d/.test(content);
  });
  const evidence = lost.slice(0, MAX_LISTED).map((at) => ({ at, sentence: describeKind(run, [at.call]) }));
  return evidence.length === 0 ? [] : [{ evidence }];
}

/** Lists the most frequent kinds among some calls, without rare kinds and calls that may be in flight. */
export function outcomesOf(run: FailedRun<unknown>, calls: readonly Sent[]): Evidence[] {
  const settled = calls.filter(
    ({ atMs, returned }) => returned !== undefined || atMs < run.endMs - IN_FLIGHT_MS,
  );
  return kindsOfCalls(settled)
    .filter(({ length }) => 10 * length >= settled.length)
    .slice(0, MAX_LISTED)
    .map((same) => ({ at: same.at(-1), sentence: describeKind(run, same) }));
}

/** Shows the replies that the waiting nodes kept getting during a wait that timed out, or their last call. */
export function stalledCalls(run: FailedRun<unknown>): Finding[] {
  const stall = leadOf<Stall>(run, 'stall');
  if (stall === undefined) return [];
  const { sinceMs, waiting = [] } = stall;
  const own = factsOf(run, 'sent').filter(({ node }) => waiting.length === 0 || waiting.includes(node));
  const halfwayMs = (sinceMs + run.endMs) / 2;
  const last = own.at(-1);
  if (last === undefined) return [];
  if (last.atMs < halfwayMs) {
    const values = { nodes: listNodes(waiting), at: formatMs(last.atMs) };
    const silence = say(waiting.length === 0 ? 'all silent' : 'silent', values);
    // The list of waits has the calls that are still open.
    const isOver = last.returned !== undefined || last.deadlineMs <= run.endMs;
    return [{ evidence: [isOver && { at: last, sentence: describeKind(run, [last]) }, silence] }];
  }
  // A kind of call that stopped early doesn't show why the wait went on.
  const kinds = kindsOfCalls(own.filter(({ atMs, returned }) => atMs >= halfwayMs && returned !== undefined));
  return kinds
    .slice(0, MAX_LISTED)
    .map((same) => ({ evidence: [{ at: same.at(-1), sentence: describeCalls(same) }] }));
}
