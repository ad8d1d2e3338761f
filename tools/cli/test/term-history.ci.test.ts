import { readResults } from '@lockstep/grader';
import { renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, beforeEach, describe, expect, test, vi } from 'vitest';
import { renderStudentPage } from '../../grader/src/publish/export/student-pages.tsx';
import { idleRaft, writeFiles } from './run-cli.ts';
import { cwd, grade, rowsOf, run, TERM, useTerm } from './small-term.ts';

useTerm();

// Many months after the due date, missing work would be held.
beforeAll(() => void vi.useFakeTimers({ toFake: ['Date'], now: Date.parse('2026-12-01T12:00:00Z') }));
afterAll(() => void vi.useRealTimers());

async function expectRefusal(name: string, message: string): Promise<void> {
  expect(await grade(name)).toMatchObject({ status: 2, err: expect.stringContaining(message) });
}

describe('a line for another assignment', () => {
  const shared = TERM.replace('b.csv', './a.csv');

  test.each([
    ['part', 'B'],
    ['Assignment Name', 'Log replication'],
    ['HW #', '2'],
    ['作业', '日志'],
    ['', 'B'],
  ])('may hide in the column %j of a list, until the teacher rules that out', async (header, value) => {
    writeFiles(cwd, { 'a.csv': `id,${header},extra days,room\nann,${value},2,7\n` });
    const { status, err } = await grade('lab3a');
    expect(status).toBe(2);
    expect(err).toContain(`a.csv: the grader doesn't read the column "${header || 'no. 2'}"`);
    writeFiles(cwd, { 'grading.yaml': `${TERM}${/ignoreColumns.*/.exec(err)?.[0]}` });
    expect((await grade('lab3a')).status).toBe(0);
  });

  test('stops a class that is already graded too', async () => {
    await grade('lab3a');
    writeFiles(cwd, { 'grading.yaml': shared });
    await expectRefusal('lab3a', 'a.csv: every line would count for each of these assignments: lab3a, lab3b');
  });

  test("isn't confused with a section, a remark or a platform's title", async () => {
    writeFiles(cwd, {
      'roster.csv': 'id,lab\nann,3B\nbob,3C\n',
      'a.csv':
        'id,assignment_name,student_repository_name,extension,note\nann,Votes,ann,1,also asked for lab3b\n',
    });
    expect((await grade('lab3a')).status).toBe(0);
  });
});

describe("a term's history", () => {
  const move = (from: string, to: string) => renameSync(join(cwd, from), join(cwd, to));
  const correct = (path: string, id: string) =>
    run(`grade ${path} --config grading.yaml --jobs 1 --assignment lab3a --student ${id}`);
  beforeEach(async () => {
    writeFiles(cwd, { 'fixed/raft.ts': `${idleRaft()}\nexport const isFixed = true;` });
    await grade('lab3a');
  });

  test('survives a renamed assignment, and is dropped only on purpose', async () => {
    writeFiles(cwd, { 'grading.yaml': TERM.replace('lab3a:', 'votes:') });
    await expectRefusal('lab3b', 'add "results: results/lab3a"');
    writeFiles(cwd, { 'grading.yaml': TERM.replace('lab3a:', 'votes:\n    results: results/lab3a') });
    await grade('lab3b');
    expect(rowsOf('lab3b')?.[0]?.points).toBe(10.8);
    writeFiles(cwd, { 'grading.yaml': TERM.replace(/lab3a:.*(?=lab3b)/s, '') });
    for (const list of ['a.csv', 'appeals.csv']) rmSync(join(cwd, list));
    await expectRefusal('lab3b', 'move it out of results');
    move('results/lab3a', 'dropped');
    await grade('lab3b');
    expect(rowsOf('lab3b')?.[0]?.points).toBe(12);
    move('dropped', 'results/lab3a');
    await expectRefusal('lab3b', 'no assignment uses that folder');
  });

  test("may lie beside another class's, but an old copy of the settings hides no renaming", async () => {
    const renamed = TERM.replaceAll('lab3', 'grad3');
    writeFiles(cwd, { 'grading.yaml': renamed, 'other.yaml': TERM, 'unrelated.yml': 'a: [' });
    writeFiles(cwd, { 'last-year.yaml': TERM.replaceAll('2026', '2025') });
    await expectRefusal('grad3a', 'add "results: results/lab3a"');
    writeFiles(cwd, { 'other.yaml': TERM.replace(/roster.csv|appeals.csv/g, 'undergraduate-$&') });
    expect((await grade('grad3a')).status).toBe(0);
  });

  test("keeps the hours of a student whose id changes, but doesn't mind one who leaves", async () => {
    move('class/ann', 'class/s17');
    writeFiles(cwd, {
      'roster.csv': 'id,name\ns17,Ann\nbob,Bob\n',
      'b.csv': 'id,handed in\ns17,2026-10-08 21:00\n',
    });
    await expectRefusal('lab3b', 'ann used late days or hours in results/lab3a');
    writeFiles(cwd, { 'roster.csv': 'id,name,login\nann,Ann,s17\nbob,Bob,\n' });
    await grade('lab3b');
    expect(rowsOf('lab3b')?.map(({ points }) => points)).toContain(10.8);
    writeFiles(cwd, { 'roster.csv': 'id,name\ns17,Cleo\nbob,Bob\n' });
    expect((await grade('lab3b')).status).toBe(0);
  });

  test("doesn't take a new student for one who left, unless a correction would be lost", async () => {
    await correct('fixed', 'ann');
    move('class/ann', 'class/dee');
    writeFiles(cwd, { 'roster.csv': 'id\ndee\nbob\n', 'b.csv': 'id,handed in\n' });
    expect((await grade('lab3b')).status).toBe(0);
    writeFiles(cwd, { 'a.csv': 'id,handed in\n' });
    await expectRefusal('lab3a', 'The correction in results/lab3a/replacements/ann');
  });

  test('keeps the correction of a renamed submission', async () => {
    expect((await correct('fixed', 'bob')).err).not.toContain('another week');
    const hash = rowsOf('lab3a')?.[1]?.labs[0]?.hash;
    move('class/bob', 'class/s18');
    writeFiles(cwd, { 'roster.csv': 'id,name,login\nann,Ann,\ns18,Bob,bob\n' });
    await expectRefusal('lab3a', 'The correction in results/lab3a/replacements/bob');
    move('results/lab3a/replacements/bob', 'kept');
    await grade('lab3a');
    await correct('kept', 's18');
    expect(rowsOf('lab3a')).toMatchObject([{ name: 'ann' }, { name: 's18', labs: [{ hash }] }]);
  });

  test("doesn't pass on the hours of an old due date", async () => {
    await grade('lab3b');
    writeFiles(cwd, { 'grading.yaml': TERM.replace('10-01', '10-02') });
    await expectRefusal('lab3b', 'lab3a has another due date');
    expect((await run('results export csv --from results/lab3b')).err).toMatch(
      /since results.lab3a was graded.*\n {2}due: 2026-10-01 .* → 2026-10-02/,
    );
    await grade('lab3a');
    await grade('lab3b');
    expect(rowsOf('lab3b')?.[0]?.points).toBe(12);
  });

  test("goes only into its own Moodle worksheet, and shows times in the course's zone", async () => {
    const fill = (name: string, more = '') => {
      writeFiles(cwd, { [name]: 'Identifier,Full name,Grade,Maximum grade\nParticipant 1,Ann,,10\n' });
      return run(`results export moodle --from results/lab3a --roster ${name}${more}`);
    };
    expect((await fill('Grades-DS-Lab_3B-7.csv')).err).toContain('an assignment other than lab3a');
    expect((await fill('Grades-DS-Lab_3B-7.csv', ' --column Grade')).out).toContain('Ann,10');
    expect((await fill('Grades-DS-Lab_3A-6.csv')).err).not.toContain('worksheet of');
    expect(await fill('sheet.csv')).toMatchObject({
      status: 2,
      err: expect.stringContaining('Nothing shows'),
    });
    const results = readResults(join(cwd, 'results/lab3a/results.json'));
    const out = results?.submissions.map((row) => renderStudentPage(results, row)).join();
    expect(out).toContain('Handed in at 2026-10-01 17:30:00 Europe/Berlin');
    expect(out).toContain('lab3a was due at 2026-10-01 12:00:00 Europe/Berlin');
  });
});
