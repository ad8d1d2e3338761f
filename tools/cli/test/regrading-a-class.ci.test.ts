/* A class can be graded again after students have left, and from the platform's zip. */
import { strToU8, zipSync } from 'fflate';
import { rmSync, writeFileSync } from 'node:fs';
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
