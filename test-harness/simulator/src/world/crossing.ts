import type { NodeId } from '@lockstep/api';
import type { Violation } from '../suite/verdict.ts';
import { broken as violation } from '../suite/words.ts';
import { hostWork, WORK_STEPS } from './host-work.ts';

/*
 * Code under test can call the Host when its stack is almost full. Our code may then overflow the stack halfway
 * through the call. The caller could catch that error and continue in an inconsistent world. A judge that missed an
 * event can't be trusted, so we count the calls that start and the calls that finish. If the counts differ at the end
 * of an event, the run fails and blames that node.
 *
 * This is a fallback. When possible, the runner ends the whole process on a stack overflow (see `stack-end.ts`).
 */

/** The property that a stack overflow violates. */
export const STACK_PROPERTY = 'bounded stack';

/** V8's message for a stack overflow. */
export const OVERFLOW = 'Maximum call stack size exceeded';

/** Counts the calls from code under test into the simulator, and how many of them finished. */
export class Crossings {
  entered = 0;
  left = 0;

  /**
   * Returns a violation if a call into the simulator has stopped halfway since the last check.
   *
   * @param node the node whose event just ended.
   */
  broken(node: NodeId): Violation | undefined {
    if (this.entered === this.left) return undefined;
    this.left = this.entered;
    return violation('bounded stack/host', { node }, { kind: 'crash' });
  }
}

/** Wraps a function with up to two parameters so that its calls are counted. */
export function crossing<R>(crossings: Crossings, run: () => R): () => R;
export function crossing<A, R>(crossings: Crossings, run: (a: A) => R): (a: A) => R;
export function crossing<A, B, R>(crossings: Crossings, run: (a: A, b: B) => R): (a: A, b: B) => R;
export function crossing<A, B, R>(crossings: Crossings, run: (a: A, b: B) => R): (a: A, b: B) => R {
  return (a, b) => {
    crossings.entered++;
    hostWork.steps += WORK_STEPS.call;
    let result: R;
    try {
      result = run(a, b);
    } catch (error) {
      // An error that we throw on purpose leaves the world consistent, so count the call as finished. If this check
      // itself overflows the stack, the call correctly stays unfinished.
      if (!isOverflow(error)) crossings.left++;
      throw error;
    }
    crossings.left++;
    return result;
  };
}

/**
 * Wraps all functions and getters of an object with {@link crossing}, recursively, and freezes the object. This runs
 * on every boot, so it avoids needless property reads.
 */
export function guardAll(crossings: Crossings, object: object): void {
  const members = object as Record<string, unknown>;
  for (const name of Object.keys(members)) {
    const get = Object.getOwnPropertyDescriptor(members, name)?.get;
    if (get !== undefined) {
      const guarded = Object.freeze(crossing(crossings, get as () => unknown));
      Object.defineProperty(members, name, { get: guarded });
      continue;
    }
    const value = members[name];
    if (typeof value === 'function') {
      members[name] = Object.freeze(crossing(crossings, value as () => unknown));
    } else if (typeof value === 'object' && value !== null) guardAll(crossings, value);
  }
  Object.freeze(object);
}

function isOverflow(error: unknown): boolean {
  if (typeof error !== 'object' || error === null) return false;
  return Object.getOwnPropertyDescriptor(error, 'message')?.value === OVERFLOW;
}
