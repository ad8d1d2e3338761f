import { returnOf, type Decision, type Operation } from '../model.ts';
import { NONE } from './chains.ts';
import type { VersionedInput, VersionedOutput } from '../models/operations.ts';

type VersionedOperation = Operation<VersionedInput, VersionedOutput>;

/** Everything that a history reveals about one version. */
interface Level {
  /** The put that created the version. NONE for version 0, or while it is unknown. */
  writer: number;
  /** The value that was read at this version. */
  value: string | undefined;
  readonly readers: number[];
  /** Puts that expected this version but were rejected. */
  readonly refused: number[];
  /** Pending puts that expect this version. */
  readonly pending: number[];
  /** The earliest time at which the version can exist, and the operation that determines that time. */
  begin: number;
  beginOf: number;
}

/**
 * Checks a history of versioned puts and gets. Each response includes a version, so the order is known: the put of
 * version 1, its readers, the put of version 2, and so on. We only need to check that order against real time. A
 * rejected put saw a version *other* than the one it expected, so we place it before or after the expected version.
 */
export function decideVersioned(operations: readonly VersionedOperation[]): Decision | undefined {
  const levels = new Map<number, Level>([[0, { ...emptyLevel(), value: '' }]]);
  for (let index = 0; index < operations.length; index += 1) {
    const operation = operations[index];
    const found = operation === undefined ? undefined : collect(levels, index, operation, operations);
    if (found !== undefined) return found === 'ambiguous' ? undefined : found;
  }
  const highest = highestOf(levels);
  // Each version needs a writer, so there can't be more versions than operations.
  if (highest > operations.length) return { linearizable: false, suspects: [] };
  const chain = chainOf(levels, highest, operations);
  if (chain === undefined) return { linearizable: false, suspects: [] };
  const suspects = timeForward(chain, operations) ?? placeRefused(chain, operations);
  if (suspects === undefined) return { linearizable: true, order: () => orderOf(chain, levels, operations) };
  // A pending put may have created one more version that nobody read. That extra version could explain the rejected
  // puts, so we can't decide.
  const top = chain[highest];
  const couldGrow = top !== undefined && top.pending.length > 0 && top.refused.length > 0;
  return couldGrow ? undefined : { linearizable: false, suspects };
}

function emptyLevel(): Level {
  return {
    writer: NONE,
    value: undefined,
    readers: [],
    refused: [],
    pending: [],
    begin: Number.NEGATIVE_INFINITY,
    beginOf: NONE,
  };
}

function levelOf(levels: Map<number, Level>, version: number): Level {
  return levels.getOrInsertComputed(version, emptyLevel);
}

/** Records what one operation reveals about the versions. */
function collect(
  levels: Map<number, Level>,
  index: number,
  { input, ret, output }: VersionedOperation,
  operations: readonly VersionedOperation[],
): Decision | 'ambiguous' | undefined {
  if (input.op === 'get') {
    if (ret === undefined) return undefined;
    if (typeof output !== 'object' || !Number.isSafeInteger(output.version)) return 'ambiguous';
    if (output.version < 0) return { linearizable: false, suspects: [index] };
    const level = levelOf(levels, output.version);
    level.readers.push(index);
    level.value ??= output.value;
    return level.value === output.value
      ? undefined
      : { linearizable: false, suspects: [level.readers[0] ?? index, index] };
  }
  if (!Number.isSafeInteger(input.version)) return 'ambiguous';
  if (ret === undefined) levelOf(levels, input.version).pending.push(index);
  else if (output === false) levelOf(levels, input.version).refused.push(index);
  else if (output !== true) return 'ambiguous';
  else if (input.version < 0) return { linearizable: false, suspects: [index] };
  else {
    const made = levelOf(levels, input.version + 1);
    if (made.writer !== NONE && operations[made.writer] !== undefined)
      return { linearizable: false, suspects: [made.writer, index] };
    made.writer = index;
  }
  return undefined;
}

/** The highest version that is known to have existed. */
function highestOf(levels: ReadonlyMap<number, Level>): number {
  let highest = 0;
  for (const [version, level] of levels) {
    if (version > highest && (level.writer !== NONE || level.readers.length > 0)) highest = version;
  }
  return highest;
}

/**
 * Returns the levels from 0 to the highest, each with its writer. If no completed put wrote a level, a pending put
 * takes that role.
 */
function chainOf(
  levels: ReadonlyMap<number, Level>,
  highest: number,
  operations: readonly VersionedOperation[],
): Level[] | undefined {
  const chain: Level[] = [];
  for (let version = 0; version <= highest; version += 1) {
    const level = levels.get(version) ?? emptyLevel();
    if (version > 0) {
      const fits = (index: number): boolean =>
        level.value === undefined || valueOf(operations[index]) === level.value;
      if (level.writer === NONE)
        level.writer = earliestOf(levels.get(version - 1)?.pending.filter(fits), operations);
      if (level.writer === NONE || !fits(level.writer)) return undefined;
    }
    chain.push(level);
  }
  return chain;
}

function valueOf(operation: VersionedOperation | undefined): string | undefined {
  return operation?.input.op === 'put' ? operation.input.value : undefined;
}

/** Choose the pending operation that was called first. Its call time is the only constraint on when it takes effect. */
function earliestOf(pending: readonly number[] = [], operations: readonly VersionedOperation[]): number {
  let earliest = NONE;
  for (const index of pending) {
    if (earliest === NONE || callOf(operations, index) < callOf(operations, earliest)) earliest = index;
  }
  return earliest;
}

function callOf(operations: readonly VersionedOperation[], index: number): number {
  return operations[index]?.call ?? Number.NEGATIVE_INFINITY;
}

function retOf(operations: readonly VersionedOperation[], index: number): number {
  const operation = operations[index];
  return operation === undefined ? Number.POSITIVE_INFINITY : returnOf(operation);
}

/**
 * Computes the earliest time at which each version can exist. If an operation returned a version before that time,
 * the history isn't linearizable.
 */
function timeForward(
  chain: readonly Level[],
  operations: readonly VersionedOperation[],
): number[] | undefined {
  let latest = Number.NEGATIVE_INFINITY;
  let latestOf = NONE;
  const wait = (index: number): void => {
    const call = callOf(operations, index);
    if (call > latest) [latest, latestOf] = [call, index];
  };
  for (const level of chain) {
    wait(level.writer);
    level.begin = latest;
    level.beginOf = latestOf;
    const early = tooEarly(level, operations);
    if (early !== NONE) return [early, latestOf];
    for (const reader of level.readers) wait(reader);
  }
  return undefined;
}

/** Finds an operation of this level that returned before the version could exist. */
function tooEarly(level: Level, operations: readonly VersionedOperation[]): number {
  if (level.writer !== NONE && retOf(operations, level.writer) < level.begin) return level.writer;
  return level.readers.find((reader) => retOf(operations, reader) < level.begin) ?? NONE;
}

/**
 * Finds a position for every rejected put, starting with the highest version. We place a put after the version that
 * it expected, if the next version can exist by the time the put returns. Otherwise we place it before the expected
 * version, which means that this version can't exist until the put is called. Later versions aren't delayed by this,
 * because they start after the put has returned.
 */
function placeRefused(
  chain: readonly Level[],
  operations: readonly VersionedOperation[],
): number[] | undefined {
  for (let version = chain.length - 1; version >= 0; version -= 1) {
    const level = chain[version];
    if (level === undefined) continue;
    const end = chain[version + 1]?.begin ?? Number.POSITIVE_INFINITY;
    for (const index of level.refused) {
      if (retOf(operations, index) >= end) continue;
      if (version === 0) return [];
      level.begin = Math.max(level.begin, callOf(operations, index));
    }
    if (tooEarly(level, operations) !== NONE) return [];
  }
  return undefined;
}

/** Sorts all operations by their linearization points, and then by version. */
function orderOf(
  chain: readonly Level[],
  levels: ReadonlyMap<number, Level>,
  operations: readonly VersionedOperation[],
): number[] {
  const placed: { readonly index: number; readonly moment: number; readonly rank: number }[] = [];
  for (const [version, level] of chain.entries()) {
    const end = chain[version + 1]?.begin ?? Number.POSITIVE_INFINITY;
    if (level.writer !== NONE) placed.push({ index: level.writer, moment: level.begin, rank: version * 3 });
    for (const index of level.readers) {
      const moment = Math.max(level.begin, callOf(operations, index));
      placed.push({ index, moment, rank: version * 3 + 1 });
    }
    for (const index of level.refused) {
      const isAfter = retOf(operations, index) >= end;
      const moment = isAfter ? Math.max(end, callOf(operations, index)) : callOf(operations, index);
      placed.push({ index, moment, rank: isAfter ? version * 3 + 3.5 : version * 3 - 0.5 });
    }
  }
  for (const [version, level] of levels) {
    if (version >= 0 && version < chain.length) continue;
    for (const index of level.refused) placed.push({ index, moment: callOf(operations, index), rank: -1 });
  }
  return placed.toSorted((a, b) => a.moment - b.moment || a.rank - b.rank).map(({ index }) => index);
}
