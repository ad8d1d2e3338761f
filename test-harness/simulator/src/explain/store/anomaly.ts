/*
 * Finds the write that a wrong result gets wrong, from the clients' results. If get("k") returns "<a><a>", then
 * append <a> was repeated. If it returns "" after append <a> has succeeded, then that append was missed.
 */
import type { VersionedValue } from '@lockstep/linearizability';
import {
  byReturnTime,
  keysOf,
  precedes,
  returnedMs,
  writesOf,
  type Operation,
  type StoreRun,
} from './store-run.ts';

/** An operation with a wrong result, and the write that it shows too often or not at all. */
export interface Anomaly {
  readonly key: string;
  readonly operation: Operation;
  readonly repeated?: Operation | undefined;
  /** True if only a version suggests that the write was repeated, and no value shows it. */
  readonly isGuess?: boolean;
  /** For a guess: all writes with a copy that may have made that version. `repeated` is the first. */
  readonly suspects?: readonly Operation[];
  readonly missed?: Operation | undefined;
}

/** Returns the operations that a violation points at. */
export function namedOperations({ operations, run }: StoreRun): Operation[] {
  const { violation, endMs } = run;
  const key = violation.phrase?.values['key'];
  const onKey = operations.filter(({ input }) => typeof key === 'string' && keysOf(input).includes(key));
  const candidates = onKey.length > 0 ? onKey : operations;

  const namedMoments = new Set(violation.events?.map(({ node, atMs }) => `${node} ${atMs}`));
  return candidates.filter(({ returned }) => {
    if (returned === undefined) return false;
    return returned.atMs === endMs || namedMoments.has(`${returned.node} ${returned.atMs}`);
  });
}

/** Finds the write that one of the violation's operations gets wrong, from the clients' results. */
export function findAnomaly(store: StoreRun): Anomaly | undefined {
  if (store.run.violation.kind !== 'safety') return undefined;
  const anomalies: Anomaly[] = [];
  for (const operation of namedOperations(store)) {
    for (const key of keysOf(operation.input)) anomalies.push(examine(store, operation, key));
  }
  const proven = anomalies.find(({ isGuess }) => isGuess !== true);
  return proven ?? anomalies.find(({ repeated }) => repeated !== undefined);
}

/** Compares what an operation found at a key with all writes of that key. The strongest evidence comes first. */
function examine(store: StoreRun, operation: Operation, key: string): Anomaly {
  const writes = store.operations.filter(({ input }) => writesOf(input).some((write) => write.key === key));

  const value = entryOf(operation, key)?.value ?? '';
  const repeats = writes.filter((write) => isRepeatedIn(value, write));
  // If several writes were repeated, the report must be about the one that the violation names.
  const token = store.run.violation.phrase?.values['token'];
  const repeated = repeats.find((write) => valueOf(write, key) === token) ?? repeats[0];
  if (repeated !== undefined) return { key, operation, repeated };

  const missed = findUnseen(operation, key, writes) ?? findUncounted(operation, key, writes);
  if (missed !== undefined) return { key, operation, missed };

  const suspects = suspectsOf(operation, key, writes);
  return { key, operation, repeated: suspects[0], suspects, isGuess: true };
}

/** True if a value has an append twice, or has a write that was sent again after its rejection. */
function isRepeatedIn(value: string, { input, output, copies }: Operation): boolean {
  if (!('value' in input) || input.value === '') return false;
  const wasRejected = output === false;
  if (wasRejected) return value === input.value && copies.length > 1;
  if (input.op !== 'append') return false;
  const occurrences = value.split(input.value).length - 1;
  return occurrences > 1;
}

/**
 * Returns the writes whose duplicate may have taken effect, latest duplicate first. A repeated put leaves no trace in
 * the value, but it does in the version: two writes can't make version 3.
 */
function suspectsOf(operation: Operation, key: string, writes: readonly Operation[]): Operation[] {
  const endMs = operation.returned?.atMs ?? 0;
  const duplicateMs = (write: Operation): number => lastDuplicateMs(write, endMs);
  const version = entryOf(operation, key)?.version ?? versionIn(operation.output) ?? 0;
  const possible = writes.filter(({ called, output }) => called.atMs <= endMs && output !== false);
  // There are enough writes for this version, so only the operation's own duplicate is suspect.
  if (version <= possible.length) return duplicateMs(operation) < 0 ? [] : [operation];

  const correct = lastCorrectVersion(possible, endMs);
  const mayHaveMadeVersion = ({ input }: Operation): boolean => {
    if (input.op !== 'put-if') return true;
    return correct.version <= input.version && input.version < version;
  };
  return writes
    .filter(mayHaveMadeVersion)
    .filter((write) => duplicateMs(write) >= correct.atMs)
    .sort((a, b) => duplicateMs(b) - duplicateMs(a));
}

/** Returns the time of a write's last copy up to `endMs` that must have no effect, or -1 if there is none. */
function lastDuplicateMs(write: Operation, endMs: number): number {
  const duplicate = write.copies.findLast(({ atMs }, position) => {
    // Once the client has seen a rejection, even the first copy must have no effect.
    const isAfterRejection = write.output === false && atMs > returnedMs(write);
    return atMs <= endMs && (position > 0 || isAfterRejection);
  });
  return duplicate?.atMs ?? -1;
}

/** Finds the last write whose version is its position in the log. Until then, no duplicate can have had an effect. */
function lastCorrectVersion(writes: readonly Operation[], endMs: number): { version: number; atMs: number } {
  const loggedMs = ({ copies }: Operation): number => copies[0]?.atMs ?? Infinity;
  const logged = writes.filter((write) => loggedMs(write) <= endMs);
  logged.sort((a, b) => loggedMs(a) - loggedMs(b));
  const position = logged.findLastIndex(({ output }, i) => output === i + 1);
  return { version: position + 1, atMs: logged[position]?.copies[0]?.atMs ?? 0 };
}

/** Returns a write that an operation had to see: it had returned earlier, or the operation saw another part of it. */
function findUnseen(operation: Operation, key: string, writes: readonly Operation[]): Operation | undefined {
  const entry = entryOf(operation, key);
  if (entry === undefined) return undefined;
  const visiblePuts = writes.filter(
    (write) => write.input.op !== 'append' && entry.value.startsWith(valueOf(write, key)),
  );
  // Some Go stores have no versions, and report 0 for every value.
  const hasVersion = entry.version > 0 || entry.value === '';

  return writes.find((write) => {
    const isEarlier = write.output !== undefined && precedes(write, operation);
    // A write's value must show, unless the read may have seen a put that came after it.
    const mustShow = isEarlier && hasSucceeded(write) && !visiblePuts.some((put) => mayFollow(put, write));
    if (mustShow) return !entry.value.includes(valueOf(write, key));

    if (write === operation || !hasVersion) return false;
    const isNewer = (versionMade(write, key) ?? 0) > entry.version;
    return isNewer && (isEarlier || hasSeenPartOf(operation, write));
  });
}

/** True if `put` may have taken effect after `write`. With an unknown outcome, it may take effect at any time. */
function mayFollow(put: Operation, write: Operation): boolean {
  return put.output === undefined || returnedMs(put) >= write.called.atMs;
}

/** True if an operation read one of the values that `write` wrote. A transaction is atomic, so all must show. */
function hasSeenPartOf(operation: Operation, write: Operation): boolean {
  return writesOf(write.input).some(({ key, value }) => {
    const entry = entryOf(operation, key);
    return entry?.value === value && entry.version === versionMade(write, key);
  });
}

/** Returns an earlier write that the version in an operation's result doesn't count. */
function findUncounted(
  operation: Operation,
  key: string,
  writes: readonly Operation[],
): Operation | undefined {
  const { output } = operation;
  // A write returns the version that it made, which is one more than the version that it found.
  const foundVersion = typeof output === 'number' ? output - 1 : entryOf(operation, key)?.version;
  const earlier = writes.filter((write) => hasSucceeded(write) && precedes(write, operation));
  if (foundVersion !== undefined && foundVersion < earlier.length) {
    // A transaction returns no version, so this count is the only sign that one was lost.
    const transaction = earlier.sort(byReturnTime).findLast(({ input }) => input.op === 'transact');
    if (transaction !== undefined) return transaction;
  }
  return findSameVersion(operation, key, writes);
}

/** If the operation is a successful write, returns an earlier write that made the same version. */
function findSameVersion(
  operation: Operation,
  key: string,
  writes: readonly Operation[],
): Operation | undefined {
  if (!writes.includes(operation) || !hasSucceeded(operation)) return undefined;
  // Some Go stores have no versions, and report 1 for every write.
  if (operation.output === 1 && operation.copies.length === 0) return undefined;
  const version = versionMade(operation, key);
  if (!version) return undefined;

  const returnEvent = ({ returned }: Operation): number => returned?.event ?? 0;
  const earlier = writes.filter((write) => returnEvent(write) < returnEvent(operation));
  return earlier.find((write) => hasSucceeded(write) && versionMade(write, key) === version);
}

/** True for a write that returned its version, and for a transaction that committed. */
function hasSucceeded({ output }: Operation): boolean {
  if (typeof output === 'number') return true;
  return typeof output === 'object' && 'hasCommitted' in output && output.hasCommitted;
}

/** Returns the version of a key that a write created, if its arguments or its result show that. */
export function versionMade(write: Operation, key: string): number | undefined {
  const { input, output } = write;
  if (input.op !== 'transact') return versionIn(output);
  const hasAborted = output !== undefined && !hasSucceeded(write);
  if (hasAborted) return undefined;
  const expectedVersion = input.writes.find((part) => part.key === key)?.version;
  const oldVersion = expectedVersion ?? entryOf(write, key)?.version;
  return oldVersion === undefined ? undefined : oldVersion + 1;
}

/** Returns the value that an operation writes to a key. */
export function valueOf({ input }: Operation, key: string): string {
  return writesOf(input).findLast((write) => write.key === key)?.value ?? '';
}

/** Returns the value and the version that an operation read at a key. */
function entryOf({ input, output }: Operation, key: string): VersionedValue | undefined {
  if (typeof output !== 'object') return undefined;
  if (input.op === 'transact') {
    if (!('entries' in output)) return undefined;
    return output.entries[input.reads.indexOf(key)];
  }
  return input.key === key && 'value' in output ? output : undefined;
}

function versionIn(output: Operation['output']): number | undefined {
  if (typeof output === 'number') return output;
  return typeof output === 'object' && 'version' in output ? output.version : undefined;
}
