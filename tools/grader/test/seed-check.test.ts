import { graderSeed } from '@lockstep/runs';
import { describe, expect, test, vi } from 'vitest';
import { cpuBudgetOf } from '../src/run/cpu-budget.ts';
import { exportResults } from '../src/index.ts';
import type { BuildWorked } from '../src/run/seed-check.ts';
import {
  makeTest,
  makeToyGrading,
  rowOf,
  TOY,
  ToyClass,
  type How,
  type Script,
  type ToyGrade,
} from './helpers.ts';

const UNFAIR = graderSeed(1);
const bundle = { name: 'worked', hash: 'hash of worked', js: '', map: '' };
const buildWorked: BuildWorked = (_, { lab }) => Promise.resolve({ lab, bundle, takes: () => true });

/** Each name says how that code behaves. All others miss a deadline on the unfair seed, as our solution does. */
const script: Script = ({ name, test: id, seed }) => {
  if (name === 'idle') return 'late';
  if (name === 'starter') return 'not-implemented';
  if (name === 'fast' || id !== 'toy/A/one') return 'pass';
  if (name === 'slow' && seed === graderSeed(2)) return 'late';
  return seed === UNFAIR ? (name === 'unsafe' ? 'fail' : 'late') : 'pass';
};
const HOW: How = { script, buildWorked, config: { seeds: 4, credit: 'share', safetyCeiling: 60 } };

const pointsOf = ({ results }: ToyGrade): object =>
  Object.fromEntries(results.submissions.map(({ name, points }) => [name, points]));
const seedsOf = ({ engine }: ToyGrade, name: string): string[] =>
  engine.jobs.flatMap(({ implementation, runs }) =>
    implementation.name === name ? runs.map(({ seed }) => seed) : [],
  );

describe('a seed that our own solution fails', () => {
  test('costs no points, while fair seeds, violations and missing work still do', async () => {
    const graded = await new ToyClass('ann', 'fast', 'idle', 'slow', 'starter', 'unsafe').grade(HOW);
    expect(pointsOf(graded)).toEqual({ ann: 15, fast: 15, idle: 0, slow: 12.5, starter: 0, unsafe: 9 });
    expect(rowOf(graded, 'ann').labs[0]?.tests[0]).toMatchObject({ runs: 4, passed: 4 });
    expect(rowOf(graded, 'ann').notes).toEqual([expect.stringContaining('A seed of toy/A/one was replaced')]);
  });

  test('is checked once for the class, has one replacement, and needs no run in a regrade', async () => {
    const toy = new ToyClass('ann', 'ben');
    const graded = await toy.grade({ ...HOW, jobs: 2 });
    expect(seedsOf(graded, 'worked')).toEqual([UNFAIR, seedsOf(graded, 'ann').at(-1)]);
    expect(seedsOf(graded, 'ben')).toEqual(seedsOf(graded, 'ann'));
    expect((await toy.grade(HOW)).engine.runs).toEqual([]);
  });

  test('gives the same results if the students are graded one by one', async () => {
    const toy = new ToyClass('ann', 'fast', 'slow');
    for (const name of ['fast', 'slow', 'ann']) await toy.grade({ ...HOW, students: [name] });
    await toy.grade({ ...HOW, out: 'whole' });
    expect(JSON.parse(toy.read('out/results.json'))).toEqual(JSON.parse(toy.read('whole/results.json')));
  });

  test("doesn't decide a test with --until-decided", async () => {
    const graded = await new ToyClass('ann', 'slow').grade({
      script,
      buildWorked,
      more: { untilDecided: true },
    });
    expect(pointsOf(graded)).toEqual({ ann: 15, slow: 5 });
  });

  test('stays if the catalogue says so, until the teacher asks for the whole class', async () => {
    const toy = new ToyClass('ann', 'fast');
    const more = {
      catalogues: { toy: { version: '1.3.0', deductions: false, unfairSeeds: 'kept' } },
    } as const;
    expect(pointsOf(await toy.grade({ script, buildWorked, more }))).toEqual({ ann: 5, fast: 15 });
    const asked: How = { script, buildWorked, more, config: { unfairSeeds: 'replaced' } };
    await expect(toy.grade({ ...asked, students: ['ann'] })).rejects.toThrow('another "unfairSeeds"');
    expect(pointsOf(await toy.grade(asked))).toEqual({ ann: 15, fast: 15 });
  });

  test('starts a search again', async () => {
    let first: string | undefined;
    const graded = await new ToyClass('ann').grade({
      buildWorked,
      labs: [{ ...TOY, searched: [makeTest('toy/search/worlds', 0)] }],
      config: { labs: { toy: { search: { runs: 4, points: 5 } } } },
      script: ({ test: id, seed }) => (id.includes('search') && seed === (first ??= seed) ? 'late' : 'pass'),
    });
    expect(rowOf(graded, 'ann')).toMatchObject({ points: 20, notes: [expect.stringContaining('replaced')] });
  });
});

test('if our solution fails every seed, the grade is held', async () => {
  const graded = await new ToyClass('ann').grade({
    ...HOW,
    script: (run) => (run.name === 'worked' ? 'late' : script(run)),
  });
  expect(rowOf(graded, 'ann')).toMatchObject({ points: 12.5, holds: [{ reason: 'unfair-test' }] });
});

test("if our solution can't run a test, the grade is held", async () => {
  const graded = await new ToyClass('ann').grade({
    ...HOW,
    buildWorked: (_, { lab }) => Promise.resolve({ lab, bundle, takes: () => false }),
  });
  expect(rowOf(graded, 'ann')).toMatchObject({
    points: 12.5,
    notes: [expect.stringContaining("weren't checked")],
  });
});

test("our solution isn't even built for a class that misses no limit", async () => {
  const build = vi.fn<BuildWorked>(buildWorked);
  await new ToyClass('fast', 'starter', 'unsafe').grade({ ...HOW, buildWorked: build });
  expect(build).not.toHaveBeenCalled();
});

describe('the CPU allowance', () => {
  test('ends with a review if runs still finish, and with no points if they all hang', async () => {
    const graded = await new ToyClass('ann', 'loops').grade({
      script: ({ name, seed }) =>
        seed === graderSeed(0) ? (name === 'ann' ? 'pass' : 'hang') : 'out-of-time',
    });
    expect(rowOf(graded, 'ann')).toMatchObject({ status: 'not-graded', labs: [{ needsReview: true }] });
    expect(rowOf(graded, 'loops')).toMatchObject({ status: 'graded', points: 0 });
    expect(exportResults('csv', { results: graded.results, env: {} }).notes.join()).toContain(
      'Held, and left out: ann',
    );
  });

  test.each([
    [{ seeds: 1 }, [3600, 3600]],
    [{ seeds: 100 }, [18_000, 72_000]],
    [{ seeds: 100, limits: { seconds: 5 } }, [5, 5]],
  ])('for %j is %j seconds in TypeScript and Go', async (config, seconds) => {
    const grading = await makeToyGrading(
      [TOY, { ...TOY, dialect: { id: 'go', edition: '2026', compiler: '' } }],
      config,
    );
    expect(grading.plans.map((plan) => cpuBudgetOf(plan, grading) / 1000)).toEqual(seconds);
  });
});
