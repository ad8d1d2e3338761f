/*
 * Explains why a task ran again although nobody had crashed.
 *
 * For example, a worker sends no heartbeat during a long map task, so the coordinator gives the task to another worker.
 */
import { DEFAULT_WORKER_TIMEOUT_MS } from '@lockstep/api';
import { describeCall, factsOf, type Finding, type SentFact } from '@lockstep/test-harness/explain';
import { formatMs } from '@lockstep/test-harness/suite';
import { COORDINATOR } from '../src/boot.ts';
import { assignmentOf, describeAttempt, startOf, type Rows } from './attempts.ts';
import { hasFailed, isFetch } from './calls.ts';
import { lastChange } from './counters.ts';
import type { Attempt, JobRecord, Run, Task } from './job.ts';
import { say } from './words.ts';

/** A reliable network delivers a request within this many ms. */
const PROMPT_MS = 5;

/** Two attempts in a row at one task. */
interface Rerun {
  readonly task: Task;
  readonly first: Attempt;
  readonly second: Attempt;
}

/** True if only a crash can justify a second attempt: the job has no backup tasks, and nothing else went wrong. */
export function isFaultFree({ run, job, attempts }: JobRecord): boolean {
  if (job.backupTasks !== false) return false;
  const fromMs = attempts[0]?.request.atMs ?? 0;
  return !run.facts.some((fact) => fact.atMs >= fromMs && isFault(fact));
}

function isFault(fact: Run['facts'][number]): boolean {
  if (fact.kind === 'used') return fact.error !== undefined && fact.node !== COORDINATOR;
  if (fact.kind === 'received') {
    const isDuplicate = fact.call.received !== fact;
    const isDelayed = fact.atMs - fact.call.atMs > PROMPT_MS;
    return isDuplicate || isDelayed;
  }
  return ['pause', 'cut', 'clock', 'failed'].includes(fact.kind);
}

/** Explains the first or the last task that ran again although no crash was the reason. */
export function needlessRerun(job: JobRecord, which: 'first' | 'last'): Finding[] {
  const reruns = rerunsWithoutCrash(job);
  const rerun = which === 'first' ? reruns[0] : reruns.at(-1);
  return rerun === undefined ? [] : [explainRerun(job, rerun)];
}

function rerunsWithoutCrash(job: JobRecord): Rerun[] {
  const crashes = factsOf(job.run, 'crash');
  const reruns: Rerun[] = [];
  for (const second of job.attempts) {
    const { task } = second;
    if (task === undefined) continue;
    const first = task.attempts[task.attempts.indexOf(second) - 1];
    if (first === undefined) continue;
    const between = crashes.filter(({ atMs }) => atMs >= first.request.atMs && atMs <= second.request.atMs);
    const isJustified = between.some(({ node }) => node === first.node || node === COORDINATOR);
    if (!isJustified) reruns.push({ task, first, second });
  }
  return reruns;
}

function explainRerun(job: JobRecord, rerun: Rerun): Finding {
  const { task, first, second } = rerun;
  const timeoutMs = job.job.workerTimeoutMs ?? DEFAULT_WORKER_TIMEOUT_MS;
  const { failed, beforeSilence, lastHeartbeat } = callsBetween(job, rerun, timeoutMs);
  const evidence = describeRerun(job, rerun, failed ?? beforeSilence ?? lastHeartbeat);
  const values = {
    node: first.node,
    task: task.name,
    count: task.attempts.length,
    timeout: formatMs(timeoutMs),
  };

  if (beforeSilence !== undefined) return { summary: say(failed ? 'ran again' : 'silent', values), evidence };

  // The worker didn't time out. Unless a call failed, the coordinator had no reason to assign the task again.
  const decision = failed ? undefined : assignmentOf(second);
  const wasStillRunning = first.calls.some(({ returnedMs = 0 }) => returnedMs > second.request.atMs);
  if (wasStillRunning && isFaultFree(job)) {
    return { summary: say('taken away', values), rule: say('rule/timeout', values), evidence, decision };
  }
  return { summary: say('ran again', values), evidence, decision };
}

/** Picks the calls of the first attempt's worker that may have made the coordinator give up on it. */
function callsBetween(
  job: JobRecord,
  { first, second }: Rerun,
  timeoutMs: number,
): Record<'failed' | 'beforeSilence' | 'lastHeartbeat', SentFact | undefined> {
  const worker = first.node;
  const fromMs = first.request.call.atMs;
  const toMs = second.request.atMs;
  const calls = factsOf(job.run, 'sent').filter(({ atMs }) => atMs >= fromMs && atMs <= toMs);
  const failed = calls.findLast((call) => [call.node, call.to].includes(worker) && hasFailed(call, toMs));

  // Any message to the coordinator is a heartbeat. If the coordinator pings its workers, so is a reply.
  const isFromWorker = (call: SentFact): boolean => call.node === worker || call.reply?.node === worker;
  const heartbeats = calls.filter((call) => !isFetch(call) && isFromWorker(call));
  const beforeSilence = heartbeats.find(({ atMs }, i) => {
    const nextMs = heartbeats[i + 1]?.atMs ?? toMs;
    return nextMs - atMs >= timeoutMs - 1;
  });
  return { failed, beforeSilence, lastHeartbeat: heartbeats.at(-1) };
}

/** Shows both attempts, and between them a call and what the coordinator stopped counting. */
function describeRerun(job: JobRecord, { first, second }: Rerun, call: SentFact | undefined): Rows {
  const fromMs = first.request.atMs;
  const toMs = second.request.atMs;
  return [
    ...describeAttempt(job, first, toMs),
    call && { at: call, sentence: describeCall(call) },
    ...lastChange(job, 'map.done', 'fall', fromMs, toMs),
    ...lastChange(job, 'workers', 'fall', fromMs, toMs),
    startOf(second),
  ];
}
