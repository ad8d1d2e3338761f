import { returnOf, type Conflict, type Operation } from '../model.ts';
import type { Scalar } from './format.ts';
import type { LeaseInput, LeaseOutput, MutexInput, QueueInput, QueueOutput } from './operations.ts';

type Some = Operation<unknown, unknown>;

/** The other operations that had been called when `failing` returned, in the order of their calls. */
function calledBy<O extends Some>(operations: readonly O[], failing: O): O[] {
  return operations
    .filter((one) => one !== failing && one.call <= returnOf(failing))
    .toSorted((a, b) => a.call - b.call);
}

/** The other operations that returned no later than `failing`, in the order they returned. */
function returnedBy<O extends Some>(operations: readonly O[], failing: O): O[] {
  return calledBy(operations, failing)
    .filter((one) => returnOf(one) <= returnOf(failing))
    .toSorted((a, b) => returnOf(a) - returnOf(b));
}

function conflictWith<Input, Output>(
  kind: Conflict<Input, Output>['kind'],
  other: Operation<Input, Output> | undefined,
): Conflict<Input, Output> | undefined {
  return other && { kind, other };
}

type MutexOperation = Operation<MutexInput, boolean>;

function isAcquisition({ input, output }: MutexOperation): boolean {
  return input.op === 'lock' || (input.op === 'trylock' && output === true);
}

/** Finds the operation that already held the mutex, or the unlock that had already released it. */
export function mutexConflict(
  operations: readonly MutexOperation[],
  failing: MutexOperation,
): Conflict<MutexInput, boolean> | undefined {
  const unlocks = calledBy(operations, failing).filter(({ input }) => input.op === 'unlock');
  if (!isAcquisition(failing))
    return conflictWith(failing.input.op === 'unlock' ? 'not locked' : 'refused though free', unlocks.at(-1));
  const acquisitions = returnedBy(operations, failing).filter(isAcquisition);
  const latest = acquisitions.at(-1);
  if (latest !== undefined && unlocks.every((unlock) => returnOf(unlock) < latest.call))
    return conflictWith('two holders', latest);
  // A mutex has no owner, but clients usually release their own locks. So match each unlock with the same client's
  // lock if possible, and otherwise with the oldest lock.
  const unmatched = new Map<Some['client'], number>();
  for (const { client } of unlocks) unmatched.set(client, (unmatched.get(client) ?? 0) + 1);
  const held = acquisitions.filter(({ client }) => !takeOne(unmatched, client));
  const byOthers = unmatched.values().reduce((sum, count) => sum + count, 0);
  return conflictWith('two holders', held.slice(byOthers).at(-1));
}

type LeaseOperation = Operation<LeaseInput, LeaseOutput>;

/** The token that an acquire returned; 0 for all other operations. */
function tokenOf({ output }: LeaseOperation): number {
  return typeof output === 'object' ? (output.token ?? 0) : 0;
}

/**
 * Finds the operation that conflicts with a lease operation. This is the acquire that got the same token or the
 * latest token, or the operation that ended the lease.
 */
export function leaseConflict(
  operations: readonly LeaseOperation[],
  failing: LeaseOperation,
): Conflict<LeaseInput, LeaseOutput> | undefined {
  const earlier = returnedBy(operations, failing);
  const newest = earlier.toSorted((a, b) => tokenOf(a) - tokenOf(b)).findLast((one) => tokenOf(one) > 0);
  const ends = (token: number, { input, output }: LeaseOperation): boolean =>
    input.op !== 'acquire' && input.token === token && (input.op === 'release' || output === false);
  const { input } = failing;
  if (input.op !== 'acquire') {
    const end = earlier.find((one) => tokenOf(one) > input.token || ends(input.token, one));
    return conflictWith('lease lost', end);
  }
  const token = tokenOf(failing);
  if (token === 0)
    return (
      newest &&
      conflictWith(
        'refused though free',
        earlier.find((one) => ends(tokenOf(newest), one)),
      )
    );
  const twin = earlier.find((one) => tokenOf(one) === token);
  return conflictWith('same token', twin) ?? conflictWith('token out of order', newest);
}

type QueueOperation = Operation<QueueInput, QueueOutput>;

function dequeued({ output }: QueueOperation): Scalar | undefined {
  return typeof output === 'object' ? output.value : undefined;
}

/**
 * Finds the dequeue that had already taken the value, or else the enqueue of an older value that the failing dequeue
 * skipped.
 */
export function queueConflict(
  operations: readonly QueueOperation[],
  failing: QueueOperation,
): Conflict<QueueInput, QueueOutput> | undefined {
  const others = calledBy(operations, failing);
  const taken = new Map<Scalar | undefined, number>();
  for (const value of others.map(dequeued)) taken.set(value, (taken.get(value) ?? 0) + 1);
  const waiting = others.filter(({ input }) => input.op === 'enqueue' && !takeOne(taken, input.value));
  const value = dequeued(failing);
  const isOwn = ({ input }: QueueOperation): boolean => input.op === 'enqueue' && input.value === value;
  const own = value === undefined ? failing : waiting.find(isOwn);
  if (own !== undefined)
    return conflictWith(
      'value skipped',
      waiting.find((one) => returnOf(one) < own.call),
    );
  return conflictWith(
    'dequeued twice',
    others.findLast((one) => dequeued(one) === value),
  );
}

/** Decrements the count of `key`, and returns false if it was 0. */
function takeOne<Key>(counts: Map<Key, number>, key: Key): boolean {
  const count = counts.get(key) ?? 0;
  if (count > 0) counts.set(key, count - 1);
  return count > 0;
}
