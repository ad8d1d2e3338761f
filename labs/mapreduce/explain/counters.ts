/* Explains a wrong number in `progress()`, such as a counter that includes both attempts at a task. */
import { describeMessage, noteAt, observationsOf } from '@lockstep/test-harness/explain';
import type { Evidence, Finding } from '@lockstep/test-harness/explain';
import type { WrongCounter } from '../src/seen.ts';
import { describeAttempt } from './attempts.ts';
import type { JobRecord } from './job.ts';
import { unmappedLine } from './records.ts';
import { say } from './words.ts';

/** Shows the line that was never counted or a task that ran twice, and the counter's last change. */
export function wrongCounter(job: JobRecord, { name, count, expected }: WrongCounter): Finding {
  const isTooLow = count < expected;
  if (isTooLow) {
    const unmapped = unmappedLine(job, job.lines, Infinity);
    if (unmapped !== undefined) return unmapped;
  }
  const rerunTask = [...job.maps, ...job.reduces].find((task) => task.attempts.length > 1);
  const lastAttempts = rerunTask?.attempts.slice(-2) ?? [];
  const attemptRows = lastAttempts.flatMap((attempt) => describeAttempt(job, attempt));
  if (!isTooLow) return { evidence: [...attemptRows, ...lastChange(job, name, 'rise')] };

  // A counter that fell together with the number of finished tasks is probably a sum over those tasks.
  const fall = lastChange(job, name, 'fall');
  const fellMs = fall.at(-1)?.at?.atMs ?? Infinity;
  const fallOfTasks = lastChange(job, 'map.done', 'fall', fellMs, fellMs).slice(-1);
  return { evidence: [...attemptRows, ...fall, ...fallOfTasks] };
}

/** Shows the last rise or fall of a number in `progress()` within a period: first its message, then the change. */
export function lastChange(
  job: JobRecord,
  name: string,
  direction: 'rise' | 'fall',
  fromMs = 0,
  toMs = Infinity,
): Evidence[] {
  const reports = observationsOf(job.run, 'progressed').filter(({ atMs }) => atMs <= toMs);
  const values = reports.map(({ seen: { progress } }) => {
    const numbers = { 'map.done': progress.map.done, workers: progress.workers, ...progress.counters };
    return new Map(Object.entries(numbers)).get(name) ?? 0;
  });
  const valueAt = (i: number): number => values[i] ?? 0;
  const sign = direction === 'rise' ? 1 : -1;
  const index = values.findLastIndex((value, i) => Math.sign(value - valueAt(i - 1)) === sign);
  const report = reports[index];
  if (report === undefined || report.atMs < fromMs) return [];

  const change = noteAt(report, say('changed', { name, before: valueAt(index - 1), after: valueAt(index) }));
  const message = report.during;
  if (message === undefined) return [change];
  return [{ at: message, sentence: describeMessage(message) }, change];
}
