/* The rows that a report has about an attempt, and about the coordinator's counts. */
import { describeMessage, factsOf, noteAt, observationsOf, quote } from '@lockstep/test-harness/explain';
import { requestBehind, stepOf, type Evidence, type Finding } from '@lockstep/test-harness/explain';
import type { Sentence } from '@lockstep/test-harness/suite';
import type { Attempt, JobRecord } from './job.ts';
import { say } from './words.ts';

/** Some rows of evidence. */
export type Rows = NonNullable<Finding['evidence']>;

/** Returns the name that an attempt has throughout a report. */
export function nameOf(attempt: Attempt | undefined): Sentence {
  if (attempt?.task === undefined) return say('some attempt', {});
  return say('attempt', { task: attempt.task.name, number: attempt.task.attempts.indexOf(attempt) + 1 });
}

/** Shows when an attempt began. */
export function startOf(attempt: Attempt | undefined): Rows[number] {
  return attempt && noteAt(attempt.request, say('began', { node: attempt.node, attempt: nameOf(attempt) }));
}

/** Returns the coordinator's step that assigned an attempt. */
export function assignmentOf({ request: { kind, call } }: Attempt): Finding['decision'] {
  return kind === 'received' ? call : call.reply;
}

/** Shows how an attempt began, and what cut it short before `toMs`: a call, a file error or a crash. */
export function courseOf({ run }: JobRecord, attempt: Attempt | undefined, toMs = Infinity): Rows {
  if (attempt === undefined) return [];
  const { node, request, calls } = attempt;
  const call = calls.at(-1);
  const use = factsOf(run, 'used').findLast((one) => requestBehind(run, one) === request);
  const crash = factsOf(run, 'crash').find((one) => one.node === node && one.atMs >= request.atMs);
  return [
    startOf(attempt),
    call?.hasReturned === false && noteAt(call, say('unreturned', { node, argument: quote(call.argument) })),
    use?.error !== undefined && stepOf(run, use, say('refused', { node, name: use.name, error: use.error })),
    crash !== undefined && crash.atMs <= toMs && noteAt(crash, say('crashed', { node })),
  ];
}

/** Shows when a number in `progress()` last rose (`sign` 1) or fell (-1) by `toMs`, and on which message. */
export function lastChange(
  job: JobRecord,
  name: string,
  sign: number,
  fromMs = 0,
  toMs = Infinity,
): (Evidence | undefined)[] {
  const all = observationsOf(job.run, 'progressed').filter(({ atMs }) => atMs <= toMs);
  const values = all.map(({ seen: { progress } }) => {
    const numbers = { 'map.done': progress.map.done, workers: progress.workers, ...progress.counters };
    return new Map(Object.entries(numbers)).get(name) ?? 0;
  });
  const i = values.findLastIndex((value, j) => Math.sign(value - (values[j - 1] ?? 0)) === sign);
  const at = all[i];
  if (at === undefined || at.atMs < fromMs) return [];
  const row = noteAt(at, say('changed', { name, before: values[i - 1] ?? 0, after: values[i] ?? 0 }));
  return [at.during && { at: at.during, sentence: describeMessage(at.during) }, row];
}
