import type { Piece } from '@lockstep/test-harness/explain';
import { expect, it } from 'vitest';
import { picture } from '../picture/index.ts';

function draw(servers: readonly string[]): readonly Piece[] {
  return picture({
    nodes: ['cfg0', 'admin', 'c1', ...servers],
    servers: ['cfg0'],
    settings: {},
    violation: undefined,
    hasFailed: false,
    isPlayed: false,
    isDown: () => false,
    tell() {},
    reach() {},
  }).draw();
}

it('shows the configuration beside the store, and not at a group', () => {
  const pieces = draw(['g1s0']);
  const titles = pieces.flatMap((piece) => (piece.kind === 'box' ? String(piece.title) : []));
  expect(titles).toEqual(['group 1']);
  const heightOf = (id: string): number[] =>
    pieces.flatMap((piece) => (piece.id === id && 'y' in piece ? piece.y : []));
  expect(heightOf('latest')).toEqual([expect.any(Number)]);
  expect(heightOf('latest')).toEqual(heightOf('cfg0'));
});

it('keeps the configuration between the columns of groups', () => {
  const pieces = draw(['g1s0', 'g2s0', 'g3s0']);
  const [left, right] = pieces.filter((piece) => piece.kind === 'box');
  const latest = pieces.filter((piece) => piece.kind === 'token').find(({ id }) => id === 'latest');
  if (left === undefined || right === undefined || latest === undefined)
    throw new Error('A piece is missing.');
  expect(latest.x - latest.width / 2).toBeGreaterThan(left.x + left.width);
  expect(latest.x + latest.width / 2).toBeLessThan(right.x);
});
