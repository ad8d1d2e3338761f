import type { Decision } from '../model.ts';
import { NONE, type Chains } from './chains.ts';
import { lastBefore } from './last-before.ts';

/**
 * The time between the earliest return and the latest call among a chain's operations. Gibbons & Korach define this
 * for a single write and its readers (1997, "Testing shared memories", §4.1). If the return comes first, it is a
 * forward zone, and the chain is current throughout. Otherwise it is a backward zone, and the chain must be current
 * at some point within it.
 */
interface Zone {
  readonly root: number;
  readonly firstReturn: number;
  readonly firstReturnOf: number;
  readonly lastCall: number;
  readonly lastCallOf: number;
}

/**
 * Checks a history whose chains are known.
 *
 * Chains can't interleave, so a linearization is an order of whole chains. Within a chain, the order of the states
 * must agree with real time. Between chains, C must precede D if C's first return comes before D's last call.
 *
 * Suppose these constraints form a cycle. Take the shortest cycle, and in it the chain with the earliest first
 * return. That chain must precede all the others, including its own predecessor in the cycle. So the cycle has length
 * two. The history is therefore linearizable unless there are two chains that must each precede the other. That
 * happens only if two forward zones overlap, or a backward zone lies inside a forward one.
 */
export function decideByZones(chains: Chains): Decision {
  const zones: Zone[] = [];
  let linked = 0;
  for (let root = 0; root <= chains.size; root += 1) {
    if (chains.isWrite[root] === 0) continue;
    if (chains.previous[root] !== NONE) linked += 1;
    else if (isPresent(chains, root)) {
      const walked = walk(chains, root);
      if ('contradiction' in walked) return { linearizable: false, suspects: walked.contradiction };
      linked -= walked.length - 1;
      zones.push(walked.zone);
    }
  }
  // If a write has a predecessor but isn't in any chain, it must be part of a cycle.
  if (linked !== 0) return { linearizable: false, suspects: [] };
  const conflict = findConflict(zones);
  if (conflict === undefined) return { linearizable: true, order: () => orderOf(chains, zones) };
  const suspects = conflict.flatMap((zone) => [
    zone.firstReturnOf,
    zone.lastCallOf,
    ...witnesses(chains, zone.firstReturnOf),
    ...witnesses(chains, zone.lastCallOf),
  ]);
  return { linearizable: false, suspects: distinct(chains, suspects) };
}

function isPresent(chains: Chains, write: number): boolean {
  return (chains.ret[write] ?? 0) < Number.POSITIVE_INFINITY || chains.isObserved(write);
}

type Walked =
  | { readonly zone: Zone; readonly length: number }
  | { readonly contradiction: readonly number[] };

/** Walks a chain, checks its order against real time, and measures its zone. */
function walk(chains: Chains, root: number): Walked {
  const { next, call, ret } = chains;
  let firstReturn = Number.POSITIVE_INFINITY;
  let firstReturnOf = root;
  let lastCall = Number.NEGATIVE_INFINITY;
  let lastCallOf = root;
  let length = 0;
  for (let write = root; write !== NONE; write = next[write] ?? NONE) {
    length += 1;
    const ownReturn = ret[write] ?? 0;
    if (ownReturn < lastCall) return { contradiction: clash(chains, lastCallOf, write) };
    if (ownReturn < firstReturn) [firstReturn, firstReturnOf] = [ownReturn, write];
    const ownCall = call[write] ?? 0;
    if (ownCall > lastCall) [lastCall, lastCallOf] = [ownCall, write];
    const reader = chains.firstReturnOf[write] ?? NONE;
    if (reader === NONE) continue;
    const readReturn = chains.firstReturn[write] ?? 0;
    if (readReturn < lastCall) return { contradiction: clash(chains, lastCallOf, reader) };
    if (readReturn < firstReturn) [firstReturn, firstReturnOf] = [readReturn, reader];
    const readCall = chains.lastCall[write] ?? 0;
    if (readCall > lastCall) [lastCall, lastCallOf] = [readCall, chains.lastCallOf[write] ?? NONE];
  }
  return { zone: { root, firstReturn, firstReturnOf, lastCall, lastCallOf }, length };
}

/**
 * Returns two operations whose real-time order contradicts their order in the chain, plus the operations that prove
 * the chain's order.
 */
function clash(chains: Chains, earlier: number, later: number): number[] {
  return distinct(chains, [earlier, later, ...witnesses(chains, earlier), ...witnesses(chains, later)]);
}

/** The operations that prove an operation's position in its chain. */
function witnesses(chains: Chains, index: number): number[] {
  const write = chains.isWrite[index] === 1 ? index : (chains.seen[index] ?? NONE);
  return [chains.shownBy[write] ?? NONE];
}

function distinct(chains: Chains, indexes: readonly number[]): number[] {
  return [...new Set(indexes)].filter((index) => index !== NONE && index !== chains.initial);
}

function isForward(zone: Zone): boolean {
  return zone.firstReturn < zone.lastCall;
}

/** Finds two chains that must each precede the other. */
function findConflict(zones: readonly Zone[]): readonly [Zone, Zone] | undefined {
  const forward = zones.filter(isForward).toSorted((a, b) => a.firstReturn - b.firstReturn);
  let previous: Zone | undefined;
  for (const zone of forward) {
    if (previous !== undefined && zone.firstReturn < previous.lastCall) return [previous, zone];
    previous = zone;
  }
  for (const zone of zones) {
    if (isForward(zone)) continue;
    const around = lastBefore(forward, zone.lastCall, ({ firstReturn }) => firstReturn);
    if (around !== undefined && zone.firstReturn < around.lastCall) return [around, zone];
  }
  return undefined;
}

/** Returns the operations of all chains in linearization order. */
function orderOf(chains: Chains, zones: readonly Zone[]): number[] {
  const readers = Array.from({ length: chains.size + 1 }, (): number[] => []);
  for (let index = 0; index < chains.size; index += 1) {
    const write = chains.seen[index] ?? NONE;
    if (write !== NONE && chains.isWrite[index] === 0) readers[write]?.push(index);
  }
  const left = (zone: Zone): number => Math.min(zone.firstReturn, zone.lastCall);
  const sorted = zones.toSorted(
    (a, b) => difference(left(a), left(b)) || Number(isForward(a)) - Number(isForward(b)),
  );
  const order: number[] = [];
  for (const { root } of sorted) {
    for (let write = root; write !== NONE; write = chains.next[write] ?? NONE) {
      if (write !== chains.initial) order.push(write);
      order.push(...(readers[write] ?? []).toSorted((a, b) => (chains.call[a] ?? 0) - (chains.call[b] ?? 0)));
    }
  }
  return order;
}

/** Subtracts, but treats equal infinities as equal. */
function difference(a: number, b: number): number {
  return a === b ? 0 : a - b;
}
