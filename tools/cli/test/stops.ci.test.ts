/* An ordinary term meets no stop, and every stop's advice settles it. `teacher/doubts.ci.test.ts` has more stops. */
import { strToU8, zipSync } from 'fflate';
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { cli, term } from './teacher/quick-courses.ts';

type Files = Readonly<Record<string, string>>;

const { TERM } = term;

term.useTerm();

const GRADE = 'grade class --config grading.yaml --jobs 1 --assignment lab3a';
const EXPORT = 'results export csv --from results/lab3a';
const OVERRIDES = 'student,test,points,reason\n';
const NAMED = { 'roster.csv': 'id,name\nann,Ann Ames\nbob,Bo Berg\n' };

const write = (files: Files): void => cli.writeFiles(term.cwd, files);
const remove = (path: string): void => rmSync(join(term.cwd, path), { recursive: true });
const settings = (from: string, to: string): Files => ({ 'grading.yaml': TERM.replace(from, to) });
const points = (): unknown =>
  Object.fromEntries(term.rowsOf('lab3a')?.map((row) => [row.name, row.points]) ?? []);

async function succeeds(...lines: string[]): Promise<string> {
  let printed = '';
  for (const line of lines) {
    const { status, out, err } = await term.run(line);
    expect(status, err).toBe(0);
    printed += out + err;
  }
  return printed;
}

async function stops(line: string, advice: string): Promise<void> {
  expect(await term.run(line)).toMatchObject({ status: 2, err: expect.stringContaining(advice) });
}

test("a registrar's columns, remarks and the folder's other files stop nothing", async () => {
  write({
    'roster.csv':
      'id,name,Year,Credit hours,Major,Pronouns,Preferred name,Advisor,GPA,Date of birth,Time zone,Notes\n' +
      'ann,Ann,3,4,CS,,Annie,Kim,3.5,2005-01-02,UTC,2\nbob,Bob,4,4,CS,they,,Kim,3.1,2004-03-04,UTC,\n',
    'a.csv': 'id,handed in,extra days,approved by,granted on\nann,2026-10-01 11:00,1,Kim,2026-09-30\n',
    'appeals.csv': 'student,test,points,reason,grader\nbob,total,7,appeal,Kim\n',
    'Lab 3B extensions.csv': 'id,extra days\nann,2\n',
    'lab3c-overrides.xlsx': 'PK',
    'late-policy.xlsx': 'PK',
    'extension-policy.xlsx': 'PK',
  });
  await succeeds(GRADE, EXPORT);
  expect(points()).toEqual({ ann: 10, bob: 7 });
});

describe('a student who leaves', () => {
  const WITHOUT_BOB = { 'roster.csv': 'id,name\nann,Ann\ncy,Cy\n' };

  test('keeps their override while their work is there, even under an id that only the old list had', async () => {
    write({
      'roster.csv': 'id,name,login\nann,Ann,\nbob,Bob,bberg\n',
      'appeals.csv': `${OVERRIDES}bberg,total,7,x\n`,
    });
    await succeeds(GRADE);
    write(WITHOUT_BOB);
    await succeeds(GRADE, GRADE, EXPORT);
    expect(points()).toMatchObject({ ann: 10, bob: 7 });
  });

  test("may stay in every list and setting, in this week's regrades and in later weeks", async () => {
    const named = TERM.replace('hours: 10', 'hours: 10, extra: { bob: 5 }')
      .replace('roster.csv', 'roster.csv, groups: groups.csv')
      .replace('points: 10', 'points: 10\n    accept: { draft: [bob] }');
    write({ 'grading.yaml': named, 'groups.csv': 'id,group\nann,red\nbob,blue\n' });
    await succeeds(GRADE);
    write(WITHOUT_BOB);
    remove('class/bob');
    expect(await succeeds(GRADE)).toContain('have left the class, so their lines have no effect: Bob (bob).');
    await succeeds(GRADE, EXPORT, GRADE.replace('lab3a', 'lab3b'));
    expect(points()).not.toHaveProperty('bob');
  });

  test("isn't confused with one who has a new id, and would lose their override", async () => {
    write(NAMED);
    await succeeds(GRADE);
    write({ 'roster.csv': 'id,name\nann,Ann Ames\ns18,Bo Berg\n', 'a.csv': 'id,extra days\ns18,9\n' });
    remove('class/bob');
    await stops(GRADE, 'An override is for "bob"');
  });
});

test('a regrade says nothing about the result of an absent student with an override', async () => {
  remove('class/bob');
  write({ 'a.csv': 'id,handed in\nann,2026-10-01 11:00\n' });
  expect(await succeeds(GRADE, GRADE)).not.toContain('not in this grading');
  expect(points()).toEqual({ ann: 10, bob: 7 });
});

test("a platform's zip serves for grading, a correction and an export", async () => {
  const work = strToU8(cli.idleRaft());
  write({
    'grading.yaml': TERM.replace('parts: [A]', 'parts: [B]').replace('    overrides: appeals.csv\n', ''),
    'roster.csv': 'id,name,login\n1,Ann,ann\n2,Bob,bob\n',
    'fixed/raft.ts': cli.idleRaft('// Fixed'),
  });
  remove('appeals.csv');
  writeFileSync(join(term.cwd, 'lab3a.zip'), zipSync({ 'ann_1_5_raft.ts': work, 'bob_2_6_raft.ts': work }));
  const grade = GRADE.replace('class', 'lab3a.zip');
  expect(await succeeds(grade)).toContain('The submissions are unpacked in lab3a.zip.unpacked');
  await succeeds(`${GRADE.replace('class', 'fixed')} --student ann`, grade, EXPORT);
  expect(Object.keys(points() as object)).toEqual(['1', '2']);
  await stops(grade.replace('--assignment lab3a', '--assignment lab3b'), 'seems to hold the work for lab3a');
});

const TIMES = 'id,handed in,extra days\nann,2026-10-01 11:00,\nbob,2026-10-01 11:00,\n';

/** Each row has the advice, the files that cause the stop, and the files after following the advice. */
const IN_A_TERM: readonly (readonly [string, Files, Files])[] = [
  [
    'rename it to "extra days"',
    { 'a.csv': 'id,email,SlipDays\nbob,b@x.edu,2\n' },
    { 'a.csv': 'id,email,extra days\nbob,b@x.edu,2\n' },
  ],
  ['the column "lykkäys"', { 'a.csv': 'id,lykkäys\nbob,2\n' }, { 'a.csv': 'id,extra days\nbob,2\n' }],
  [
    "Remove the lines that don't apply",
    { 'a.csv': 'id,extra days,for\nann,1,\nbob,2,lab3b\n' },
    { 'a.csv': 'id,extra days,for\nann,1,\n' },
  ],
  [
    'name it in grading.yaml under "assignments: NAME: roster: file"',
    { 'Lab 3A extensions.csv': 'id,extra days\nann,2\n' },
    settings('a.csv', '[a.csv, Lab 3A extensions.csv]'),
  ],
  [
    'Keep only one. The other is in',
    { ...settings('a.csv', '[a.csv, c.csv]'), 'c.csv': 'id,extra days\nbob,2\n' },
    { 'c.csv': 'id,extra days\n' },
  ],
  [
    'is in two groups (red and blue). Keep only one.',
    { 'roster.csv': 'id,group\nann,red\nann,blue\nbob,\n' },
    { 'roster.csv': 'id,group\nann,red\nbob,\n' },
  ],
  [
    "Move it to a list under the assignment's own",
    { 'roster.csv': 'id,extra days\nann,2\nbob,\n' },
    { 'roster.csv': 'id,extra days\nann,\nbob,\n', 'a.csv': TIMES.replace('11:00,', '11:00,2') },
  ],
  [
    'Correct the line.',
    { ...NAMED, 'a.csv': 'id,name,extra days\nann,Bo Berg,2\n' },
    { 'a.csv': 'id,name,extra days\nbob,Bo Berg,2\n' },
  ],
  [
    "Add the student's id.",
    { ...NAMED, 'a.csv': 'id,name,extra days\n,Bo Berg,2\n' },
    { 'a.csv': 'id,name,extra days\nbob,Bo Berg,2\n' },
  ],
  [
    "If it's mistyped, correct it.",
    { 'a.csv': 'id,extra days\nbbo,2\n' },
    { 'a.csv': 'id,extra days\nbob,2\n' },
  ],
  [
    'Correct or remove the line.',
    { 'appeals.csv': `${OVERRIDES}bbo,total,7,x\n` },
    { 'appeals.csv': OVERRIDES },
  ],
  [
    'write "yes" in a column "bonus"',
    { 'appeals.csv': `${OVERRIDES}bob,total,11,x\n` },
    { 'appeals.csv': 'student,test,points,reason,bonus\nbob,total,11,x,yes\n' },
  ],
  [
    'begins with "id,handed in,extra days"',
    settings('a.csv', '[a.csv, c.csv]'),
    { 'c.csv': 'id,handed in,extra days' },
  ],
  [
    'Move the settings of "accept" into the assignments',
    { 'grading.yaml': `${TERM}accept: { draft: all }` },
    settings('points: 10', 'points: 10\n    accept: { draft: all }'),
  ],
];

test.each(IN_A_TERM)('in a term, the advice %j settles its stop', async (advice, mistake, remedy) => {
  write(mistake);
  await stops(`${GRADE} --dry-run`, advice);
  write(remedy);
  await succeeds(GRADE, EXPORT);
});

const DUE = 'due: 2026-10-01 12:00, zone: UTC';
const RAFT = 'tests: [raft/A/*]';

/** Each row has the advice, the settings that cause the stop, and the settings after following the advice. */
const WITHOUT_ASSIGNMENTS: readonly (readonly [string, string, string])[] = [
  [
    'Set "due" under "late". If late work costs nothing, also set "penaltyPerDay: 0"',
    'roster: { file: a.csv }',
    `roster: { file: a.csv }\nlate: { ${DUE}, penaltyPerDay: 0 }`,
  ],
  [
    "don't apply to it: lastDay. Repeat them",
    `late: { ${DUE}, lastDay: 3 }\nlabs: { raft: { late: { ${DUE}, penaltyPerHour: 1 } } }`,
    `late: { ${DUE}, lastDay: 3 }\nlabs: { raft: { late: { ${DUE}, penaltyPerHour: 1, lastDay: 3 } } }`,
  ],
  [
    "don't apply to it: penaltyPerHour. Repeat them",
    `late: { ${DUE}, penaltyPerHour: 1 }\nlabs: { raft: { late: { ${DUE} } } }`,
    `late: { ${DUE}, penaltyPerHour: 1 }\nlabs: { raft: { late: { ${DUE}, penaltyPerHour: 1 } } }`,
  ],
  [
    'Move it under "labs: raft"',
    `accept: { draft: all }\nlabs: { raft: { ${RAFT} }, kv: {} }`,
    `labs: { raft: { ${RAFT}, accept: { draft: all } }, kv: {} }`,
  ],
  ['unknown lab, "kvv"', `labs: { raft: { ${RAFT} }, kvv: {} }`, `labs: { raft: { ${RAFT} }, kv: {} }`],
  [
    'Correct their ids, or add a roster.',
    `late: { ${DUE} }\ntermLateDays: { days: 2, extra: { bbo: 1 } }`,
    `late: { ${DUE} }\ntermLateDays: { days: 2, extra: { bob: 1 } }`,
  ],
];

test.each(WITHOUT_ASSIGNMENTS)('the advice %j settles its stop', async (advice, mistake, remedy) => {
  for (const list of ['roster.csv', 'b.csv', 'appeals.csv']) remove(list);
  if (!mistake.includes('a.csv')) remove('a.csv');
  const grade = 'grade class --config grading.yaml --jobs 1 --lab raft --out out';
  write({ 'grading.yaml': `version: lockstep-grading/1\nseeds: 1\n${mistake}` });
  await stops(grade, advice);
  write({ 'grading.yaml': `version: lockstep-grading/1\nseeds: 1\n${remedy}` });
  await succeeds(grade);
});

test('a folder with every assignment is settled by grading the one in the message', async () => {
  const work = readFileSync(join(term.cwd, 'class/ann/raft.ts'), 'utf8');
  write({ 'all/lab3a/ann/raft.ts': work, 'all/lab3a/bob/raft.ts': work, 'all/lab3b/ann/raft.ts': work });
  await stops(GRADE.replace('class', 'all'), `Grade ${join('all', 'lab3a')}.`);
  await succeeds(GRADE.replace('class', 'all/lab3a'));
});
