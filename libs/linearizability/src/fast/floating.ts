import type { Decision } from '../model.ts';
import { NONE, type Chains } from './chains.ts';

/**
 * Finds a linearization point for each floating operation. These are valid in every state but one, like a failed
 * compare-and-set.
 *
 * Adding these operations can't make a non-linearizable history linearizable. If the history is linearizable without
 * them, we schedule the other operations as early as possible. If that doesn't work, we schedule them as late as
 * possible. Then we place each floating operation before or after the one state in which it's invalid. If that fails,
 * another order might still work, so we fall back to the general search.
 */
export function placeFloating(chains: Chains, decision: Decision): Decision | undefined {
  if (!decision.linearizable || decision.order === undefined || chains.floating.size === 0) return decision;
  const order = decision.order();
  return (
    placeAt(chains, order, earliestMoments(chains, order)) ??
    placeAt(chains, order, latestMoments(chains, order))
  );
}

function placeAt(chains: Chains, order: readonly number[], moments: readonly number[]): Decision | undefined {
  const begins = new Map<number, number>();
  const ends = new Map<number, number>();
  let write = chains.initial;
  for (const [place, index] of order.entries()) {
    if (chains.isWrite[index] === 0) continue;
    begins.set(index, moments[place] ?? 0);
    ends.set(write, moments[place] ?? 0);
    write = index;
  }
  const placed: Placed[] = [];
  for (const [index, forbidden] of chains.floating) {
    const call = chains.call[index] ?? 0;
    const begin = begins.get(forbidden);
    const end = ends.get(forbidden);
    const isNever = forbidden === NONE || (begin === undefined && forbidden !== chains.initial);
    if (isNever || (begin !== undefined && call <= begin)) {
      placed.push({ index, moment: call, isBefore: true });
    } else if (end !== undefined && end <= (chains.ret[index] ?? 0)) {
      placed.push({ index, moment: Math.max(call, end), isBefore: false });
    } else {
      return undefined;
    }
  }
  return { linearizable: true, order: () => merge(order, moments, placed) };
}

interface Placed {
  readonly index: number;
  readonly moment: number;
  /** True if this operation goes before the others that take effect at the same time. */
  readonly isBefore: boolean;
}

/** The earliest moments at which the operations can take effect in this order. */
function earliestMoments(chains: Chains, order: readonly number[]): number[] {
  let latest = Number.NEGATIVE_INFINITY;
  return order.map((index) => (latest = Math.max(latest, chains.call[index] ?? 0)));
}

/** The latest moments at which they can take effect. */
function latestMoments(chains: Chains, order: readonly number[]): number[] {
  let earliest = Number.POSITIVE_INFINITY;
  return order
    .toReversed()
    .map((index) => (earliest = Math.min(earliest, chains.ret[index] ?? 0)))
    .toReversed();
}

function merge(order: readonly number[], moments: readonly number[], placed: readonly Placed[]): number[] {
  const ranked = [
    ...order.map((index, place) => ({ index, moment: moments[place] ?? 0, rank: 1 })),
    ...placed.map(({ index, moment, isBefore }) => ({ index, moment, rank: isBefore ? 0 : 2 })),
  ];
  return ranked.toSorted((a, b) => a.moment - b.moment || a.rank - b.rank).map(({ index }) => index);
}
