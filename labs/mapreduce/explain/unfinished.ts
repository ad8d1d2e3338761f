/* Goes back from a task that never ended, or that ran again, to the message that handed it over. */
import { DEFAULT_WORKER_TIMEOUT_MS, MAX_TASK_FAILURES } from '@lockstep/api';
import {
  describeCall,
  describeMessage,
  factsOf,
  hasString,
  historyOf,
  lastHandover,
} from '@lockstep/test-harness/explain';
import {
  lostReplies,
  membersOf,
  noteAt,
  observationsOf,
  outcomesOf,
  quote,
} from '@lockstep/test-harness/explain';
import { stalledCalls, type Finding } from '@lockstep/test-harness/explain';
import { formatMs } from '@lockstep/test-harness/suite';
import { COORDINATOR } from '../src/boot.ts';
import { courseOf, nameOf, startOf, type Rows } from './attempts.ts';
import { diskLoss, lastFailure } from './files.ts';
import type { JobRecord, Task } from './job.ts';
import { say } from './words.ts';

/** Explains a job that doesn't end. */
export function unfinished(job: JobRecord): Finding[] {
  const { run, lines, attempts } = job;
  const { state, map, reduce } = observationsOf(run, 'progressed').at(-1)?.seen.progress ?? {};
  if (state !== 'running' || map === undefined || reduce === undefined || attempts.length === 0) return [];
  const [failing] = [...job.maps, ...job.reduces].flatMap((task) => keepsThrowing(job, task));
  if (failing !== undefined) return [failing];
  // The job is going round in circles if the application is still being called in the last quarter of its time.
  const lateMs = ((run.facts[0]?.atMs ?? 0) + 3 * run.endMs) / 4;
  if (attempts.some(({ calls }) => calls.some(({ atMs }) => atMs > lateMs))) return repeated(job, -1);
  const unmapped = lines.find(
    ({ pairs, text, calls }) => pairs && text && !calls.some((call) => call.hasReturned),
  );
  const committed = new Set(observationsOf(run, 'file-changed').map(({ seen }) => seen.path));
  const uncommitted = job.reduces.find(({ path }) => !committed.has(path));
  const task = map.done < map.total ? unmapped?.task : uncommitted;
  const fetching = task?.start === undefined ? missingInput(job, lateMs) : [];
  if (fetching.length > 0) return fetching;
  if (task !== undefined) return [...abandoned(job, task), ...stalledCalls(run).map(firstRow)];
  const summary = uncommitted ? say('maps not counted', map) : say('outputs not counted', reduce);
  return [
    { summary, evidence: lastDrop(job, 0, run.endMs) },
    ...lostReplies(run),
    ...stalledCalls(run).map(firstRow),
  ];
}

function firstRow({ evidence = [] }: Finding): Finding {
  return { evidence: evidence.slice(0, 1) };
}

function keepsThrowing(job: JobRecord, { attempts }: Task): Finding[] {
  const { argument } = attempts.at(-1)?.calls.at(-1) ?? {};
  const same = attempts.filter(({ calls }) =>
    calls.some((call) => !call.hasReturned && call.argument === argument),
  );
  if (same.length <= MAX_TASK_FAILURES + 1) return [];
  const summary = say('keeps throwing', { count: same.length, argument: quote(argument) });
  const rule = say(job.job.skipBadRecords === true ? 'rule/skip' : 'rule/fail', { limit: MAX_TASK_FAILURES });
  return [{ summary, rule, evidence: same.slice(0, 3).flatMap((attempt) => courseOf(job, attempt, 0)) }];
}

/** Shows the last hand-over of a task, and the attempt that it led to. */
function abandoned(job: JobRecord, task: Task): Finding[] {
  const { run } = job;
  const has = (value: unknown, part: unknown): boolean =>
    value === part || membersOf(value).some(([, one]) => has(one, part));
  const isAbout = (value: unknown): boolean => has(value, task.path) && has(value, task.start ?? task.path);
  const attempt = task.attempts.at(-1);
  const reply = factsOf(run, 'replied').findLast(({ node, value }) => node === COORDINATOR && isAbout(value));
  const handover = reply ? lastHandover(run, (value) => value === reply.value) : lostReplies(run);
  if (reply && reply.call.returned?.isInTime !== true && reply.atMs > (attempt?.request.atMs ?? 0))
    return [{ summary: say('assignment lost', { task: task.name, node: reply.call.node }) }, ...handover];
  if (attempt === undefined) return [{ summary: say('never begun', { task: task.name }) }, ...handover];
  const { node, request } = attempt;
  const hasCrashed = factsOf(run, 'crash').some((crash) => crash.node === node && crash.atMs >= request.atMs);
  const summary = say(hasCrashed ? 'crashed during' : 'never ended', { node, attempt: nameOf(attempt) });
  return [{ summary, evidence: courseOf(job, attempt) }, ...(reply ? [] : handover)];
}

/** Finds a worker that the others keep calling after `sinceMs`, while no task gets any further. */
function missingInput(job: JobRecord, sinceMs: number): Finding[] {
  const { run } = job;
  const calls = factsOf(run, 'sent');
  const fetches = calls.filter(
    ({ node, to, atMs }) => node !== COORDINATOR && to !== COORDINATOR && atMs > sinceMs,
  );
  const { node: from, to } = lastFailure(fetches, run.endMs)?.at ?? fetches.at(-1) ?? {};
  if (from === undefined || to === undefined) return [];
  const attempt = job.maps.map(({ attempts }) => attempts.at(-1)).findLast((one) => one?.node === to);
  const loss = attempt && diskLoss(job, to, attempt.request.atMs);
  const refused = factsOf(run, 'used').findLast(({ node, error }) => node === to && error !== undefined);
  const report = calls.findLast(
    (call) => call.to === COORDINATOR && call.node !== to && hasString(call.value, to),
  );
  const summary = say(loss ? 'output lost' : 'keeps fetching', { from, to, attempt: nameOf(attempt) });
  const outcomes = outcomesOf(
    run,
    fetches.filter((call) => call.to === to && call.node === from),
  ).slice(0, 2);
  const evidence = [
    loss && startOf(attempt),
    loss,
    ...outcomes,
    report && { at: report, sentence: describeCall(report) },
  ];
  const file =
    refused && !loss ? historyOf(run, String(Object.values(refused.args ?? {})[0]), { most: 2 }) : [];
  return [{ summary, evidence }, ...file];
}

/** Explains the first task that ran again although no crash was the reason, or with `which` = -1 the last. */
export function repeated(job: JobRecord, which = 0): Finding[] {
  const { run } = job;
  const pairs = job.attempts.flatMap((second) => {
    const first = second.task?.attempts[second.task.attempts.indexOf(second) - 1];
    return first === undefined
      ? []
      : { first, second, fromMs: first.request.atMs, toMs: second.request.atMs };
  });
  const needless = pairs.filter(({ first, fromMs, toMs }) =>
    factsOf(run, 'crash').every(
      ({ node, atMs }) => ![first.node, COORDINATOR].includes(node) || atMs < fromMs || atMs > toMs,
    ),
  );
  const pair = needless.at(which) ?? pairs.at(which);
  if (pair === undefined) return [];
  const { first, second, fromMs, toMs } = pair;
  const { node, request, task } = first;
  const fetches = factsOf(run, 'sent').filter(({ to, atMs }) => to === node && atMs > fromMs && atMs < toMs);
  const drop = lastDrop(job, fromMs, toMs);
  const failure = lastFailure(fetches, toMs);
  const evidence = [...courseOf(job, first, toMs), failure, ...drop, startOf(second)];
  if (needless.length === 0) return [{ evidence }];
  const own = factsOf(run, 'sent').filter((call) => call.node === node && call.to === COORDINATOR);
  const since = own
    .slice(
      Math.max(
        0,
        own.findLastIndex(({ atMs }) => atMs < fromMs),
      ),
    )
    .filter(({ atMs }) => atMs <= toMs);
  const timeoutMs = job.job.workerTimeoutMs ?? DEFAULT_WORKER_TIMEOUT_MS;
  const gapIn = (calls: typeof own): (typeof own)[number] | undefined =>
    calls.find(({ atMs }, i) => (calls[i + 1]?.atMs ?? toMs) - atMs >= timeoutMs - 1);
  const [silent, unheard] = [
    gapIn(since),
    gapIn(since.filter(({ received }) => (received?.atMs ?? Infinity) <= toMs)),
  ];
  const before = silent ?? unheard;
  const otherwise = unheard ? 'unheard' : failure ? 'unreachable' : 'ran again';
  const id = silent === request.call ? 'first heartbeat late' : silent ? 'silent' : otherwise;
  const calls = before
    ? [before, own[own.indexOf(before) + 1]]
    : [own.find(({ atMs }) => drop.length === 0 && atMs > (first.calls.at(-1)?.atMs ?? fromMs))];
  const rows = calls.map((at) => at && { at, sentence: describeCall(at) });
  return [
    {
      summary: say(id, { node, task: task?.name ?? '', timeout: formatMs(timeoutMs) }),
      evidence: [...evidence, ...rows],
    },
  ];
}

/** Shows when the coordinator last lowered its count of finished map tasks or of workers, and on which message. */
function lastDrop({ run }: JobRecord, fromMs: number, toMs: number): Rows {
  const drops = observationsOf(run, 'progressed').flatMap((at, i, all) => {
    const [before, after] = [all[i - 1]?.seen.progress, at.seen.progress];
    if (before === undefined || at.atMs < fromMs || at.atMs > toMs) return [];
    if (after.map.done < before.map.done)
      return { at, what: say('fewer maps', { before: before.map.done, after: after.map.done }) };
    return after.workers < before.workers ? { at, what: say('fewer workers', { after: after.workers }) } : [];
  });
  return drops
    .slice(-1)
    .flatMap(({ at, what }) => [
      at.during && { at: at.during, sentence: describeMessage(at.during) },
      noteAt(at, what),
    ]);
}
