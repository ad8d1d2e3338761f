import { discoverLabs, type LabInfo } from '@lockstep/test-harness/runner';
import { expect, test } from 'vitest';
import { planLab } from '../src/config/plan.ts';
import type { LabConfig } from '../src/config/schema.ts';
import { reportedTests } from '../src/export/one-row.ts';
import { bySuite } from '../src/report/by-suite.ts';
import type { Results } from '../src/results.ts';
import { inDialect, otherLanguage } from '../src/runs/languages.ts';

test.each<[LabConfig, Record<string, number>]>([
  [{}, { A: 60, B: 16, C: 24 }],
  [{ weight: 50 }, { A: 30, B: 8, C: 12 }],
  [{ tests: ['shardkv/A/*'] }, { A: 16 }],
  [
    { tests: ['shardkv/A/*', 'shardkv/B/*'], parts: { A: 7, B: 3 } },
    { A: 7, B: 3 },
  ],
])(
  "with the settings %j, Go's own parts are worth %j, which is TypeScript's total",
  async (config, expected) => {
    const lab = (await discoverLabs('shardkv')).find(({ id }) => id === 'shardkv') as LabInfo;
    const plan = planLab({ lab, whole: lab, suites: [], testsBySuite: new Map(), config, seeds: 1 });
    const dialect = { id: 'go', edition: '2025', compiler: '' } as const;
    const { parts } = inDialect(plan.lab, await otherLanguage(), dialect, () => false, plan.choose);
    const worth = parts.map(({ id, tests }) => [
      id,
      Math.round(tests.reduce((sum, one) => sum + one.points, 0)),
    ]);
    expect(Object.fromEntries(worth)).toEqual(expected);
  },
);

test('exports and the class report show each student the tests that graded them', () => {
  const graded = { lab: 'shardkv', status: 'graded' };
  const results = {
    labs: [{ id: 'shardkv', tests: [{ id: 'ours' }] }],
    submissions: [
      { name: 'ann', labs: [{ ...graded, tests: [{ id: 'go', points: 3 }], ownTests: [{ id: 'go' }] }] },
      { name: 'bo', labs: [{ ...graded, tests: [{ id: 'ours', points: 2 }] }] },
      { name: 'cy', labs: [] },
    ],
  } as unknown as Results;
  const exported = results.submissions.flatMap((row) => reportedTests(results, row));
  expect(exported.map(({ id, points }) => `${id} ${points}`)).toEqual(['go 3', 'ours 2', 'ours 0']);
  const tables = results.labs.flatMap((lab) => bySuite(results, lab));
  expect(
    tables.map((one) => [one.lab.tests[0]?.id, ...one.results.submissions.map(({ name }) => name)]),
  ).toEqual([
    ['go', 'ann', 'cy'],
    ['ours', 'bo'],
  ]);
});
