/*
 * Goes back from something that never finished to the last message that handed it to someone. For example, a job never
 * ends because the reply that assigned its last task was lost.
 */
import type { NodeId } from '@lockstep/api';
import type { Evidence, FailedRun, Finding } from '../../suite/explainer.ts';
import type { Stall } from '../../suite/verdict.ts';
import { formatMs } from '../../text/index.ts';
import type { RepliedFact, SentFact } from '../../trace/record.ts';
import {
  describeCalls,
  describeKind,
  messageOutcomeOf,
  IN_FLIGHT_MS,
  kindsOfCalls,
  methodOf,
} from '../calls.ts';
import { factsOf, leadOf, listNodes, type Facts } from '../facts.ts';
import { quote, shapeOf } from '../values.ts';
import { say } from './words.ts';

/** How many calls, or kinds of calls, a report lists. */
const MAX_LISTED = 3;

/** Two replies count as equal if they agree in this many characters. */
const COMPARED_CHARACTERS = 400;

/** A kind of reply is routine if it still occurs after this fraction of the run. */
const ROUTINE_AFTER = 0.75;

/** Shows the last request or reply whose content passes a test, and what became of it and of its receiver. */
export function lastHandover(run: Facts, isAbout: (value: unknown) => boolean): Finding[] {
  const message = run.facts.findLast(
    (fact): fact is SentFact | RepliedFact =>
      (fact.kind === 'sent' || fact.kind === 'replied') && isAbout(fact.value),
  );
  if (message === undefined) return [];
  const call = message.kind === 'sent' ? message : message.call;
  const handover = { at: message, sentence: describeKind(run, [call]) };
  return [{ evidence: [handover, crashOfReceiver(run, message)] }];
}

/** A node that crashes after it got the work takes that work with it. */
function crashOfReceiver(run: Facts, message: SentFact | RepliedFact): Evidence | undefined {
  const arrival = message.kind === 'sent' ? message.received : message.call.returned;
  if (arrival === undefined) return undefined;
  const crash = factsOf(run, 'crash').find(({ node, atMs }) => node === arrival.node && atMs >= arrival.atMs);
  if (crash === undefined) return undefined;
  return { at: crash, sentence: say('crashed', { node: crash.node }) };
}

/** Shows the last lost replies whose content was never delivered later. It skips kinds that keep recurring. */
export function lostReplies(run: FailedRun<unknown>): Finding[] {
  const replies = factsOf(run, 'replied');
  const recentReplies = replies.filter(({ atMs }) => atMs > ROUTINE_AFTER * run.endMs);
  const routineKinds = new Set(recentReplies.map(kindOfReply));

  const sentLater = new Set<string>();
  const lost: RepliedFact[] = [];
  for (const reply of replies.toReversed()) {
    if (routineKinds.has(kindOfReply(reply))) continue;
    const content = quote(reply.value, COMPARED_CHARACTERS);
    if (sentLater.has(content)) continue;
    sentLater.add(content);
    // A reply without any number can't name a task.
    const mayNameTask = /\d/.test(content);
    if (mayNameTask && messageOutcomeOf(reply.call) !== 'answered') lost.push(reply);
  }

  if (lost.length === 0) return [];
  const describe = (reply: RepliedFact): Evidence => ({
    at: reply,
    sentence: describeKind(run, [reply.call]),
  });
  return [{ evidence: lost.slice(0, MAX_LISTED).map(describe) }];
}

function kindOfReply({ call, value }: RepliedFact): string {
  return `${methodOf(call)} ${shapeOf(value)}`;
}

/** Lists the most frequent kinds among some calls, without rare kinds and calls that may be in flight. */
export function outcomesOf(run: FailedRun<unknown>, calls: readonly SentFact[]): Evidence[] {
  const isSettled = ({ atMs, returned }: SentFact): boolean =>
    returned !== undefined || atMs < run.endMs - IN_FLIGHT_MS;
  const settled = calls.filter(isSettled);
  // A kind that makes up less than a tenth of the calls is probably the network's doing.
  const frequentKinds = kindsOfCalls(settled).filter((kind) => 10 * kind.length >= settled.length);
  return frequentKinds
    .slice(0, MAX_LISTED)
    .map((kind) => ({ at: kind.at(-1), sentence: describeKind(run, kind) }));
}

/** Shows the replies that the waiting nodes kept getting during a wait that timed out, or their last call. */
export function stalledCalls(run: FailedRun<unknown>): Finding[] {
  const stall = leadOf<Stall>(run, 'stall');
  // If a stall has no length, nothing was stuck.
  if (stall === undefined || stall.sinceMs === run.endMs) return [];
  const { sinceMs, waiting = [] } = stall;
  const calls = factsOf(run, 'sent').filter(({ node }) => waiting.length === 0 || waiting.includes(node));
  const lastCall = calls.at(-1);
  if (lastCall === undefined) return [];

  const halfwayMs = (sinceMs + run.endMs) / 2;
  if (lastCall.atMs < halfwayMs) return [describeSilence(run, waiting, lastCall)];

  // A kind of call that stopped early doesn't show why the wait went on.
  const lateCalls = calls.filter(({ atMs, returned }) => atMs >= halfwayMs && returned !== undefined);
  return kindsOfCalls(lateCalls)
    .slice(0, MAX_LISTED)
    .map((kind) => ({ evidence: [{ at: kind.at(-1), sentence: describeCalls(kind) }] }));
}

/** Says that the waiting nodes stopped sending, and how their last call ended. */
function describeSilence(run: FailedRun<unknown>, waiting: readonly NodeId[], lastCall: SentFact): Finding {
  const values = { nodes: listNodes(waiting), at: formatMs(lastCall.atMs) };
  const silence = say(waiting.length === 0 ? 'all silent' : 'silent', values);
  // A call that is still open is already in the list of waits.
  const hasEnded = lastCall.returned !== undefined || lastCall.deadlineMs <= run.endMs;
  const outcome = hasEnded && { at: lastCall, sentence: describeKind(run, [lastCall]) };
  return { evidence: [outcome, silence] };
}
