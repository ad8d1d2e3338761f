import type { Partition } from './history.ts';
import { judgeByDecision, judgeBySearch, type Judgement } from './judge.ts';
import type { Budget } from './limit.ts';
import type { Model } from './model.ts';
import type { SearchOptions } from './search/search.ts';

/** A partition's first turn has this many steps, plus `PER_OPERATION` for each operation. */
const FIRST_TURN = 20_000;
const PER_OPERATION = 16;
/** Each turn is this many times longer than the previous one, so little of the total work is repeated. */
const GROWTH = 8;

/** A partition with its final verdict. */
export interface Judged<Input, Output> {
  readonly partition: Partition<Input, Output>;
  readonly judgement: Judgement;
  /** True if a decision procedure gave the verdict. */
  readonly isFast: boolean;
}

/** How partitions are judged. */
export interface TurnOptions extends Pick<SearchOptions, 'strategy'> {
  /** False to skip the model's decision procedure. */
  readonly fastPaths?: boolean | undefined;
}

/**
 * Checks partitions in round-robin order, so that a hard one can't block an easy one. Each round searches every
 * undecided partition for a bounded number of steps, and the bound grows each round. Yields each partition as soon as
 * it is decided. A partition that exceeds the memory limit is yielded as unknown, and the others continue. Any other
 * limit ends the whole check.
 */
export function* judgeRoundRobin<State, Input, Output>(
  model: Model<State, Input, Output>,
  partitions: readonly Partition<Input, Output>[],
  budget: Budget,
  { fastPaths = true, strategy }: TurnOptions = {},
): Generator<Judged<Input, Output>, void> {
  let waiting = partitions;
  for (let factor = 1; waiting.length > 0; factor *= GROWTH) {
    const turnOf = ({ operations }: Partition<Input, Output>): number =>
      factor * (FIRST_TURN + operations.length * PER_OPERATION);
    const undecided: Partition<Input, Output>[] = [];
    for (const partition of waiting) {
      const judgement = fastPaths
        ? judgeByDecision(model, partition.operations, turnOf(partition))
        : undefined;
      if (judgement === undefined) undecided.push(partition);
      else yield { partition, judgement, isFast: true };
      const reached = budget.look();
      if (reached === undefined) continue;
      yield { partition, judgement: { verdict: 'unknown', reached }, isFast: false };
      return;
    }
    // Search only after all decision procedures have run, since they find violations cheaply.
    const next: Partition<Input, Output>[] = [];
    for (const partition of undecided) {
      const options = { strategy, turn: turnOf(partition) };
      const judgement = judgeBySearch(model, partition.operations, budget, options);
      if (judgement.verdict === 'unknown' && judgement.reached === 'steps' && !budget.isUsedUp) {
        next.push(partition);
        continue;
      }
      yield { partition, judgement, isFast: false };
      if (judgement.verdict === 'unknown' && judgement.reached !== 'configurations') return;
    }
    waiting = next;
  }
}
