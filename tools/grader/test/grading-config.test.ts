import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { REPO_ROOT } from '@lockstep/test-harness/runner';
import { parse } from 'yaml';
import { beforeEach, describe, expect, test } from 'vitest';
import { GradingError, gradingSchema, makeGrading, readGradingConfig, type Grading } from '../src/index.ts';
import { makeLab, makeTest, ToyClass } from './helpers.ts';
import { inEnglish } from './in-english.ts';

const LAB = makeLab([makeTest('toy/A/one', 10), makeTest('toy/A/two', 5), makeTest('toy/A/three', 5)]);

let toy: ToyClass;
beforeEach(() => {
  toy = new ToyClass();
});

const write = (name: string, text: string): string => toy.write(name, text);

/** Loads a `grading.yaml` with this text. */
async function gradingOf(text: string, graded = LAB): Promise<Grading> {
  const read = readGradingConfig(write('grading.yaml', `version: lockstep-grading/1\n${text}`));
  return makeGrading({
    labs: [graded],
    read,
    seeds: read.config.seeds ?? 10,
    env: { COURSE_SECRET: 'not so easily guessed' },
    withSuites: (lab) => {
      const hidden = makeTest('toy/A/hidden', 20);
      return Promise.resolve({
        ...lab,
        parts: lab.parts.map((part) => ({ ...part, tests: [...part.tests, hidden] })),
      });
    },
  });
}

/** The points of each test. */
async function pointsWith(text: string): Promise<Record<string, number>> {
  const { plans } = await gradingOf(text);
  const tests = plans[0]?.lab.parts.flatMap((part) => part.tests) ?? [];
  return Object.fromEntries(tests.map(({ id, points }) => [id, points]));
}

describe('grading.yaml', () => {
  test('merges names from one list with times from another', async () => {
    write(
      'classroom_roster.csv',
      'identifier,github_username,github_id,name\njane@x.edu,JDoe,7,Jane Doe\nomar@x.edu,,,Omar Khan\n',
    );
    write(
      'grades.csv',
      'github_username,roster_identifier,submission_timestamp\njdoe,jane@x.edu,2026-10-01 08:00:00 UTC\nnew,,\n',
    );
    write('times.csv', 'id;handed in;group\nomar@x.edu;2026-10-02 09:00;Team 1\n');
    const { roster } = await gradingOf('roster: { file: [classroom_roster.csv, grades.csv, times.csv] }');
    expect(
      roster.map(({ id, name, github, handedIn, group }) => [id, name, github, handedIn, group]),
    ).toEqual([
      ['jane@x.edu', 'Jane Doe', 'jdoe', '2026-10-01 08:00:00 UTC', undefined],
      ['omar@x.edu', 'Omar Khan', undefined, '2026-10-02 09:00', 'Team 1'],
      ['new', undefined, 'new', undefined, undefined],
    ]);
  });

  test('has a default for everything', async () => {
    const grading = await gradingOf('');
    expect(grading).toMatchObject({
      credit: 'all-seeds',
      hasSecret: false,
      showsHiddenFailures: false,
      seeds: 10,
    });
    expect(grading.limits).toEqual({ lostRuns: 1, lostTests: 3, wallMs: 3_600_000 });
  });

  test('has every option in the documented example', () => {
    const page = readFileSync(join(REPO_ROOT, 'docs/grading.md'), 'utf8');
    const example = /### Every setting.*?```yaml\n(.*?)```/s.exec(page)?.[1] ?? '';
    const config = gradingSchema.parse(parse(example));
    // A file can't have the term's allowance in both units.
    expect([...Object.keys(config), 'termLateHours'].sort()).toEqual(Object.keys(gradingSchema.shape).sort());
  });

  test('sets points by pattern, by part and for the whole lab', async () => {
    expect(await pointsWith('labs: { toy: { points: { "toy/A/t*": 1, toy/A/two: 3 } } }')).toEqual({
      'toy/A/one': 10,
      'toy/A/two': 3,
      'toy/A/three': 1,
    });
    expect(await pointsWith('labs: { toy: { parts: { A: 100 } } }')).toEqual({
      'toy/A/one': 50,
      'toy/A/two': 25,
      'toy/A/three': 25,
    });
    expect(await pointsWith('labs: { toy: { weight: 2, tests: [toy/A/one, toy/A/two] } }')).toEqual({
      'toy/A/one': (10 * 2) / 15,
      'toy/A/two': (5 * 2) / 15,
    });
  });

  test('sets the number of seeds for each test', async () => {
    const { plans } = await gradingOf('seeds: 20\nlabs: { toy: { seeds: { toy/A/one: 50 } } }');
    expect(['toy/A/one', 'toy/A/two'].map((id) => plans[0]?.seedsOf(id))).toEqual([50, 20]);
  });

  test('names private suites, whose tests are hidden', async () => {
    write('extra.ts', '');
    const { plans } = await gradingOf('labs: { toy: { suites: [extra.ts] } }');
    expect([...(plans[0]?.hidden ?? [])]).toEqual(['toy/A/hidden']);
    expect(plans[0]?.suites).toEqual([toy.in('extra.ts')]);
  });

  test('raises a doubt about hidden tests that its list of tests excludes', async () => {
    write('extra.ts', '');
    const { doubts } = await gradingOf('labs: { toy: { suites: [extra.ts], tests: [toy/A/one] } }');
    expect(inEnglish(doubts)).toEqual([
      expect.stringMatching(/hidden tests that are not graded: toy\/A\/hidden\./),
    ]);
    const all = await gradingOf('labs: { toy: { suites: [extra.ts], tests: [toy/A/one, toy/A/hidden] } }');
    expect(all.doubts).toEqual([]);
  });

  test('names the secret, from which each test gets its own seeds', async () => {
    const { plans, hasSecret } = await gradingOf('secret: { env: COURSE_SECRET }');
    expect(hasSecret).toBe(true);
    write('secret.txt', 'not so easily guessed\n');
    const same = await gradingOf('secret: { file: secret.txt }');
    const seeds = (grading: Pick<Grading, 'plans'>): unknown[] =>
      ['toy/A/one', 'toy/A/two'].map((id) => grading.plans[0]?.seedAt(id, 0));
    expect(seeds({ plans })).toEqual(seeds(same));
    expect(new Set(seeds(same)).size).toBe(2);
  });

  test('allows three lost runs per test by default under partial credit', async () => {
    expect((await gradingOf('credit: share')).limits).toMatchObject({ lostRuns: 3, lostTests: Infinity });
    expect((await gradingOf('limits: { lostRuns: 2, seconds: 60 }')).limits).toMatchObject({
      lostRuns: 2,
      wallMs: 60_000,
    });
  });

  test('sets the due date, its zone and the late penalty', async () => {
    const { late } = await gradingOf('late: { due: 2026-10-01T23:59:00+02:00, freeDays: 2 }');
    expect(late).toEqual({
      dueMs: Date.UTC(2026, 9, 1, 21, 59),
      zone: '+02:00',
      graceMinutes: 0,
      freeDays: 2,
      penaltyPerDay: 10,
    });
  });

  test.each([
    ['sedes: 10', 'Unrecognized key'],
    ['seeds: many', 'at "seeds": expected a number, without a unit;'],
    ['roster: class.csv', 'at "roster": expected settings, each as `name: value`;'],
    ['labs: [toy]', 'at "labs": expected settings, each as `name: value`;'],
    ['labs: { toy: { tests: toy/A/one } }', 'at "labs.toy.tests": expected a list, such as `[one, two]`;'],
    ['overrides: { file: a.csv }', 'at "overrides": expected text;'],
    ['credit: half', 'at "credit"'],
    ['labs: [toy', 'is not valid YAML'],
    ['labs:\n\ttoy: 1', 'is not valid YAML: Tabs are not allowed as indentation at line 3, column 1.'],
    ['labs: { toy: { points: { toy/A/four: 1 } } }', 'has no test "toy/A/four"'],
    ['labs: { toy: { parts: { Z: 1 } } }', 'has no part "Z"; it has A'],
    ['labs: { toy: { tests: [] } }', 'no tests left'],
    ['labs: { toy: { suites: [nowhere.ts] } }', 'There is no suite nowhere.ts'],
    ['secret: { env: NOT_SET }', 'There is no course secret in the variable NOT_SET'],
    ['secret: { file: nowhere }', 'There is no file'],
    ['secret: { file: grading.yaml, env: X }', 'at "secret": this value has the wrong form;'],
    ['roster: { file: nowhere.csv }', 'There is no file'],
    ['overrides: nowhere.csv', 'begins with "student,test,points,reason"'],
    ['late: { due: tomorrow }', 'valid due date'],
    ['late: { due: 2026-10-01T23:59:00 }', 'valid due date'],
  ])('refuses %j in a sentence', async (text, message) => {
    await expect(gradingOf(text)).rejects.toThrow(GradingError);
    await expect(gradingOf(text)).rejects.toThrow(message);
  });

  test('refuses a secret that could be guessed', async () => {
    write('secret.txt', 'raft2026');
    await expect(gradingOf('secret: { file: secret.txt }')).rejects.toThrow('shorter than 16 characters');
  });
});

describe('tests without points', () => {
  const lab = {
    ...LAB,
    firstSteps: { id: '0', title: 'First steps', tests: [makeTest('toy/0/hello', 0)] },
    parts: [...LAB.parts, { id: 'B', title: 'Second', tests: [makeTest('toy/B/free', 0)] }],
  };
  const gradingWith = (settings: string): Promise<Grading> =>
    gradingOf(`labs: { toy: { ${settings} } }`, lab);
  const advice = 'points: { toy/B/*: 1 }';

  test.each(['tests: [toy/B/free]', 'drop: [toy/A/*], weight: 10', 'parts: { B: 5 }'])(
    'raise a doubt with "%s", until the teacher follows its advice',
    async (settings) => {
      expect(inEnglish((await gradingWith(settings)).doubts)).toEqual([expect.stringContaining(advice)]);
      expect((await gradingWith(`${settings}, ${advice}`)).doubts).toEqual([]);
    },
  );

  test.each(['weight: 10', 'weight: 0', 'parts: { A: 0, B: 0 }'])(
    'raise no doubt with "%s"',
    async (settings) => {
      expect((await gradingWith(settings)).doubts).toEqual([]);
    },
  );

  test.each(['tests: [toy/0/*]', 'points: { toy/0/hello: 1 }', 'parts: { 0: 5 }'])(
    'of the first steps are refused as ungraded in "%s"',
    (settings) => expect(gradingWith(settings)).rejects.toThrow("part 0 isn't graded"),
  );
});

describe('a roster', () => {
  test('without students is refused, and the message names its other entries', async () => {
    write('roster.csv', 'id,name\n');
    await expect(gradingOf('roster: { file: roster.csv }')).rejects.toThrow(
      /no students under its header \(id, name\)\.$/,
    );
    write('roster.csv', 'id,name,role\n1,Ada,TA\n');
    await expect(gradingOf('roster: { file: roster.csv }')).rejects.toThrow('skipped as non-students: Ada.');
  });

  test.each([
    [
      'Canvas',
      'Student,ID,SIS User ID,SIS Login ID,Section\n    Points Possible,,,,\n"Doe, Jane",12345,u0001,jdoe,A\n',
      { id: '12345', name: 'Doe, Jane' },
      ['12345', 'u0001', 'jdoe', 'jane doe'],
    ],
    [
      'Moodle',
      'Identifier,Full name,Email address,Status,Last modified (submission)\n' +
        'Participant 77,Jane Doe,jane@x.edu,Submitted,"Friday, 2 October 2026, 9:14 PM"\n',
      {
        id: 'Participant 77',
        name: 'Jane Doe',
        email: 'jane@x.edu',
        handedIn: 'Friday, 2 October 2026, 9:14 PM',
      },
      ['participant 77', '77', 'jane@x.edu', 'jane doe'],
    ],
    [
      'Gradescope',
      'First Name,Last Name,SID,Email,Submission Time\nJane,Doe,0001,jane@x.edu,2026-10-02 09:14:00 -0700\n',
      { id: '0001', name: 'Jane Doe', handedIn: '2026-10-02 09:14:00 -0700' },
      ['0001', 'jane@x.edu', 'jane doe'],
    ],
    ['a spreadsheet', '\ufeffid;Name;Extra days\nÉva;É. Va;2\n', { id: 'Éva', extraDays: 2 }, ['éva']],
  ])('is read as %s exports it', async (_, text, entry, keys) => {
    write('roster.csv', text);
    const { roster } = await gradingOf('roster: { file: roster.csv }');
    expect(roster).toHaveLength(1);
    expect(roster[0]).toMatchObject(entry);
    expect([...(roster[0]?.keys ?? [])]).toEqual(expect.arrayContaining(keys));
  });

  test('may have custom headers', async () => {
    write('roster.csv', 'Matrikel,Wer,Abgabe\n77,Jane,2026-10-02 09:14\n');
    const columns = '{ id: Matrikel, name: Wer, handedIn: Abgabe }';
    const { roster } = await gradingOf(`roster: { file: roster.csv, columns: ${columns} }`);
    expect(roster[0]).toMatchObject({ id: '77', name: 'Jane', handedIn: '2026-10-02 09:14' });
    await expect(gradingOf('roster: { file: roster.csv }')).rejects.toThrow('no id column');
    await expect(gradingOf('roster: { file: roster.csv, columns: { id: Nummer } }')).rejects.toThrow(
      'has no column "Nummer"; it has Matrikel, Wer, Abgabe',
    );
  });
});

describe('overrides', () => {
  test.each([
    ['student,test,points\nann,toy/A/one,5\n', 'has no column "reason"'],
    ['student,test,points,reason\nann,toy/A/one,five,x\n', 'line 2: "five" is not a number of points'],
    ['student,test,points,reason\nann,toy/A/one,5,\n', 'needs a reason'],
    ['student,test,points,reason\n,toy/A/one,5,x\n', 'line 2: an override needs a student'],
    [
      'student,test,points,reason\nann,total,5,x\nAnn,total,6,y\n',
      'line 3: there is already an override of total',
    ],
  ])('are refused when they are incomplete: %j', async (text, message) => {
    write('overrides.csv', text);
    await expect(gradingOf('overrides: overrides.csv')).rejects.toThrow(message);
  });
});

test('overrides may use the spellings that a spreadsheet produces', async () => {
  write('roster.csv', 'id,name\n0042,Jane\n77,Omar\n');
  write('overrides.csv', 'Comment;Score;Lab;Student ID\nviva;4,5;Toy/a/One;42\nviva;3;TOTAL;omar\n');
  const { overrides } = await gradingOf('roster: { file: roster.csv }\noverrides: overrides.csv');
  expect(overrides).toEqual([
    { student: '0042', target: 'toy/A/one', points: 4.5, reason: 'viva' },
    { student: 'omar', target: 'total', points: 3, reason: 'viva' },
  ]);
});
