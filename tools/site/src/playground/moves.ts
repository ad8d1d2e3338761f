import type { Move } from './guide.ts';

/* How a player changes a run's moves. The opening's moves aren't the player's, so they always stay. */

/** How many times slower than real time a playground runs at first. */
export const SLOWDOWN = 10;

/** The time that a move takes. It's enough to boot, so the picture shows the effect even while it's paused. */
export const MOVE_MS = 3;

/** Returns the moves after the player has made one at `nowMs`. After a rewind, it replaces the later moves. */
export function withMove(
  moves: readonly Move[],
  opening: readonly Move[],
  action: Omit<Move, 'atMs'>,
  nowMs: number,
): Move[] {
  const atMs = Math.floor(nowMs) + 1;
  return [...before(atMs, moves, opening), { ...action, atMs }].sort((a, b) => a.atMs - b.atMs);
}

/**
 * Takes back the player's last move up to `nowMs`, and any later ones. Returns the remaining moves and the time just
 * before that move, or nothing if the player hasn't moved by then.
 */
export function withoutLastMove(
  moves: readonly Move[],
  opening: readonly Move[],
  nowMs: number,
): { readonly moves: Move[]; readonly atMs: number } | undefined {
  const last = moves.findLast((move) => move.atMs <= nowMs && !opening.includes(move));
  return last && { moves: before(last.atMs, moves, opening), atMs: last.atMs - 1 };
}

function before(atMs: number, moves: readonly Move[], opening: readonly Move[]): Move[] {
  return moves.filter((move) => move.atMs < atMs || opening.includes(move));
}
