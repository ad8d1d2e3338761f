/** Repeated work is split into this many turns. The release gate runs turn 0, and the search rotates through all. */
export const TURNS = 10;

/**
 * Returns the items of the turn that LOCKSTEP_TURN names, or all items if it isn't set. Every turn gets at least one
 * item, and every item has a turn.
 *
 * @param offset shifts the turn, so that callers with the same list get different items.
 */
export function inThisTurn<T>(items: readonly T[], offset = 0): T[] {
  const { LOCKSTEP_TURN: turn = '' } = process.env;
  if (turn === '') return [...items];
  if (!/^\d{1,9}$/.test(turn)) throw new Error(`LOCKSTEP_TURN must be a whole number, not ${turn}`);
  const stride = Math.min(TURNS, items.length);
  return items.filter((_, i) => i % stride === (Number(turn) + offset) % stride);
}
