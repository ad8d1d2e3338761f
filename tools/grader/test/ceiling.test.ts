import { findCeiling, graderSeed } from '@lockstep/runs';
import { strFromU8, unzipSync } from 'fflate';
import { beforeEach, expect, test } from 'vitest';
import {
  comparePoints,
  exportResults,
  gradingSchema,
  GRADING_VERSION,
  renderReport,
  type GradingConfig,
} from '../src/index.ts';
import { makeLab, makeTest, rowOf, ToyClass, type How, type Script, type ToyGrade } from './helpers.ts';
import { inEnglish } from './in-english.ts';

const LAB = {
  ...makeLab([makeTest('toy/A/most', 95), makeTest('toy/A/rare', 5)]),
  searched: [makeTest('toy/search/worlds', 0)],
};

/** In the small test, ann is unsafe, bob crashes, and cyd crashes before being unsafe. Dan is unsafe everywhere. */
const script: Script = ({ name, test: id, seed }) => {
  if (name === 'dan' || (name === 'eve' && id === 'toy/search/worlds')) return 'fail';
  if (id !== 'toy/A/rare' || name === 'eve') return 'pass';
  return name === 'bob' || (name === 'cyd' && seed !== graderSeed(2)) ? 'not-implemented' : 'fail';
};

let toy: ToyClass;
beforeEach(() => {
  toy = new ToyClass('ann', 'bob', 'cyd', 'dan', 'eve');
});

const grade = (config: Partial<GradingConfig>, how: How = {}): Promise<ToyGrade> =>
  toy.grade({ labs: [LAB], script, config, ...how });
const points = ({ results }: ToyGrade): number[] => results.submissions.map((row) => row.points);

test('a safety violation in any seed caps the lab, and other failures do not', async () => {
  const plain = await grade({});
  expect(points(plain)).toEqual([95, 95, 95, 0, 100]);
  const capped = await grade({ safetyCeiling: 60 });
  expect(points(capped)).toEqual([60, 95, 60, 0, 100]);
  expect(capped.engine.runs).toEqual([]);
  expect(rowOf(capped, 'ann').labs[0]?.ceiling).toEqual({
    percent: 60,
    test: 'toy/A/rare',
    property: 'a property',
    before: 95,
  });
  expect(rowOf(capped, 'dan').labs[0]?.ceiling).toBeUndefined();
  expect(inEnglish(comparePoints(plain.results, capped.results)[0]?.causes)).toEqual([
    'toy is capped at 60 % for a safety violation',
  ]);
});

test('--until-decided gives the same points', async () => {
  expect(points(await grade({ safetyCeiling: 60 }, { more: { untilDecided: true } }))).toEqual([
    60, 95, 60, 0, 100,
  ]);
});

test("a lab's own ceiling wins, applies to its weight, and counts what a search finds", async () => {
  const toyLab = { safetyCeiling: 50, weight: 40, search: { runs: 3 } };
  expect(points(await grade({ safetyCeiling: 60, labs: { toy: toyLab } }))).toEqual([20, 38, 20, 0, 20]);
});

test('lateness applies after the ceiling, and only an override of the lab lifts it', async () => {
  toy.write('roster.csv', 'id,handed in\nann,2026-10-02 10:00\ncyd,2026-10-01 10:00\n');
  toy.write('overrides.csv', 'student,test,points,reason\nann,toy/A/rare,5,x\ncyd,toy,80,x\n');
  const lists = {
    roster: { file: 'roster.csv' },
    overrides: 'overrides.csv',
    late: { due: '2026-10-01T23:59:00Z' },
  };
  const graded = await grade({ safetyCeiling: 60, ...lists });
  expect([rowOf(graded, 'ann').points, rowOf(graded, 'cyd').points]).toEqual([54, 80]);
});

test("one student can't be regraded with another ceiling", async () => {
  await grade({ safetyCeiling: 60 });
  await expect(grade({}, { students: ['ann'] })).rejects.toThrow('another "safetyCeiling"');
});

test("the report, the student's page and the exports explain the ceiling", async () => {
  const graded = await grade({ safetyCeiling: 60 });
  const results = { ...graded.results, submissions: [rowOf(graded, 'ann')] };
  const sentence =
    'The code violated a safety property (a property) in toy/A/rare, so the lab is capped at 60 %.';
  const exported = (format: Parameters<typeof exportResults>[0]): string => {
    const { content } = exportResults(format, { results, env: {} });
    return typeof content === 'string'
      ? content
      : Object.values(unzipSync(content))
          .map((page) => strFromU8(page))
          .join();
  };
  for (const text of [renderReport(results), exported('pages'), exported('gradescope')]) {
    expect(text).toContain(sentence);
    expect(text).toContain('from 95 to 60 points');
  }
  for (const format of ['junit', 'ctrf'] as const) expect(exported(format)).toContain('caps the lab at 60 %');
  expect(exported('csv')).toMatch(/capped for safety\nann,.*,60,100,.*,toy\n/);
});

test('a public test is named before a hidden one, and misuse of the API or a broken test triggers nothing', () => {
  const counts = {
    points: 0,
    possible: 1,
    runs: 1,
    passed: 0,
    failed: 1,
    void: 0,
    skipped: 0,
    interval: { low: 0, high: 1 },
  };
  const scores = ['hidden', 'public', 'broken'].map(
    (id) => ({ ...counts, id, status: id === 'broken' ? 'suite-fault' : 'fail' }) as const,
  );
  const trigger = (property: string, ...tests: string[]): string | undefined => {
    const verdict = { status: 'fail', kind: 'safety', property, message: '', atMs: 0 } as const;
    return findCeiling(
      { safetyCeiling: 60, hidden: new Set(['hidden']) },
      scores,
      tests.map((id) => ({ test: id, verdict })),
    )?.test;
  };
  expect([trigger('safe', 'hidden', 'public'), trigger('safe', 'hidden')]).toEqual(['public', 'hidden']);
  expect([trigger('contract', 'public'), trigger('safe', 'broken')]).toEqual([undefined, undefined]);
});

test.each([0.6, 101, '60 %'])('a ceiling of %s is refused', (safetyCeiling) => {
  expect(gradingSchema.safeParse({ version: GRADING_VERSION, safetyCeiling }).success).toBe(false);
});
