import type { LoadedImplementation } from '@lockstep/runs';
import { discoverLabs, runJob, type Job, type Row } from '@lockstep/test-harness/runner';
import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { processIo } from '../../cli/src/terminal/io.ts';
import { correctDesigns, SHARES, type Design } from '../src/search/designs.ts';
import { saveFailedSeed, readFailedSeeds } from '../src/search/failed-seeds.ts';
import { report } from '../src/search/report.ts';
import { search, type SearchOptions } from '../src/search/search.ts';
import type { Tally } from '../src/search/tally.ts';

const SLOW = { status: 'fail', kind: 'budget', property: 'calls', message: 'Too many.', atMs: 1 } as const;
const calls = (value: number) => ({ bounds: [{ name: 'calls', value, atMost: 100 }] });

/** What each made-up test does with a seed. A run takes 100 ms, unless it says otherwise. */
const TESTS: Record<string, (seed: number) => Partial<Row>> = {
  plain: () => ({}),
  cheap: () => ({ wallMs: 10 }),
  steady: () => calls(99),
  capped: (seed) => calls(seed % 2 === 0 ? 100 : 20),
  close: (seed) => calls(seed === 3 ? 98 : 20),
  rare: (seed) => (seed % 20 === 0 ? { verdict: SLOW } : {}),
};

function toy(id: string, kind: Design['kind'] = 'worked', breaks: string[] = []): Design {
  const tests = Object.keys(TESTS).map((name) => ({ id: name, situations: {} }));
  const loaded = { lab: { parts: [{ tests }] }, layers: {}, suites: [] } as unknown as LoadedImplementation;
  return { id, kind, breaks, load: async () => loaded };
}

/** Searches for this much of the made-up runs' time. */
function searchFor(seconds: number, designs: readonly Design[], options: Partial<SearchOptions> = {}) {
  const end = new AbortController();
  const fake = async ({ runs }: Job) => {
    const passed = { verdict: { status: 'pass' }, bounds: [], wallMs: 100 };
    const rows = runs.map((run) => ({ ...run, ...passed, ...TESTS[run.test]?.(Number(run.seed)) }) as Row);
    for (const { wallMs } of rows) if ((seconds -= wallMs / 1000) < 0) end.abort();
    return { rows };
  };
  const defaults = { tests: /./, firstSeed: 1, jobs: 2, signal: end.signal, onFinding: () => undefined };
  return search(designs, { engine: { runJob: fake }, ...defaults, ...options });
}

const runsOf = (tallies: readonly Tally[], id: string) =>
  tallies.find((one) => one.test.id === id)?.runs ?? 0;

describe('the search for unfair seeds', () => {
  test('gives more seeds to a cheap test, and to one that came close to its limit by chance', async () => {
    const tallies = await searchFor(200, [toy('toy')]);
    const ratios = ['cheap', 'close', 'steady', 'capped'].map(
      (id) => runsOf(tallies, id) / runsOf(tallies, 'plain'),
    );
    // Seeds go by the square root of the cost.
    expect(ratios.map(Math.round)).toEqual([3, 10, 1, 1]);
  });

  test('reports the closest run, and a command for each failure', async () => {
    const designs = [toy('toy'), toy('other', 'stack')];
    const text = report(processIo(), designs, await searchFor(100, designs));
    expect(text).toMatch(
      /headrooms:\n +2\.0% {2}close on toy, seed 3\n +calls: 98, and the limit is 100\n\n/,
    );
    expect(text.match(/npm run search.*/g)).toEqual(
      [20, 40, 60].map((seed) => `npm run search -- toy --test rare --seed ${seed}`),
    );
    expect(text).toContain('Designs that ran: worked 1 of 1, stack 0 of 1.');
  });

  test('runs each of a number of seeds once, and excuses the bounds that a variant declares', async () => {
    const tallies = await searchFor(Infinity, [toy('a'), toy('b', 'variant', ['calls'])], { seeds: 90 });
    expect(tallies.map(({ runs }) => runs)).toEqual(Array(12).fill(90));
    const found = tallies.flatMap(({ findings }) => findings.map(({ design, seed }) => `${design} ${seed}`));
    expect(found).toEqual(['a 20', 'a 40', 'a 60', 'a 80']);
  });

  test('starts with other designs each time, so that short searches reach them all', async () => {
    const designs = ['a', 'b', 'c', 'd', 'e'].map((id) => toy(id));
    const reached = new Set();
    for (let firstSeed = 1; firstSeed <= 30; firstSeed++)
      reached.add((await searchFor(1, designs, { firstSeed, jobs: 1 }))[0]?.design);
    expect(reached.size).toBe(designs.length);
  });

  test('counts a test that throws as a failure, and stops at an internal error', async () => {
    const searchWith = (outcome: object) =>
      searchFor(1, [toy('toy')], {
        tests: /plain/,
        seeds: 1,
        engine: { runJob: async () => ({ rows: [], internalError: 'Oops.', ...outcome }) },
      });
    const [tally] = await searchWith({ isOfRun: true, defects: [{ seed: '1', message: 'Oops.' }] });
    expect(tally?.findings).toMatchObject([{ seed: '1', message: 'the test threw: Oops.' }]);
    await expect(searchWith({})).rejects.toThrow('Oops.');
  });

  test('keeps each failed seed once', () => {
    const file = join(mkdtempSync(join(tmpdir(), 'seeds-')), 'seeds.tsv');
    writeFileSync(file, '\uFEFFa\tt\t1\r\n\r\na t 2');
    for (const seed of ['1', '3', '3']) saveFailedSeed({ design: 'a', test: 't', seed }, file);
    expect(readFailedSeeds(file)).toEqual(['1', '2', '3'].map((seed) => ({ design: 'a', test: 't', seed })));
  });

  test('knows designs of every kind, and measures the deadlines of a real one', async () => {
    const designs = await correctDesigns(await discoverLabs());
    expect(new Set(designs.map(({ kind }) => kind))).toEqual(new Set(Object.keys(SHARES)));
    expect(new Set(designs.map(({ id }) => id)).size).toBe(designs.length);
    const stack = designs.filter(({ id }) => id === 'kv/stack/reference/on/zab/reference');
    const [tally] = await searchFor(0, stack, {
      engine: { runJob },
      tests: /B\/minority$/,
      seeds: 2,
      jobs: 1,
    });
    expect(tally?.approaches).toContainEqual(
      expect.objectContaining({ name: 'ms of a wait', limit: 10_000 }),
    );
  });
});
