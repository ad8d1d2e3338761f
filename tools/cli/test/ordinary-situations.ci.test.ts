/* Sixteen situations from a teaching assistant's first two weeks. None of them is held or stopped needlessly. */
import { beforeEach, describe, expect, test, vi } from 'vitest';
import { Clone } from '../../grader/test/clone.ts';
import { CANVAS, onMoodle, worksheet } from './advice/platforms.ts';
import {
  add,
  codeOf,
  edit,
  GRADE,
  GRADE_B,
  inGit,
  isAsked,
  move,
  own,
  PUNCTUAL,
  remove,
  set,
  wants,
} from './advice/steps.ts';
import { Teacher } from './advice/teacher.ts';

const EXPORT = 'results export csv --from results/lab3a';
const TO_CANVAS = 'results export canvas --from results/lab3a --roster roster.csv --to import.csv';
const FULL_POINTS = { ann: 10, bob: 10 };
const FOURTEEN = 'Ames Berg Cruz Dorn Eck Fox Gray Hill Ito Jung Kim Lund Moss Ng'
  .split(' ')
  .map((name) => `Al ${name}`);

let teacher: Teacher;
beforeEach(() => void (teacher = new Teacher()));

/** Grades and exports, neither of which may stop. */
async function grades(): Promise<Record<string, number | string>> {
  await teacher.succeeds(GRADE);
  await teacher.succeeds(EXPORT);
  return teacher.grades();
}

/** Returns the students' lines in a new import for Canvas. */
async function imported(flags = ''): Promise<string[]> {
  await teacher.succeeds(`${TO_CANVAS} ${flags}`);
  return teacher.read('import.csv').match(/,(ann|bob),.*/g) ?? [];
}

/** Only the students without work may be held, and the one line that `grade` offers must give them 0. */
async function expectOneLineToSettle(present: number, absent: number): Promise<void> {
  const sorted = (values: unknown[]): string[] => values.map(String).toSorted();
  const expected = (withoutWork: number | string): string[] =>
    sorted([...Array<number>(present).fill(10), ...Array<unknown>(absent).fill(withoutWork)]);
  const { out } = await teacher.succeeds(GRADE);
  expect(sorted(Object.values(teacher.grades()))).toEqual(expected('missing'));
  const [line] = /missing: \[.*\]/.exec(out) ?? [];
  await teacher.does(own(`accept: { ${line} }`));
  expect(sorted(Object.values(await grades()))).toEqual(expected(0));
}

describe("Canvas's gradebook", () => {
  const GRADEBOOK = `Student,ID,Section,Quiz 1 (7),Lab 3A (1),Lab 3B (2),Current Score,Final Score
Points Possible,,,5,10,10,(read only),(read only)
Ann Ames,ann,S,4,,,80,16
Bo Berg,bob,S,3,,,60,12
"Student, Test",999,S,,,,,
`;
  beforeEach(() => teacher.write({ 'roster.csv': GRADEBOOK }));

  test('may have other assignments, totals and the test student', async () => {
    expect(await grades()).toEqual(FULL_POINTS);
    expect(await imported()).toEqual([',ann,S,10', ',bob,S,10']);
  });

  test('may be downloaded again after a quiz has changed, without a regrade', async () => {
    await grades();
    await teacher.does(edit('roster.csv', '3,,,60,12', '5,,,100,20'));
    expect(await imported()).toEqual([',ann,S,10', ',bob,S,10']);
  });

  // The first export may have been imported and edited since, and an old gradebook can't show that.
  test('is asked for anew by a second export after 15 minutes, which then names the flags', async () => {
    await grades();
    const first = await imported();
    vi.useFakeTimers({ toFake: ['Date'] }).advanceTimersByTime(16 * 60_000);
    await teacher.does([
      wants(TO_CANVAS),
      isAsked('Download the gradebook again'),
      { 'roster.csv': GRADEBOOK },
    ]);
    // Canvas doesn't show whether the first file was never imported, or somebody cleared its points.
    const flags = '--overwrite ann --overwrite bob';
    expect((await teacher.succeeds(TO_CANVAS)).err).toContain(flags);
    expect(await imported(flags)).toEqual(first);
  });
});

test("work that arrives replaces Canvas's 0, without a flag if an export saw the 0 before", async () => {
  await teacher.does([
    { 'roster.csv': CANVAS.replace('bob,S,', 'bob,S,0') },
    move('class/bob', 'mail/bob'),
    edit('a.csv', `bob,${PUNCTUAL},\n`, ''),
  ]);
  await grades();
  expect(await imported()).toEqual([',ann,S,10']);
  await teacher.does([
    move('mail/bob', 'class/bob'),
    add('a.csv', 'bob,2020-10-02 11:00,'),
    edit('roster.csv', 'ann,S,', 'ann,S,10'),
  ]);
  await grades();
  expect(await imported()).toEqual([',bob,S,9']);

  // Without that record, a person may have given the 0.
  await teacher.does(remove('results/lab3a/exports.json'));
  expect((await teacher.succeeds(TO_CANVAS)).err).toContain('--overwrite zeros');
  expect(await imported('--overwrite zeros')).toEqual([',bob,S,9']);
});

describe('the grader ignores', () => {
  test('a column of notes in the class list', async () => {
    teacher.write({ 'roster.csv': 'id,name,Notes\nann,Ann Ames,\nbob,Bo Berg,joined late from group 2\n' });
    expect(await grades()).toEqual(FULL_POINTS);
  });

  test("a registrar's eleven further columns", async () => {
    teacher.write({
      'roster.csv':
        'id,name,Year,Credit hours,Major,Pronouns,Preferred name,Advisor,GPA,Date of birth,Time zone,Level,Status\n' +
        'ann,Ann,3,4,CS,,Annie,Kim,3.5,2005-01-02,UTC,UG,Enrolled\n' +
        'bob,Bob,4,4,CS,they,,Kim,3.1,2004-03-04,UTC,G,Enrolled\n',
    });
    expect(await grades()).toEqual(FULL_POINTS);
  });

  test('"approved by", "granted on" and "grader" in the teacher\'s own lists', async () => {
    teacher.write({
      'a.csv': 'id,handed in,extra days,approved by,granted on\nann,2020-10-02 11:00,1,Kim,2020-09-30\n',
      'appeals.csv': 'student,test,points,reason,grader\nbob,total,7,appeal,Kim\n',
    });
    expect(await grades()).toEqual({ ann: 10, bob: 7 });
  });

  test("next week's worksheet from Moodle", async () => {
    await teacher.does([onMoodle(), { 'Grades-DS-Lab 3B-52.csv': worksheet({ first: 21 }) }]);
    expect(Object.values(await grades())).toEqual([10, 10]);
  });

  test('eight other files in the folder', async () => {
    teacher.write({
      'Lab 3B extensions.csv': 'id,extra days\nann,2\n',
      'lab3b-overrides.xlsx': 'PK',
      'late-policy.xlsx': 'PK',
      'extension-policy.xlsx': 'PK',
      'attendance.csv': 'id,week 1,week 2\nann,x,\nbob,x,x\n',
      'office-hours.csv': 'day,room\nMonday,12\n',
      'notes.txt': 'Ask Bo about his extension.\n',
      'syllabus.pdf': '%PDF',
    });
    expect(await grades()).toEqual(FULL_POINTS);
  });
});

describe('a regrade goes through after a student has left', () => {
  const leaves = edit('roster.csv', 'bob,Bo Berg\n', '');

  test('who had an extension', async () => {
    await teacher.does([edit('a.csv', `bob,${PUNCTUAL},`, 'bob,,3'), remove('class/bob')]);
    await grades();
    await teacher.does(leaves);
    expect(await grades()).toEqual({ ann: 10 });
  });

  test('whose upload is still there', async () => {
    await grades();
    await teacher.does(leaves);
    expect(await grades()).toEqual(FULL_POINTS);
  });

  test('who had an override', async () => {
    await teacher.does(add('appeals.csv', 'bob,total,7,appeal'));
    await grades();
    await teacher.does(leaves);
    expect(await grades()).toEqual({ ann: 10, bob: 7 });
  });
});

describe('one line gives 0 to those who handed in nothing, and nobody else waits', () => {
  test('if they are 6 of 14 on Moodle', async () => {
    await teacher.does(onMoodle({ names: FOURTEEN, handedIn: 8 }));
    await expectOneLineToSettle(8, 6);
  });

  test('if they are 5 of 12 on Canvas', async () => {
    const students = FOURTEEN.slice(0, 12).map((name, i) => ({ name, id: 101 + i }));
    const uploads = students.slice(0, 7).map(({ name, id }) => {
      const sortable = name.toLowerCase().split(' ').toReversed().join('');
      return { [`class/${sortable}_${id}_${id}0_raft.ts`]: codeOf(name) };
    });
    const lines = students.map(({ name, id }) => `${name},${id},S,`);
    await teacher.does([
      remove('class', 'a.csv'),
      own('roster: null'),
      { 'roster.csv': CANVAS.replace(/Ann.*/s, lines.join('\n')) },
      uploads,
    ]);
    await expectOneLineToSettle(7, 5);
  });
});

describe('Git clones', () => {
  beforeEach(() =>
    teacher.does([
      inGit,
      remove('a.csv', 'b.csv'),
      ['lab3a', 'lab3b'].map((name) => set('roster: null, commit: before-deadline', 'assignments', name)),
    ]),
  );

  test('that were all committed before the deadline need no list of times', async () => {
    expect(await grades()).toEqual(FULL_POINTS);
  });

  test("serve for parts A and B, and the pull for B disturbs neither A's export nor its regrade", async () => {
    await grades();
    for (const id of ['ann', 'bob'])
      new Clone(teacher.in(`class/${id}`)).commit('2020-10-08T10:00Z', { 'raft.ts': codeOf(`B of ${id}`) });
    await teacher.succeeds(GRADE_B);
    await teacher.succeeds(EXPORT);
    expect([await grades(), teacher.grades('results/lab3b')]).toEqual([FULL_POINTS, FULL_POINTS]);
  });
});
