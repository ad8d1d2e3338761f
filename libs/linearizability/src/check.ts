import { partitionsOf } from './history.ts';
import { Budget, type Limit, type LimitReached } from './limit.ts';
import type { Model, Operation } from './model.ts';
import { judgeRoundRobin } from './round-robin.ts';

/** The options of `check`. */
export interface CheckOptions {
  /** When to give up. Without a limit, the check always reaches a verdict. */
  readonly limit?: Limit;
  /** Set this to false to skip the model's decision procedure and test the search. */
  readonly fastPaths?: boolean;
  /** Which search to use. The default is both; the other values are for tests and benchmarks. */
  readonly strategy?: 'both' | 'depth first' | 'breadth first';
}

/** The cost of a check. */
export interface CheckCost {
  readonly partitions: number;
  /** The number of partitions that were decided without a search. */
  readonly decidedFast: number;
  /** Transitions that the general search has tried. */
  readonly steps: number;
}

/** The result of a check. `unknown` is not a pass: it only means that the caller's limit stopped the check. */
export type Verdict =
  | ({ readonly verdict: 'linearizable' } & CheckCost)
  | ({
      readonly verdict: 'violated';
      /** The name of a partition that isn't linearizable. */
      readonly partition: string;
      /** The indexes of that partition's operations in the history. */
      readonly indexes: readonly number[];
    } & CheckCost)
  | ({ readonly verdict: 'unknown'; readonly reached: LimitReached } & CheckCost);

/**
 * Decides whether a history is linearizable (Herlihy & Wing 1990). A history is linearizable if we can pick a point
 * between each operation's call and return such that running the operations in that order gives the recorded results.
 * Pending operations may take effect at any time after their call, or never.
 */
export function check<State, Input, Output>(
  model: Model<State, Input, Output>,
  history: readonly Operation<Input, Output>[],
  options: CheckOptions = {},
): Verdict {
  const partitions = partitionsOf(model, history);
  const budget = new Budget(options.limit);
  let decidedFast = 0;
  let reached: LimitReached | undefined;
  const cost = (): CheckCost => ({ partitions: partitions.length, decidedFast, steps: budget.steps });
  for (const { partition, judgement, isFast } of judgeRoundRobin(model, partitions, budget, options)) {
    if (isFast) decidedFast += 1;
    if (judgement.verdict === 'violated') {
      return { verdict: 'violated', partition: partition.name, indexes: partition.indexes, ...cost() };
    }
    if (judgement.verdict === 'unknown') reached = judgement.reached;
  }
  return reached === undefined
    ? { verdict: 'linearizable', ...cost() }
    : { verdict: 'unknown', reached, ...cost() };
}
