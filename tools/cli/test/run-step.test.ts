import { keyOf, runMany, type Engine } from '@lockstep/runs';
import { ChildKeeper, type Job, type Row } from '@lockstep/test-harness/runner';
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { isCostlyFailure, settlesTest } from '../src/testing/costly-failures.ts';
import type { SuiteRun } from '../src/testing/prepare.ts';
import { runStep } from '../src/testing/run-step.ts';

const TESTS = ['a', 'b', 'c'];
const requests = ['1', '2', '3'].flatMap((seed) => TESTS.map((id) => ({ test: id, seed })));
const step = { base: {}, requests, tests: TESTS.map((id) => ({ id })) } as unknown as SuiteRun;
const hasFailed = ({ verdict }: Row) => verdict.status === 'fail';

/** The runs in `failing` fail after that many events. Each run takes the next number of `ticks`. */
function engineWith(failing: Record<string, number>, log: string[], ticks: number[] = []) {
  const runJob: Engine['runJob'] = async ({ runs }, onRow, { signal }) => {
    for (const run of runs) {
      for (let left = ticks.pop() ?? 1; left > 0; left--) await Promise.resolve();
      if (signal?.aborted === true) break;
      const events = failing[keyOf(run)];
      log.push(keyOf(run));
      const verdict = { status: events === undefined ? 'pass' : 'fail' };
      onRow({ ...run, verdict, traceHash: 'f', counters: { events } } as Row);
    }
    return { rows: [] };
  };
  return { runJob } as Engine;
}

async function follow(failing: Record<string, number>, { children = 1, ticks = [1], skips = false } = {}) {
  const log: string[] = [];
  await runStep(engineWith(failing, log, [...ticks]), step, {
    keepers: Array.from({ length: children }, () => new ChildKeeper()),
    signal: new AbortController().signal,
    settles: (row) => skips && hasFailed(row),
    onRow: () => undefined,
    onFirstFailure: async (row) => void log.push(`report on ${keyOf(row)}`),
  });
  return log;
}

describe('a step', () => {
  test("explains the first failing test's shortest run before the other runs", async () => {
    expect((await follow({ 'b 1': 9, 'b 3': 5, 'c 1': 1 })).join(', ')).toBe(
      'a 1, b 1, b 2, b 3, report on b 3, c 1, a 2, c 2, a 3, c 3',
    );
  });

  test("doesn't look for a shorter run of a long script", async () => {
    expect((await follow({ 'a 1': 30_000, 'a 2': 29_000 })).slice(0, 2)).toEqual(['a 1', 'report on a 1']);
  });

  test('has the same runs and the same report, however many children finish in whatever order', async () => {
    const failures = fc.dictionary(fc.constantFrom(...requests.map(keyOf)), fc.nat(15_000));
    const timing = fc.record({ children: fc.integer({ min: 2, max: 10 }), ticks: fc.array(fc.nat(60)) });
    await fc.assert(
      fc.asyncProperty(failures, timing, async (failing, how) => {
        expect((await follow(failing, how)).sort()).toEqual((await follow(failing)).sort());
      }),
      { seed: 1 },
    );
  });
});

describe('a costly failure', () => {
  test("skips its own test's other seeds, and no other run", async () => {
    const log: string[] = [];
    const outcome = await runMany(engineWith({ 'b 1': 9 }, log), {} as Job, requests, { settles: hasFailed });
    expect(outcome.internalError).toBeUndefined();
    expect(log.join(', ')).toBe('a 1, b 1, c 1, a 2, c 2, a 3, c 3');
    expect(await follow({ 'b 1': 9 }, { skips: true })).toEqual(log.toSpliced(2, 0, 'report on b 1'));
  });

  const skips = ({ options = {}, general = false, kind = 'liveness', wallMs = 9000, lab = {} }) =>
    isCostlyFailure(
      { loaded: { lab }, options, tests: [{ id: 'a', points: 1, general }] } as unknown as SuiteRun,
      { test: 'a', wallMs, verdict: { status: 'fail', kind } } as Row,
    );

  test('is a slow one that has decided the points', () => {
    expect([{}, { general: true, kind: 'safety' }].map(skips)).toEqual([true, true]);
  });

  test("skips a small test's seeds only once a violation can't cost its part more", () => {
    const tests = [
      { id: 'toy/A/small', points: 0.5 },
      { id: 'toy/A/big', points: 5 },
    ];
    const settles = settlesTest({ loaded: { lab: {} }, options: {}, tests } as unknown as SuiteRun);
    const fails = (name: string, kind = 'liveness') =>
      settles({ test: `toy/A/${name}`, wallMs: 9000, verdict: { status: 'fail', kind } } as Row);
    expect([fails('small'), fails('small', 'safety'), fails('big'), fails('small')]).toEqual([
      false,
      true,
      true,
      true,
    ]);
  });

  test.each([
    ['the run was quick', { wallMs: 4999 }],
    ['the user named the seeds', { options: { namesSeeds: true } }],
    ['a program reads the results', { options: { json: 'results.json' } }],
    ['the test may keep its points for safety', { general: true }],
    ['each seed earns a share', { lab: { course: { scoring: { credit: 'share' } } } }],
    [
      'another seed may cap the score',
      { lab: { course: { scoring: { credit: 'all-seeds', safetyCeiling: 50 } } } },
    ],
  ])('skips nothing if %s', (_, change) => {
    expect(skips(change)).toBe(false);
  });
});
