/* Names an attempt at a task, and shows how it began and ended. */
import { factsOf, noteAt, quote, requestBehind, stepOf, type Finding } from '@lockstep/test-harness/explain';
import type { Sentence } from '@lockstep/test-harness/suite';
import type { Attempt, JobRecord } from './job.ts';
import { say } from './words.ts';

/** Some rows of evidence. */
export type Rows = NonNullable<Finding['evidence']>;

/** Returns the name that an attempt has throughout a report. */
export function nameOf(attempt: Attempt | undefined): Sentence {
  if (attempt?.task === undefined) return say('some attempt', {});
  const { name, attempts } = attempt.task;
  return say('attempt', { task: name, number: attempts.indexOf(attempt) + 1 });
}

/** Shows when an attempt began. */
export function startOf(attempt: Attempt | undefined): Rows[number] {
  if (attempt === undefined) return undefined;
  return noteAt(attempt.request, say('began', { node: attempt.node, attempt: nameOf(attempt) }));
}

/** Returns the coordinator's step that assigned an attempt: its call of the worker, or its reply to the worker. */
export function assignmentOf({ request }: Attempt): Finding['decision'] {
  return request.kind === 'received' ? request.call : request.call.reply;
}

/** Shows how an attempt began, and what cut it short: a call, a file error, or a crash by `toMs`. */
export function describeAttempt({ run }: JobRecord, attempt: Attempt | undefined, toMs = Infinity): Rows {
  if (attempt === undefined) return [];
  const { node, request } = attempt;
  const rows = [startOf(attempt)];

  const lastCall = attempt.calls.at(-1);
  if (lastCall !== undefined && !lastCall.hasReturned) {
    rows.push(noteAt(lastCall, say('unreturned', { node, argument: quote(lastCall.argument) })));
  }
  const lastUse = factsOf(run, 'used').findLast((use) => requestBehind(run, use) === request);
  if (lastUse?.error !== undefined) {
    const { name, error } = lastUse;
    rows.push(stepOf(run, lastUse, say('refused', { node, name, error })));
  }
  const crash = factsOf(run, 'crash').find((fact) => fact.node === node && fact.atMs >= request.atMs);
  if (crash !== undefined && crash.atMs <= toMs) rows.push(noteAt(crash, say('crashed', { node })));
  return rows;
}
