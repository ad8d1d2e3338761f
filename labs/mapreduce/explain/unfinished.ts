/* Goes back from a task that never ended, or that ran again, to the message that handed it over. */
import { DEFAULT_WORKER_TIMEOUT_MS, MAX_TASK_FAILURES } from '@lockstep/api';
import { describeCall, factsOf, hasString, largestFirst, lastHandover } from '@lockstep/test-harness/explain';
import { lostReplies, membersOf, noteAt, observationsOf, outcomesOf } from '@lockstep/test-harness/explain';
import { quote, stalledCalls, type Finding, type Sent } from '@lockstep/test-harness/explain';
import { formatMs } from '@lockstep/test-harness/suite';
import { COORDINATOR } from '../src/boot.ts';
import { assignmentOf, courseOf, lastChange, nameOf, startOf } from './attempts.ts';
import type { JobRecord, Run, Task } from './job.ts';
import { say } from './words.ts';

/** A reliable network delivers a request within this many ms. */
const PROMPT_MS = 5;

/** Explains a job that doesn't end. */
export function unfinished(job: JobRecord): Finding[] {
  const { run, lines, attempts } = job;
  const { state, map, reduce } = observationsOf(run, 'progressed').at(-1)?.seen.progress ?? {};
  if (state !== 'running' || map === undefined || reduce === undefined || attempts.length === 0) return [];
  // A call in the last quarter of the job's time is most likely part of a retry loop.
  const lateMs = ((run.facts[0]?.atMs ?? 0) + 3 * run.endMs) / 4;
  const fetches = factsOf(run, 'sent').filter((call) => isFetch(call) && call.atMs > lateMs);
  const failed = fetches.filter((call) => hasFailed(call, run.endMs));
  const loop = keepsThrowing(job) ?? missingInput(job, failed);
  if (loop !== undefined) return [loop];
  if (attempts.some(({ calls }) => calls.some(({ atMs }) => atMs > lateMs))) return repeated(job, -1);
  // While the coordinator's handlers keep throwing, no single task is to blame.
  const errors = factsOf(run, 'replied').filter(
    ({ node, error }) => node === COORDINATOR && error !== undefined,
  );
  if (errors.filter(({ atMs }) => atMs > lateMs).length > 1) return [...stalledCalls(run)];
  const unmapped = lines.find(
    ({ keys, text, calls }) => keys && text && !calls.some((one) => one.hasReturned),
  );
  const committed = new Set(observationsOf(run, 'file-changed').map(({ seen }) => seen.path));
  const uncommitted = job.reduces.find(({ path }) => !committed.has(path));
  const task = map.done < map.total ? unmapped?.task : uncommitted;
  const summary = uncommitted ? say('maps not counted', map) : say('outputs not counted', reduce);
  const cause = missingInput(job, fetches) ??
    missingInput(job, streakOf(job, failed.at(-1))) ??
    (task && abandoned(job, task)) ?? { summary };
  // If the workers only talk to the coordinator, it's the coordinator that gives them nothing to do.
  const last = run.facts.findLast(
    ({ node, kind }) => node === COORDINATOR && ['sent', 'replied'].includes(kind),
  );
  const decision = fetches.length === 0 && last && last.atMs > lateMs ? last : undefined;
  return [{ ...cause, decision }, ...lostReplies(run), ...stalledCalls(run)];
}

/** Returns the fetches from one worker since the last that succeeded. Retries may be seconds apart. */
function streakOf({ run }: JobRecord, last: Sent | undefined): Sent[] {
  const same = factsOf(run, 'sent').filter((call) => isFetch(call) && call.to === last?.to);
  return same.slice(same.findLastIndex((call) => !hasFailed(call, Infinity)) + 1);
}

function isFetch({ node, to }: Sent): boolean {
  return node !== COORDINATOR && to !== COORDINATOR;
}

function hasFailed({ reply, returned, deadlineMs }: Sent, byMs: number): boolean {
  return reply?.error !== undefined || (returned?.isInTime !== true && deadlineMs <= byMs);
}

/** Finds a record or key on which the application has failed more often than the contract allows. */
function keepsThrowing(job: JobRecord): Finding | undefined {
  const calls = job.attempts.flatMap((attempt) => attempt.calls.map((call) => ({ ...call, attempt })));
  const groups = largestFirst(calls, ({ argument }) => argument);
  const same = groups.find((group) => group.every(({ hasReturned }) => !hasReturned));
  if (same === undefined || same.length <= MAX_TASK_FAILURES + 1) return undefined;
  const summary = say('keeps throwing', { count: same.length, argument: quote(same[0].argument) });
  const rule = say(job.job.skipBadRecords === true ? 'rule/skip' : 'rule/fail', { limit: MAX_TASK_FAILURES });
  return { summary, rule, evidence: same.slice(0, 2).flatMap(({ attempt }) => courseOf(job, attempt, 0)) };
}

/** Shows the last hand-over of a task, or the attempt that it led to. */
function abandoned(job: JobRecord, task: Task): Finding {
  const { run } = job;
  const has = (value: unknown, part: unknown): boolean =>
    value === part || membersOf(value).some(([, one]) => has(one, part));
  const isAbout = (value: unknown): boolean => has(value, task.path) && has(value, task.start ?? task.path);
  const attempt = task.attempts.at(-1);
  const reply = factsOf(run, 'replied').findLast(({ node, value }) => node === COORDINATOR && isAbout(value));
  const [handover] = lastHandover(run, isAbout);
  if (reply && hasFailed(reply.call, Infinity) && reply.atMs > (attempt?.request.atMs ?? 0))
    return { ...handover, summary: say('assignment lost', { task: task.name, node: reply.call.node }) };
  if (attempt === undefined) return { ...handover, summary: say('never begun', { task: task.name }) };
  const summary = say('never ended', { node: attempt.node, attempt: nameOf(attempt) });
  return { summary, evidence: courseOf(job, attempt) };
}

/** Finds a worker that keeps getting these calls from another one. */
function missingInput(job: JobRecord, fetches: readonly Sent[]): Finding | undefined {
  const { run } = job;
  const [same] = largestFirst(fetches, ({ to }) => to);
  if (same === undefined || same.length < 3) return undefined;
  const [{ node: from, to }] = same;
  const attempt = job.maps.map(({ attempts }) => attempts.at(-1)).find((one) => one?.node === to);
  const losses = observationsOf(run, 'disk-lost').filter(({ seen }) => seen.node === to);
  const loss = attempt && losses.find(({ atMs }) => atMs >= attempt.request.atMs);
  const reports = factsOf(run, 'sent').filter((call) => call.to === COORDINATOR && call.node !== to);
  const at = reports.findLast(({ value }) => hasString(value, to));
  const summary = say(loss ? 'output lost' : 'keeps fetching', { from, to, attempt: nameOf(attempt) });
  const lost = loss ? [startOf(attempt), noteAt(loss, say('disk lost', { node: to }))] : [];
  return { summary, evidence: [...lost, ...outcomesOf(run, same), at && { at, sentence: describeCall(at) }] };
}

/** True if only a crash can justify a second attempt: the job has no backup tasks, and nothing else went wrong. */
export function isCalm({ run, job, attempts }: JobRecord): boolean {
  const isFault = (fact: Run['facts'][number]): boolean =>
    ['pause', 'cut', 'clock', 'failed'].includes(fact.kind) ||
    (fact.kind === 'used' && fact.error !== undefined && fact.node !== COORDINATOR) ||
    (fact.kind === 'received' && (fact.call.received !== fact || fact.atMs - fact.call.atMs > PROMPT_MS));
  const fromMs = attempts[0]?.request.atMs ?? 0;
  return job.backupTasks === false && !run.facts.some((fact) => fact.atMs >= fromMs && isFault(fact));
}

/** Explains the first task that ran again although no crash was the reason, or with `which` = -1 the last. */
export function repeated(job: JobRecord, which = 0): Finding[] {
  const reruns = job.attempts.flatMap((second) => {
    const first = second.task?.attempts[second.task.attempts.indexOf(second) - 1];
    const crashes = factsOf(job.run, 'crash').filter(({ node }) => [first?.node, COORDINATOR].includes(node));
    const [fromMs, toMs] = [first?.request.atMs ?? 0, second.request.atMs];
    return crashes.some(({ atMs }) => atMs >= fromMs && atMs <= toMs) || !first
      ? []
      : { first, second, toMs };
  });
  const { first, second, toMs = 0 } = reruns.at(which) ?? {};
  if (first?.task === undefined || second === undefined) return [];
  const { node, task, request } = first;
  const calls = factsOf(job.run, 'sent').filter(({ atMs }) => atMs >= request.call.atMs && atMs <= toMs);
  // A coordinator that pings its workers hears from them through their replies.
  const signs = calls.filter((call) => !isFetch(call) && (call.node === node || call.reply?.node === node));
  const timeoutMs = job.job.workerTimeoutMs ?? DEFAULT_WORKER_TIMEOUT_MS;
  const silence = signs.find(({ atMs }, i) => (signs[i + 1]?.atMs ?? toMs) - atMs >= timeoutMs - 1);
  const failure = calls.findLast((call) => [call.node, call.to].includes(node) && hasFailed(call, toMs));
  const drops = ['map.done', 'workers'].flatMap((name) => lastChange(job, name, -1, request.atMs, toMs));
  const values = { node, task: task.name, count: task.attempts.length, timeout: formatMs(timeoutMs) };
  const isEarly = !silence && isCalm(job) && first.calls.some(({ returnedMs = 0 }) => returnedMs > toMs);
  const summary = say(isEarly ? 'taken away' : silence && !failure ? 'silent' : 'ran again', values);
  const rule = isEarly ? say('rule/timeout', values) : undefined;
  const at = failure ?? silence ?? signs.at(-1);
  const reason = at && { at, sentence: describeCall(at) };
  const evidence = [...courseOf(job, first, toMs), reason, ...drops, startOf(second)];
  return [{ summary, rule, evidence, decision: (failure ?? silence) ? undefined : assignmentOf(second) }];
}
