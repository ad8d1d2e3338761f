import { returnOf, type Model, type Operation } from '../model.ts';
import type { Sentence } from '@lockstep/sentences';
import { firstViolatingPartition, type Broken, type ExplainOptions } from './first-violation.ts';
import { prefixSentence } from './sentence.ts';

/** The longest linearizable prefix of a history that isn't linearizable. Indexes refer to the history. */
export interface LongestPrefix {
  /** The first partition that breaks. */
  readonly partition: string;
  /** The operation whose return makes the history non-linearizable. */
  readonly failing: number;
  /** False if a limit cut the search short. The real prefix may then be shorter. */
  readonly isEarliest: boolean;
  /** The number of operations that returned before `failing`. */
  readonly prefixLength: number;
}

/**
 * Finds the longest linearizable prefix, and describes the operation that ends it. Use this if a history is too large
 * for a minimal contradiction. Returns `undefined` if no violation is found.
 */
export function findLongestPrefix<State, Input, Output>(
  model: Model<State, Input, Output>,
  history: readonly Operation<Input, Output>[],
  options: ExplainOptions = {},
): (LongestPrefix & { readonly sentence: string; readonly phrase: Sentence }) | undefined {
  const broken = firstViolatingPartition(model, history, options);
  if (broken === undefined) return undefined;
  const { operations } = broken.partition;
  const phrase = prefixSentence(model, operations, broken, options.msAt);
  return { ...longestPrefix(broken, history), sentence: String(phrase), phrase };
}

/** Computes the longest prefix from the partition that breaks. */
export function longestPrefix(
  { partition, failing, isEarliest }: Broken<unknown, unknown>,
  history: readonly Operation<unknown, unknown>[],
): LongestPrefix {
  const operation = partition.operations[failing];
  const until = operation === undefined ? Number.POSITIVE_INFINITY : returnOf(operation);
  return {
    partition: partition.name,
    failing: partition.indexes[failing] ?? 0,
    isEarliest,
    prefixLength: history.filter((other) => returnOf(other) < until).length,
  };
}
