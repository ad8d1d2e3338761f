import type { Sentence } from '@lockstep/sentences';
import type { Violation } from '@lockstep/test-harness/suite';
import { describe } from '../src/client.ts';
import { broken, say } from '../src/words.ts';
import { writesOf, type Entry, type Write } from './history.ts';

/** Explains a forbidden `OutcomeUnknown`: when the clerk had last written, and how many clerks had written since. */
export function explainForgotten(
  violation: Violation,
  history: readonly Entry[],
  maxClerks?: number,
): Violation {
  const [thrown, last] = history.slice(-2);
  if (thrown?.seen.kind !== 'unknown' || thrown.node !== last?.node) return violation;
  const writes = writesOf(history);
  const write = writes.findLast(
    ({ node, endMs, outcome }) => node === thrown.node && endMs === thrown.atMs && outcome === 'unknown',
  );
  if (write === undefined) return violation;
  const { clerk, node, callMs } = write;
  const previous = writes.findLast((one) => one.clerk === clerk && (one.endMs ?? Infinity) <= callMs);
  const parts = [
    say('threw', { clerk, operation: describe(write.input), at: callMs.toFixed(1) }),
    ...describePrevious(writes, write, previous, maxClerks),
  ];
  const events = [previous?.endMs ?? callMs, callMs].map((atMs) => ({ node, atMs }));
  const lead = { kind: 'reply', returned: { node, atMs: thrown.atMs }, sinceMs: previous?.endMs } as const;
  const what = violation.phrase ?? violation.message;
  return { ...violation, ...broken('contract/forgotten', { what, parts }, { events, lead }) };
}

function describePrevious(
  writes: readonly Write[],
  write: Write,
  previous: Write | undefined,
  maxClerks: number | undefined,
): Sentence[] {
  const { clerk, callMs, endMs = Infinity } = write;
  const isOvertaken = writes.some(
    (one) => one.clerk === clerk && one.callMs >= callMs && one !== write && (one.endMs ?? Infinity) < endMs,
  );
  if (maxClerks === undefined && isOvertaken) return [say('overtaken', {})];
  if (previous === undefined) return [say('first write', {})];
  const at = (previous.endMs ?? 0).toFixed(1);
  if (previous.outcome === 'unknown') return [say('threw before', { at })];
  const count = countOthers(writes, clerk, previous.callMs, Infinity);
  const others = say(count === 0 ? 'no other clerk' : count === 1 ? 'one other clerk' : 'other clerks', {
    count,
  });
  return [
    say('wrote before', { at, others }),
    say(
      maxClerks === undefined ? 'forget nobody' : count === 0 ? 'forgotten for nothing' : 'forget the same',
      {},
    ),
  ];
}

/** Notes that the servers may have forgotten the clerk whose append took effect twice. */
export function explainEvicted(
  violation: Violation,
  history: readonly Entry[],
  maxClerks?: number,
): Violation {
  const { lead, property } = violation;
  if (lead?.kind !== 'repeated' || maxClerks === undefined) return violation;
  const writes = writesOf(history);
  const write = writes.find(
    ({ input }) => input.op !== 'get' && (lead['texts'] as string[]).includes(input.value),
  );
  if (write === undefined) return violation;
  const count = countOthers(writes, write.clerk, write.callMs, write.endMs ?? Infinity);
  if (count < maxClerks) return violation;
  const values = { what: violation.phrase ?? violation.message, count, maxClerks, clerk: write.clerk };
  return { ...violation, ...broken('exactly once/evicted', values, { property }) };
}

/** Counts the other clerks whose writes may have taken effect in a period. */
function countOthers(writes: readonly Write[], clerk: string, fromMs: number, toMs: number): number {
  const during = writes.filter(({ callMs, endMs = Infinity }) => endMs > fromMs && callMs < toMs);
  return new Set(during.map((one) => one.clerk).filter((other) => other !== clerk)).size;
}
