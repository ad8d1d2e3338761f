import {
  describeAnswer,
  describeRestore,
  explainNamed,
  nameOf,
  paragraph,
  restoresOf,
} from '@lockstep/test-harness/explain';
import type { Finding, Operation, StoreRun } from '@lockstep/test-harness/explain';
import { formatMs, type Sentence } from '@lockstep/test-harness/suite';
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
  const sinceMs = previous?.returned?.atMs ?? 0;
  const parts = [say('got no outcome', { operation: nameOf(write), at: formatMs(write.called.atMs) })];
  const { maxClerks }: KvSettings = store.run.settings;
  if (previous?.output !== undefined) {
    const [count, total] = [previous, own[0] ?? previous].map(({ called }) =>
      countOthers(store, write.clerk, called.atMs, Infinity),
    );
    parts.push(say('others since', { at: formatMs(sinceMs), count: count ?? 0, total: total ?? 0 }));
    if (maxClerks !== undefined) parts.push(say('who is remembered', { maxClerks }));
  }
  const answer = store.answerAt(write.returned);
  if (answer === undefined) return paragraph(parts);
  const restored = restoresOf(store, answer)
    .filter(({ atMs }) => atMs > sinceMs)
    .slice(-1);
  return paragraph(
    [...parts, ...describeAnswer(store, answer), ...restored.map((one) => describeRestore(store, one))],
    [previous?.returned, answer],
  );
}

/** Says so if enough clerks wrote between two copies of a write that the servers could forget its clerk. */
export function describeEviction(store: StoreRun, write: Operation | undefined): Sentence[] {
  const { maxClerks = Infinity }: KvSettings = store.run.settings;
  if (write === undefined || write.copies.length < 2) return [];
  const count = countOthers(store, write.clerk, write.copies[0]?.atMs ?? 0, write.copies.at(-1)?.atMs ?? 0);
  return count < maxClerks ? [] : [say('evictable', { count, maxClerks, clerk: write.clerk })];
}

function countOthers({ operations }: StoreRun, clerk: string, fromMs: number, toMs: number): number {
  const during = operations.filter(({ copies }) => copies.some(({ atMs }) => atMs >= fromMs && atMs <= toMs));
  return new Set(during.map((one) => one.clerk).filter((other) => other !== clerk)).size;
}
