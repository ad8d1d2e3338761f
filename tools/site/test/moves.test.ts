import { expect, test } from 'vitest';
import type { Move } from '../src/playground/guide.ts';
import { withMove, withoutLastMove } from '../src/playground/moves.ts';

const TIMEOUT: Move = { atMs: 40, call: ['world.timeOut', 'n1'] };
const CUT: Move = { atMs: 200, call: ['cutLink', 'n1', 'n2'] };
const CRASH: Move = { atMs: 500, call: ['crash', 'n3'] };
const RESTART: Move = { atMs: 900, call: ['restart', 'n3'] };
const MOVES = [TIMEOUT, CUT, CRASH, RESTART];

test('Undo takes back the last move, and goes to just before it', () => {
  expect(withoutLastMove(MOVES, [TIMEOUT], 2_000)).toEqual({ moves: [TIMEOUT, CUT, CRASH], atMs: 899 });
});

test('after a rewind, Undo takes back the last move that the picture shows, and never goes forward', () => {
  expect(withoutLastMove(MOVES, [TIMEOUT], 600)).toEqual({ moves: [TIMEOUT, CUT], atMs: 499 });
  expect(withoutLastMove(MOVES, [TIMEOUT], 100)).toBeUndefined();
});

test('a move after a rewind replaces the later moves, but not the opening', () => {
  const call = ['crash', 'n2'] as const;
  expect(withMove(MOVES, [TIMEOUT], { call }, 10.5)).toEqual([{ call, atMs: 11 }, TIMEOUT]);
});
