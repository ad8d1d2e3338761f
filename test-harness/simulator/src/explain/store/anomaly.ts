import type { Versioned } from '@lockstep/linearizability';
import { replay, statesSince, type Mismatch } from './replay.ts';
import { keysOf, writesOf, type Operation, type StoreRun } from './store-run.ts';

/** An operation with a wrong result, and the write that it shows too often or not at all. */
export interface Anomaly {
  readonly key: string;
  readonly operation: Operation;
  readonly mismatch?: Mismatch;
  readonly repeated?: Operation | undefined;
  /** True if a read proves that the repeated write took effect only once. */
  readonly isOnce?: boolean;
  /** True if only a version suggests that the write was repeated, and no value shows it. */
  readonly isGuess?: boolean;
  readonly missed?: Operation | undefined;
}

/** Returns the operations that a violation points at. */
export function namedOperations({ operations, run }: StoreRun): Operation[] {
  const named = new Set(run.violation.events?.map(({ node, atMs }) => `${node} ${atMs}`));
  const key = run.violation.phrase?.values['key'];
  const onKey = operations.filter(({ input }) => keysOf(input).some((one) => one === key));
  return (onKey.length > 0 ? onKey : operations).filter(
    ({ returned }) =>
      returned !== undefined &&
      (returned.atMs === run.endMs || named.has(`${returned.node} ${returned.atMs}`)),
  );
}

/** Finds the first wrong result by replaying the log. If that isn't possible, it compares the clients' results. */
export function findAnomaly(store: StoreRun): Anomaly | undefined {
  const named = store.run.violation.kind === 'safety' ? namedOperations(store) : [];
  const keys = new Set(named.flatMap(({ input }) => keysOf(input)));
  const mismatches = replay(store);
  const mismatch = mismatches.find(({ key }) => keys.has(key)) ?? mismatches[0];
  if (mismatch !== undefined) return fromLog(store, mismatch);
  for (const operation of named)
    for (const key of keysOf(operation.input)) {
      const writes = writesTo(store, key);
      const entry = entryOf(operation, key);
      const twice = writes.filter((write) => isTwiceIn(write, entry));
      const repeated =
        twice.find((write) => valueOf(write, key) === store.run.violation.phrase?.values['token']) ??
        twice[0];
      const missed =
        repeated === undefined
          ? (missedBy(operation, key, writes) ?? uncounted(operation, key, writes))
          : undefined;
      if (repeated !== undefined || missed !== undefined) return { key, operation, repeated, missed };
    }
  return undefined;
}

function fromLog(store: StoreRun, mismatch: Mismatch): Anomaly {
  const { key, operation, expected, state } = mismatch;
  const found = { key, operation, mismatch };
  if (expected === undefined) return found;
  const entry = entryOf(operation, key);
  const endMs = operation.returned?.atMs ?? 0;
  const writes = writesTo(store, key).filter(
    ({ copies: [first] }) => first !== undefined && first.atMs <= endMs,
  );
  const lastCopyMs = ({ copies }: Operation): number =>
    copies.slice(1).findLast(({ atMs }) => atMs <= endMs)?.atMs ?? -1;
  const copied = writes
    .filter((write) => lastCopyMs(write) >= 0)
    .sort((a, b) => lastCopyMs(b) - lastCopyMs(a));
  const [actual, due] = [versionIn(operation.output), versionIn(expected)];
  if (actual === undefined || due === undefined)
    return { ...found, repeated: copied.find((write) => write === operation), isGuess: true };
  if (actual > due) {
    const later =
      entry ??
      store.operations
        .filter(({ called }) => called.atMs >= endMs)
        .map((one) => entryOf(one, key))
        .find(Boolean);
    const isBack = (write: Operation): boolean =>
      entry?.value.startsWith(valueOf(write, key)) === true && !state.value.includes(valueOf(write, key));
    const shown = [...copied, ...writes].find((write) => isTwiceIn(write, later)) ?? copied.find(isBack);
    const proven = shown ?? copied.find((write) => write === operation);
    // Otherwise we name a duplicate only if no other has come since the last correct version.
    const checkedMs =
      writes.findLast((write) => typeof write.output === 'number' && (write.returned?.atMs ?? endMs) < endMs)
        ?.called.atMs ?? 0;
    const [only, rival] = copied.filter((write) => lastCopyMs(write) >= checkedMs);
    const isOnce = proven?.input.op === 'append' && later?.value.split(proven.input.value).length === 2;
    return {
      ...found,
      repeated: proven ?? (rival === undefined ? only : undefined),
      isOnce,
      isGuess: shown === undefined,
    };
  }
  const made = statesSince(state, 0)
    .filter(({ result, write }) => typeof result === 'number' && write !== operation)
    .reverse();
  const base = Math.max(
    0,
    made.findLastIndex(({ write }) => write?.input.op !== 'append'),
  );
  const missed =
    entry === undefined
      ? made.find(({ version }) => version === actual)
      : made
          .slice(base)
          .find(({ write }) => write !== undefined && !entry.value.includes(valueOf(write, key)));
  return { ...found, missed: missed?.write };
}

/** Returns a write that an operation had to see: it had returned earlier, or the operation saw another part of it. */
function missedBy(operation: Operation, key: string, writes: readonly Operation[]): Operation | undefined {
  const entry = entryOf(operation, key);
  if (entry === undefined) return undefined;
  // A write must show, unless the read may have seen a put that came after it.
  const bases = writes.filter(
    (write) => write.input.op !== 'append' && entry.value.startsWith(valueOf(write, key)),
  );
  const isOverwritten = ({ called }: Operation): boolean =>
    bases.some(({ returned, output }) => output === undefined || (returned?.atMs ?? Infinity) >= called.atMs);
  const isPartlySeen = (write: Operation): boolean =>
    writesOf(write.input).some(({ key: other, value }) => {
      const seen = entryOf(operation, other);
      return seen?.value === value && seen.version === versionMade(write, other);
    });
  return writes.find((write) => {
    const isEarlier =
      write.output !== undefined && (write.returned?.atMs ?? Infinity) <= operation.called.atMs;
    if (isEarlier && hasSucceeded(write) && !isOverwritten(write))
      return !entry.value.includes(valueOf(write, key));
    // Some Go stores have no versions, and report 0 for every value.
    const isNewer =
      (entry.version > 0 || entry.value === '') && (versionMade(write, key) ?? 0) > entry.version;
    return write !== operation && isNewer && (isEarlier || isPartlySeen(write));
  });
}

/** If more writes had succeeded than the version that an operation found, returns the last one. */
function uncounted(operation: Operation, key: string, writes: readonly Operation[]): Operation | undefined {
  const { output, called } = operation;
  const found = typeof output === 'number' ? output - 1 : entryOf(operation, key)?.version;
  const earlier = writes
    .filter((write) => hasSucceeded(write) && (write.returned?.atMs ?? Infinity) <= called.atMs)
    .sort((a, b) => (a.returned?.atMs ?? 0) - (b.returned?.atMs ?? 0));
  if (found === undefined || found >= earlier.length) return undefined;
  // A transaction returns no version, so this count is the only sign that one was lost.
  return earlier.findLast(({ input }) => input.op === 'transact');
}

function hasSucceeded({ output }: Operation): boolean {
  return (
    typeof output === 'number' ||
    (typeof output === 'object' && 'hasCommitted' in output && output.hasCommitted)
  );
}

/** Returns the version of a key that a write created, if its arguments or its result show that. */
export function versionMade(write: Operation, key: string): number | undefined {
  const { input, output } = write;
  if (input.op !== 'transact') return versionIn(output);
  if (output !== undefined && !hasSucceeded(write)) return undefined;
  const before = input.writes.find((one) => one.key === key)?.version ?? entryOf(write, key)?.version;
  return before === undefined ? undefined : before + 1;
}

function writesTo({ operations }: StoreRun, key: string): Operation[] {
  return operations.filter(({ input }) => writesOf(input).some((write) => write.key === key));
}

/** Returns the value that an operation writes to a key. */
export function valueOf({ input }: Operation, key: string): string {
  return writesOf(input).findLast((write) => write.key === key)?.value ?? '';
}

function entryOf({ input, output }: Operation, key: string): Versioned | undefined {
  if (typeof output !== 'object') return undefined;
  if (input.op === 'transact')
    return 'entries' in output ? output.entries[input.reads.indexOf(key)] : undefined;
  return input.key === key && 'value' in output ? output : undefined;
}

function versionIn(output: Operation['output']): number | undefined {
  if (typeof output === 'number') return output;
  return typeof output === 'object' && 'version' in output ? output.version : undefined;
}

function isTwiceIn({ input }: Operation, entry: Versioned | undefined): boolean {
  return input.op === 'append' && input.value !== '' && (entry?.value.split(input.value).length ?? 0) > 2;
}
