import { DEFAULT_WORKER_TIMEOUT_MS, MAX_TASK_FAILURES } from '@lockstep/api';
import type { JobProgress, NodeId } from '@lockstep/api';
import { formatMs } from '@lockstep/test-harness/suite';
import type { Sentence } from '@lockstep/test-harness/suite';
import { quoted } from './causes.ts';
import { describeIdle } from './idle-workers.ts';
import { PER_FAILURE_MS } from '../src/numbers.ts';
import type { Watch } from '../src/watch.ts';
import { say } from '../src/words.ts';

/** Backup tasks and a few crashes can't explain this many attempts per task. */
const MANY_ATTEMPTS = 3;

/** The state of a job that should be over. */
export interface Overdue {
  readonly watch: Watch;
  readonly progress: JobProgress;
  /** The workers that are up. */
  readonly up: readonly NodeId[];
  readonly nowMs: number;
  /** How long the job's slowest map or reduce call should take. */
  readonly slowestMs: number;
}

/** Explains why a job isn't over. The most specific explanation wins. */
export function whyUnfinished(job: Overdue): Sentence | '' {
  const { watch, progress, up } = job;
  const { map, reduce } = progress;
  if (map.running + reduce.running === 0 && up.length > 0) {
    const idle = describeIdle(watch, up);
    if (idle !== '') return idle;
    if (progress.workers > 0 && isQuiet(job) && reduce.attempts <= MANY_ATTEMPTS * reduce.total)
      return say('nothing assigned', { up });
  }
  return describeThrows(watch) || describeStarved(job) || describeStuck(job) || describeRunning(job);
}

/** True if no call of map or reduce has started for a long time. */
function isQuiet({ watch, nowMs, slowestMs }: Overdue): boolean {
  return nowMs - lastCallMs(watch) > PER_FAILURE_MS / 2 + slowestMs;
}

function lastCallMs({ lastCalls }: Watch): number {
  return Math.max(0, ...[...lastCalls.values()].map(({ atMs }) => atMs));
}

/** Describes a record or key whose calls keep failing. */
function describeThrows({ unfinished, facts }: Watch): Sentence | '' {
  const call = [...unfinished.values()].find(({ tries }) => tries > MAX_TASK_FAILURES + 1);
  if (call === undefined) return '';
  const rule =
    facts?.job.skipBadRecords === true
      ? say('must skip', {})
      : say('must fail', { limit: MAX_TASK_FAILURES });
  return say('keeps throwing', { phase: call.phase, item: quoted(call.item), count: call.tries, rule });
}

/** Describes reduce tasks that keep being retried without getting as far as calling reduce. */
function describeStarved(job: Overdue): Sentence | '' {
  const { attempts, total, done } = job.progress.reduce;
  if (done === total || attempts <= MANY_ATTEMPTS * total || !isQuiet(job)) return '';
  return say(job.watch.again === undefined ? 'reduce repeats' : 'reduce still repeats', {});
}

/** Describes a map or reduce call that started long ago, never returned, and wasn't retried on another worker. */
function describeStuck({ watch, up, nowMs, slowestMs }: Overdue): Sentence | '' {
  const call = [...watch.unfinished.values()].find(({ atMs }) => nowMs - atMs > PER_FAILURE_MS + slowestMs);
  if (call === undefined) return '';
  const { node, phase, of, atMs, restarts } = call;
  const hasCrashed = !up.includes(node) || watch.restartsOf(node) > restarts;
  return say(hasCrashed ? 'stuck, down' : 'stuck', { node, phase, of, at: atMs.toFixed(1) });
}

/** Describes tasks that make no progress, although the coordinator counts them as running. */
function describeRunning(job: Overdue): Sentence | '' {
  const { map, reduce } = job.progress;
  if (map.done < map.total && map.attempts > MANY_ATTEMPTS * map.total) return describeMapRepeats(job);
  if (map.running + reduce.running === 0 || !isQuiet(job)) return '';
  return say('running in name only', { at: formatMs(lastCallMs(job.watch)) });
}

/** Describes map tasks that keep starting over. The timeout is blamed only if workers keep being counted as failed. */
function describeMapRepeats({ watch, progress }: Overdue): Sentence {
  const { workerDrops: count, restarts, facts } = watch;
  if (count <= progress.map.total || restarts.size > 0) return say('map repeats', {});
  const timeoutMs = facts?.job.workerTimeoutMs ?? DEFAULT_WORKER_TIMEOUT_MS;
  return say('workers keep dropping', { count, check: say('check the timeout', { timeoutMs }) });
}
