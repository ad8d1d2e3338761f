import type { Budget } from '../limit.ts';
import type { Model, Operation } from '../model.ts';
import { searchBreadthFirst } from './breadth-first.ts';
import { searchDepthFirst } from './depth-first.ts';
import { layOut, type SearchResult } from './problem.ts';

/** How many configurations the depth-first search may cache before the breadth-first search takes over. */
const NARROW_CAPACITY = 200_000;
/** Extra capacity per operation, so that a long but easy history doesn't exhaust the cache. */
const CAPACITY_PER_OPERATION = 8;

/** How a partition is searched. */
export interface SearchOptions {
  readonly strategy?: 'both' | 'depth first' | 'breadth first' | undefined;
  /** How many steps each search may take before the next partition's turn. */
  readonly turn?: number;
}

/**
 * Checks one partition by searching for a linearization. Depth-first search is fast when a linearization is close to
 * the order of the returns. If it runs out of memory or steps, breadth-first search starts over with much less
 * memory. We don't start with breadth-first search, because it takes 13 to 58 times as many steps.
 */
export function search<State, Input, Output>(
  model: Model<State, Input, Output>,
  operations: readonly Operation<Input, Output>[],
  budget: Budget,
  { strategy = 'both', turn = Number.POSITIVE_INFINITY }: SearchOptions = {},
): SearchResult {
  if (strategy !== 'breadth first') {
    const problem = layOut(model, operations);
    const capacity =
      strategy === 'both'
        ? NARROW_CAPACITY + problem.size * CAPACITY_PER_OPERATION
        : Number.POSITIVE_INFINITY;
    budget.beginTurn(turn);
    const result = searchDepthFirst(problem, budget, capacity);
    if (result.kind !== 'too wide' && (strategy === 'depth first' || !shouldTryOtherSearch(result, budget)))
      return result;
  }
  budget.beginTurn(turn);
  return searchBreadthFirst(layOut(model, operations), budget);
}

/** True if the search hit a limit that the other search might stay within. */
function shouldTryOtherSearch(result: SearchResult, budget: Budget): boolean {
  return result.kind === 'unknown' && result.reached !== 'time' && !budget.isUsedUp;
}

/**
 * True if the operations contradict each other even if we let the `free` inputs take effect at any time and any
 * number of times. False if they don't, or if the budget runs out.
 */
export function isContradiction<State, Input, Output>(
  model: Model<State, Input, Output>,
  operations: readonly Operation<Input, Output>[],
  free: readonly Input[],
  budget: Budget,
): boolean {
  return searchBreadthFirst(layOut(model, operations, free), budget).kind === 'violated';
}
