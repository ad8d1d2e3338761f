import { discoverLabs, type LabInfo } from '@lockstep/test-harness/runner';
import { describe, expect, test } from 'vitest';
import { planLab, type PlanInput } from '../src/config/plan.ts';
import { compareWithExpected, EXPECTED_VERSION, testsOf, type Expected } from '../src/index.ts';
import { RELEASES } from '../src/stored-runs/releases.ts';
import { makeLab, makeTest, rowOf, ToyClass } from './helpers.ts';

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

test('a new class is graded on the general test', () => {
  expect(pointsOf({})).toEqual(TODAY);
});

test('a class keeps the tests of the release that first graded it', () => {
  expect(pointsOf({}, 2)).toEqual({ 'raft/E/swarm': 4, [OLD]: 1 });
  expect(pointsOf({}, 3)).toEqual(TODAY);
});

describe('a replaced test', () => {
  test.each([OLD, 'raft/*/dup*'])('is graded if "tests" lists %s', (pattern) => {
    expect(pointsOf({ tests: [pattern, 'raft/E/swarm'] })).toEqual({ 'raft/E/swarm': 4, [OLD]: 1 });
  });

  test('takes its points back from its replacement if "seeds" or "points" names it', () => {
    expect(pointsOf({ seeds: { [OLD]: 50 } })).toEqual(RESTORED);
    expect(pointsOf({ points: { '*/duplicates': 5 } })).toEqual({ ...RESTORED, [OLD]: 5 });
    expect(pointsOf({ seeds: { [OLD]: 50 } }, 3)).toEqual(RESTORED);
  });

  test('is matched by a pattern along with current tests, except in a class that was graded without it', () => {
    expect(pointsOf({ seeds: { 'raft/E/*s': 50 } })).toEqual(RESTORED);
    expect(pointsOf({ seeds: { 'raft/E/*s': 50 } }, 3)).toEqual(TODAY);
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
    expect(pointsOf({}, 3, twice)).toEqual(TODAY);
    expect(pointsOf({ seeds: { [OLD]: 50 } }, 3, twice)).toEqual(RESTORED);
  });

  test('stays out of an older class that only sets its seeds', () => {
    expect(pointsOf({ seeds: { [GENERAL]: 50 } }, 2, twice)).toEqual({ 'raft/E/swarm': 4, [OLD]: 1 });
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
    const released = RELEASES[2]?.[lab.id]?.tests;
    if (released === undefined) continue;
    expect(Object.keys(pointsOf({}, 3, lab)).sort()).toEqual(released.toSorted());
    for (const release of [2, 3]) expect(total(pointsOf({}, release, lab)), lab.id).toBeCloseTo(100);
  }
});
