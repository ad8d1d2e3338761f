import type { Partition } from '../history.ts';
import { isObserver, type Model, type Operation } from '../model.ts';
import type { Sentence } from '@lockstep/sentences';
import { show } from '../models/format.ts';
import { say } from '../words.ts';
import {
  firstViolatingPartition,
  STEPS_PER_QUESTION,
  type Broken,
  type ExplainOptions,
} from './first-violation.ts';
import { findCore, type Core } from './core.ts';
import { growContradiction } from './grow.ts';
import { judge, suspectsOf } from '../judge.ts';
import { longestPrefix, type LongestPrefix } from './longest-prefix.ts';
import { Names, type Clock } from './names.ts';
import { prefixOf, returnsOf } from './prefix.ts';
import { sentenceFor } from './sentence.ts';
import { firstMissed } from './stale.ts';

/** Why a history isn't linearizable. All indexes refer to the history. */
export interface Explanation extends LongestPrefix {
  /**
   * A minimal set of contradicting operations, in call order. The set is minimal in that forgetting the timing and
   * outcome of any one operation would make it linearizable.
   */
  readonly core: readonly number[];
  /** False if a limit was hit, so the core may include unnecessary operations. */
  readonly isMinimal: boolean;
  /** True if the model found two operations that conflict, such as two holders of a lock. */
  readonly hasConflict: boolean;
  /**
   * The operations that prove the violation. These are two conflicting operations, or a read of a value that
   * nothing wrote, or else the core.
   */
  readonly culprits: readonly number[];
  /** With `isBrief`, if the failing operation is stale: the first operation that it missed. */
  readonly missed?: number;
  /** The explanation in English. */
  readonly sentence: string;
  /** The explanation as data, for translation. */
  readonly phrase: Sentence;
}

const STEPS_TO_GROW = 5;

/**
 * Explains a violation with the longest linearizable prefix and the operations that contradict each other. Returns
 * `undefined` if no violation is found.
 */
export function explain<State, Input, Output>(
  model: Model<State, Input, Output>,
  history: readonly Operation<Input, Output>[],
  options: ExplainOptions = {},
): Explanation | undefined {
  const broken = firstViolatingPartition(model, history, options);
  if (broken === undefined) return undefined;
  const { partition } = broken;
  const conflict = explainConflict(model, broken, options.msAt);
  // Compute the core lazily. It can take seconds, and most callers don't need it after a conflict or a stale read.
  let found: Core | undefined;
  const core = (): Core => (found ??= coreOf(model, broken, options.stepsPerQuestion ?? STEPS_PER_QUESTION));
  const unwritten = conflict === undefined ? explainUnwritten(model, broken, options.msAt) : undefined;
  const culprits = (): readonly number[] =>
    conflict?.pair ?? (unwritten === undefined ? core().indexes : [broken.failing]);
  const operations = (): Operation<Input, Output>[] =>
    culprits().flatMap((index) => partition.operations[index] ?? []);
  const plain = conflict?.phrase ?? unwritten;
  const failing = options.isBrief === true ? partition.operations[broken.failing] : undefined;
  const stale =
    plain === undefined && failing !== undefined ? explainStale(model, broken, options) : undefined;
  const phrase = plain ?? stale?.phrase ?? sentenceFor(model, operations(), options.msAt, failing);
  const inHistory = (index: number): number => partition.indexes[index] ?? 0;
  return {
    ...longestPrefix(broken, history),
    get core() {
      return core().indexes.map(inHistory);
    },
    get isMinimal() {
      return core().isMinimal;
    },
    hasConflict: conflict !== undefined,
    get culprits() {
      return culprits().map(inHistory);
    },
    ...(stale === undefined ? {} : { missed: inHistory(stale.missed) }),
    sentence: String(phrase),
    phrase,
  };
}

/** Finds a minimal contradiction, in call order. */
function coreOf<State, Input, Output>(
  model: Model<State, Input, Output>,
  { partition, failing, suspects }: Broken<Input, Output>,
  steps: number,
): Core {
  const returns = returnsOf(partition.operations);
  const prefix = prefixOf(partition.operations, returns, (returns.places[failing] ?? 0) + 1);
  // Prefer a contradiction within the prefix. But the contradiction may involve a later operation, such as the write
  // of a value that was read too early.
  const inPrefix = suspectsOf(judge(model, prefix.operations, steps)).map(
    (index) => prefix.indexes[index] ?? 0,
  );
  const candidates = [
    () => inPrefix,
    () => growContradiction(model, partition.operations, failing, steps * STEPS_TO_GROW) ?? [],
    () => prefix.indexes,
    () => suspects,
  ];
  const { indexes, isMinimal } = findCore(model, partition.operations, candidates, steps);
  return {
    indexes: indexes.toSorted((a, b) => callOf(partition, a) - callOf(partition, b) || a - b),
    isMinimal,
  };
}

/**
 * Describes the two operations that conflict, if the model can identify them. `pair` holds indexes into the
 * partition.
 */
function explainConflict<State, Input, Output>(
  model: Model<State, Input, Output>,
  { partition, failing, isEarliest }: Broken<Input, Output>,
  msAt: Clock | undefined,
): { readonly pair: readonly number[]; readonly phrase: Sentence } | undefined {
  const operation = partition.operations[failing];
  if (operation === undefined || !isEarliest) return undefined;
  const conflict = model.conflict?.(partition.operations, operation);
  if (conflict === undefined) return undefined;
  const names = new Names(model, msAt);
  const pair = [partition.operations.indexOf(conflict.other), failing];
  return {
    pair: pair.toSorted((a, b) => callOf(partition, a) - callOf(partition, b)),
    phrase: say(conflict.kind, { operation: names.of(operation), other: names.of(conflict.other) }),
  };
}

/** Describes the failing operation if its result is out of date. `missed` is an index into the partition. */
function explainStale<State, Input, Output>(
  model: Model<State, Input, Output>,
  broken: Broken<Input, Output>,
  { stepsPerQuestion = STEPS_PER_QUESTION, verdict, msAt }: ExplainOptions,
): { readonly missed: number; readonly phrase: Sentence } | undefined {
  const steps = Math.max(stepsPerQuestion, 2 * (verdict?.steps ?? 0));
  const missed = firstMissed(model, broken, steps) ?? -1;
  const { [broken.failing]: stale, [missed]: other } = broken.partition.operations;
  if (stale === undefined || other === undefined) return undefined;
  const names = new Names(model, msAt);
  const values = { operation: names.of(stale), other: names.of(other) };
  const read = isObserver(model, other) ? 'older read' : 'stale read';
  return { missed, phrase: say(isObserver(model, stale) ? read : 'stale update', values) };
}

/** Describes the failing operation if it saw a value that nothing wrote. */
function explainUnwritten<State, Input, Output>(
  model: Model<State, Input, Output>,
  { partition: { operations }, failing }: Broken<Input, Output>,
  msAt: Clock | undefined,
): Sentence | undefined {
  const reader = operations[failing];
  const found = reader && model.unwritten?.(operations, reader, model.initial);
  if (reader === undefined || found === undefined) return undefined;
  const [operation, value] = [new Names(model, msAt).of(reader), show(found.value)];
  return found.initial === undefined
    ? say('never added', { operation, value })
    : say('never written', { operation, value, initial: show(found.initial) });
}

function callOf(partition: Partition<unknown, unknown>, index: number): number {
  return partition.operations[index]?.call ?? 0;
}
