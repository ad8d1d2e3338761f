/**
 * The known events of each actor. The first number covers all events up to it, and the others are individual events.
 * If there are no gaps, this is an ordinary version vector.
 */
export type Clock = Readonly<Record<string, readonly number[]>>;

/** Identifies an event: one actor's write with this number. */
export interface Dot {
  readonly actor: string;
  readonly count: number;
}

/** A value and the dot of the write that created it. */
export interface Version extends Dot {
  readonly value: Content;
}

/** A string from a client, a counter's subtotal, or a register's value with the length of its history. */
export type Content = string | number | readonly [after: number, value: string];

/**
 * A key's state: its current versions with their dots, and one clock for all known events (Preguiça et al., 2010). If
 * the clock covers an event that isn't among the versions, that event has been replaced or removed.
 */
export interface Versions {
  readonly clock: Clock;
  /** Sorted by dot, so that equal states have equal encodings. */
  readonly versions: readonly Version[];
}

/** The state of a key that has never been written. */
export const NOTHING: Versions = { clock: {}, versions: [] };

/** Returns true if `clock` covers an event. */
function counts(clock: Clock, { actor, count }: Dot): boolean {
  const [all = 0, ...others] = clock[actor] ?? [];
  return count <= all || others.includes(count);
}

/** Returns the smallest clock that covers both clocks' events. */
function join(a: Clock, b: Clock): Clock {
  const actors = [...Object.keys(a), ...Object.keys(b).filter((actor) => a[actor] === undefined)];
  const clock: Record<string, readonly number[]> = {};
  for (const actor of actors.toSorted()) clock[actor] = together(a[actor] ?? [], b[actor] ?? []);
  return clock;
}

function together(
  [first = 0, ...some]: readonly number[],
  [second = 0, ...others]: readonly number[],
): number[] {
  let all = Math.max(first, second);
  if (some.length + others.length === 0) return [all];
  const beyond = new Set([...some, ...others].filter((count) => count > all));
  while (beyond.delete(all + 1)) all++;
  return [all, ...[...beyond].toSorted((a, b) => a - b)];
}

/**
 * Merges two servers' states. If only one has a version, the other's clock decides. The version has been replaced if
 * that clock covers it, and is new otherwise.
 */
export function merge(a: Versions, b: Versions): Versions {
  // A server that reads or updates its own copy merges it with itself.
  if (a.clock === b.clock && a.versions === b.versions) return { clock: a.clock, versions: a.versions };
  const versions = [
    ...a.versions.filter((version) => isIn(b, version) || !counts(b.clock, version)),
    ...b.versions.filter((version) => !isIn(a, version) && !counts(a.clock, version)),
  ];
  return { clock: join(a.clock, b.clock), versions: versions.toSorted(byDot) };
}

/** Returns true if two states have the same clock and the same versions. */
export function isSame(a: Versions, b: Versions): boolean {
  return (
    a.versions.length === b.versions.length &&
    a.versions.every((version, i) => byDot(version, b.versions[i] ?? version) === 0) &&
    (a.clock === b.clock || isSameClock(a.clock, b.clock))
  );
}

function isSameClock(a: Clock, b: Clock): boolean {
  const actors = Object.keys(a);
  const isSameFor = (actor: string): boolean => {
    const [ours = [], theirs = []] = [a[actor], b[actor]];
    return ours.length === theirs.length && ours.every((count, i) => count === theirs[i]);
  };
  return actors.length === Object.keys(b).length && actors.every(isSameFor);
}

/** Uses a binary search, because a set has a version for each of its members. */
function isIn({ versions }: Versions, one: Version): boolean {
  let [lo, hi] = [0, versions.length];
  while (lo < hi) {
    const middle = (lo + hi) >> 1;
    const order = byDot(versions[middle] ?? one, one);
    if (order === 0) return true;
    if (order < 0) lo = middle + 1;
    else hi = middle;
  }
  return false;
}

function byDot(a: Version, b: Version): number {
  if (a.actor !== b.actor) return a.actor < b.actor ? -1 : 1;
  return a.count - b.count;
}

/** Returns a clock that covers exactly these versions. */
export function eventsOf(versions: readonly Version[]): Clock {
  return versions.reduce<Clock>((clock, { actor, count }) => join(clock, { [actor]: [0, count] }), {});
}

/** Returns a state that, when merged, removes exactly the versions that a client has seen. */
export function removal(seen: Clock): Versions {
  return { clock: seen, versions: [] };
}

/** Adds a version with a new dot, replacing the versions that its client has seen. */
export function put(known: Versions, seen: Clock, { actor, count }: Dot, value: Content): Versions {
  const { clock, versions } = merge(known, removal(seen));
  return {
    clock: join(clock, { [actor]: [0, count] }),
    versions: [...versions, { actor, count, value }].toSorted(byDot),
  };
}
