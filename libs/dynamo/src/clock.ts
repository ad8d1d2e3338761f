/*
 * Names for writes, and sets of those names (Dynamo §4.4; Preguiça et al., 2010).
 *
 * A dot names one write to a key. A clock is a compact set of dots. The paper calls it a vector clock, and the handout
 * a version vector.
 */

/** Identifies one write to a key. */
export interface Dot {
  /** The name under which a server wrote. A server takes a new name if it has forgotten the key. */
  readonly actor: string;
  /** The sequence number: 1 for the actor's first write, 2 for its second, and so on. */
  readonly count: number;
}

/**
 * The known writes of one actor. `[3, 5, 8]` stands for all writes up to the third, and also for two singles: the fifth
 * and the eighth. Gaps arise on a server that has handed off its earlier writes, and so must not claim to know them.
 */
type Counts = readonly number[];

/** The known writes of each actor. */
export type Clock = Readonly<Record<string, Counts>>;

/** Returns true if `clock` covers a dot. */
export function covers(clock: Clock, { actor, count }: Dot): boolean {
  const [upTo = 0, ...singles] = countsOf(clock, actor);
  return count <= upTo || singles.includes(count);
}

/** Returns true if `clock` covers all the earlier dots of this dot's actor. */
export function coversAllBefore(clock: Clock, { actor, count }: Dot): boolean {
  const [upTo = 0] = countsOf(clock, actor);
  return upTo >= count - 1;
}

/** Returns a clock that covers exactly these dots. */
export function clockOf(dots: readonly Dot[]): Clock {
  return dots.map(clockOfDot).reduce(join, {});
}

/** Returns a clock that covers this dot, and none of its actor's earlier dots. */
export function clockOfDot({ actor, count }: Dot): Clock {
  return { [actor]: [0, count] };
}

/** Returns the smallest clock that covers both clocks' dots. */
export function join(a: Clock, b: Clock): Clock {
  const onlyInB = Object.keys(b).filter((actor) => a[actor] === undefined);
  // Sorted, so that equal clocks have equal encodings, and so equal digests.
  const actors = [...Object.keys(a), ...onlyInB].toSorted();
  const joined: Record<string, Counts> = {};
  for (const actor of actors) {
    joined[actor] = joinCounts(countsOf(a, actor), countsOf(b, actor));
  }
  return joined;
}

function joinCounts(a: Counts, b: Counts): Counts {
  const [upToA = 0, ...singlesA] = a;
  const [upToB = 0, ...singlesB] = b;
  let upTo = Math.max(upToA, upToB);
  if (singlesA.length === 0 && singlesB.length === 0) return [upTo];

  const singles = new Set([...singlesA, ...singlesB]);
  // Absorb the singles whose gap has closed: [3, 5] and [4] make [5]. Otherwise the clock would grow with every write.
  while (singles.has(upTo + 1)) upTo++;
  const afterGap = [...singles].filter((count) => count > upTo);
  return [upTo, ...afterGap.toSorted((x, y) => x - y)];
}

/** Returns true if two clocks are equal. */
export function isSameClock(a: Clock, b: Clock): boolean {
  if (a === b) return true;
  const actors = Object.keys(a);
  if (actors.length !== Object.keys(b).length) return false;
  return actors.every((actor) => isSameCounts(countsOf(a, actor), countsOf(b, actor)));
}

function isSameCounts(a: Counts, b: Counts): boolean {
  if (a.length !== b.length) return false;
  return a.every((count, i) => count === b[i]);
}

/** Orders dots by actor, and then by count. The order says nothing about which write came first. */
export function compareDots(a: Dot, b: Dot): number {
  if (a.actor === b.actor) return a.count - b.count;
  return a.actor < b.actor ? -1 : 1;
}

function countsOf(clock: Clock, actor: string): Counts {
  return clock[actor] ?? [];
}
