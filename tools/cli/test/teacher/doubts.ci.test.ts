/* Each doubt about a whole class stops the command, and following its message to the letter settles it. */
import { existsSync, mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { cli, term } from './quick-courses.ts';

const { TERM } = term;

term.useTerm();

const GRADE = 'grade class --config grading.yaml --jobs 1 --assignment lab3a';
const EXPORT = 'results export csv --from results/lab3a';
const ROSTER = 'id,name\nann,Ann Ames\nbob,Bob Berg\ncy,Cy Cruz\ndi,Di Dorn\n';

const read = (path: string) => readFileSync(join(term.cwd, path), 'utf8');
const write = (path: string, text: string) => cli.writeFiles(term.cwd, { [path]: text });
const edit = (path: string, from: string | RegExp, to: string) => write(path, read(path).replace(from, to));
const pointsOf = (name: string) => term.rowsOf('lab3a')?.find((row) => row.name.includes(name))?.points;

async function succeeds(line: string): Promise<void> {
  const { status, err } = await term.run(line);
  expect(status, err).toBe(0);
}

/** Returns the message of a command that must stop without touching the results. */
async function stops(line: string, reason: string): Promise<string> {
  const before = term.rowsOf('lab3a');
  const outcome = await term.run(line);
  expect(outcome).toMatchObject({ status: 2, out: '', err: expect.stringContaining(reason) });
  expect(term.rowsOf('lab3a')).toEqual(before);
  return outcome.err;
}

async function runAdvisedCommand(message: string): Promise<void> {
  await succeeds(/course \S+ --config \S+ --update/.exec(message)?.[0] ?? message);
}

async function expectSettled(): Promise<void> {
  await succeeds(GRADE);
  await succeeds(EXPORT);
}

describe("terms that students weren't told", () => {
  async function publishAndChange(): Promise<string> {
    await succeeds('course labs --config grading.yaml');
    edit('grading.yaml', '10-01 12:00', '09-28 12:00');
    return stops(GRADE, 'due: 2026-10-01');
  }

  test('are settled by correcting the settings', async () => {
    await publishAndChange();
    expect(existsSync(join(term.cwd, 'results'))).toBe(false);
    write('grading.yaml', TERM);
    await expectSettled();
    expect(pointsOf('ann')).toBe(10);
  });

  test('are settled by the command in the message', async () => {
    await runAdvisedCommand(await publishAndChange());
    await expectSettled();
  });

  test('include an assignment that was never released', async () => {
    write('grading.yaml', TERM.replace(/termLateHours.*\n/, ''));
    await succeeds('course labs --config grading.yaml');
    const grade = GRADE.replace('lab3a', 'lab3c');
    const [setting] = /testsFrom: [^"]+/.exec(await stops(grade, "doesn't have lab3c")) ?? [];
    edit('grading.yaml', 'released: false', `released: false, ${setting}`);
    await succeeds(grade);
  });

  test('include hidden tests on the command line', async () => {
    write(
      'hidden.ts',
      "import { test } from '@lockstep/lab-raft/test';\ntest('easy', { points: 9 }, (c) => c.sleep(1));",
    );
    await succeeds('course labs --config grading.yaml');
    const message = await stops(`${GRADE} --suite hidden.ts`, 'set "suites" and "layers"');
    edit('grading.yaml', 'points: 10', 'points: 10\n    suites: [hidden.ts]');
    await runAdvisedCommand(message);
    await expectSettled();
  });

  test("can't be hidden by losing the lock file", async () => {
    await succeeds('course labs --config grading.yaml');
    await succeeds(GRADE);
    rmSync(join(term.cwd, 'grading.lock.json'));
    await stops(EXPORT, 'grading.lock.json is missing');
    const message = await stops(GRADE.replace('lab3a', 'lab3b'), 'grading.lock.json is missing');
    await runAdvisedCommand(message.replace('FOLDER', 'labs'));
    await expectSettled();
  });
});

describe('a column that the grader does not read', () => {
  test('counts once it has the name in the message', async () => {
    write('a.csv', 'id,handed in,days granted\nann,2026-10-03 11:00,3\n');
    expect(await stops(GRADE, 'column "days granted"')).toContain('rename it to "extra days"');
    edit('a.csv', 'days granted', 'extra days');
    await expectSettled();
    expect(pointsOf('ann')).toBe(10);
  });

  test.each([
    ['extensions in German', 'roster.csv', 'id,Aufschub\nann,0\nbob,2\n'],
    ['extensions in Chinese', 'roster.csv', 'id,宽限\nann,2天\nbob,3天\n'],
    ['deadlines', 'roster.csv', 'id,until\nann,10/4/2026\nbob,10/5/2026\n'],
    ['groups', 'roster.csv', 'id,squad\nann,red\nbob,red\ncy,blue\ndi,blue\n'],
    ['a condition of an extension', 'a.csv', 'id,extra days,approved\nann,1,yes\nbob,9,no\n'],
    [
      'a condition of an override',
      'appeals.csv',
      'student,test,points,reason,upheld\nbob,total,7,appeal,no\n',
    ],
  ])('stops grading and exporting if it has %s, until it is ignored', async (_, file, text) => {
    write(file, text);
    const [line] = /ignoreColumns.*/.exec(await stops(GRADE, "the grader doesn't read the column")) ?? [];
    write('grading.yaml', `${TERM}${line}`);
    await expectSettled();
    write('grading.yaml', TERM);
    await stops(EXPORT, "the grader doesn't read the column");
  });

  test('is ignored with one line, however many lists have one', async () => {
    write('grading.yaml', `${TERM}ignoreColumns: [seat]`);
    write('roster.csv', 'id,seat,lab partner\nann,1,2\nbob,2,3\n');
    write('a.csv', 'id,extra days,approved\nann,1,yes\n');
    const [line, ...others] = (await stops(GRADE, '"approved"')).match(/ignoreColumns.*/g) ?? [];
    expect(others).toEqual([]);
    write('grading.yaml', `${TERM}${line}`);
    await expectSettled();
  });

  test('needs no step if it only describes the students, or is a remark', async () => {
    write(
      'roster.csv',
      'id,major,phone,class of,comment\nann,CS,5550101,2028,\nbob,Math,5550102,2029,audits\n',
    );
    write('a.csv', 'id,extra days,reason\nann,1,ill since Monday\n');
    await expectSettled();
  });
});

describe("a list that the settings don't name", () => {
  test('counts once it is named', async () => {
    edit('grading.yaml', '    overrides: appeals.csv\n', '');
    await stops(GRADE, 'name it in grading.yaml under "assignments: NAME: overrides"');
    write('grading.yaml', TERM);
    await expectSettled();
    expect(pointsOf('bob')).toBe(7);
  });

  test.each([
    ['changes.csv', 'student,test,points,reason\nann,total,3,copied\n'],
    ['more.csv', 'id,extra days\nann,2\n'],
    ['extensions.csv', 'id,days granted\nann,2\n'],
    ['times.tsv', 'id\thanded in\nann\t2026-10-09 10:00\n'],
    ['pairs.csv', 'id,team\nann,red\nbob,red\n'],
    ['overrides.xlsx', 'PK'],
  ])('stops grading and exporting until %s is moved', async (file, text) => {
    await succeeds(GRADE);
    write(file, text);
    for (const line of [GRADE, EXPORT]) await stops(line, `${file} seems to list`);
    mkdirSync(join(term.cwd, 'old'));
    renameSync(join(term.cwd, file), join(term.cwd, 'old', file));
    await expectSettled();
  });

  test('is found beside the named lists too', async () => {
    edit('grading.yaml', 'b.csv', 'lists/b.csv');
    write('lists/b.csv', read('b.csv'));
    rmSync(join(term.cwd, 'b.csv'));
    write('lists/c.csv', 'id,extra days\nann,2\n');
    await stops(GRADE, 'c.csv seems to list extensions');
  });

  test('may be the class list', async () => {
    edit('grading.yaml', 'roster: { file: roster.csv }\n', '');
    edit('grading.yaml', '    roster: { file: a.csv }\n', '');
    rmSync(join(term.cwd, 'a.csv'));
    await stops(GRADE, 'roster.csv seems to list students');
  });

  test("isn't an export, a new download, a spreadsheet's source or another class's list", async () => {
    await succeeds(GRADE);
    await succeeds(`${EXPORT} --to points.csv`);
    await succeeds('results export canvas --from results/lab3a --roster roster.csv --to import.csv');
    write('roster (1).csv', read('roster.csv'));
    write('appeals.xlsx', 'PK');
    write('late-policy.txt', 'Late work\nloses points.\n');
    write('kv-overrides.csv', read('appeals.csv'));
    write('kv.yaml', 'version: lockstep-grading/1\nlabs: { kv: {} }\noverrides: kv-overrides.csv');
    await expectSettled();
  });
});

test('settings that were not passed stop a class, but not a trial of one submission', async () => {
  await stops('grade class --jobs 1 --seeds 1', 'pass it with --config');
  await succeeds('grade class/ann --jobs 1 --seeds 1');
});

test("a folder with another assignment's name stops the grader until it is renamed", async () => {
  renameSync(join(term.cwd, 'class'), join(term.cwd, 'Lab_3B'));
  await stops(GRADE.replace('class', 'Lab_3B'), 'seems to hold the work for lab3b');
  renameSync(join(term.cwd, 'Lab_3B'), join(term.cwd, 'lab3a'));
  await succeeds(GRADE.replace('class', 'lab3a'));
});

describe('one file of overrides', () => {
  test("can't serve two assignments", async () => {
    edit('grading.yaml', 'b.csv }', 'b.csv }, overrides: appeals.csv');
    await stops(GRADE, 'Give each assignment its own list');
    edit('grading.yaml', 'b.csv }, overrides: appeals.csv', 'b.csv }, overrides: b-appeals.csv');
    await expectSettled();
  });

  test("can't serve two files of settings", async () => {
    write('kv.yaml', 'version: lockstep-grading/1\nlabs: { kv: {} }\noverrides: appeals.csv');
    await stops(GRADE, 'also count for the work of kv.yaml');
    edit('kv.yaml', 'appeals.csv', 'kv-appeals.csv');
    await expectSettled();
  });

  test('serves several labs only if each line names its lab', async () => {
    for (const list of ['a.csv', 'b.csv', 'roster.csv']) rmSync(join(term.cwd, list));
    write(
      'grading.yaml',
      'version: lockstep-grading/1\nseeds: 1\nlabs: { raft: {}, kv: {} }\noverrides: appeals.csv',
    );
    const grade = 'grade class --config grading.yaml --jobs 1 --lab raft';
    await stops(grade, `Write the lab's id instead of "total"`);
    edit('appeals.csv', 'total', 'raft');
    await succeeds(grade);
  });
});

describe('a line of the groups', () => {
  test.each([
    ['Eva Lin', 'Use one of their ids: elin, elin2', 'elin'],
    ['elim', "isn't in the class list. If it's mistyped, correct it", 'elin'],
  ])('stops the grader while %j fits no single student', async (typed, reason, meant) => {
    edit('grading.yaml', 'roster.csv', 'roster.csv, groups: groups.csv');
    write('roster.csv', `${ROSTER}elin,Eva Lin\nelin2,Eva Lin\n`);
    write('groups.csv', `name,group\nAnn Ames,red\n${typed},red\n`);
    renameSync(join(term.cwd, 'class/ann'), join(term.cwd, 'class/red'));
    await stops(GRADE, reason);
    edit('groups.csv', typed, meant);
    await expectSettled();
    expect(term.rowsOf('lab3a')?.find(({ name }) => name === 'red')?.students).toMatchObject([
      { id: 'ann' },
      { id: 'elin' },
    ]);
  });
});

test.each([
  ['a.csv', /$/, 'bob,,2\n', 'two extensions (9, then 2). Keep only one.', 'bob,,2\n', ''],
  ['a.csv', ',9', ',2025-10-09', 'ends before the due date', '2025', '2026'],
  ['grading.yaml', 'penaltyPerHour: 2', 'penaltyPerDay: 0.1', 'For ten percent, write 10', '0.1', '10'],
  [
    'grading.yaml',
    'hours: 10',
    'hours: 10, extra: { anne: 5 }',
    'Correct or remove their ids',
    'anne',
    'ann',
  ],
])(
  'a slip in %s stops the grader until it is corrected (%#)',
  async (file, right, wrong, reason, from, to) => {
    edit(file, right, wrong);
    await stops(GRADE, reason);
    edit(file, from, to);
    await expectSettled();
  },
);

test('an export refuses a new override until the class is graded again', async () => {
  await succeeds(GRADE);
  edit('appeals.csv', /$/, 'ann,total,8,complaint upheld\n');
  await stops(EXPORT, 'the overrides of Ann');
  await expectSettled();
  expect(pointsOf('ann')).toBe(8);
});

test('an export reads the gradebook in the encoding that the settings name', async () => {
  write('grading.yaml', `${TERM}encoding: gbk\n`);
  const gradebook = read('roster.csv').replace('Ann,', '\xc0\xee\xe6\xc3,');
  writeFileSync(join(term.cwd, 'roster.csv'), gradebook, 'latin1');
  await succeeds(GRADE);
  const { out } = await term.run('results export canvas --from results/lab3a --roster roster.csv');
  expect(out).toContain('李婷,ann,S,10');
});
