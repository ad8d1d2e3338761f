/*
 * Finds a task that was never finished. The usual case: the test kills a worker in the middle of a map, and the
 * coordinator never gives that task to another worker (MapReduce §3.3).
 */
import { factsOf, quote, quoteBriefly } from '@lockstep/test-harness/explain';
import type { Evidence, Finding, SentFact } from '@lockstep/test-harness/explain';
import { quoted } from '../steps.ts';
import { say } from '../words.ts';
import { callBefore, callRow, actionRow, actionsOf, halfwayMs, lastCallBefore } from './actions.ts';
import { isFailure, isFault, isMapOrReduce, isSameWork, type ObservedAction, type Run } from './actions.ts';

/** Two replies count as equal if they begin with this many equal characters. */
const REPLY_LENGTH = 400;

/** A request for a task, and what the worker's machine did until its next request. */
interface Assignment {
  readonly call: SentFact;
  readonly reply: string;
  readonly deeds: readonly ObservedAction[];
  /** Its first call of Map or Reduce. */
  readonly work: ObservedAction | undefined;
  /** The worker is still running, and has never asked for another task. */
  readonly isKept: boolean;
}

/** Finds a fault that ended the last attempt at a task. */
export function abandonedTask(run: Run): Finding | undefined {
  const deeds = actionsOf(run);
  // A worker that fails by itself may have had the task.
  if (deeds.some(isFailure)) return undefined;
  for (const fault of deeds.filter(isFault)) {
    const task = deeds[fault.seen.task];
    if (task === undefined || !endedLastAttempt(deeds, fault, task)) continue;
    const { step: name, subject = '' } = task.seen;
    return {
      summary: say('never redone', { node: fault.node, name, argument: quoted(subject) }),
      evidence: [callBefore(run, task), actionRow(task), actionRow(fault)],
      wrong: { title: 'task never redone', at: fault, blame: false },
    };
  }
  return undefined;
}

/** `task` is the last call of Map or Reduce that the worker made before the fault. */
function endedLastAttempt(
  deeds: readonly ObservedAction[],
  fault: ObservedAction,
  task: ObservedAction,
): boolean {
  // Before an RPC, and once it opens another file, a worker may be past the task.
  const nextStep = fault.seen.subject;
  if (nextStep === 'open' || nextStep === 'call') return false;
  const attempts = deeds.filter((deed) => isSameWork(deed, task));
  if (attempts.at(-1) !== task) return false;

  const workerDeeds = deeds.filter(({ seen }) => seen.pid === fault.seen.pid);
  // A late worker's task was someone else's by then.
  const wasResumed = workerDeeds.some(({ seen }) => seen.step === 'resume');
  if (wasResumed && attempts.length > 1) return false;
  const afterTask = workerDeeds.filter(({ atMs }) => atMs > task.atMs);
  const wentOn = afterTask.some(({ seen }) => seen.step === 'open' || seen.step === 'resume');
  return !wentOn;
}

/** Finds the last task that a worker kept, that a crash ended for good, or that keeps being assigned. */
export function stuckTask(run: Run): Finding[] {
  const assignments = assignmentsOf(run);
  for (const assignment of lastOfEachTask(assignments)) {
    const attempts = assignments.filter((other) => isSameTask(other, assignment));
    const isLastAttempt = attempts.at(-1) === assignment;
    if (isLastAttempt && isUnfinished(run, assignment, attempts))
      return [describeStuckTask(assignment, attempts)];
  }
  return [];
}

/** Returns the answered requests for tasks, oldest first. */
function assignmentsOf(run: Run): Assignment[] {
  const deeds = actionsOf(run);
  const byMachine = Map.groupBy(taskRequests(run), ({ node }) => node);
  const assignments = [...byMachine].flatMap(([machine, requests]) => {
    const machineDeeds = deeds.filter(({ node }) => node === machine);
    return splitByRequest(machineDeeds, requests);
  });
  const answered = assignments.filter(({ call }) => call.reply !== undefined);
  return answered.sort((a, b) => a.call.atMs - b.call.atMs);
}

/** Methods can have any name. Unlike a ping or a report, a request for a task gets many different replies. */
function taskRequests(run: Run): SentFact[] {
  const countReplies = (calls: readonly SentFact[]): number => new Set(calls.map(replyOf)).size;
  const byMethod = Map.groupBy(factsOf(run, 'sent'), ({ method }) => method);
  const [requests = []] = [...byMethod.values()].sort((a, b) => countReplies(b) - countReplies(a));
  return requests;
}

function replyOf({ reply }: SentFact): string {
  return quote(reply?.value, REPLY_LENGTH);
}

/** Gives each of one machine's requests the deeds between it and the next. Returns the newest first. */
function splitByRequest(
  machineDeeds: readonly ObservedAction[],
  requests: readonly SentFact[],
): Assignment[] {
  const remaining = [...machineDeeds];
  return requests.toReversed().map((call) => {
    const lastBefore = remaining.findLastIndex(({ atMs }) => atMs <= call.atMs);
    const deeds = remaining.splice(lastBefore + 1);
    const hasEnded = deeds.some(({ seen }) => seen.step === 'exit' || seen.step === 'crash');
    const isKept = call === requests.at(-1) && !hasEnded;
    return { call, reply: replyOf(call), deeds, work: deeds.find(isMapOrReduce), isKept };
  });
}

/** Returns the last assignment for each reply that names a task, newest first. */
function lastOfEachTask(assignments: readonly Assignment[]): Assignment[] {
  const lasts: Assignment[] = [];
  for (const sameReply of Map.groupBy(assignments, ({ reply }) => reply).values()) {
    // A worker with several goroutines may also work after a reply that tells it to wait, but rarely after the first.
    const actedOnFirst = sameReply[0]?.deeds.length !== 0;
    const isTask = actedOnFirst && sameReply.some(({ work }) => work !== undefined);
    if (isTask) lasts.push(...sameReply.slice(-1));
  }
  return lasts.sort((a, b) => b.call.atMs - a.call.atMs);
}

/** A reply may have an attempt's number, so equal work also means the same task. */
function isSameTask(other: Assignment, { reply, work }: Assignment): boolean {
  if (other.reply === reply) return true;
  return work !== undefined && other.deeds.some((deed) => isSameWork(deed, work));
}

function isUnfinished(run: Run, last: Assignment, attempts: readonly Assignment[]): boolean {
  if (last.isKept || last.work === undefined || wasCutShort(run, last)) return true;
  // If a task is still being assigned again this late, the coordinator never counts it as done.
  return attempts.length > 1 && last.call.atMs > halfwayMs(run);
}

function wasCutShort(run: Run, { call, deeds }: Assignment): boolean {
  const crash = deeds.find(({ seen }) => seen.step === 'crash');
  if (crash === undefined) return false;
  // An RPC after the last file operation may have reported the task as done.
  const lastOperation = deeds.findLast(({ seen }) => seen.path !== undefined) ?? call;
  const lastCallMs = lastCallBefore(run, crash)?.atMs ?? 0;
  return lastCallMs < lastOperation.atMs;
}

function describeStuckTask(last: Assignment, attempts: readonly Assignment[]): Finding {
  const { node, reply } = last.call;
  const values = { node, task: quoteBriefly(reply?.value), count: attempts.length };
  const summary = say(attempts.length > 1 ? 'task repeated' : 'task kept', values);
  // If the last attempt never got to Map or Reduce, an earlier one shows what the task was.
  const lastWithWork = attempts.findLast(({ work }) => work !== undefined) ?? last;
  const shown = lastWithWork === last ? [last] : [lastWithWork, last];
  return { summary, evidence: shown.flatMap(describeAssignment) };
}

function describeAssignment({ call, deeds }: Assignment): Evidence[] {
  return [callRow(call), ...deeds.slice(-2).map(actionRow)];
}
