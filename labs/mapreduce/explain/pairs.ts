/*
 * Keeps account of a key's values, from the calls of map through those of combine to the call of reduce.
 *
 * Map adds values, and a call of combine replaces its arguments with its result. Reduce must get whatever is left.
 * This needs no knowledge of the student's files. Each value is a text; see `textOfValue`.
 */
import type { Attempt, Combination, JobRecord } from './job.ts';

/** The values of each key. */
export type Pairs = ReadonlyMap<string, readonly string[]>;

/** What became of the pairs that an attempt began with. */
export interface PairFlow {
  readonly attempt: Attempt;
  /** What map emitted, or what a reduce attempt had to fetch. */
  readonly before: Pairs;
  /** What was left after the attempt's calls of combine. */
  readonly after: Pairs;
  /** For each key, the first call of combine with values that the attempt didn't have. */
  readonly unexpectedInputs: ReadonlyMap<
    string,
    { readonly call: Combination; readonly surplus: readonly string[] }
  >;
}

/** Returns the account of a map attempt. */
export function pairFlowOfMapper(job: JobRecord, attempt: Attempt): PairFlow {
  const emitted = attempt.calls.flatMap(({ hasReturned, line }) => (hasReturned && line?.pairs) || []);
  return accountOf(job, attempt, byKey(emitted));
}

/** Returns the account of a reduce attempt that needs the output of these map attempts. */
export function pairFlowOfReducer(job: JobRecord, attempt: Attempt, mappers: readonly PairFlow[]): PairFlow {
  return accountOf(job, attempt, joined(mappers.map(({ after }) => after)));
}

function accountOf(job: JobRecord, attempt: Attempt, before: Pairs): PairFlow {
  const after = new Map(before);
  const unexpectedInputs = new Map<string, { call: Combination; surplus: string[] }>();
  for (const call of attempt.combinations) {
    const { key, result } = call.seen;
    const [given, held] = [job.valuesIn(call), after.get(key) ?? []];
    const surplus = without(given, held);
    if (surplus.length > 0 && !unexpectedInputs.has(key)) unexpectedInputs.set(key, { call, surplus });
    after.set(key, [...without(held, given), result]);
  }
  return { attempt, before, after, unexpectedInputs };
}

/** Groups pairs by their keys. */
export function byKey(pairs: Iterable<readonly [key: string, value: string]>): Pairs {
  const groups = new Map<string, string[]>();
  for (const [key, value] of pairs) groups.getOrInsert(key, []).push(value);
  return groups;
}

/** Puts several sets of pairs together. */
export function joined(parts: readonly Pairs[]): Pairs {
  const entries = parts.flatMap((part) => [...part]);
  return byKey(entries.flatMap(([key, values]) => values.map((value) => [key, value] as const)));
}

/** Removes one item for each of `others`. */
export function without(items: readonly string[], others: readonly string[]): string[] {
  const counts = new Map<string, number>();
  for (const other of others) counts.set(other, (counts.get(other) ?? 0) + 1);
  return items.filter((item) => {
    const count = counts.get(item) ?? 0;
    counts.set(item, count - 1);
    return count <= 0;
  });
}

/** True if both lists have the same items equally often. */
export function isSameBag(a: readonly string[] = [], b: readonly string[] = []): boolean {
  return a.length === b.length && without(a, b).length === 0;
}
