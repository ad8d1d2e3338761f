import { returnOf, type Decision, type Operation } from '../model.ts';
import type { Scalar } from '../models/format.ts';
import { NONE } from './chains.ts';
import { lastBefore } from './last-before.ts';
import type { QueueInput, QueueOutput } from '../models/operations.ts';

type QueueOperation = Operation<QueueInput, QueueOutput>;

/** The enqueue and the dequeue of one value. */
interface Passage {
  readonly enqueue: number;
  readonly enqueueCall: number;
  readonly enqueueReturn: number;
  dequeue: number;
  dequeueCall: number;
  dequeueReturn: number;
}

/**
 * Checks a queue in which each value is enqueued at most once. Only these violations are possible (Henzinger, Sezgin
 * & Vafeiadis 2013, "Aspect-oriented linearizability proofs", theorem 1):
 *
 * - A value is dequeued twice, before its enqueue, or without one.
 * - Two values are dequeued in the wrong order.
 * - A dequeue returns "empty", although the queue wasn't empty at any point during the dequeue.
 */
export function decideQueue(operations: readonly QueueOperation[]): Decision | undefined {
  const passages = new Map<Scalar, Passage>();
  const dequeues: number[] = [];
  const pending: number[] = [];
  for (let index = 0; index < operations.length; index += 1) {
    const operation = operations[index];
    if (operation === undefined) continue;
    const { input, ret, output } = operation;
    if (input.op === 'enqueue') {
      if (passages.has(input.value)) return undefined;
      passages.set(input.value, passageOf(index, operation));
    } else if (ret === undefined) {
      pending.push(index);
    } else if (output === undefined) {
      return undefined;
    } else {
      dequeues.push(index);
    }
  }
  const suspects = violation(passages, dequeues, pending, operations);
  return suspects === undefined ? { linearizable: true } : { linearizable: false, suspects };
}

function passageOf(index: number, operation: QueueOperation): Passage {
  return {
    enqueue: index,
    enqueueCall: operation.call,
    enqueueReturn: returnOf(operation),
    dequeue: NONE,
    dequeueCall: Number.POSITIVE_INFINITY,
    dequeueReturn: Number.POSITIVE_INFINITY,
  };
}

function violation(
  passages: ReadonlyMap<Scalar, Passage>,
  dequeues: readonly number[],
  pending: readonly number[],
  operations: readonly QueueOperation[],
): number[] | undefined {
  const empty: number[] = [];
  for (const index of dequeues) {
    const operation = operations[index];
    const output = operation?.output;
    if (operation === undefined || typeof output !== 'object') {
      empty.push(index);
      continue;
    }
    const passage = passages.get(output.value);
    if (passage === undefined) return [index];
    if (passage.dequeue !== NONE) return [passage.dequeue, index];
    if (returnOf(operation) < passage.enqueueCall) return [passage.enqueue, index];
    passage.dequeue = index;
    passage.dequeueCall = operation.call;
    passage.dequeueReturn = returnOf(operation);
  }
  // A pending enqueue may not have happened if its value was never dequeued.
  const present = [...passages.values()].filter(
    ({ dequeue, enqueueReturn }) => dequeue !== NONE || enqueueReturn < Number.POSITIVE_INFINITY,
  );
  assignPending(present, pending, operations);
  return overtaking(present) ?? falseEmpty(present, empty, operations);
}

/**
 * Lets the pending dequeues take the values that no other dequeue returned. Taking a value never causes a violation,
 * and a value that was enqueued earlier must be gone earlier. So the earliest dequeue takes the oldest value.
 */
function assignPending(
  present: readonly Passage[],
  pending: readonly number[],
  operations: readonly QueueOperation[],
): void {
  const callOf = (index: number): number => operations[index]?.call ?? 0;
  const byCall = pending.toSorted((a, b) => callOf(a) - callOf(b));
  const left = present
    .filter(({ dequeue }) => dequeue === NONE)
    .sort((a, b) => a.enqueueReturn - b.enqueueReturn);
  for (const [place, dequeue] of byCall.entries()) {
    const passage = left[place];
    if (passage === undefined) return;
    passage.dequeue = dequeue;
    passage.dequeueCall = callOf(dequeue);
  }
}

/** Finds a value that was enqueued after another but dequeued before it. */
function overtaking(present: readonly Passage[]): number[] | undefined {
  const byReturn = present.toSorted((a, b) => compare(a.enqueueReturn, b.enqueueReturn));
  let slowest: Passage | undefined;
  let next = 0;
  for (const second of present.toSorted((a, b) => a.enqueueCall - b.enqueueCall)) {
    for (; next < byReturn.length; next += 1) {
      const first = byReturn[next];
      if (first === undefined || first.enqueueReturn >= second.enqueueCall) break;
      if (slowest === undefined || first.dequeueCall > slowest.dequeueCall) slowest = first;
    }
    if (slowest !== undefined && second.dequeueReturn < slowest.dequeueCall)
      return [slowest.enqueue, slowest.dequeue, second.enqueue, second.dequeue].filter(
        (index) => index !== NONE,
      );
  }
  return undefined;
}

/** Finds a dequeue that returned "empty" although some value was in the queue at every moment. */
function falseEmpty(
  present: readonly Passage[],
  empty: readonly number[],
  operations: readonly QueueOperation[],
): number[] | undefined {
  const stays = present
    .filter(({ enqueueReturn, dequeueCall }) => enqueueReturn < dequeueCall)
    .toSorted((a, b) => compare(a.enqueueReturn, b.enqueueReturn));
  const stretches: { readonly begin: number; end: number }[] = [];
  for (const { enqueueReturn, dequeueCall } of stays) {
    const last = stretches.at(-1);
    if (last !== undefined && enqueueReturn < last.end) last.end = Math.max(last.end, dequeueCall);
    else stretches.push({ begin: enqueueReturn, end: dequeueCall });
  }
  for (const index of empty) {
    const operation = operations[index];
    if (operation === undefined) continue;
    const stretch = lastBefore(stretches, operation.call, ({ begin }) => begin);
    if (stretch !== undefined && stretch.end > returnOf(operation)) {
      const inside = stays.filter(
        ({ enqueueReturn, dequeueCall }) =>
          enqueueReturn < returnOf(operation) && dequeueCall > operation.call,
      );
      return [
        index,
        ...inside.flatMap(({ enqueue, dequeue }) => (dequeue === NONE ? enqueue : [enqueue, dequeue])),
      ];
    }
  }
  return undefined;
}

function compare(a: number, b: number): number {
  return a === b ? 0 : a - b;
}
