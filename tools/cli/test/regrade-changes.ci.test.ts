/* A graded class keeps its terms, overrides and extensions until the teacher confirms a change. */
import { cpSync, readFileSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { idleRaft } from './run-cli.ts';
import { cli, term } from './teacher/quick-courses.ts';

term.useTerm();

const WEEK_MS = 7 * 24 * 3600 * 1000;
const GRADE = 'grade class --config grading.yaml --jobs 1 --assignment lab3a';
const EXPORT = 'results export csv --from results/lab3a';

const at = (path: string) => join(term.cwd, path);
const write = (path: string, text: string) => cli.writeFiles(term.cwd, { [path]: text });
const edit = (path: string, from: string | RegExp, to: string) =>
  write(path, readFileSync(at(path), 'utf8').replace(from, to));
const points = () => term.rowsOf('lab3a')?.map((row) => row.points);

async function succeeds(line: string): Promise<string> {
  const { status, out, err } = await term.run(line);
  expect(status, err).toBe(0);
  return out;
}

/** Returns the message of a command that must stop without touching the results. */
async function stops(line: string): Promise<string> {
  const before = term.rowsOf('lab3a');
  const { status, err } = await term.run(line);
  expect(status, err).toBe(2);
  expect(term.rowsOf('lab3a')).toEqual(before);
  return err;
}

describe('a regrade', () => {
  test('shows each harsher term, and applies them only once they are confirmed', async () => {
    await succeeds(GRADE);
    edit('grading.yaml', '10-01 12:00', '09-28 12:00');
    edit('grading.yaml', 'maxPenalty: 50', 'maxPenalty: 60, graceMinutes: 5');
    const message = await stops(GRADE);
    expect(message).toMatch(
      /due: 2026-10-01 .* → 2026-09-28 .*\n {2}maxPenalty: 50 → 60\n[^]*--confirm-changes/,
    );
    expect(message).not.toContain('graceMinutes');
    await succeeds(`${GRADE} --confirm-changes`);
    expect(points()).toEqual([4, 7]);
    await succeeds(EXPORT);
  });

  test('takes easier terms, a longer extension and a new override without asking', async () => {
    await succeeds(GRADE);
    edit('grading.yaml', '10-01 12:00', '10-02 12:00\n    award: [raft/A/initial-election]');
    edit('grading.yaml', 'penaltyPerHour: 2', 'penaltyPerHour: 1');
    edit('a.csv', ',9', ',12');
    edit('appeals.csv', /$/, 'ann,total,9,complaint upheld\n');
    await succeeds(GRADE);
    expect(points()).toEqual([9, 7]);
  });

  test("doesn't give a group's work to the students who are in it today", async () => {
    const list = (...groups: string[]) =>
      write(
        'groups.csv',
        ['id,group', ...['ann', 'bob', 'cy'].map((id, i) => `${id},${groups[i]}`)].join('\n'),
      );
    write('roster.csv', 'id,name\nann,Ann\nbob,Bob\ncy,Cy\n');
    write('appeals.csv', 'student,test,points,reason\n');
    edit('grading.yaml', 'file: roster.csv', 'file: roster.csv, groups: groups.csv');
    renameSync(at('class/ann'), at('class/red'));
    rmSync(at('class/bob'), { recursive: true });
    list('red', 'red', 'blue');
    await succeeds(GRADE);
    list('red', 'blue', 'blue');
    expect(await stops(GRADE)).toContain('one group → several');
    list('red', 'red', 'red');
    expect(await stops(GRADE)).toContain('without Cy (cy) → with them');
    await succeeds(`${GRADE} --confirm-changes`);
    await succeeds(GRADE);
  });

  test("doesn't lose an override or an extension that the lists lack", async () => {
    await succeeds(GRADE);
    edit('appeals.csv', 'total,7', 'total,8');
    expect(await stops(GRADE)).toContain('the override of total for Bob (bob): 7 → 8');
    rmSync(at('appeals.csv'));
    edit('grading.yaml', /.*overrides:.*\n/, '');
    edit('a.csv', ',9', ',');
    const lost = /total for Bob \(bob\): 7 → none\n {2}the extension of Bob \(bob\): on time → 47 hours late/;
    expect(await stops(EXPORT)).toMatch(lost);
    expect(await stops(GRADE)).toMatch(lost);
    await succeeds(`${GRADE} --confirm-changes`);
    expect(points()).toEqual([10, 5]);
  });

  test("doesn't give 0 to a student whose running extension the lists lack", async () => {
    rmSync(at('class/bob'), { recursive: true });
    write('appeals.csv', 'student,test,points,reason\n');
    edit('a.csv', /bob.*/, `bob,,${new Date(Date.now() + WEEK_MS).toISOString().slice(0, 10)}`);
    await succeeds(GRADE);
    edit('a.csv', /bob.*/, '');
    expect(await stops(GRADE)).toContain('the extension of Bob (bob): not due yet → overdue');
  });

  test('takes an update of the course as confirmation, but not an old copy of the lock file', async () => {
    await succeeds('course labs --config grading.yaml');
    await succeeds(GRADE);
    for (const file of ['grading.yaml', 'grading.lock.json']) cpSync(at(file), at(`old/${file}`));
    edit('grading.yaml', 'maxPenalty: 50', 'maxPenalty: 60');
    edit('grading.yaml', '10-01 12:00', '10-02 12:00');
    await succeeds('course labs --config grading.yaml --update');
    await succeeds(GRADE);
    cpSync(at('old'), at('.'), { recursive: true });
    expect(await stops(GRADE)).toMatch(/then → now\):\n {2}due: 2026-10-02/);
  });

  test("takes one student's new upload, but stops at another week's work", async () => {
    await succeeds(GRADE);
    write('class/ann/raft.ts', `${idleRaft()}\nexport const week = 1;`);
    await succeeds(GRADE);
    for (const name of ['ann', 'bob'])
      write(`class/${name}/raft.ts`, `${idleRaft()}\nexport const week = 2;`);
    expect(await stops(GRADE)).toContain('The code of 2 of 2 submissions has changed');
    await succeeds(`${GRADE} --confirm-changes`);
  });

  test("lists a group's members under their own names when they join it", async () => {
    write('appeals.csv', 'student,test,points,reason\n');
    write('a.csv', 'id,handed in\nann,2026-10-01 11:00\n');
    rmSync(at('class/bob'), { recursive: true });
    await succeeds(GRADE);
    renameSync(at('class/ann'), at('class/red'));
    write('groups.csv', 'id,group\nann,red\nbob,red\n');
    edit('grading.yaml', 'roster.csv', 'roster.csv, groups: groups.csv');
    const out = await succeeds(GRADE);
    expect(out).toMatch(/^Bob \(bob\) +held → 10 +raft is now graded \(before: missing\)$/m);
    expect(out).not.toContain('no longer in the class');
  });
});

test('an extension that another typed list replaces stops the grader', async () => {
  write('more.csv', 'id,extra days\nbob,1\n');
  edit('grading.yaml', 'file: a.csv', 'file: [a.csv, more.csv]');
  expect(await stops(GRADE)).toContain('bob has two extensions (9, then 1). Keep only one.');
  edit('a.csv', ',9', ',');
  await succeeds(GRADE);
});

describe('an export', () => {
  test("doesn't name a namesake whose lines are unchanged", async () => {
    write('roster.csv', 'id,name\nann,Alex Smith\nbob,Alex Smith\n');
    await succeeds(GRADE);
    edit('a.csv', '17:30', '18:30');
    expect(await stops(EXPORT)).toContain('groups of Alex Smith (ann)\n');
  });

  test('takes the one digest that 1.9.0 stored for two namesakes', async () => {
    write('roster.csv', 'id,name\nann,Alex Smith\nbob,Alex Smith\n');
    await succeeds(GRADE);
    edit('results/lab3a/results.json', /(?<="roster": ")\w+/g, '5f9e1a0c5de2269a');
    edit('results/lab3a/results.json', /(?<="lockstepVersion": ")[^"]+/, '1.9.0');
    await succeeds(EXPORT);
    edit('a.csv', '17:30', '18:30');
    await stops(EXPORT);
  });

  test('checks the results against settings that were renamed', async () => {
    await succeeds(GRADE);
    renameSync(at('grading.yaml'), at('term.yaml'));
    await succeeds(EXPORT);
    edit('appeals.csv', /$/, 'ann,total,9,complaint upheld\n');
    expect(await stops(EXPORT)).toContain('the overrides of Ann');
  });

  test("refuses a trial that lacks the assignment's corrections", async () => {
    await succeeds(GRADE);
    write('fixed/raft.ts', `${idleRaft()}\nexport const isFixed = true;`);
    await succeeds(`${GRADE.replace('class', 'fixed')} --student ann`);
    await succeeds(`${GRADE} --out trial`);
    expect(await stops('results export csv --from trial')).toContain('trial lacks the corrections of ann.');
    await succeeds(EXPORT);
  });
});
