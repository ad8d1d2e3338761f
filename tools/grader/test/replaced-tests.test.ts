import { CURRENT_RELEASE, RELEASED_TESTS, RELEASES } from '@lockstep/runs/released';
import { discoverLabs, type LabInfo } from '@lockstep/test-harness/runner';
import { describe, expect, onTestFinished, test } from 'vitest';
import { planLab, type PlanInput } from '../src/config/plan.ts';
import {
  compareWithExpected,
  EXPECTED_VERSION,
  testsOf,
  withStoredRuns,
  type Expected,
} from '../src/index.ts';
import { CORRECTED_SINCE_663D50AF, CORRECTED_TESTS } from '../src/released/corrected-verdicts.ts';
import { classTests } from '../src/released/class-tests.ts';
import RELEASE_1_4_0 from '../../runs/src/released/release-1.4.0.json';
import RELEASE_1_5_0 from '../../runs/src/released/release-1.5.0.json';
import RELEASE_1_6_0 from '../../runs/src/released/release-1.6.0.json';
import RELEASE_1_7_0 from '../../runs/src/released/release-1.7.0.json';
import RELEASE_1_8_0 from '../../runs/src/released/release-1.8.0.json';
import { makeLab, makeTest, rowOf, ScriptedEngine, TOY, ToyClass } from './helpers.ts';

const GENERAL = 'raft/E/worlds';
/** Graded by the first two releases. The third replaced it. */
const OLD = 'raft/E/duplicates';

const raft: LabInfo = {
  ...makeLab([], 'raft'),
  parts: [{ id: 'E', title: 'Fifth', tests: [makeTest('raft/E/swarm', 4), makeTest(GENERAL, 3)] }],
  replaced: [{ ...makeTest(OLD, 1), replacedBy: GENERAL }],
};

function pointsOf(config: PlanInput['config'], release?: number, lab = raft): Record<string, number> {
  const plan = planLab({ lab, whole: lab, suites: [], testsBySuite: new Map(), config, seeds: 10, release });
  return Object.fromEntries(testsOf(plan.lab).map(({ id, points }) => [id, points]));
}

const TODAY = { 'raft/E/swarm': 4, [GENERAL]: 3 };
const RESTORED = { 'raft/E/swarm': 4, [GENERAL]: 2, [OLD]: 1 };
/** The releases gave each of these tests half a point. */
const THEN = { 'raft/E/swarm': 0.5, [GENERAL]: 0.5 };
const RESTORED_THEN = { 'raft/E/swarm': 0.5, [GENERAL]: 0, [OLD]: 0.5 };

test('a new class is graded on the general test', () => {
  expect(pointsOf({})).toEqual(TODAY);
});

test('a class keeps the tests and points of the release that first graded it', () => {
  expect(pointsOf({}, 2)).toEqual({ 'raft/E/swarm': 0.5, [OLD]: 0.5 });
  expect(pointsOf({}, 3)).toEqual(THEN);
});

describe('a replaced test', () => {
  test.each([OLD, 'raft/*/dup*'])('is graded if "tests" lists %s', (pattern) => {
    expect(pointsOf({ tests: [pattern, 'raft/E/swarm'] })).toEqual({ 'raft/E/swarm': 4, [OLD]: 1 });
  });

  test('takes its points back from its replacement if "seeds" or "points" names it', () => {
    expect(pointsOf({ seeds: { [OLD]: 50 } })).toEqual(RESTORED);
    expect(pointsOf({ points: { '*/duplicates': 5 } })).toEqual({ ...RESTORED, [OLD]: 5 });
    expect(pointsOf({ seeds: { [OLD]: 50 } }, 3)).toEqual(RESTORED_THEN);
  });

  test('takes no points through a pattern that matches current tests too, unless 6d09c285 graded the class', () => {
    expect(pointsOf({ seeds: { 'raft/E/*s': 50 } })).toEqual(TODAY);
    expect(pointsOf({ seeds: { 'raft/E/*s': 50 } }, 4)).toEqual(RESTORED_THEN);
    expect(pointsOf({ seeds: { 'raft/E/*s': 50 } }, 3)).toEqual(THEN);
  });

  test.each(['*', 'raft/*', 'raft/E/*'])('is left out by %s, which means the whole part', (pattern) => {
    expect(pointsOf({ tests: [pattern], seeds: { [pattern]: 2 } })).toEqual(TODAY);
  });

  test('may have points even if "tests" leaves it out', () => {
    expect(pointsOf({ tests: [GENERAL], points: { [OLD]: 5 } })).toEqual({ [GENERAL]: 3 });
  });

  test('can be overridden, and can be expected to pass', async () => {
    const toy = new ToyClass();
    for (const name of ['ann', 'bob']) toy.write(`class/${name}/raft.ts`);
    toy.write('overrides.csv', 'student,test,points,reason\nann,raft/e/duplicates,0.25,partly copied\n');
    const graded = await toy.grade({ labs: [raft], config: { overrides: 'overrides.csv' } });
    expect(rowOf(graded, 'ann')).toMatchObject({ points: 6.25, possible: 7 });
    const passes = { raft: { points: 7, passes: [OLD] } };
    const expected: Expected = { version: EXPECTED_VERSION, submissions: { ann: passes, bob: passes } };
    const { results } = await toy.grade({ labs: [raft], out: 'other', more: { expected } });
    expect(compareWithExpected(results, expected)).toEqual([]);
  });
});

describe('a general test that has been replaced in turn', () => {
  const NEWEST = 'raft/E/newest';
  const general = (id: string, points: number) => ({ ...makeTest(id, points), general: true as const });
  const twice: LabInfo = {
    ...raft,
    parts: [{ id: 'E', title: 'Fifth', tests: [makeTest('raft/E/swarm', 4), general(NEWEST, 3)] }],
    replaced: [...(raft.replaced ?? []), { ...general(GENERAL, 3), replacedBy: NEWEST }],
    searched: [makeTest('raft/search/worlds', 0), makeTest('raft/search/newest', 0)],
  };

  test('stays in a class that had it, and gives back the points of the test that it replaced', () => {
    expect(pointsOf({}, 4, twice)).toEqual(THEN);
    expect(pointsOf({}, 3, twice)).toEqual(THEN);
    expect(pointsOf({ seeds: { [OLD]: 50 } }, 3, twice)).toEqual(RESTORED_THEN);
  });

  test('stays out of an older class that only sets its seeds', () => {
    expect(pointsOf({ seeds: { [GENERAL]: 50 } }, 2, twice)).toEqual({ 'raft/E/swarm': 0.5, [OLD]: 0.5 });
  });

  test('passes the debt on to its own replacement in a new class', () => {
    expect(pointsOf({ seeds: { [OLD]: 50 } }, undefined, twice)).toEqual({
      'raft/E/swarm': 4,
      [NEWEST]: 2,
      [OLD]: 1,
    });
    const both = { seeds: { [OLD]: 50, [GENERAL]: 50 } };
    expect(pointsOf(both, undefined, twice)).toEqual({ ...RESTORED, [NEWEST]: 0 });
  });

  test("doesn't change the search of a released class", () => {
    const searched = (release?: number) => {
      const input = { lab: twice, whole: twice, suites: [], testsBySuite: new Map(), seeds: 10, release };
      return planLab({ ...input, config: { search: { runs: 10 } } }).lab.searched?.map(({ id }) => id);
    };
    expect(searched(4)).toEqual(['raft/search/worlds']);
    expect(searched(3)).toEqual(['raft/search/worlds']);
    expect(searched()).toEqual(['raft/search/worlds', 'raft/search/newest']);
  });
});

test('every lab is worth 100 points, also for older classes and with replaced tests restored', async () => {
  const total = (points: Record<string, number>): number => Object.values(points).reduce((a, b) => a + b);
  for (const lab of await discoverLabs()) {
    const ids = (lab.replaced ?? []).map(({ id }) => id);
    for (const named of [ids, ...ids.map((id) => [id])]) {
      const points = pointsOf({ seeds: Object.fromEntries(named.map((id) => [id, 2])) }, undefined, lab);
      expect(Object.keys(points)).toEqual(expect.arrayContaining(named));
      expect(total(points), named.join()).toBeCloseTo(100);
    }
    for (const [i, labs] of RELEASES.entries()) {
      const released = labs[lab.id]?.tests;
      if (released === undefined || i === 0) continue;
      expect(Object.keys(pointsOf({}, i + 1, lab)).sort()).toEqual(released.toSorted());
      expect(total(pointsOf({}, i + 1, lab)), lab.id).toBeCloseTo(100);
    }
  }
});

test.each([
  ['kv', 'kv/D/*lease*'],
  ['kv', 'kv/B/d*'],
  ['raft', 'raft/E/*snapshot*'],
  ['raft', 'raft/E/d*'],
])('in a new class of %s, %s selects the same tests as in eecf59b6', async (id, pattern) => {
  const lab = (await discoverLabs()).find((one) => one.id === id);
  const points = pointsOf({ tests: [pattern] }, undefined, lab);
  const then = Object.keys(pointsOf({ tests: [pattern] }, 3, lab));
  expect(Object.keys(points)).toEqual(expect.arrayContaining(then));
  expect(Object.keys(points).filter((one) => RELEASED_TESTS.has(one))).toHaveLength(then.length);
  expect(then.filter((one) => points[one] === 0)).toEqual([]);
});

test.each([
  ...Object.entries(RELEASE_1_4_0).map(([id, lab]) => ({ release: 9, id, ...lab })),
  ...Object.entries(RELEASE_1_5_0).map(([id, lab]) => ({ release: 10, id, ...lab })),
  ...Object.entries(RELEASE_1_6_0).map(([id, lab]) => ({ release: 11, id, ...lab })),
  ...Object.entries(RELEASE_1_7_0).map(([id, lab]) => ({ release: 12, id, ...lab })),
  ...Object.entries(RELEASE_1_8_0).map(([id, lab]) => ({ release: 13, id, ...lab })),
])(
  'a class of release $release keeps each test of $id with its points',
  async ({ release, id, tests, scoring }) => {
    const lab = (await discoverLabs()).find((one) => one.id === id);
    const graded = Object.entries<readonly unknown[]>(scoring).filter(([name]) => tests.includes(name));
    expect(pointsOf({}, release, lab)).toEqual(
      Object.fromEntries(graded.map(([name, [points]]) => [name, points])),
    );
  },
);

test('a class keeps the points that its own release gave to a test', async () => {
  const [kv] = (await discoverLabs()).filter(({ id }) => id === 'kv');
  expect([3, 4, 5].map((release) => pointsOf({}, release, kv)['kv/B/minority'])).toEqual([3, 3, 2]);
});

test("reads that go through the log keep points in kv's general tests only in an older class", async () => {
  const [kv] = (await discoverLabs()).filter(({ id }) => id === 'kv');
  const isCost = (release: number) =>
    kv && classTests(kv, {}, release, []).apply(kv).costs?.flat().includes('writes to disks for a get');
  expect([1, 6, CURRENT_RELEASE].map(isCost)).toEqual([true, true, false]);
});

test("an older class's patterns select the tests and points that they did in 663d50af", async () => {
  const labs = await discoverLabs();
  const selected = (release: number, pattern: string) =>
    pointsOf(
      { tests: [pattern] },
      release,
      labs.find(({ id }) => pattern.startsWith(`${id}/`)),
    );
  expect(selected(5, 'kv/B/d*')).toHaveProperty(['kv/B/duplicates'], 2);
  expect(Object.keys(selected(4, 'primary-backup/C/h*'))).toEqual(['primary-backup/C/halt']);
  expect(selected(4, 'shardkv/C/idle-calls')).toEqual({ 'shardkv/C/idle-calls': 1 });
});

test("an older class's stored runs don't have to reach a situation that was added later", () => {
  const situations = {
    'a majority agreed while the others were away': 'always',
    'a new one': 'always',
  } as const;
  const lab = {
    ...raft,
    parts: [{ id: 'E', title: 'Fifth', tests: [makeTest('raft/E/swarm', 4, situations)] }],
  };
  const plan = planLab({
    lab,
    whole: lab,
    suites: [],
    testsBySuite: new Map(),
    config: {},
    seeds: 1,
    release: 4,
  });
  expect(Object.keys(testsOf(plan.lab)[0]?.situations ?? {})).toEqual([Object.keys(situations)[0]]);
});

test('the stored failures of a corrected test are run again, but not its passes', async () => {
  const engine = new ScriptedEngine([TOY], ({ seed }) => (seed === '1' ? 'fail' : 'pass'));
  const bundle = { name: 'ann', hash: 'a hash', js: '', map: '' };
  const runs = ['toy/A/one', 'toy/A/two'].flatMap((id) => ['1', '2'].map((seed) => ({ test: id, seed })));
  const job = { lab: TOY, implementation: bundle, layers: {}, runs };
  const folder = new ToyClass().in('runs');
  await withStoredRuns(engine, folder).runJob(job, () => undefined, {});
  const release = { toy: { runs: { identity: engine.identity, reference: '' }, tests: [] } };
  engine.identity = 'a later version';
  const corrected = CORRECTED_TESTS as string[];
  corrected.push('toy/A/two');
  onTestFinished(() => void corrected.pop());
  await withStoredRuns(engine, folder, { released: [{}, {}, {}, release] }).runJob(job, () => undefined, {});
  expect(engine.runs.slice(runs.length)).toEqual([{ test: 'toy/A/two', seed: '1' }]);
});

test('every corrected test exists', async () => {
  const all = (await discoverLabs()).flatMap((lab) => [
    ...testsOf(lab),
    ...(lab.replaced ?? []),
    ...(lab.searched ?? []),
    ...lab.scenarios,
  ]);
  expect(all.map(({ id }) => id)).toEqual(
    expect.arrayContaining([...CORRECTED_TESTS, ...CORRECTED_SINCE_663D50AF]),
  );
});
