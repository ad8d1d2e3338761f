import { keyOf, runMany, type Engine } from '@lockstep/runs';
import { ChildKeeper, type Job, type Row } from '@lockstep/test-harness/runner';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { isCostlyFailure, settlesTest } from '../src/testing/explaining/costly-failures.ts';
import type { SuiteRun } from '../src/testing/plan/prepare.ts';
import { runStep } from '../src/testing/running/run-step.ts';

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
    stopsAtFlood: false,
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
      fc.property(failures, timing, async (failing, how) => {
        expect((await follow(failing, how)).sort()).toEqual((await follow(failing)).sort());
      }),
      { seed: 1 },
    );
  });
});

type Outcomes = Record<string, readonly [status: string, events: number, eventsPerMs?: number]>;

/** Runs that aren't listed pass after ten events. Like the simulator, the engine fails a run that exceeds its cap. */
async function search(
  outcomes: Outcomes,
  { children = 1, ticks = [1], general = TESTS, stopsAtFlood = false, asked = requests } = {},
) {
  const [log, heard, left] = [[] as string[], [] as Row[], [...ticks]];
  const runJob: Engine['runJob'] = async ({ runs }, onRow) => {
    for (const { maxEvents: cap = Infinity, stopsFlood, ...run } of runs) {
      for (let tick = left.pop() ?? 1; tick > 0; tick--) await Promise.resolve();
      const [status, events, eventsPerMs = 1] = outcomes[keyOf(run)] ?? ['pass', 10];
      const maxEvents = stopsFlood === true && eventsPerMs > 10 ? Math.min(cap, 20_000) : cap;
      const isCut = events > maxEvents;
      log.push(isCut ? `${keyOf(run)} up to ${maxEvents}` : keyOf(run));
      const counters = { events: isCut ? maxEvents + 1 : events };
      const [verdict, simulatedMs] = [{ status: isCut ? 'fail' : status }, counters.events / eventsPerMs];
      onRow({ ...run, verdict, traceHash: 'f', counters, simulatedMs } as Row);
    }
    return { rows: [] };
  };
  const tests = step.tests.map((one) =>
    general.includes(one.id) ? { ...one, general: true as const } : one,
  );
  const options = {
    keepers: Array.from({ length: children }, () => new ChildKeeper()),
    signal: new AbortController().signal,
    settles: () => false,
    stopsAtFlood,
    onRow: (row: Row) => void heard.push(row),
    onFirstFailure: async (row: Row) => void log.push(`report on ${keyOf(row)}`),
  };
  const { rows, isFlooded } = await runStep(
    { runJob } as Engine,
    { ...step, requests: asked, tests },
    options,
  );
  const untilReport = log.slice(0, log.findIndex((line) => line.startsWith('report')) + 1);
  return { log, untilReport, afterReport: log.slice(untilReport.length), rows, heard, isFlooded };
}

const length = fc.oneof(
  fc.constantFrom(1, 10_001, 20_000, 20_001, 30_000, 30_001, 120_000, 120_001),
  fc.nat(3e4),
  fc.nat(2e5),
  fc.nat(3e6),
);
const worlds: fc.Arbitrary<Outcomes> = fc.record(
  Object.fromEntries(
    requests.map((run) => [
      keyOf(run),
      fc.tuple(fc.constantFrom('pass', 'pass', 'fail'), length, fc.constantFrom(1, 40)),
    ]),
  ),
);
const timing = fc.record({ children: fc.integer({ min: 1, max: 10 }), ticks: fc.array(fc.nat(60)) });

describe('a step with general tests', () => {
  test("reports a quick failure without waiting for an earlier seed's long run", async () => {
    const { untilReport } = await search({
      'a 1': ['fail', 1e6],
      'a 2': ['fail', 900],
      'a 3': ['pass', 1e6],
    });
    expect(untilReport).toEqual(['a 1 up to 120000', 'a 2', 'a 3 up to 900', 'report on a 2']);
  });

  test('raises the cap until a shorter failure appears', async () => {
    const { untilReport } = await search({
      'a 1': ['fail', 3e6],
      'a 2': ['pass', 3e6],
      'a 3': ['fail', 2e5],
    });
    expect(untilReport.slice(3)).toEqual([
      'a 1',
      'a 2 up to 120000',
      'a 3 up to 120000',
      'a 2 up to 480000',
      'a 3',
      'report on a 3',
    ]);
  });

  test("starts correct code's usual runs once, and each seed of a long test at most twice", async () => {
    const { log } = await search({ 'a 1': ['pass', 1e5], 'b 1': ['pass', 1e6], 'b 3': ['pass', 1e6] });
    expect(log.toSorted()).toEqual([...requests.map(keyOf), 'b 1 up to 120000', 'b 3 up to 30000'].sort());
  });

  test('returns and announces each run once, with the result that it has without a cap', async () => {
    const resultsOf = (rows: readonly Row[]) =>
      Object.fromEntries(rows.map((row) => [keyOf(row), [row.verdict.status, row.counters.events]]));
    await fc.assert(
      fc.property(worlds, timing, fc.subarray(TESTS), async (outcomes, how, general) => {
        const { rows, heard } = await search(outcomes, { ...how, general });
        for (const [key, [status, events]] of Object.entries(outcomes))
          expect(resultsOf(rows)[key]).toEqual([status, events]);
        expect(rows).toHaveLength(Object.keys(outcomes).length);
        expect(heard).toEqual(expect.arrayContaining([...rows]));
        expect(heard).toHaveLength(rows.length);
      }),
      { seed: 1 },
    );
  });

  test("reports one test's shortest failure, and the same one however the children finish", async () => {
    await fc.assert(
      fc.property(worlds, timing, async (outcomes, how) => {
        const report = (await search(outcomes)).untilReport.at(-1);
        expect((await search(outcomes, how)).untilReport.at(-1)).toBe(report);
        const failures = Object.entries(outcomes).filter(([, [status]]) => status === 'fail');
        const own = failures.filter(([key]) => report?.startsWith(`report on ${key[0]}`) ?? true);
        const [shortest] = own.sort(([, [, a]], [, [, b]]) => a - b);
        expect(report).toBe(shortest && `report on ${shortest[0]}`);
      }),
      { seed: 1 },
    );
  });
});

describe('a step with a flood', () => {
  const scripts = { general: [], stopsAtFlood: true };
  const flooding = (id: string, status = 'pass'): Outcomes =>
    Object.fromEntries(['1', '2', '3'].map((seed) => [`${id} ${seed}`, [status, 100_000, 40]]));

  test("reports another script's failure without waiting for the flood, and then ends", async () => {
    const { log, isFlooded } = await search({ ...flooding('a'), 'b 1': ['fail', 9] }, scripts);
    expect(log.join(', ')).toBe('a 1 up to 20000, b 1, b 2, b 3, report on b 1');
    expect(isFlooded).toBe(true);
  });

  test("reports the flood's own failure after one seed of the general tests", async () => {
    const asked = requests.toSorted((a, b) => Number(a.test === 'c') - Number(b.test === 'c'));
    const { log } = await search(flooding('a', 'fail'), { ...scripts, general: ['c'], asked });
    expect(log.join(', ')).toBe('a 1 up to 20000, b 1, c 1, a 1, report on a 1');
  });

  test("tries a general test's second seed before the scripts' second seeds", async () => {
    const asked = requests.toSorted((a, b) => Number(a.test === 'c') - Number(b.test === 'c'));
    const { log } = await search(
      { ...flooding('a'), 'c 2': ['fail', 10] },
      { ...scripts, general: ['c'], asked },
    );
    expect(log.join(', ')).toBe('a 1 up to 20000, b 1, c 1, a 1, c 2, c 3, report on c 2');
  });

  test("doesn't finish a very long flood while another run may fail", async () => {
    const asked = requests.toSorted((a, b) => Number(a.test === 'c') - Number(b.test === 'c'));
    const outcomes: Outcomes = { 'a 1': ['pass', 1e6, 40], 'c 3': ['fail', 10] };
    const { log } = await search(outcomes, { ...scripts, general: ['c'], asked });
    expect(log.join(', ')).toBe('a 1 up to 20000, b 1, c 1, a 1 up to 120000, c 2, b 2, c 3, report on c 3');
  });

  test('keeps the place of a script that is only long', async () => {
    const { log } = await search({ 'a 1': ['fail', 100_000, 3], 'b 1': ['fail', 9] }, scripts);
    expect(log.slice(0, 2)).toEqual(['a 1', 'report on a 1']);
  });

  test('still starts with the general test that failed before the last save', async () => {
    const asked = requests.toSorted((a, b) => Number(b.test === 'c') - Number(a.test === 'c'));
    const { log } = await search({ 'c 1': ['fail', 9] }, { ...scripts, general: ['c'], asked });
    expect(log.slice(0, 4)).toEqual(['c 1', 'c 2 up to 9', 'c 3 up to 9', 'report on c 1']);
  });

  test.each([
    ['a busy script', [], 40, ['b 1 up to 20000']],
    ['a long script', [], 1, ['b 1 up to 120000']],
    ['a busy general test', ['b'], 40, ['b 1 up to 20000']],
    ['a long general test', ['b'], 1, ['b 1 up to 120000']],
  ])("doesn't finish %s after the report", async (_, general, eventsPerMs, expected) => {
    const outcomes: Outcomes = { 'a 1': ['fail', 9], 'b 1': ['pass', 1e6, eventsPerMs] };
    const { afterReport, rows } = await search(outcomes, { ...scripts, general });
    expect(afterReport).toEqual(expected);
    expect(rows.map(keyOf)).not.toContain('b 1');
  });

  test.each([
    ['no run fails', flooding('a'), true],
    ['the user has named the seeds', { ...flooding('a'), 'b 1': ['fail', 9] }, false],
    [
      'a run is only as long as correct code needs',
      { 'a 1': ['fail', 9], 'b 1': ['pass', 100_000, 3] },
      true,
    ],
  ] as const)('finishes every run if %s', async (_, outcomes, stopsAtFlood) => {
    const { rows, isFlooded } = await search(outcomes, { ...scripts, stopsAtFlood });
    expect(rows.map(keyOf).sort()).toEqual(requests.map(keyOf).sort());
    expect(isFlooded).toBe(false);
  });

  test('reports a failure whenever there is one, and the same one however the children finish', async () => {
    const orders = fc.shuffledSubarray(requests, { minLength: requests.length });
    await fc.assert(
      fc.property(worlds, timing, fc.subarray(TESTS), orders, async (outcomes, how, general, asked) => {
        const reportWith = async (more: object) =>
          (await search(outcomes, { ...scripts, general, asked, ...more })).untilReport.at(-1);
        const report = await reportWith({});
        expect(await reportWith(how)).toBe(report);
        expect(report !== undefined).toBe(Object.values(outcomes).some(([status]) => status === 'fail'));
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
