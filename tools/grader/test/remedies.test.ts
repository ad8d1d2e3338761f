import { graderSeed, secretSeed } from '@lockstep/runs';
import { beforeEach, describe, expect, test } from 'vitest';
import { renderStudentPage } from '../src/publish/export/student-pages.tsx';
import {
  causeOf,
  comparePoints,
  exportResults,
  fullName,
  rowsOfStudent,
  type LabConfig,
} from '../src/index.ts';
import {
  makeLab,
  makeTest,
  rowOf,
  ScriptedEngine,
  ToyClass,
  type How,
  type Script,
  type ToyGrade,
} from './helpers.ts';
import { inEnglish } from './in-english.ts';

const LAB = makeLab(['one', 'two', 'three'].map((name) => makeTest(`toy/A/${name}`, 1)));
const [DROP, AWARD] = [{ drop: ['toy/A/one'] }, { award: ['toy/A/o*'] }];
const script: Script = ({ name, test: id }) =>
  name === 'ann' && id === 'toy/A/one' ? 'fail' : name === 'bob' && id === 'toy/A/two' ? 'late' : 'pass';

let toy: ToyClass;
beforeEach(() => {
  toy = new ToyClass('ann', 'bob', 'broken');
});

function grade(own: LabConfig = {}, overrides = '', how: How = {}): Promise<ToyGrade> {
  toy.write('overrides.csv', `student,test,points,reason,bonus\n${overrides}`);
  const config = {
    safetyCeiling: 50,
    overrides: 'overrides.csv',
    labs: { toy: { weight: 90, ...own } },
    ...how.config,
  };
  return toy.grade({ labs: [LAB], script, ...how, config });
}

const pointsOf = ({ results }: ToyGrade): number[] => results.submissions.map(({ points }) => points);

test.each([
  [DROP, [90, 45, 0]],
  [AWARD, [90, 60, 0]],
])('%j lifts the ceiling without a run, for the whole class only', async (remedy, points) => {
  expect(pointsOf(await grade())).toEqual([45, 60, 0]);
  await expect(grade(remedy, '', { students: ['ann'] })).rejects.toThrow('other tests, points');
  const graded = await grade(remedy);
  expect([pointsOf(graded), graded.engine.jobs]).toEqual([points, []]);
});

test.each([
  [{ drop: ['toy/A/on'] }, 'no test "toy/A/on"'],
  [{ drop: ['A/one'] }, 'Did you mean toy/A/one?'],
  [{ award: ['one'] }, 'Did you mean toy/A/one?'],
  [{ tests: ['A'] }, 'Did you mean toy/A/*?'],
  [{ ...DROP, ...AWARD }, 'Choose one'],
  [{ tests: ['!toy/A/one'] }, '"drop"'],
])('%j is refused', async (own, message) => {
  await expect(grade(own)).rejects.toThrow(message);
});

test.each([
  [DROP, 'dropped for everyone: toy/A/one.'],
  [AWARD, 'full points for these tests: toy/A/one.'],
])('%j is announced even to a student who passed the test', async (remedy, line) => {
  const graded = await grade(remedy);
  expect(renderStudentPage(graded.results, rowOf(graded, 'bob'))).toContain(line);
});

test('a comparison has one cause for all rescaled tests', async () => {
  const changes = comparePoints(
    (await grade({ weight: 100 })).results,
    (await grade({ weight: 100, ...DROP })).results,
  );
  expect(inEnglish(changes[0]?.causes)).toEqual([
    "the tests' points were rescaled",
    'toy/A/one no longer counts',
    'toy is no longer capped',
  ]);
});

describe('an override', () => {
  test.each([DROP, AWARD])('ends with %j for its test, and says so', async (remedy) => {
    await grade({}, 'ann,toy/A/one,20,appeal');
    expect(rowOf(await grade(remedy, 'ann,toy/A/one,20,appeal'), 'ann')).toMatchObject({
      points: 90,
      notes: [expect.stringContaining('has no effect')],
    });
  });

  test.each([
    ['bob', 'toy/A/two', DROP, '30 of 30', 90],
    ['bob', 'toy/A/two', { points: { 'toy/A/two': 0 } }, '30 of 30', 90],
    ['broken', 'toy/A/two', DROP, '30 of 30', 45],
    ['bob', 'toy', { weight: 30 }, '30 of 90', 10],
    ['bob', 'total', { weight: 30 }, '30 of 90', 10],
  ])(
    'for %s of %s stops a grading with %j, until it says %s',
    async (name, target, change, advice, points) => {
      await grade({}, `${name},${target},30,appeal`);
      await expect(grade(change, `${name},${target},30,appeal`)).rejects.toThrow(`"${advice}"`);
      expect(rowOf(await grade(change, `${name},${target},${advice},appeal`), name).points).toBe(points);
    },
  );

  test("that an award has replaced doesn't become a bonus when the maximum shrinks", async () => {
    await grade(AWARD, 'ann,toy/A/one,20,appeal');
    await expect(grade({ ...AWARD, weight: 30 }, 'ann,toy/A/one,20,appeal')).rejects.toThrow('"20 of 30"');
  });

  test('above the maximum is named by the export', async () => {
    const { results } = await grade({}, 'bob,total,91,extra work,yes');
    expect(exportResults('csv', { results, env: {} }).notes.join()).toContain('more than the maximum: bob.');
  });
});

test.each(['aadler', 'Ann Adler', 'adler, ann', '71', '0071', 'ann'])(
  'a grading and its results both know %s',
  async (typed) => {
    toy.write(
      'roster.csv',
      'Student,ID,SIS User ID,SIS Login ID,Section\n"Adler, Ann",ann,0071,aadler,S1\nBob,bob,72,bb,S1\n',
    );
    const { results } = await grade({}, '', {
      students: [typed],
      config: { roster: { file: 'roster.csv' } },
    });
    expect(rowsOfStudent(results.submissions, typed).map(fullName)).toEqual(['Adler, Ann (ann)']);
  },
);

test("a student's page has the upload, the test's id, and a command that looks for the failure", async () => {
  const rare = secretSeed('a secret of the course', 'toy/A/one', 3);
  const graded = await grade({}, '', {
    config: { seeds: 20, secret: { env: 'COURSE_SECRET' } },
    script: ({ seed }) => (seed === rare ? 'fail' : 'pass'),
  });
  expect(renderStudentPage(graded.results, rowOf(graded, 'ann'))).toMatch(
    /Graded upload: ann.*other seeds.*--test toy\/A\/one --minutes 10 --bail/s,
  );
});

test("a student's page shows a stack once, with its layout", async () => {
  const graded = await grade();
  const row = rowOf(graded, 'ann');
  const stack = 's1: 1 × [busy loop]\n  at campaign (raft.go:9)';
  Object.assign(row.labs[0]?.tests[0]?.failure ?? {}, { stack });
  const page = renderStudentPage(graded.results, row);
  expect(page).toContain(`${stack}</pre>`);
  expect(page.match(/at campaign/g)).toHaveLength(1);
});

test('a test shows the run that caps the lab, even if another failed before it', async () => {
  const graded = await grade({}, '', { script: ({ seed }) => (seed === graderSeed(2) ? 'fail' : 'late') });
  expect(rowOf(graded, 'ann').labs[0]?.tests[0]?.failure?.seed).toBe(graderSeed(2));
});

test.each([
  ['s1', 'busy loop'],
  ['s2', 'no leader'],
])('a loop on s1 with a blocked lock on %s is called "%s"', (node, cause) => {
  const stack = `s1: 1 × [busy loop]\n  at raft1.(*Raft).campaign (raft1/raft.go:9)\n${node}: 2 × [sync.Mutex.Lock]`;
  expect(causeOf({ kind: 'liveness', property: 'no leader', message: '', stack })).toBe(cause);
});

test("Gradescope's maxima add up", async () => {
  const { results } = await grade({ weight: 100 }, '', { paths: ['class/ann'], script: () => 'pass' });
  const { tests } = JSON.parse(String(exportResults('gradescope', { results, env: {} }).content)) as {
    tests: object[];
  };
  expect(tests).toMatchObject([33.33, 33.34, 33.33].map((score) => ({ score, max_score: score })));
});

test('a grading of only the stored runs gives their points, and leaves the rest for later', async () => {
  await grade({ tests: ['toy/A/three'] });
  const partial = await grade({}, '', { isStoredOnly: true });
  expect([pointsOf(partial), partial.engine.jobs]).toEqual([[30, 30, 0], []]);
  expect(pointsOf(await grade())).toEqual([45, 60, 0]);
});

test('a dry run says if it has nothing to time, or if the allowance is too small', async () => {
  const engine = Object.assign(new ScriptedEngine([LAB], script), {
    buildReference: () => Promise.resolve({ ok: false, code: 'no-folder', message: '' }),
  });
  expect(await toy.preview({ labs: [LAB], engine })).toMatchObject({ isIncomplete: true, notes: [] });
  expect(await toy.preview({ config: { limits: { seconds: 0.001 } } })).toMatchObject({
    isIncomplete: false,
    notes: [expect.stringContaining('"limits"')],
  });
});

test("a private run that differs when it's recorded doesn't put its seed into the results", async () => {
  const engine = new ScriptedEngine([LAB], script);
  const { runJob } = engine;
  engine.runJob = (job, onRow, how) =>
    runJob(job, (row) => onRow(job.record ? { ...row, traceHash: 'other' } : row), how);
  const graded = await grade({}, '', {
    engine,
    keepsPrivateRuns: true,
    config: { secret: { env: 'COURSE_SECRET' } },
  });
  expect(rowOf(graded, 'ann').labs[0]?.reason).toContain('with seed (secret) gave two different runs');
});
