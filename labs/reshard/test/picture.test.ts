import { expect, it } from 'vitest';
import { picture } from '../picture/index.ts';

it('shows the configuration beside the store, and not at a group', () => {
  const pieces = picture({
    nodes: ['cfg0', 'admin', 'c1', 'g1s0'],
    servers: ['cfg0'],
    settings: {},
    violation: undefined,
    hasFailed: false,
    isPlayed: false,
    isDown: () => false,
    tell() {},
    reach() {},
  }).draw();
  const titles = pieces.flatMap((piece) => (piece.kind === 'box' ? String(piece.title) : []));
  expect(titles).toEqual(['group 1']);
  const heightOf = (id: string): number[] =>
    pieces.flatMap((piece) => (piece.id === id && 'y' in piece ? piece.y : []));
  expect(heightOf('latest')).toEqual([expect.any(Number)]);
  expect(heightOf('latest')).toEqual(heightOf('cfg0'));
});
