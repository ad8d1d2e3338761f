import type { Versioned } from '@lockstep/linearizability';
import { keysOf, writesOf, type Operation, type StoreRun } from './store-run.ts';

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
  /** @deprecated It's never set. */
  readonly mismatch?: Pick<Anomaly, 'key' | 'operation'> & { readonly expected: Operation['output'] };
  /** @deprecated It's never set. */
  readonly isOnce?: boolean;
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

/** Finds the write that one of the violation's operations gets wrong, from the clients' results. */
export function findAnomaly(store: StoreRun): Anomaly | undefined {
  const named = store.run.violation.kind === 'safety' ? namedOperations(store) : [];
  const found = named.flatMap((operation) =>
    keysOf(operation.input).map((key): Anomaly => {
      const writes = store.operations.filter(({ input }) => writesOf(input).some((one) => one.key === key));
      const value = entryOf(operation, key)?.value ?? '';
      const surplus = writes.filter((write) => isSurplusIn(value, write));
      const token = store.run.violation.phrase?.values['token'];
      const repeated = surplus.find((write) => valueOf(write, key) === token) ?? surplus[0];
      if (repeated !== undefined) return { key, operation, repeated };
      const missed = missedBy(operation, key, writes) ?? uncounted(operation, key, writes);
      if (missed !== undefined) return { key, operation, missed };
      const suspects = suspectsOf(operation, key, writes);
      return { key, operation, repeated: suspects[0], suspects, isGuess: true };
    }),
  );
  return found.find(({ isGuess }) => isGuess !== true) ?? found.find(({ repeated }) => repeated);
}

/** True if a value has an append twice, or has a write that was sent again after its rejection. */
function isSurplusIn(value: string, { input, output, copies }: Operation): boolean {
  if (!('value' in input) || input.value === '') return false;
  if (output === false) return value === input.value && copies.length > 1;
  return input.op === 'append' && value.split(input.value).length > 2;
}

/** If an operation found a version that too few writes could have made, returns the writes with a spare copy. */
function suspectsOf(operation: Operation, key: string, writes: readonly Operation[]): Operation[] {
  const endMs = operation.returned?.atMs ?? 0;
  const spareMs = ({ copies, returned, output }: Operation): number =>
    copies.findLast(
      ({ atMs }, i) => atMs <= endMs && (i > 0 || (output === false && atMs > (returned?.atMs ?? atMs))),
    )?.atMs ?? -1;
  const possible = writes.filter(({ called, output }) => called.atMs <= endMs && output !== false);
  const version = entryOf(operation, key)?.version ?? versionIn(operation.output) ?? 0;
  if (version <= possible.length) return spareMs(operation) < 0 ? [] : [operation];
  // Up to the last write whose version is its place in the log, no spare copy had an effect.
  const firstMs = ({ copies }: Operation): number => copies[0]?.atMs ?? Infinity;
  const logged = possible.filter((write) => firstMs(write) <= endMs).sort((a, b) => firstMs(a) - firstMs(b));
  const sound = logged.findLastIndex(({ output }, i) => output === i + 1) + 1;
  const fromMs = logged[sound - 1]?.copies[0]?.atMs ?? 0;
  return writes
    .filter(({ input }) => input.op !== 'put-if' || (sound <= input.version && input.version < version))
    .filter((write) => spareMs(write) >= fromMs)
    .sort((a, b) => spareMs(b) - spareMs(a));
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

/** Returns an earlier write that made a write's version, or else the last one that its version doesn't count. */
function uncounted(operation: Operation, key: string, writes: readonly Operation[]): Operation | undefined {
  const { output, called } = operation;
  // Some Go stores have no versions, and report 1 for every write.
  const made = (write: Operation): number | undefined =>
    hasSucceeded(write) ? versionMade(write, key) : undefined;
  const version =
    writes.includes(operation) && (output !== 1 || operation.copies.length > 0) && made(operation);
  const isBefore = ({ returned }: Operation): boolean =>
    (returned?.event ?? 0) < (operation.returned?.event ?? 0);
  const twin = version ? writes.find((write) => isBefore(write) && made(write) === version) : undefined;
  const found = typeof output === 'number' ? output - 1 : entryOf(operation, key)?.version;
  const earlier = writes
    .filter((write) => hasSucceeded(write) && (write.returned?.atMs ?? Infinity) <= called.atMs)
    .sort((a, b) => (a.returned?.atMs ?? 0) - (b.returned?.atMs ?? 0));
  if (found === undefined || found >= earlier.length) return twin;
  // A transaction returns no version, so this count is the only sign that one was lost.
  return earlier.findLast(({ input }) => input.op === 'transact') ?? twin;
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
