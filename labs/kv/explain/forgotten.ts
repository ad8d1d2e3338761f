/*
 * Explains a server that forgot a clerk too early. For example, it must remember the last 100 clerks, but a write
 * throws `OutcomeUnknown` after only three other clerks have written.
 */
import {
  describeRestore,
  explainAnswer,
  explainNamed,
  nameOf,
  noteAt,
  restoresOf,
} from '@lockstep/test-harness/explain';
import type { Finding, Operation, StoreRun } from '@lockstep/test-harness/explain';
import type { KvSettings } from '../src/settings.ts';
import { say } from './words.ts';

/** Explains a forbidden `OutcomeUnknown`: when the clerk had last written, and how many clerks had written since. */
export function explainForgotten(store: StoreRun): Finding[] {
  const { operations, run } = store;
  const failed = operations.findLast(
    ({ returned, output }) => output === undefined && returned?.atMs === run.endMs,
  );
  if (failed === undefined) return explainNamed(store);

  const writes = operations.filter(({ clerk, input }) => clerk === failed.clerk && input.op !== 'get');
  const previous = writes.findLast((write) => {
    const returnedMs = write.returned?.atMs ?? Infinity;
    return write !== failed && returnedMs <= failed.called.atMs;
  });
  const evidence = describeServer(store, failed, previous?.called.atMs ?? 0);
  // Without an earlier write that had a result, we can't show that the servers ever knew this clerk.
  if (previous?.output === undefined || previous.returned === undefined) return [{ evidence }];

  // A server that evicts clerks in the order of their first write forgets active ones. The second count shows that.
  const counts = {
    count: countClerksSince(store, previous),
    total: countClerksSince(store, writes[0] ?? previous),
  };
  const summary = say('forgotten', { operation: nameOf(failed), ...counts });
  const previousWrite = say('previous write', { operation: nameOf(previous), ...counts });
  const { maxClerks }: KvSettings = run.settings;
  const rule = maxClerks === undefined ? undefined : say('who is remembered', { maxClerks });
  return [{ summary, evidence: [noteAt(previous.returned, previousWrite), ...evidence], rule }];
}

/** Quotes the reply to a write, and any snapshot since `sinceMs` that may have made the server forget the clerk. */
function describeServer(
  store: StoreRun,
  write: Operation,
  sinceMs: number,
): NonNullable<Finding['evidence']> {
  const answer = store.answerAt(write.returned);
  if (answer === undefined) return [];
  const snapshot = restoresOf(store, answer).findLast(({ atMs }) => atMs > sinceMs);
  const restored = snapshot && noteAt(snapshot, describeRestore(store, snapshot));
  const reply = explainAnswer(store, answer, write).evidence ?? [];
  return [restored, ...reply];
}

/** Counts the other clerks whose writes have reached the store since this write was called. */
function countClerksSince({ operations }: StoreRun, write: Operation): number {
  const clerks = new Set<string>();
  for (const { clerk, copies } of operations) {
    const hasWritten = copies.some(({ atMs }) => atMs >= write.called.atMs);
    if (hasWritten && clerk !== write.clerk) clerks.add(clerk);
  }
  return clerks.size;
}
