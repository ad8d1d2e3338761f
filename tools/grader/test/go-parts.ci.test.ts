import { adaptLabToDialect, otherLanguage } from '@lockstep/runs';
import { discoverLabs, type LabInfo } from '@lockstep/test-harness/runner';
import assert from 'node:assert/strict';
import { beforeEach, describe, expect, test } from 'vitest';
import { needGo, planted } from '../../go/test/example.ts';
import type { LabConfig } from '../src/formats/schema.ts';
import { reportedTests } from '../src/publish/export/one-row.ts';
import { bySuite } from '../src/publish/report/by-suite.ts';
import { makeTest, makeToyGrading, rowOf, ToyClass, type How } from './helpers.ts';

async function labNamed(name: string): Promise<LabInfo> {
  const lab = (await discoverLabs(name)).find(({ id }) => id === name);
  assert(lab !== undefined);
  return { ...lab, layers: [] };
}

const total = (some: LabInfo['parts']): number =>
  Math.round(some.flatMap(({ tests }) => tests).reduce((sum, one) => sum + one.points, 0));

/** Grades Ann's Go and Bo's TypeScript. Every run passes. */
async function gradeBoth(name: string, config: LabConfig, overrides: string[] = [], more: How['more'] = {}) {
  const [lab, toy] = [await labNamed(name), new ToyClass()];
  for (const [path, text] of (await planted([])).files) toy.write(`class/ann/${path}`, text);
  toy.write(`class/bo/${lab.entry}`);
  toy.write('overrides.csv', ['student,test,points,reason', ...overrides].join('\n'));
  const settings = { seeds: 1, labs: { [name]: config }, overrides: 'overrides.csv' };
  const reached = lab.parts.flatMap(({ tests }) => tests).flatMap((one) => Object.keys(one.situations));
  const graded = await toy.grade({ labs: [lab], config: settings, more, script: () => ({ reached }) });
  return { results: graded.results, ann: rowOf(graded, 'ann'), bo: rowOf(graded, 'bo') };
}

test.each<[LabConfig, Record<string, number>]>([
  [{}, { A: 60, B: 16, C: 24 }],
  [{ weight: 50 }, { A: 30, B: 8, C: 12 }],
  [{ tests: ['shardkv/A/*'] }, { A: 16 }],
  [
    { tests: ['shardkv/A/*', 'shardkv/B/*'], parts: { A: 7, B: 3 } },
    { A: 7, B: 3 },
  ],
  [{ tests: ['shardkv/A/*', 'shardkv/B/recovery'] }, { A: 60, B: 7 }],
  [{ tests: ['shardkv/A/init-query', 'shardkv/C/race*'] }, { A: 3, C: 10 }],
  [{ points: { 'shardkv/B/recovery': 17 } }, { A: 60, B: 26, C: 24 }],
  [
    { seeds: { 'shardkv/B/recovery': 2 }, weight: 50 },
    { A: 30, B: 8, C: 12 },
  ],
])(
  "with the settings %j, Go's own parts are worth %j, which is the lab's total",
  async (config, expected) => {
    const [plan] = (await makeToyGrading([await labNamed('shardkv')], { labs: { shardkv: config } })).plans;
    assert(plan !== undefined);
    const dialect = { id: 'go', edition: '2025', compiler: '' } as const;
    const { parts } = adaptLabToDialect(plan.lab, await otherLanguage(), dialect, () => false, plan.choose);
    expect(Object.fromEntries(parts.map((part) => [part.id, total([part])]))).toEqual(expected);
    expect(total(plan.lab.parts)).toBe(total(parts));
  },
);

test.each<[LabConfig, Record<string, number>]>([
  [
    { tests: ['kv/*/basic'], parts: { A: 1, B: 2 } },
    { A: 1, B: 2 },
  ],
  [{ tests: ['kv/R/*'], drop: ['kv/R/snapshot'] }, { R: 7 }],
  [
    { tests: ['kv/R/*', 'kv/B/*'], parts: { R: 10, B: 30 }, weight: 20 },
    { R: 5, B: 15 },
  ],
  [{ parts: { A: 1, R: 2, B: 3, C: 4, D: 0 } }, { A: 1, R: 2, B: 3, C: 4 }],
])('rsm is graded only if the settings name it: %j gives %j', async (config, expected) => {
  const [plan] = (await makeToyGrading([await labNamed('kv')], { labs: { kv: config } })).plans;
  assert(plan !== undefined);
  const dialect = { id: 'go', edition: '2025', compiler: '' } as const;
  const { parts } = adaptLabToDialect(plan.lab, await otherLanguage(), dialect, () => false, plan.choose);
  expect(parts.map((part) => [part.id, total([part])])).toEqual(Object.entries(expected));
  expect(total(plan.lab.parts)).toBe(total(parts));
});

test("the settings can't name a test of another edition than the class's", async () => {
  const config = { goEdition: '2024', labs: { shardkv: { tests: ['shardkv/B/recovery'] } } };
  await expect(makeToyGrading([await labNamed('shardkv')], config)).rejects.toThrow('has no test');
});

describe('in a class with both languages', () => {
  beforeEach(needGo);

  test('exports and the class report show each student the tests that graded them', async () => {
    const { results, ann, bo } = await gradeBoth('mapreduce', { tests: ['*/late-map', '*/splits'] });
    const [go, ours] = ['mapreduce/B/late-map', 'mapreduce/A/splits'];
    expect(reportedTests(results, ann)).toMatchObject([{ id: go, possible: 5 }]);
    expect(reportedTests(results, bo)).toMatchObject([{ id: ours, possible: 5 }]);
    expect(results.labs.flatMap((lab) => bySuite(results, lab))).toMatchObject([
      { lab: { tests: [{ id: go }] }, results: { submissions: [ann] } },
      { lab: { tests: [{ id: ours }] }, results: { submissions: [bo] } },
    ]);
  });

  test("TypeScript is held if only Go's tests are graded", async () => {
    const { ann, bo } = await gradeBoth('mapreduce', { tests: ['mapreduce/B/late-map'] });
    expect(ann).toMatchObject({ points: 5, possible: 5 });
    expect(bo.holds).toMatchObject([{ reason: 'no-tests', text: 'None of the graded tests applies.' }]);
    const settled = await gradeBoth('mapreduce', { tests: ['mapreduce/B/late-map'] }, ['bo,total,4,by hand']);
    expect(settled.bo).toMatchObject({ status: 'graded', points: 4 });
  });

  test("an override is measured by the student's own test, and holds the grade without it", async () => {
    const { ann, bo } = await gradeBoth('mapreduce', {}, [
      'ann,mapreduce/B/late-map,1,copied',
      'ann,mapreduce/B/worlds,3,appeal',
      'ann,mapreduce/A/crash,12,appeal',
      'bo,mapreduce/B/late-map,5,appeal',
    ]);
    expect([ann.points, ann.possible, ann.status]).toEqual([96, 100, 'graded']);
    expect(bo.points).toBe(100);
    expect(bo.holds).toMatchObject([{ reason: 'unused-override' }]);
  });

  test('kvsrv has its own titles, and a hidden test stays hidden', async () => {
    const part = { id: 'H', title: 'Hidden', tests: [makeTest('kv/H/secret', 1)] };
    const { results, ann } = await gradeBoth('kv', { tests: ['kv/A/lock-in-doubt', 'kv/H/*'] }, [], {
      suites: { kv: [import.meta.filename] },
      withSuites: (lab) => Promise.resolve({ ...lab, parts: [...lab.parts, part] }),
    });
    expect(reportedTests(results, ann)).toMatchObject([
      { title: 'The lock handles ErrMaybe', isHidden: false },
      { id: 'kv/H/secret', isHidden: true },
    ]);
  });
});

test("MIT's MapReduce of 2018 is held as work that our tests don't fit", async () => {
  const toy = new ToyClass();
  toy.write('class/ann/src/mapreduce/common_map.go', 'package mapreduce\nfunc doMap(job string) {}\n');
  const graded = await toy.grade({ labs: [await labNamed('mapreduce')], config: { seeds: 1 } });
  expect(rowOf(graded, 'ann').holds).toMatchObject([
    { reason: 'no-tests', text: expect.stringContaining('2018 or earlier') },
  ]);
});
