import { secretSeed } from '@lockstep/runs';
import { beforeEach, describe, expect, test } from 'vitest';
import {
  findSubmissions,
  gradeClass,
  resultsSchema,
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

/** Bob fails one of the second test's three seeds. */
const script: Script = ({ name, test: id, seed }) =>
  name === 'bob' && id === 'toy/A/two' && seed === seeds()[1] ? 'fail' : 'pass';

const SECRET = 'a secret of the course';
const seeds = (): string[] => [0, 1, 2].map((i) => secretSeed(SECRET, 'toy/A/two', i));

/** Grades the class into the folder of earlier gradings. */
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
    expect(rowOf(share, 'bob').points).toBe(23.33);
  });

  test('with more seeds, or for one more student, runs only what is new', async () => {
    await grade();
    toy.handIn('class/eve');
    expect((await grade()).engine.runs).toHaveLength(6);
    expect((await grade({ seeds: 4 })).engine.runs).toHaveLength(6);
  });

  test('runs everything after the suite or the secret has changed', async () => {
    await grade();
    const engine = new ScriptedEngine([TOY], script);
    engine.identity = 'second release';
    await grade({}, { engine });
    expect(engine.runs).toHaveLength(12);
    toy.write('secret.txt', 'another secret of the course');
    expect((await grade({ secret: { file: 'secret.txt' } })).engine.runs).toHaveLength(12);
  });

  test('reruns only the hidden test that has changed', async () => {
    const lab = makeLab([makeTest('toy/A/one', 10), makeTest('toy/H/mine', 5), makeTest('toy/H/other', 5)]);
    const files: Record<string, string[]> = {
      'toy/H/mine': [toy.write('mine.ts')],
      'toy/H/other': [toy.write('other.ts')],
    };
    const runsWith = async (mine: string): Promise<readonly string[]> => {
      const engine = new ScriptedEngine([lab], () => 'pass');
      engine.runIdentity = (_, suites) =>
        Promise.resolve(suites.map((file) => (file === toy.in('mine.ts') ? mine : file)).join());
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

  test('resumes after an interrupt has truncated a line', async () => {
    await grade();
    for (const [name, text] of Object.entries(toy.contents('out/runs')))
      toy.write(`out/runs${name}`, String(text).slice(0, -40));
    expect((await grade()).engine.runs).toHaveLength(2);
  });

  test('repeats skipped runs only if the limits have changed', async () => {
    const hangs: Script = ({ test: id }) => (id === 'toy/A/one' ? 'charged' : 'pass');
    await grade({}, { script: hangs });
    expect((await grade({}, { script: hangs })).engine.runs).toEqual([]);
    const { engine } = await grade({ limits: { seconds: 7200 } }, { script: hangs });
    expect(engine.runs).toHaveLength(6);
  });
});

test('a test that was skipped because another test hung is rerun when it is graded alone', async () => {
  const charged: Script = ({ test: id }) => (id === 'toy/A/one' ? 'hang' : 'charged');
  await grade({}, { script: charged });
  const alone = await grade({ labs: { toy: { tests: ['toy/A/two'] } } }, { script: () => 'pass' });
  expect(rowOf(alone, 'ann').points).toBe(5);
});

describe('a lower layer', () => {
  const upper = { ...TOY, layers: ['base'] };
  const base = makeLab([makeTest('base/A/one', 1)], 'base');

  const gradeUpper = (layers: 'reference' | 'own'): Promise<ToyGrade> =>
    toy.grade({ labs: [upper, base], config: { labs: { toy: { layers } } } });

  test("is the reference or the student's own, which must be present", async () => {
    toy.write('class/ann/base.ts');
    const onReference = await gradeUpper('reference');
    expect(onReference.engine.jobs[0]?.layers['base']?.name).toBe('reference');
    const onOwn = await gradeUpper('own');
    // Stored runs don't carry over to a different layer.
    expect(onOwn.engine.jobs[0]?.layers['base']?.name).toBe('ann');
    expect(onOwn.engine.jobs[0]?.references?.['base']?.name).toBe('reference');
    expect(rowOf(onOwn, 'ann').points).toBe(15);
    expect(rowOf(onOwn, 'bob').labs[0]).toMatchObject({
      status: 'refused',
      needsReview: true,
      reason:
        'There is no base.ts; there is only "toy.ts". ' +
        "The toy lab is graded on top of the student's own implementation.",
    });
  });
});

describe('seeds that are derived from a secret', () => {
  test('are neither shown nor recorded', async () => {
    const graded = await grade();
    expect(rowOf(graded, 'bob').labs[0]?.tests[1]).toMatchObject({ status: 'fail', passed: 2, failed: 1 });
    const everything = JSON.stringify(toy.contents('out'));
    expect(everything).not.toContain('lockstep-failure/');
    for (const seed of seeds()) expect(everything).not.toContain(seed);
    expect(everything).not.toContain(SECRET);
  });

  test('are shown for failures if the teacher allows it', async () => {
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

  test('add names to the rows, and a row for each student without a submission', async () => {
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

  test('flag a submission time for which there is no submission', async () => {
    toy.write('roster.csv', 'id,Handed in\nann,2026-10-01 20:00\nbob,-\ncyd,-\ndan,2026-10-01 20:00\n');
    toy.write('overrides.csv', 'student,test,points,reason\n');
    const graded = await grade(lists);
    expect(['cyd', 'dan'].map((name) => rowOf(graded, name).holds?.[0]?.claims?.length)).toEqual([0, 1]);
  });

  test('apply the late penalty after free days and overrides', async () => {
    const graded = await grade(lists);
    expect(rowOf(graded, 'ann').late).toBeUndefined();
    expect(rowOf(graded, 'bob')).toMatchObject({
      handedInAt: '2026-10-04T08:00:00.000Z',
      late: { days: 3, charged: 2, factor: 0.6, before: 14 },
      points: 8.4,
    });
  });

  test('may override a lab, or the total, which ignores lateness', async () => {
    const text = 'student,test,points,reason\nann,toy,12,oral exam\nBob B.,total,9,settled in person\n';
    toy.write('overrides.csv', text);
    const graded = await grade(lists);
    expect(rowOf(graded, 'ann')).toMatchObject({
      points: 12,
      labs: [{ override: { earned: 15, reason: 'oral exam' } }],
    });
    expect(rowOf(graded, 'bob')).toMatchObject({ points: 9, override: { reason: 'settled in person' } });
  });

  test('are refused if they exceed the maximum', async () => {
    toy.write('overrides.csv', 'student,test,points,reason\nann,toy/A/one,10,x\nbob,toy/A/one,100,x\n');
    await expect(grade(lists)).rejects.toThrow('toy/A/one gives bob 100 points, but the maximum is 10.');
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

  test('can give points for code that did not run', async () => {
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
  ])('are refused before anything runs if they name something unknown: %j', async (text, message) => {
    toy.write('overrides.csv', text);
    await expect(grade(lists)).rejects.toThrow(message);
  });

  test('hold a group if they name one member, and are refused if they conflict', async () => {
    toy.handIn('class/Team 1_9_assignsubmission_file');
    toy.write(
      'roster.csv',
      'id,name,group\nann,Ann A.,\nbob,Bob B.,\ncyd,Cyd C.,Team 1\ndan,Dan D.,Team 1\n',
    );
    toy.write('overrides.csv', 'student,test,points,reason\ncyd,total,3,copied\n');
    const { late: _, ...rest } = lists;
    expect(rowOf(await grade(rest), '9')).toMatchObject({
      points: 3,
      holds: [{ reason: 'override-scope' }],
    });
    toy.write('overrides.csv', 'student,test,points,reason\ncyd,total,3,copied\nCyd C.,total,9,did not\n');
    await expect(grade(rest)).rejects.toThrow('for "cyd" and "Cyd C." are for the same submission');
  });

  test('flag a student who is not on the roster', async () => {
    toy.handIn('class/eve');
    expect(rowOf(await grade(lists), 'eve').notes).toEqual(['Not on the roster.']);
  });

  test("hold two submissions under the same student's name", async () => {
    toy.handIn('class/Ann A._9_assignsubmission_file');
    const graded = await grade(lists);
    expect(rowOf(graded, '9').holds?.map(({ text }) => text)).toContain(
      'The roster matches this student to other submissions too: "ann".',
    );
    expect(rowOf(graded, 'ann').holds?.map(({ text }) => text)).toContain(
      'The roster matches this student to other submissions too: "9".',
    );
    expect(rowOf(graded, 'bob').notes).toBeUndefined();
  });

  test.each([
    ['yesterday', '; write times as 2026-10-01 23:59:00'],
    ['12/10/2026 20:30', ' (day and month are ambiguous); write'],
    ['#######', ' (the column was too narrow when the file was saved); write'],
    ['46372.854167', ' (a spreadsheet date serial number); write'],
  ])('are refused if a time is unreadable: %s', async (time, why) => {
    toy.write('roster.csv', `ID,Handed in\nann,${time}\n`);
    toy.write('overrides.csv', 'student,test,points,reason\n');
    await expect(grade(lists)).rejects.toThrow(`The roster has "${time}" for ann${why}`);
  });
});
