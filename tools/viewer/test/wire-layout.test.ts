import type { Point } from '@lockstep/simulator/picture';
import { expect, test } from 'vitest';
import { layoutOfWire, type Segment } from '../src/page/system/wire-layout.ts';

const at = (x: number, y: number): Point => ({ x, y });
const LEVEL: Segment = [at(0, 0), at(240, 0)];

test('a link on its own has its scissors in the middle, and takes clicks on both sides', () => {
  const { area, scissors } = layoutOfWire(LEVEL, [], []);
  expect(scissors).toEqual(at(120, 0));
  expect(new Set(area.map(({ y }) => y))).toEqual(new Set([9, -9]));
});

test('the scissors move away from a crossing link, and from a machine', () => {
  const crossing: Segment = [at(120, -100), at(120, 100)];
  expect(layoutOfWire(LEVEL, [crossing], []).scissors).toEqual(at(95, 0));
  expect(layoutOfWire(LEVEL, [crossing], [{ ...at(80, 0), radius: 20 }]).scissors).toEqual(at(145, 0));
});

test('two close links share the gap between them', () => {
  const { area } = layoutOfWire(LEVEL, [[at(0, 10), at(240, 10)]], []);
  expect(Math.max(...area.map(({ y }) => y))).toBe(5);
});
