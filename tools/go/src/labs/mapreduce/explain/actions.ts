/* Selects and shows a job's deeds: what its processes did, and the faults that hit them. */
import { contains, describeCall, factsOf, observationsOf, stepOf } from '@lockstep/test-harness/explain';
import type { Evidence, FailedRun, ObservationFact, SentFact } from '@lockstep/test-harness/explain';
import { CLOSED } from '../calls.ts';
import { COORDINATOR } from '../job.ts';
import type { JobObservation } from '../steps.ts';
import { say } from '../words.ts';

/** The record of one job. */
export type Run = FailedRun<JobObservation>;

/** A call of Map or Reduce, a file operation, a fault or an exit. */
export type ObservedAction = ObservationFact<JobObservation & { readonly kind: 'deed' }>;

/** Returns a job's deeds in order. A deed's `task` is a position in this list. */
export function actionsOf(run: Run): ObservedAction[] {
  return observationsOf(run, 'deed');
}

/** True for a call of the application's Map or Reduce. */
export function isMapOrReduce({ seen }: ObservedAction): boolean {
  return seen.step === 'Map' || seen.step === 'Reduce';
}

/** True if two calls of Map or Reduce are for the same input or key. */
export function isSameWork(a: ObservedAction, b: ObservedAction): boolean {
  return a.seen.step === b.seen.step && a.seen.subject === b.seen.subject;
}

/** True if the test killed or stopped the process. */
export function isFault({ seen }: ObservedAction): boolean {
  return seen.step === 'crash' || seen.step === 'stop';
}

/** True if the process ended with an error of its own, such as a panic. */
export function isFailure({ seen }: ObservedAction): boolean {
  return seen.step === 'exit' && seen.isSuspect === true;
}

/** Returns the middle of the job's time. In a stuck job, what happens after that is what keeps happening. */
export function halfwayMs({ facts, endMs }: Run): number {
  const startMs = facts[0]?.atMs ?? 0;
  return (startMs + endMs) / 2;
}

/** Shows a deed with its line and that line's callers. */
export function actionRow(at: ObservedAction): Evidence {
  const what = say('deed', { node: at.node, what: at.seen.text });
  return stepOf({ facts: [] }, { ...at, during: undefined }, what);
}

/** Shows an RPC and its reply. */
export function callRow(at: SentFact): Evidence {
  const { node, method, reply } = at;
  if (contains(reply?.value, CLOSED)) return { at, sentence: say('call closed', { node, method }) };
  return { at, sentence: describeCall(at) };
}

/** Returns the last RPC that a worker had sent by the time of its deed, or that the coordinator had received. */
export function lastCallBefore(run: Run, { node, atMs }: ObservedAction): SentFact | undefined {
  const calls = factsOf(run, 'sent');
  if (node === COORDINATOR) return calls.findLast(({ received }) => received && received.atMs <= atMs);
  return calls.findLast((call) => call.node === node && call.atMs <= atMs);
}

/** Shows the RPC that led to a deed, such as a task's assignment. */
export function callBefore(run: Run, deed: ObservedAction): Evidence | undefined {
  const call = lastCallBefore(run, deed);
  return call && callRow(call);
}
