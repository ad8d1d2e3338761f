/* The rows that a report has about an attempt. */
import { factsOf, noteAt, quote, requestBehind, stepOf, type Finding } from '@lockstep/test-harness/explain';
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
  if (attempt === undefined) return undefined;
  const { node, request, task } = attempt;
  const input = task?.start === undefined ? '' : say('split', { path: task.path, start: task.start });
  return noteAt(request, say('began', { node, attempt: nameOf(attempt), input }));
}

/** Shows how an attempt began, and what cut it short before `toMs`: a call, a file error or a crash. */
export function courseOf({ run }: JobRecord, attempt: Attempt | undefined, toMs = Infinity): Rows {
  if (attempt === undefined) return [];
  const { node, request, calls } = attempt;
  const call = calls.at(-1);
  const use = factsOf(run, 'used').findLast((one) => requestBehind(run, one) === request);
  const crash = factsOf(run, 'crash').find((one) => one.node === node && one.atMs >= request.atMs);
  const path = quote(Object.values(use?.args ?? {})[0]);
  return [
    startOf(attempt),
    call?.hasReturned === false && noteAt(call, say('unreturned', { node, argument: quote(call.argument) })),
    use?.error !== undefined &&
      stepOf(run, use, say('refused', { node, name: use.name, path, error: use.error })),
    crash !== undefined && crash.atMs <= toMs && noteAt(crash, say('crashed', { node })),
  ];
}
