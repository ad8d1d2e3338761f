import { beforeEach, describe, expect, test } from 'vitest';
import {
  findSubmissions,
  gradeClass,
  resultsSchema,
  secretSeed,
  withStoredRuns,
  type GradingConfig,
} from '../src/index.ts';
import {
  makeLab,
  makeTest,
  makeToyGrading,
  rowOf,
  ScriptedEngine,
  ToyClass,
  TOY,
  type How,
  type Script,
  type ToyGrade,
} from './helpers.ts';

let toy: ToyClass;
beforeEach(() => {
  toy = new ToyClass('ann', 'bob');
});

/** Of three seeds of its second test, bob fails one. */
const script: Script = ({ name, test: id, seed }) =>
  name === 'bob' && id === 'toy/A/two' && seed === seeds()[1] ? 'fail' : 'pass';

const SECRET = 'a secret of the course';
const seeds = (): string[] => [0, 1, 2].map((i) => secretSeed(SECRET, 'toy/A/two', i));

/** Grades the class, with what earlier gradings have left behind. */
async function grade(config: Partial<GradingConfig> = {}, how: How = {}): Promise<ToyGrade> {
  const graded = await toy.grade({ script, ...how, config: { secret: { env: 'COURSE_SECRET' }, ...config } });
  resultsSchema.parse(graded.results);
  return graded;
}

describe('a regrade', () => {
  test('runs nothing, and gives the same bytes', async () => {
    const { engine } = await grade({ hiddenFailures: 'shown' });
    expect(engine.runs).toHaveLength(12);
    const [results, failures] = [toy.read('out/results.json'), toy.contents('out/failures')];
    expect((await grade({ hiddenFailures: 'shown' })).engine.jobs).toEqual([]);
    expect([toy.read('out/results.json'), toy.contents('out/failures')]).toEqual([results, failures]);
  });

  test('with other points for a test, or another policy, runs nothing', async () => {
    await grade();
    const points = await grade({ labs: { toy: { points: { 'toy/A/two': 20 } } } });
    expect(points.engine.runs).toEqual([]);
    expect([rowOf(points, 'ann').points, rowOf(points, 'bob').points]).toEqual([30, 10]);
    const share = await grade({ credit: 'share', labs: { toy: { points: { 'toy/A/two': 20 } } } });
    expect(share.engine.runs).toEqual([]);
    expect(rowOf(share, 'bob').points).toBeCloseTo(10 + (20 * 2) / 3, 5);
  });

  test('with more seeds, or for one more student, runs only what is new', async () => {
    await grade();
    toy.handIn('class/eve');
    expect((await grade()).engine.runs).toHaveLength(6);
    expect((await grade({ seeds: 4 })).engine.runs).toHaveLength(6);
  });

  test('with another edition of the suite, or after a change of the secret, runs everything', async () => {
    await grade();
    const engine = new ScriptedEngine([TOY], script);
    engine.identity = 'second edition';
    await grade({}, { engine });
    expect(engine.runs).toHaveLength(12);
    toy.write('secret.txt', 'another secret of the course');
    expect((await grade({ secret: { file: 'secret.txt' } })).engine.runs).toHaveLength(12);
  });

  test('with a hidden test that has changed runs only that one', async () => {
    const lab = makeLab([makeTest('toy/A/one', 10), makeTest('toy/H/mine', 5), makeTest('toy/H/other', 5)]);
    const files: Record<string, string[]> = { 'toy/H/mine': ['mine.ts'], 'toy/H/other': ['other.ts'] };
    const runsWith = async (mine: string): Promise<readonly string[]> => {
      const engine = new ScriptedEngine([lab], () => 'pass');
      engine.runIdentity = (_, suites) =>
        Promise.resolve(suites.map((file) => (file === 'mine.ts' ? mine : file)).join());
      const stored = withStoredRuns(engine, toy.in('hidden/runs'), {
        suitesOf: (_lab, id) => files[id] ?? [],
      });
      const { submissions } = await findSubmissions(engine, [toy.in('class/ann')], [lab], [lab]);
      await gradeClass(stored, [lab], submissions, await makeToyGrading([lab], { seeds: 1 }), { jobs: 1 });
      return engine.runs.map(({ test: id }) => id);
    };
    expect(await runsWith('first')).toEqual(['toy/A/one', 'toy/H/mine', 'toy/H/other']);
    expect(await runsWith('second')).toEqual(['toy/H/mine']);
  });

  test('goes on where an interruption cut a line off', async () => {
    await grade();
    for (const [name, text] of Object.entries(toy.contents('out/runs')))
      toy.write(`out/runs${name}`, String(text).slice(0, -40));
    expect((await grade()).engine.runs).toHaveLength(2);
  });

  test('makes charged runs again when the limits have changed, and only then', async () => {
    const hangs: Script = ({ test: id }) => (id === 'toy/A/one' ? 'charged' : 'pass');
    await grade({}, { script: hangs });
    expect((await grade({}, { script: hangs })).engine.runs).toEqual([]);
    const { engine } = await grade({ limits: { seconds: 7200 } }, { script: hangs });
    expect(engine.runs).toHaveLength(6);
  });
});

test('what one test has cost another is made good when only the other counts', async () => {
  const charged: Script = ({ test: id }) => (id === 'toy/A/one' ? 'hang' : 'charged');
  await grade({}, { script: charged });
  const alone = await grade({ labs: { toy: { tests: ['toy/A/two'] } } }, { script: () => 'pass' });
  expect(rowOf(alone, 'ann').points).toBe(5);
});

describe('what lies below', () => {
  const upper = { ...TOY, layers: ['base'] };
  const base = makeLab([makeTest('base/A/one', 1)], 'base');

  const gradeUpper = (layers: 'reference' | 'own'): Promise<ToyGrade> =>
    toy.grade({ labs: [upper, base], config: { labs: { toy: { layers } } } });

  test('is the reference, or the own implementation, which has to be there', async () => {
    toy.write('class/ann/base.ts');
    const onReference = await gradeUpper('reference');
    expect(onReference.engine.jobs[0]?.layers['base']?.name).toBe('reference');
    const onOwn = await gradeUpper('own');
    // Runs on another layer are other runs.
    expect(onOwn.engine.jobs[0]?.layers['base']?.name).toBe('ann');
    expect(onOwn.engine.jobs[0]?.references?.['base']?.name).toBe('reference');
    expect(rowOf(onOwn, 'ann').points).toBe(15);
    expect(rowOf(onOwn, 'bob').labs[0]).toMatchObject({
      status: 'refused',
      reason: 'There is no base.ts; there is only "toy.ts". The toy lab is graded on the submission\'s own.',
    });
  });
});

describe('seeds that are derived from a secret', () => {
  test('are shown nowhere, and nothing is recorded of them', async () => {
    const graded = await grade();
    expect(rowOf(graded, 'bob').labs[0]?.tests[1]).toMatchObject({ status: 'fail', passed: 2, failed: 1 });
    const everything = JSON.stringify(toy.contents('out'));
    expect(everything).not.toContain('lockstep-failure/');
    for (const seed of seeds()) expect(everything).not.toContain(seed);
    expect(everything).not.toContain(SECRET);
  });

  test('are shown where they fail, if the teacher wants it', async () => {
    const graded = await grade({ hiddenFailures: 'shown' });
    const failure = rowOf(graded, 'bob').labs[0]?.tests[1]?.failure;
    expect(failure?.seed).toBe(seeds()[1]);
    expect(toy.read(`out/${failure?.artefact}`)).toContain(failure?.seed);
  });
});

describe('overrides and the roster', () => {
  const lists = {
    overrides: 'overrides.csv',
    roster: { file: 'roster.csv' },
    late: { due: '2026-10-01T23:59:00+02:00', freeDays: 1, penaltyPerDay: 20 },
  };

  beforeEach(() => {
    toy.write('overrides.csv', 'student,test,points,reason\nb@x.edu,toy/A/two,4,the seed was unfair\n');
    toy.write(
      'roster.csv',
      'ID,Name,Email,Handed in\nann,Ann A.,a@x.edu,2026-10-01 23:58\nbob,Bob B.,b@x.edu,2026-10-04 10:00\n' +
        'cyd,Cyd C.,c@x.edu,\n',
    );
  });

  test('survive a regrade, which gives the same bytes', async () => {
    await grade(lists);
    const first = toy.read('out/results.json');
    const second = await grade(lists);
    expect(toy.read('out/results.json')).toBe(first);
    expect(rowOf(second, 'bob').labs[0]?.tests[1]).toMatchObject({
      points: 4,
      override: { earned: 0, reason: 'the seed was unfair' },
    });
  });

  test('give students their names, and whoever has handed in nothing a row', async () => {
    const graded = await grade(lists);
    expect(rowOf(graded, 'ann')).toMatchObject({
      students: [{ id: 'ann', name: 'Ann A.', email: 'a@x.edu' }],
      points: 15,
    });
    expect(rowOf(graded, 'cyd')).toMatchObject({
      points: 0,
      possible: 15,
      labs: [{ status: 'missing', reason: 'Nothing was handed in.' }],
    });
  });

  test('tell when the platform has a time for work that is not there', async () => {
    toy.write('roster.csv', 'id,Handed in\nann,2026-10-01 20:00\nbob,-\ncyd,-\ndan,2026-10-01 20:00\n');
    toy.write('overrides.csv', 'student,test,points,reason\n');
    const graded = await grade(lists);
    expect(['cyd', 'dan'].map((name) => rowOf(graded, name).status)).toEqual(['graded', 'not-graded']);
  });

  test('take off what lateness costs, after free days, and after overrides', async () => {
    const graded = await grade(lists);
    expect(rowOf(graded, 'ann').late).toBeUndefined();
    expect(rowOf(graded, 'bob')).toMatchObject({
      handedInAt: '2026-10-04T08:00:00.000Z',
      late: { days: 3, charged: 2, factor: 0.6, before: 14 },
      points: 8.4,
    });
  });

  test('may replace a lab, or the total, which no lateness lowers', async () => {
    const text = 'student,test,points,reason\nann,toy,12,oral exam\nBob B.,total,9,settled in person\n';
    toy.write('overrides.csv', text);
    const graded = await grade(lists);
    expect(rowOf(graded, 'ann')).toMatchObject({
      points: 12,
      labs: [{ override: { earned: 15, reason: 'oral exam' } }],
    });
    expect(rowOf(graded, 'bob')).toMatchObject({ points: 9, override: { reason: 'settled in person' } });
  });

  test('are noted where they give more than there is', async () => {
    toy.write(
      'overrides.csv',
      'student,test,points,reason\nann,toy/A/one,10,x\nbob,toy/A/one,100,x\ncyd,total,15.5,x\n',
    );
    const { late: _, ...rest } = lists;
    const graded = await grade(rest);
    expect(['ann', 'bob', 'cyd'].map((name) => rowOf(graded, name).notes)).toEqual([
      undefined,
      ['The override of toy/A/one gives 100 points, and 10 are all.'],
      ['The override of total gives 15.5 points, and 15 are all.'],
    ]);
  });

  test('name students with the first name or the last name first', async () => {
    toy.write('roster.csv', 'id,name\nann,"Ames, Ann"\nbob,Bob Byrne\n');
    const { late: _, ...rest } = lists;
    toy.write('overrides.csv', 'student,test,points,reason\nAnn Ames,total,3,x\n"Byrne, Bob",total,4,x\n');
    const graded = await grade(rest);
    expect([rowOf(graded, 'ann').points, rowOf(graded, 'bob').points]).toEqual([3, 4]);
    toy.write('overrides.csv', 'student,test,points,reason\nAnna Ames,total,3,x\n');
    await expect(grade(rest)).rejects.toThrow('who is not in the class. Did you mean Ames, Ann (ann)?');
  });

  test('give points to whose work could not be run', async () => {
    toy.write('overrides.csv', 'student,test,points,reason\ncyd,toy/A/one,7,shown on paper\n');
    expect(rowOf(await grade(lists), 'cyd')).toMatchObject({
      points: 7,
      labs: [{ status: 'missing', points: 7, override: { earned: 0 } }],
    });
  });

  test.each([
    ['student,test,points,reason\ndan,total,1,x\n', 'for "dan", who is not in the class'],
    ['student,test,points,reason\nann,toy/A/three,1,x\n', 'for "toy/A/three", which is not a test or lab'],
    ['student,test,points,reason\nann,toy/A,1,x\n', 'Try toy/A/one, toy/A/two …'],
  ])('are refused before anything is run when they mean nothing: %j', async (text, message) => {
    toy.write('overrides.csv', text);
    await expect(grade(lists)).rejects.toThrow(message);
  });

  test('for a member of a group hold for all of it, and are refused where they contradict each other', async () => {
    toy.handIn('class/Team 1_9_assignsubmission_file');
    toy.write(
      'roster.csv',
      'id,name,group\nann,Ann A.,\nbob,Bob B.,\ncyd,Cyd C.,Team 1\ndan,Dan D.,Team 1\n',
    );
    toy.write('overrides.csv', 'student,test,points,reason\ncyd,total,3,copied\n');
    const { late: _, ...rest } = lists;
    expect(rowOf(await grade(rest), '9')).toMatchObject({
      points: 3,
      notes: ['The override for cyd holds for the whole group.'],
    });
    toy.write('overrides.csv', 'student,test,points,reason\ncyd,total,3,copied\ndan,total,9,did not\n');
    await expect(grade(rest)).rejects.toThrow('for "cyd" and "dan" are for the same submission');
  });

  test('name whoever is not on the list', async () => {
    toy.handIn('class/eve');
    expect(rowOf(await grade(lists), 'eve').notes).toEqual([
      'Not on the roster.',
      'Nobody knows when it was handed in; nothing was taken off for lateness.',
    ]);
  });

  test('show whoever has taken the name of a classmate, beside them', async () => {
    toy.handIn('class/Ann A._9_assignsubmission_file');
    const graded = await grade(lists);
    expect(rowOf(graded, '9').notes).toEqual(['By the roster, there is more of the same student: "ann".']);
    expect(rowOf(graded, 'ann').notes).toEqual(['By the roster, there is more of the same student: "9".']);
    expect(rowOf(graded, 'bob').notes).toBeUndefined();
  });

  test.each([
    ['yesterday', '; write times as 2026-10-01 23:59:00'],
    ['12/10/2026 20:30', ' (day and month are ambiguous); write'],
    ['#######', ' (the column was too narrow when the file was saved); write'],
    ['46372.854167', ' (a spreadsheet date serial number); write'],
  ])('are refused with a time that nobody can read: %s', async (time, why) => {
    toy.write('roster.csv', `ID,Handed in\nann,${time}\n`);
    toy.write('overrides.csv', 'student,test,points,reason\n');
    await expect(grade(lists)).rejects.toThrow(`The roster has "${time}" for ann${why}`);
  });
});
