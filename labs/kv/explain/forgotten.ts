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
  const write = store.operations.findLast(
    ({ returned, output }) => output === undefined && returned?.atMs === store.run.endMs,
  );
  if (write === undefined) return explainNamed(store);
  const own = store.operations.filter(({ clerk, input }) => clerk === write.clerk && input.op !== 'get');
  const previous = own.findLast(
    (one) => one !== write && (one.returned?.atMs ?? Infinity) <= write.called.atMs,
  );
  const { maxClerks }: KvSettings = store.run.settings;
  const answer = store.answerAt(write.returned);
  const restored =
    answer && restoresOf(store, answer).findLast(({ atMs }) => atMs > (previous?.called.atMs ?? 0));
  const evidence = [
    restored && noteAt(restored, describeRestore(store, restored)),
    ...((answer && explainAnswer(store, answer, write).evidence) ?? []),
  ];
  if (previous?.output === undefined || previous.returned === undefined) return [{ evidence }];
  const since = ({ called }: Operation): number => countOthers(store, write.clerk, called.atMs);
  const values = { operation: nameOf(write), count: since(previous), total: since(own[0] ?? previous) };
  const last = noteAt(previous.returned, say('previous write', { ...values, operation: nameOf(previous) }));
  const rule = maxClerks === undefined ? undefined : say('who is remembered', { maxClerks });
  return [{ summary: say('forgotten', values), evidence: [last, ...evidence], rule }];
}

function countOthers({ operations }: StoreRun, clerk: string, fromMs: number): number {
  const during = operations.filter(({ copies }) => copies.some(({ atMs }) => atMs >= fromMs));
  return new Set(during.map((one) => one.clerk).filter((other) => other !== clerk)).size;
}
