/*
 * Explains a job that doesn't end. Either the nodes repeat the same work, or a task waits for something.
 *
 * For example, a worker loses its disk, but the coordinator never runs its map tasks again. The reducers then ask
 * that worker for its files until the time is up.
 */
import { MAX_TASK_FAILURES } from '@lockstep/api';
import { describeCall, factsOf, hasString, largestFirst, lastHandover } from '@lockstep/test-harness/explain';
import { lostReplies, membersOf, noteAt, observationsOf, outcomesOf } from '@lockstep/test-harness/explain';
import { quote, stalledCalls, type Finding, type SentFact } from '@lockstep/test-harness/explain';
import { COORDINATOR } from '../src/boot.ts';
import { describeAttempt, nameOf, startOf } from './attempts.ts';
import { hasFailed, isFetch } from './calls.ts';
import type { JobRecord, Line, Run, Task } from './job.ts';
import { needlessRerun } from './reruns.ts';
import { say } from './words.ts';

/** Fewer fetches from one worker than this don't count as a retry loop. */
const MIN_RETRIES = 3;

/** How many tasks of each phase the coordinator counts as done. */
type Counts = Readonly<Record<'map' | 'reduce', { readonly done: number; readonly total: number }>>;

/** Explains a job that is still running at the end of the run. */
export function unfinished(job: JobRecord): Finding[] {
  const { run, attempts } = job;
  const progress = observationsOf(run, 'progressed').at(-1)?.seen.progress;
  if (progress?.state !== 'running' || attempts.length === 0) return [];

  // Whatever still happens in the last quarter of the job's time is most likely part of a retry loop.
  const startMs = run.facts[0]?.atMs ?? 0;
  const lateMs = (startMs + 3 * run.endMs) / 4;
  const lateFetches = factsOf(run, 'sent').filter((call) => isFetch(call) && call.atMs > lateMs);
  const failedFetches = lateFetches.filter((call) => hasFailed(call, run.endMs));
  const loop = keepsThrowing(job) ?? keepsFetching(job, failedFetches);
  if (loop !== undefined) return [loop];

  const isStillWorking = attempts.some(({ calls }) => calls.some(({ atMs }) => atMs > lateMs));
  if (isStillWorking) return needlessRerun(job, 'last');
  // While the coordinator's handlers keep throwing, no single task is to blame.
  if (coordinatorKeepsThrowing(run, lateMs)) return stalledCalls(run);

  const cause =
    keepsFetching(job, lateFetches) ??
    keepsFetching(job, failureStreak(run, failedFetches.at(-1))) ??
    stuckTask(job, progress);
  // If the workers only talk to the coordinator, it's the coordinator that gives them nothing to do.
  const decision = lateFetches.length === 0 ? lastCoordinatorMessage(run, lateMs) : undefined;
  return [{ ...cause, decision }, ...lostReplies(run), ...stalledCalls(run)];
}

function coordinatorKeepsThrowing(run: Run, sinceMs: number): boolean {
  const replies = factsOf(run, 'replied').filter(({ node, atMs }) => node === COORDINATOR && atMs > sinceMs);
  return replies.filter(({ error }) => error !== undefined).length > 1;
}

function lastCoordinatorMessage(run: Run, sinceMs: number): Finding['decision'] {
  const messages = run.facts.filter(({ kind }) => kind === 'sent' || kind === 'replied');
  const last = messages.findLast(({ node }) => node === COORDINATOR);
  return last !== undefined && last.atMs > sinceMs ? last : undefined;
}

/** Returns the fetches from one worker since the last that succeeded. Retries may be seconds apart. */
function failureStreak(run: Run, lastFailure: SentFact | undefined): SentFact[] {
  const fetches = factsOf(run, 'sent').filter((call) => isFetch(call) && call.to === lastFailure?.to);
  const lastSuccess = fetches.findLastIndex((call) => !hasFailed(call, Infinity));
  return fetches.slice(lastSuccess + 1);
}

/** Finds a record or key on which the application has failed more often than the contract allows. */
function keepsThrowing(job: JobRecord): Finding | undefined {
  const calls = job.attempts.flatMap((attempt) => attempt.calls.map((call) => ({ ...call, attempt })));
  const byArgument = largestFirst(calls, ({ argument }) => argument);
  const failures = byArgument.find((group) => group.every(({ hasReturned }) => !hasReturned));
  if (failures === undefined || failures.length <= MAX_TASK_FAILURES + 1) return undefined;

  const rule = job.job.skipBadRecords === true ? 'rule/skip' : 'rule/fail';
  return {
    summary: say('keeps throwing', { count: failures.length, argument: quote(failures[0].argument) }),
    rule: say(rule, { limit: MAX_TASK_FAILURES }),
    evidence: failures.slice(0, 2).flatMap(({ attempt }) => describeAttempt(job, attempt, 0)),
  };
}

/** Finds the worker that gets most of these fetches, and checks whether it has lost its map output. */
function keepsFetching(job: JobRecord, fetches: readonly SentFact[]): Finding | undefined {
  const { run } = job;
  const [retries] = largestFirst(fetches, ({ to }) => to);
  if (retries === undefined || retries.length < MIN_RETRIES) return undefined;
  const [{ node: from, to }] = retries;

  // A reducer may have named that worker to the coordinator. If so, the coordinator failed to act on it.
  const reports = factsOf(run, 'sent').filter((call) => call.to === COORDINATOR && call.node !== to);
  const complaint = reports.findLast(({ value }) => hasString(value, to));
  const calls = [
    ...outcomesOf(run, retries),
    complaint && { at: complaint, sentence: describeCall(complaint) },
  ];

  const lastAttempts = job.maps.map(({ attempts }) => attempts.at(-1));
  const mapper = lastAttempts.find((attempt) => attempt?.node === to);
  const losses = observationsOf(run, 'disk-lost').filter(({ seen }) => seen.node === to);
  const loss = mapper && losses.find(({ atMs }) => atMs >= mapper.request.atMs);
  const values = { from, to, attempt: nameOf(mapper) };
  if (loss === undefined) return { summary: say('keeps fetching', values), evidence: calls };
  return {
    summary: say('output lost', values),
    evidence: [startOf(mapper), noteAt(loss, say('disk lost', { node: to })), ...calls],
  };
}

/** Finds a task of the current phase whose work isn't done. If there is none, the coordinator has miscounted. */
function stuckTask(job: JobRecord, { map, reduce }: Counts): Finding {
  const committed = new Set(observationsOf(job.run, 'file-changed').map(({ seen }) => seen.path));
  const uncommitted = job.reduces.find(({ path }) => !committed.has(path));
  const isMapPhase = map.done < map.total;
  const task = isMapPhase ? job.lines.find(awaitsMap)?.task : uncommitted;
  if (task !== undefined) return abandoned(job, task);
  if (uncommitted !== undefined) return { summary: say('maps not counted', map) };
  return { summary: say('outputs not counted', reduce) };
}

/** A bad record or an empty line may stay unmapped although its task has finished. */
function awaitsMap({ keys, text, calls }: Line): boolean {
  if (keys === undefined || text === '') return false;
  return !calls.some(({ hasReturned }) => hasReturned);
}

/** Shows the last assignment of a task, or the attempt that it led to. */
function abandoned(job: JobRecord, task: Task): Finding {
  const { run } = job;
  const attempt = task.attempts.at(-1);
  const [handover] = lastHandover(run, (value) => namesTask(value, task));
  const replies = factsOf(run, 'replied').filter(({ node }) => node === COORDINATOR);
  const assignment = replies.findLast(({ value }) => namesTask(value, task));

  const lastBegunMs = attempt?.request.atMs ?? 0;
  if (assignment !== undefined && assignment.atMs > lastBegunMs && hasFailed(assignment.call, Infinity)) {
    return { ...handover, summary: say('assignment lost', { task: task.name, node: assignment.call.node }) };
  }
  if (attempt === undefined) return { ...handover, summary: say('never begun', { task: task.name }) };
  return {
    summary: say('never ended', { node: attempt.node, attempt: nameOf(attempt) }),
    evidence: describeAttempt(job, attempt),
  };
}

/** True if a message has a task's path and, for a map task, the first byte of its split. */
function namesTask(message: unknown, { path, start }: Task): boolean {
  if (!hasPart(message, path)) return false;
  return start === undefined || hasPart(message, start);
}

function hasPart(value: unknown, part: unknown): boolean {
  return value === part || membersOf(value).some(([, member]) => hasPart(member, part));
}
