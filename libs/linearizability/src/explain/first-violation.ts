import type { Verdict } from '../check.ts';
import { partitionsOf, type Partition } from '../history.ts';
import { judge, suspectsOf, type Judgement } from '../judge.ts';
import { Budget } from '../limit.ts';
import { returnOf, type Model, type Operation } from '../model.ts';
import { judgeRoundRobin } from '../round-robin.ts';
import type { Clock } from './names.ts';
import { breakingPoint, prefixOf, returnsOf, type BreakingPoint } from './prefix.ts';

/** The options of `explain`. */
export interface ExplainOptions {
  /** The step limit for each check that an explanation runs. */
  readonly stepsPerQuestion?: number;
  /** Converts the history's times to milliseconds. If given, the sentence includes each operation's time. */
  readonly msAt?: Clock;
  /** Shortens the sentence: it names a stale operation and the one that it missed, or else only a few operations. */
  readonly isBrief?: boolean;
  /** The result of `check` for this history, to avoid computing it again. */
  readonly verdict?: Verdict;
}

/** The default for `stepsPerQuestion`. */
export const STEPS_PER_QUESTION = 20_000;
const STEPS_FOR_VERDICT = 50_000_000;
/** The step budget for finding the partition that breaks first. All partitions share it. */
const STEPS_FOR_OTHERS = 2_000_000;

/** A partition that isn't linearizable, and the first operation whose return shows this. */
export interface Broken<Input, Output> extends BreakingPoint {
  readonly partition: Partition<Input, Output>;
  /** The contradicting operations that a decision procedure found, as indexes in the partition. */
  readonly suspects: readonly number[];
}

/**
 * Finds the partition that becomes non-linearizable first. We fully check only the first partition that we find a
 * violation in. The others are checked up to the time of that violation. If one of those checks runs out of steps,
 * `isEarliest` is false.
 */
export function firstViolatingPartition<State, Input, Output>(
  model: Model<State, Input, Output>,
  history: readonly Operation<Input, Output>[],
  { stepsPerQuestion: steps = STEPS_PER_QUESTION, verdict }: ExplainOptions,
): Broken<Input, Output> | undefined {
  const partitions = partitionsOf(model, history);
  const known = verdict?.verdict === 'violated' ? verdict.partition : undefined;
  const candidates = partitions.filter(({ name }) => known === undefined || name === known);
  const decided = soonestDecided(model, candidates, steps);
  if (decided === undefined) return undefined;
  let first: Broken<Input, Output> = decided;
  const share = Math.max(steps, Math.floor(STEPS_FOR_OTHERS / partitions.length));
  let isKnown = true;
  for (const partition of partitions) {
    if (partition === first.partition) continue;
    const earlier: Broken<Input, Output> | 'unknown' | undefined = brokenBefore(
      model,
      partition,
      momentOf(first),
      share,
    );
    if (earlier === 'unknown') isKnown = false;
    else if (earlier !== undefined) first = earlier;
  }
  return isKnown ? first : { ...first, isEarliest: false };
}

function soonestDecided<State, Input, Output>(
  model: Model<State, Input, Output>,
  partitions: readonly Partition<Input, Output>[],
  steps: number,
): Broken<Input, Output> | undefined {
  for (const { partition, judgement } of judgeRoundRobin(
    model,
    partitions,
    new Budget({ steps: STEPS_FOR_VERDICT }),
  )) {
    if (judgement.verdict === 'violated') return brokenAs(model, partition, judgement, steps);
  }
  return undefined;
}

function brokenAs<State, Input, Output>(
  model: Model<State, Input, Output>,
  partition: Partition<Input, Output>,
  judgement: Judgement & { readonly verdict: 'violated' },
  steps: number,
): Broken<Input, Output> {
  // Checking a prefix rarely takes more steps than checking the whole history.
  const most = Math.max(steps, judgement.steps * 2);
  const point = breakingPoint(model, partition.operations, most, judgement);
  return { partition, suspects: suspectsOf(judgement), ...point };
}

/** Checks whether a partition stops being linearizable before `moment`, and if so, where. */
function brokenBefore<State, Input, Output>(
  model: Model<State, Input, Output>,
  partition: Partition<Input, Output>,
  moment: number,
  steps: number,
): Broken<Input, Output> | 'unknown' | undefined {
  const returns = returnsOf(partition.operations);
  const count = returns.order.filter((index) => endOf(partition, index) < moment).length;
  if (count === 0) return undefined;
  const prefix = prefixOf(partition.operations, returns, count);
  const judgement = judge(model, prefix.operations, steps);
  if (judgement.verdict !== 'violated') return judgement.verdict === 'unknown' ? 'unknown' : undefined;
  const inPrefix = { name: partition.name, operations: prefix.operations, indexes: prefix.indexes };
  const { failing, isEarliest, suspects } = brokenAs(model, inPrefix, judgement, steps);
  const indexOf = (index: number): number => prefix.indexes[index] ?? 0;
  return { partition, failing: indexOf(failing), isEarliest, suspects: suspects.map(indexOf) };
}

function momentOf({ partition, failing }: Broken<unknown, unknown>): number {
  return endOf(partition, failing);
}

function endOf({ operations }: Partition<unknown, unknown>, index: number): number {
  const operation = operations[index];
  return operation === undefined ? Number.POSITIVE_INFINITY : returnOf(operation);
}
