import { Budget, type LimitReached } from './limit.ts';
import type { Decision, Model, Operation } from './model.ts';
import { search, type SearchOptions } from './search/search.ts';

/** The verdict on one partition, or on a prefix or variant of it. */
export type Judgement =
  | { readonly verdict: 'linearizable'; readonly order: () => readonly number[] | undefined }
  | {
      readonly verdict: 'violated';
      /** The operation at which the search got stuck, if there was a search. */
      readonly failing?: number;
      readonly suspects: readonly number[];
      /** The number of search steps, or 0 without a search. */
      readonly steps: number;
    }
  | { readonly verdict: 'unknown'; readonly reached: LimitReached };

/** Judges one partition with the model's decision procedure, or else with a search of at most `steps` steps. */
export function judge<State, Input, Output>(
  model: Model<State, Input, Output>,
  operations: readonly Operation<Input, Output>[],
  steps: number,
): Judgement {
  return judgeByDecision(model, operations, steps) ?? judgeBySearch(model, operations, new Budget({ steps }));
}

/**
 * Like {@link judge}, but each of the two searches gets `steps` steps. Use it for a variant of a history that `check`
 * has decided, because either search may have done that.
 */
export function judgeAgain<State, Input, Output>(
  model: Model<State, Input, Output>,
  operations: readonly Operation<Input, Output>[],
  steps: number,
): Judgement {
  const budget = new Budget({ steps: 2 * steps });
  return (
    judgeByDecision(model, operations, steps) ?? judgeBySearch(model, operations, budget, { turn: steps })
  );
}

/** Runs the model's decision procedure. Returns `undefined` if it doesn't apply or runs out of steps. */
export function judgeByDecision<State, Input, Output>(
  model: Model<State, Input, Output>,
  operations: readonly Operation<Input, Output>[],
  steps: number,
): Judgement | undefined {
  const decision = model.decide?.(operations, steps);
  return decision === undefined ? undefined : fromDecision(decision);
}

/** Judges by the general search. */
export function judgeBySearch<State, Input, Output>(
  model: Model<State, Input, Output>,
  operations: readonly Operation<Input, Output>[],
  budget: Budget,
  options?: SearchOptions,
): Judgement {
  const before = budget.steps;
  const result = search(model, operations, budget, options);
  switch (result.kind) {
    case 'linearizable':
      return { verdict: 'linearizable', order: () => result.order };
    case 'violated':
      return {
        verdict: 'violated',
        failing: result.failing,
        suspects: [],
        steps: budget.steps - before,
      };
    case 'unknown':
      return { verdict: 'unknown', reached: result.reached };
  }
}

function fromDecision(decision: Decision): Judgement {
  return decision.linearizable
    ? { verdict: 'linearizable', order: () => decision.order?.() }
    : { verdict: 'violated', suspects: decision.suspects, steps: 0 };
}

/** The contradicting operations, if a decision procedure identified them. */
export function suspectsOf(judgement: Judgement): readonly number[] {
  return judgement.verdict === 'violated' ? judgement.suspects : [];
}
