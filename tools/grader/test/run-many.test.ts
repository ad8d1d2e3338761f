import { runMany, type RunRequest } from '@lockstep/runs';
import { describe, expect, test } from 'vitest';
import { makeLab, makeTest, ScriptedEngine, type Script } from './helpers.ts';

const TESTS = ['toy/A/one', 'toy/A/two', 'toy/A/three', 'toy/A/four', 'toy/A/five'];
const LAB = makeLab(TESTS.map((id) => makeTest(id, 1)));
const BASE = { lab: LAB, implementation: { name: 'mine', hash: '', js: '', map: '' }, layers: {} };

function everySeed(seeds: number, tests: readonly string[] = TESTS): RunRequest[] {
  return Array.from({ length: seeds }, (_, i) =>
    tests.map((id) => ({ test: id, seed: String(i + 1) })),
  ).flat();
}

function engine(script: Script): ScriptedEngine {
  return new ScriptedEngine([LAB], script);
}

describe('runMany', () => {
  test('executes each run once, in the given number of child processes', async () => {
    const scripted = engine(() => 'pass');
    const { rows } = await runMany(scripted, BASE, everySeed(3), { parallel: 2 });
    expect(new Set(rows.map(({ test: id, seed }) => `${id} ${seed}`)).size).toBe(15);
    expect(scripted.jobs.map(({ runs }) => runs.length)).toEqual([8, 7]);
  });

  test('balances the child processes when test costs are known', async () => {
    const scripted = engine(() => 'pass');
    const costs = new Map([
      ['toy/A/one', 50],
      ['toy/A/three', 30],
      ['toy/A/four', 20],
      ['toy/A/five', 10],
    ]);
    await runMany(scripted, BASE, everySeed(1), { parallel: 2, costs });
    const partitions = scripted.jobs.map(({ runs }) => runs.map(({ test: id }) => id.split('/')[2]));
    // An unknown cost counts as the average: 27.5.
    expect(partitions).toEqual([
      ['one', 'four'],
      ['two', 'three', 'five'],
    ]);
  });

  test('defaults to the limits for all-or-nothing credit', async () => {
    const scripted = engine(() => 'pass');
    await runMany(scripted, BASE, everySeed(1));
    await runMany(scripted, { ...BASE, limits: { lostRuns: 3 } }, everySeed(1));
    expect(scripted.jobs.map(({ limits }) => limits)).toEqual([
      { lostRuns: 1, lostTests: 3 },
      { lostRuns: 3, lostTests: 3 },
    ]);
  });

  test('separates skipped runs from executed ones', async () => {
    const scripted = engine(({ seed }) => (seed === '2' ? 'charged' : 'pass'));
    const { rows, charged } = await runMany(scripted, BASE, everySeed(2));
    expect([rows.length, charged.length]).toEqual([5, 5]);
    expect(charged.map(({ seed }) => seed)).toEqual(['2', '2', '2', '2', '2']);
  });

  test.each([1, 2, 3, 7])(
    'stops at the same first failure when asked to, with %i children',
    async (parallel) => {
      const scripted = engine(({ seed }) => (seed === '2' ? 'fail' : 'pass'));
      const { rows } = await runMany(scripted, BASE, everySeed(5), { bail: true, parallel });
      expect(rows).toHaveLength(6);
      expect(rows.filter(({ verdict }) => verdict.status === 'fail')).toMatchObject([
        { test: TESTS[0], seed: '2' },
      ]);
    },
  );

  test('keeps the finished runs when interrupted', async () => {
    const interruption = new AbortController();
    const scripted = engine(() => 'pass');
    const { rows, internalError } = await runMany(scripted, BASE, everySeed(5), {
      signal: interruption.signal,
      onRow: ({ seed }) => {
        if (seed === '2') interruption.abort();
      },
    });
    expect(rows).toHaveLength(6);
    expect(internalError).toBeUndefined();
  });

  test('reports an internal error of the runner', async () => {
    const scripted = engine(() => 'pass');
    scripted.runJob = () => Promise.resolve({ rows: [], internalError: 'the child would not start' });
    expect(await runMany(scripted, BASE, everySeed(1))).toMatchObject({
      internalError: 'the child would not start',
    });
  });

  test('reports runs that the runner silently dropped', async () => {
    const scripted = engine(() => 'pass');
    scripted.runJob = () => Promise.resolve({ rows: [] });
    const { internalError } = await runMany(scripted, BASE, everySeed(1));
    expect(internalError).toBe('The runner gave no result for toy/A/one.\nseed 1');
  });
});
