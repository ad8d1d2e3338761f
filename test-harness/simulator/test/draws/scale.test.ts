import { expect, test } from 'vitest';
import { drawLogarithmic, drawScaledRounds, drawScales } from '../../src/services/index.ts';
import { SeedChooser, SITE } from '../../src/world/chooser.ts';
import { makeDraw } from '../../src/world/draw.ts';

const draws = (count: number) =>
  Array.from({ length: count }, (_, seed) => makeDraw(new SeedChooser(`${seed}`), SITE.plan, 0));

/** The usual values lie outside the ranges, so that a test can tell which dimensions were extreme. */
const DIMENSIONS = {
  bytes: { least: 0, usual: -1, most: 3_000_000 },
  keys: { least: 1, usual: -1, most: 2000 },
  servers: { least: 1, usual: -1, most: 9 },
  ms: { least: 50, usual: -1, most: 600_000 },
};

const extremeIn = (scaled: Record<string, number>) =>
  Object.keys(scaled).filter((name) => scaled[name] !== -1);

test('a logarithmic draw stays in its range', () => {
  for (const draw of draws(500)) {
    const least = drawLogarithmic(draw, 0, 1000);
    const most = least + drawLogarithmic(draw, 0, 1 << 30);
    const value = drawLogarithmic(draw, least, most);
    expect(value).toBeGreaterThanOrEqual(least);
    expect(value).toBeLessThanOrEqual(most);
  }
});

test('a logarithmic draw is below a thousand about as often as it is between a thousand and a million', () => {
  const small = draws(1000).filter((draw) => drawLogarithmic(draw, 1, (1 << 20) - 1) < 1024).length;
  expect(small).toBeGreaterThan(450);
  expect(small).toBeLessThan(550);
});

test('a world has as many extreme dimensions as the test asks for', () => {
  for (const draw of draws(50)) expect(extremeIn(drawScales(draw, DIMENSIONS, 2))).toHaveLength(2);
});

test('every dimension is extreme in one round before any is extreme again', () => {
  for (const draw of draws(50)) {
    const rounds = drawScaledRounds(draw, DIMENSIONS, { rounds: 2, extremes: 2 });
    expect(rounds.flatMap(extremeIn).toSorted()).toEqual(Object.keys(DIMENSIONS).toSorted());
  }
});

test('an extreme dimension reaches both ends of its range', () => {
  const values = draws(100).map((draw) => drawScales(draw, DIMENSIONS, 4).ms);
  expect(Math.min(...values)).toBe(50);
  expect(values.filter((ms) => ms > 450_000).length).toBeGreaterThan(35);
});
