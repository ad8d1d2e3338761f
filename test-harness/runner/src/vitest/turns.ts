/** Repeated work is split into this many turns. The search rotates through them. */
export const TURNS = 10;

/** The release gate takes one of this many items. */
const GATE_STRIDE = 3 * TURNS;

/**
 * Returns the items of the turn that LOCKSTEP_TURN names, or all items if it isn't set. Every turn gets at least one
 * item, and every item has a turn. The value `gate` selects the release gate's smaller sample.
 *
 * @param offset shifts the turn, so that callers with the same list get different items.
 */
export function inThisTurn<T>(items: readonly T[], offset = 0): T[] {
  const { LOCKSTEP_TURN: turn = '' } = process.env;
  if (turn === '') return [...items];
  if (!/^(\d{1,9}|gate)$/.test(turn))
    throw new Error(`LOCKSTEP_TURN must be a whole number or "gate", not ${turn}`);
  const [first, most] = turn === 'gate' ? [0, GATE_STRIDE] : [Number(turn), TURNS];
  const stride = Math.min(most, items.length);
  return items.filter((_, i) => i % stride === (first + offset) % stride);
}
