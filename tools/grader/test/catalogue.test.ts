import { otherLanguage, sum, testsOf } from '@lockstep/runs';
import { discoverLabs, type LabInfo, type PartInfo } from '@lockstep/test-harness/runner';
import { assert, describe, expect, test } from 'vitest';
import { isMissing } from '../src/settings/catalogue.ts';
import type { Grading, LabConfig } from '../src/index.ts';
import { listTests, testsIn } from '../src/migrations/listed-tests.ts';
import { builtInCatalogue, builtInVersions } from '../src/migrations/released-catalogues.ts';
import { chooseCatalogue } from '../src/settings/choose-catalogue.ts';
import { lockstepVersion, upgradeTerms, type Catalogue } from '../src/terms.ts';
import {
  makeLab,
  makeTest,
  makeToyGrading,
  rowOf,
  TOY,
  ToyClass,
  type How,
  type ToyGrade,
} from './helpers.ts';
import { inEnglish } from './in-english.ts';

const [ONE, TWO, NEW, HIDDEN] = ['toy/A/one', 'toy/A/two', 'toy/A/new', 'toy/A/hidden'];
const RULES = { version: '0.1.0', deductions: true, unfairSeeds: 'replaced' } as const;

/** The lab after an upgrade: it has a new test, another order, and other points. */
const CHANGED = makeLab([makeTest(NEW, 3), makeTest(TWO, 6), makeTest(ONE, 6)]);
const WITHOUT_TWO = makeLab([makeTest(ONE, 10)]);

function pointsIn(parts: readonly PartInfo[] = []): Record<string, number> {
  return Object.fromEntries(parts.flatMap(({ tests }) => tests).map(({ id, points }) => [id, points]));
}

function plan(lab: LabInfo, catalogue: Catalogue, config: LabConfig = {}, whole = lab): Promise<Grading> {
  return makeToyGrading([lab], { labs: { [lab.id]: config } }, '/', {
    catalogues: { [lab.id]: catalogue },
    ...(whole !== lab && { suites: { toy: ['hidden.ts'] }, withSuites: () => Promise.resolve(whole) }),
  });
}

async function planned(...input: Parameters<typeof plan>): Promise<Record<string, number>> {
  return pointsIn((await plan(...input)).plans[0]?.lab.parts);
}

/** Grades a class with {@link TOY}, and then again with another lab. */
async function regrade(lab: LabInfo, config: LabConfig, how: How = {}, first = config): Promise<ToyGrade> {
  const toy = new ToyClass('ann', 'bob');
  const { results: before } = await toy.grade({ ...how, config: { labs: { toy: first } } });
  return toy.grade({ ...how, labs: [lab], config: { labs: { toy: config } }, more: { before } });
}

describe('a graded class', () => {
  test("records its tests with their own points, so that its weights don't apply twice", async () => {
    const { results, former } = await regrade(TOY, { weight: 60, points: { [TWO]: 20 } });
    expect(results.labs[0]?.terms).toMatchObject({
      catalogue: { version: lockstepVersion(), tests: { [ONE]: 10, [TWO]: 5 } },
      points: { [ONE]: 20, [TWO]: 40 },
    });
    expect(former).toBeUndefined();
  });

  test('keeps its tests, their order and their points when the lab changes', async () => {
    const { results, engine } = await regrade(CHANGED, {});
    expect(results.labs[0]).toMatchObject({
      tests: [
        { id: ONE, points: 10 },
        { id: TWO, points: 5 },
      ],
      laterTests: [NEW],
    });
    expect(engine.runs).toEqual([]);
  });

  test("moves to today's tests with testsFrom", async () => {
    const { results } = await regrade(CHANGED, { testsFrom: lockstepVersion() }, {}, {});
    expect(results.labs[0]?.terms.catalogue.tests).toEqual({ [NEW]: 3, [TWO]: 6, [ONE]: 6 });
  });
});

describe('a newer test', () => {
  const catalogue = { ...RULES, tests: { [ONE]: 10, [TWO]: 5 } };

  test.each([{}, { tests: ['toy/A/*'] }, { points: { [NEW]: 9 } }])(
    'stays ungraded with %j',
    async (config) => {
      const { plans, notes } = await plan(CHANGED, catalogue, config);
      expect(pointsIn(plans[0]?.lab.parts)).toEqual(catalogue.tests);
      expect(inEnglish(notes)).toEqual([expect.stringContaining(`don't count for this class: ${NEW}.`)]);
    },
  );

  test.each([NEW, 'toy/A/n*'])('counts if "tests" lists %s', async (pattern) => {
    expect(await planned(CHANGED, catalogue, { tests: ['toy/*', pattern] })).toEqual({
      ...catalogue.tests,
      [NEW]: 3,
    });
  });

  test('is named, and so are changed points, if the teacher has edited the lab since', async () => {
    const { notes } = await plan(CHANGED, { ...catalogue, version: lockstepVersion() });
    expect(inEnglish(notes)).toContainEqual(
      expect.stringContaining(`keeps the former points of these tests: ${TWO}, ${ONE}.`),
    );
  });

  test("isn't named, and neither are changed points, if the class isn't graded on that test", async () => {
    const edited = { ...catalogue, version: lockstepVersion() };
    const { notes } = await plan(CHANGED, edited, { tests: [ONE] });
    expect(inEnglish(notes)).toEqual([expect.stringContaining(`former points of these tests: ${ONE}.`)]);
  });

  test("is told from a hidden test, which counts and isn't recorded", async () => {
    const { terms, plans } = await plan(TOY, RULES, {}, makeLab([...testsOf(TOY), makeTest(HIDDEN, 2)]));
    expect(pointsIn(plans[0]?.lab.parts)).toEqual({ ...catalogue.tests, [HIDDEN]: 2 });
    expect(JSON.stringify(terms)).not.toContain(HIDDEN);
  });
});

describe('a recorded test that no longer exists', () => {
  test('stops the grading by name', async () => {
    await expect(regrade(WITHOUT_TWO, {})).rejects.toThrow(`no longer exist: ${TWO}.`);
  });

  test("doesn't stop an assignment that never had it", async () => {
    expect(rowOf(await regrade(WITHOUT_TWO, { tests: [ONE] }), 'ann').points).toBe(10);
  });

  test('can be dropped', async () => {
    const graded = await regrade(WITHOUT_TWO, { drop: [TWO] }, {}, {});
    expect(rowOf(graded, 'ann')).toMatchObject({ points: 10, possible: 10 });
  });

  test('can be awarded, and then earns its points without running', async () => {
    const graded = await regrade(WITHOUT_TWO, { award: [TWO] }, { script: () => 'late', isFresh: true }, {});
    expect(rowOf(graded, 'ann')).toMatchObject({ points: 5, possible: 15 });
    expect(new Set(graded.engine.runs.map(({ test: id }) => id))).toEqual(new Set([ONE]));
  });

  test('is named even if its whole part is gone', async () => {
    const catalogue = { ...RULES, tests: { [ONE]: 10, 'toy/B/gone': 2 } };
    await expect(plan(WITHOUT_TWO, catalogue, { parts: { B: 4 } })).rejects.toThrow('exist: toy/B/gone.');
    expect(await planned(WITHOUT_TWO, catalogue, { parts: { B: 4 }, award: ['toy/B/*'] })).toEqual({
      [ONE]: 10,
      'toy/B/gone': 4,
    });
  });
});

describe('the search', () => {
  const [OLD, GONE] = ['toy/search/old', 'toy/search/gone'];
  const lab = { ...TOY, searched: [makeTest(OLD, 0), makeTest('toy/search/new', 0)] };
  const search = { runs: 2 };

  test('keeps its recorded scenarios', async () => {
    const { plans } = await plan(lab, { ...RULES, searched: [OLD] }, { search });
    expect(plans[0]?.lab.searched?.map(({ id }) => id)).toEqual([OLD]);
  });

  test('stops at a scenario that no longer exists, until that is dropped or the search is awarded', async () => {
    const catalogue = { ...RULES, searched: [OLD, GONE] };
    await expect(plan(lab, catalogue, { search })).rejects.toThrow(`no longer exist: ${GONE}.`);
    for (const config of [{ search, drop: [GONE] }, { search, award: ['toy/search'] }, {}])
      await expect(plan(lab, catalogue, config)).resolves.toBeDefined();
  });
});

describe("a catalogue's rules", () => {
  test.each([
    [true, 9],
    [false, 10],
  ])('with deductions: %s, a violation leaves %d points', async (deductions, points) => {
    const catalogues = { toy: { ...RULES, deductions, tests: { [ONE]: 10, [TWO]: 0 } } };
    const script: How['script'] = ({ test: id }) => (id === TWO ? 'fail' : 'pass');
    expect(rowOf(await new ToyClass('ann').grade({ script, more: { catalogues } }), 'ann').points).toBe(
      points,
    );
  });

  test('decide about unfair seeds, unless the settings do', async () => {
    const catalogues = { toy: { ...RULES, unfairSeeds: 'kept' } } as const;
    const kept = await makeToyGrading([TOY], {}, '/', { catalogues });
    const asked = await makeToyGrading([TOY], { unfairSeeds: 'replaced' }, '/', { catalogues });
    expect([kept, asked].map(({ plans }) => plans[0]?.replacesUnfairSeeds)).toEqual([false, true]);
  });
});

describe('terms that record only their final points', () => {
  const config = { weight: 60, points: { [TWO]: 20 } };
  const points = { [ONE]: 20, [TWO]: 40 };
  const { catalogue } = upgradeTerms('toy', { release: 10, points, total: 60 });

  test("aren't weighed again", async () => {
    expect(await planned(CHANGED, catalogue, config)).toEqual(points);
  });

  test('keep the share of the hidden tests', async () => {
    const final = upgradeTerms('toy', { release: 10, points: { [ONE]: 20, [TWO]: 10 }, total: 40 });
    const whole = makeLab([...testsOf(TOY), makeTest(HIDDEN, 5)]);
    expect(await planned(TOY, final.catalogue, { weight: 40 }, whole)).toEqual({
      [ONE]: 20,
      [TWO]: 10,
      [HIDDEN]: 10,
    });
  });

  test("still share out a dropped test's points", async () => {
    expect(await planned(WITHOUT_TWO, catalogue, { ...config, drop: [TWO] })).toEqual({ [ONE]: 60 });
  });

  test.each([
    { weight: 50 },
    { parts: { A: 30 } },
    { points: { [ONE]: 7 } },
    { weight: 60, points: { 'toy/A/*': 1 } },
  ])('refuse other weights: %j', async (changed) => {
    await expect(plan(TOY, catalogue, changed)).rejects.toThrow(
      'only the final points of 1.5.0 are recorded',
    );
  });
});

describe('terms of 1.9.0', () => {
  test('that counted a replaced test keep their final points, so that the test is named', async () => {
    const points = { 'raft/E/duplicates': 1, 'raft/E/worlds': 2 };
    const { catalogue } = upgradeTerms('raft', { release: 14, points, hiddenPoints: 0 });
    expect(catalogue).toMatchObject({ version: '1.9.0', deductions: true, tests: points });
    await expect(plan(makeLab([], 'raft'), catalogue)).rejects.toThrow('exist: raft/E/duplicates,');
  });

  test("of a teacher's own lab take its present tests", async () => {
    const { catalogue } = upgradeTerms('toy', { release: 14, points: { [ONE]: 40 } });
    expect(await planned(TOY, catalogue)).toEqual({ [ONE]: 10, [TWO]: 5 });
  });
});

test("old terms with only Go's tests don't record those as the lab's", () => {
  const { catalogue } = upgradeTerms('mapreduce', { release: 6, points: { 'mapreduce/B/late-map': 5 } });
  expect(catalogue).toEqual({ version: '1.1.0', deductions: false, unfairSeeds: 'kept' });
});

describe('with our labs', async () => {
  const [labs, go] = [await discoverLabs(), await otherLanguage()];
  const shardkv = labs.find(({ id }) => id === 'shardkv') ?? assert.fail('There is no shardkv lab.');

  test.each(builtInVersions())(
    'every test of %s still exists, and each lab has 100 points',
    async (version) => {
      for (const lab of labs) {
        const catalogue = builtInCatalogue(lab.id, version);
        // A new lab isn't in the list.
        if (catalogue?.tests === undefined) continue;
        const [own] = (await plan(lab, catalogue, { search: { runs: 1 }, tests: ['*'] })).plans;
        expect(sum(Object.values(pointsIn(own?.lab.parts))), lab.id).toBeCloseTo(100);
        expect(own?.otherTests?.filter(isMissing)).toEqual([]);
      }
    },
  );

  test("a release's record keeps the tests of each lab, with their order and points", async () => {
    for (const lab of labs) {
      const catalogue = (await plan(lab, RULES)).plans[0]?.catalogue ?? RULES;
      const { tests, goSuites, searched }: Catalogue = catalogue;
      const recorded = testsIn(lab.id, listTests(catalogue));
      expect(JSON.stringify(recorded)).toBe(JSON.stringify({ tests, goSuites, searched }));
    }
  });

  test('settings that name 2.0.0 get its tests, although no file has recorded them', () => {
    const { version, tests = {} } = chooseCatalogue('raft', { asked: '2.0.0' }, 'grading').catalogue;
    expect([version, 'raft/A/re-election' in tests, 'raft/B/quiet-worlds' in tests]).toEqual([
      '2.0.0',
      true,
      false,
    ]);
  });

  test("each of Go's own suites keeps its recorded tests and points", async () => {
    const today = (await plan(shardkv, RULES)).plans[0]?.catalogue.goSuites ?? [];
    const [, ...suites] = today;
    const [newer = '', ...rest] = Object.keys(today[0] ?? {});
    const recorded = { ...Object.fromEntries(rest.map((id) => [id, 1])), 'shardkv/A/gone': 1 };
    const [own] = (await plan(shardkv, { ...RULES, goSuites: [...suites, recorded] })).plans;
    const chosen = own?.choose?.(go.suitesOf?.(shardkv)[0] ?? []) ?? [];
    const points = pointsIn(chosen);
    expect([Object.keys(points).sort(), newer in points]).toEqual([Object.keys(recorded).sort(), false]);
    expect(new Set(Object.values(points)).size).toBe(1);
    expect(chosen.flatMap(({ tests }) => tests).filter(isMissing)).toMatchObject([{ id: 'shardkv/A/gone' }]);
  });
});
