import { returnOf, type Decision, type Operation } from '../model.ts';
import { NONE } from './chains.ts';
import type { SetInput } from '../models/operations.ts';

/** A time bound and the operation that sets it. */
interface Bound {
  readonly moment: number;
  readonly of: number;
}

/**
 * Checks an element that is never removed. The element appears at a single moment, when the first addition takes
 * effect. That moment must come after the call of some addition, and after the call of every `contains` that returned
 * false. It must come before any addition returns, and before any `contains` returns true.
 */
export function decideSet(operations: readonly Operation<SetInput, boolean>[]): Decision | undefined {
  let firstAdd: Bound = { moment: Number.POSITIVE_INFINITY, of: NONE };
  let lastMiss: Bound = { moment: Number.NEGATIVE_INFINITY, of: NONE };
  let deadline: Bound = { moment: Number.POSITIVE_INFINITY, of: NONE };
  for (const [index, operation] of operations.entries()) {
    const { input, call, ret, output } = operation;
    if (input.op === 'remove') return undefined;
    if (input.op === 'contains' && ret === undefined) continue;
    if (input.op === 'contains' && output === undefined) return undefined;
    const isMiss = input.op === 'contains' && output === false;
    if (isMiss && call >= lastMiss.moment) lastMiss = { moment: call, of: index };
    if (input.op === 'add' && call < firstAdd.moment) firstAdd = { moment: call, of: index };
    if (!isMiss && returnOf(operation) < deadline.moment)
      deadline = { moment: returnOf(operation), of: index };
  }
  for (const bound of [firstAdd, lastMiss]) {
    if (deadline.moment < bound.moment)
      return { linearizable: false, suspects: [deadline.of, bound.of].filter((index) => index !== NONE) };
  }
  return { linearizable: true };
}
