import { readGradingConfig } from '@lockstep/grader';
import { engine, adaptLabToDialect, otherLanguage, sum, testsOf } from '@lockstep/runs';
import {
  suiteKey,
  withCourseTerms,
  withPoints,
  type CourseTerms,
  type Dialect,
} from '@lockstep/test-harness/runner';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test, vi } from 'vitest';
import { courseHandout } from '../src/commands/course/handouts.ts';
import { termsOf } from '../src/commands/course/terms.ts';
import { unmarked } from '../src/commands/course/values.ts';
import { withUngradedTests } from '../src/commands/course/whole-lab.ts';
import { chooseAssignment, planWithoutClass, settingsOfCourse } from '../src/grading/assignments.ts';
import { labOfAssignment } from '../src/labs/assignments.ts';
import { chooseTests, findLab } from '../src/labs/choose.ts';
import { idleRaft, ROOT, writeFiles } from './run-cli.ts';
import { cwd, grade, labs, raft, rowsOf, run, TERM, useTerm } from './small-term.ts';

useTerm();

async function termsIn(text: string, lab = 'raft'): Promise<CourseTerms> {
  writeFiles(cwd, { 'grading.yaml': text });
  return (await termsOf(readGradingConfig(join(cwd, 'grading.yaml')), labs)).get(lab) as CourseTerms;
}

describe('the grader', () => {
  test("gives each assignment its own tests, lists, folder and column, and shares the term's hours", async () => {
    expect((await grade('lab3b')).err).toContain('depends on lab3a');
    expect((await grade('lab3a')).err).not.toContain('seems to list');
    await grade('LAB3B');
    expect(rowsOf('lab3a')).toMatchObject([
      { points: 10, late: { hours: 6, termDaysLeft: 4 } },
      { points: 7 },
    ]);
    expect(rowsOf('lab3b')).toMatchObject([
      { points: 10.8 },
      { points: 6, termLateDays: { left: { bob: 10 } } },
    ]);
    expect((await grade('lab3b --out results/lab3a')).err).toContain('is for the results of lab3a');
    const canvas = 'results export canvas --roster roster.csv --from results';
    expect(await run(`${canvas}/lab3a`)).toMatchObject({ out: expect.stringContaining('Bob,bob,S,7') });
    expect((await run(`${canvas}/lab3b`)).err).toMatch(/no column for lab3b.*download the gradebook again/);
    writeFiles(cwd, { 'grading.yaml': TERM.replace('Hours: { hours', 'Days: { days') });
    expect((await grade('lab3b')).err).toMatch(/lab3a has another .* Grade it again/);
  });

  test('exports nothing while the class has work that is newer than the grading', async () => {
    const exported = () => run('results export csv --from results/lab3a');
    await grade('lab3a');
    writeFiles(cwd, { 'class/ann/raft.ts': `${idleRaft()}\nexport const fixed = true;` });
    expect(await exported()).toMatchObject({
      status: 2,
      err: expect.stringMatching(/graded:\n +class.ann\n/),
    });
    await grade('lab3a --student bob');
    expect((await exported()).status).toBe(2);
    await grade('lab3a --student ann');
    expect((await exported()).status).toBe(0);
    writeFiles(cwd, { 'class/cy/raft.ts': idleRaft() });
    expect((await exported()).err).toMatch(/graded:\n +class.cy\n/);
  });

  test('says which results to export, and whose hours an appeal has changed', async () => {
    await grade('lab3a');
    await grade('lab3b');
    expect((await run('results export csv --from results')).err).toMatch(/--from: .*lab3a, .*lab3b/);
    writeFiles(cwd, { 'appeals.csv': 'student,test,points,reason\nbob,total,7,appeal\nann,total,10,ill\n' });
    expect((await grade('lab3a')).err).toMatch(/late hours in .*lab3b are out of date for Ann \(ann\)/);
  });

  test("doesn't read an extension's hours as days", async () => {
    writeFiles(cwd, {
      'grading.yaml': TERM.replace('a.csv', 'a.csv, columns: { extraDays: extra hours }'),
      'a.csv': 'id,extra hours\nann,24\n',
    });
    expect((await grade('lab3a')).err).toContain("line 2: an extension can't be in hours");
  });

  test.each([
    ['[A]', '[Z]', 'line 10: Raft has no part "Z"'],
    ['parts: [A]', 'tests: [raft/A/none]', 'line 10: Raft has no test'],
    ['points: 10', 'drop: [raft/B/count]', 'line 11: "raft/B/count" isn\'t a test of this assignment'],
    ['points: 10', 'search: { runs: 9 }', 'line 11: The search of raft needs a later part'],
    ['lab: raft', 'lab: rafd', 'line 9: There is no lab "rafd". Did you mean raft?'],
    ['due: 2026-10-01', 'date: 2026-10-01', 'line 12: at "assignments.lab3a": Unrecognized key'],
    ['due: 2026-10-15 12:00,', '', 'line 16: at "assignments.lab3c.due": this setting is missing'],
    ['2026-10-01 12:00', 'Friday', 'line 12: "Friday" isn\'t a valid due date'],
    ['Berlin', 'Bern', 'line 5: "Europe/Bern"'],
    ['maxPenalty', 'penaltyPerDay', 'line 5: Set either'],
    ['seeds: 1', 'termLateDays: { days: 1 }', 'line 6: Set either'],
    ['seeds: 1', 'overrides: appeals.csv', 'line 2: Move the settings of "overrides"'],
    ['lab3c', 'Lab3A', 'line 16: lab3a already has this name'],
    ['lab3c', '../c', "line 16: Students type an assignment's name"],
    ['roster.csv', 'a.csv', 'a.csv, line 2: this time or extension would apply to every assignment'],
  ])('writes nothing if %j becomes %j', async (right, wrong, message) => {
    writeFiles(cwd, { 'grading.yaml': TERM.replace(right, wrong) });
    expect(await grade('lab3a')).toMatchObject({ status: 2, err: expect.stringContaining(message) });
    expect(existsSync(join(cwd, 'results'))).toBe(false);
  });

  test.each([
    ['[C]', '[c]', 'lab3c', 'line 16: Raft has no part "c"'],
    ['[C]', '[A], search: { runs: 9 }', 'lab3c', 'line 16: The search of raft needs a later part'],
    ['lab3c', 'raft', 'raft', "line 16: Only a lab's single assignment"],
  ])('stops only the later week in which %j becomes %j', async (right, wrong, name, message) => {
    writeFiles(cwd, { 'grading.yaml': TERM.replace(right, wrong) });
    expect(await grade('lab3a')).toMatchObject({ status: 0, err: expect.stringContaining(message) });
    expect(await grade(name)).toMatchObject({ status: 2, err: expect.stringContaining(message) });
  });
});

describe('a student', () => {
  test("tests and submits an assignment by its name, and gets the grader's points", async () => {
    vi.spyOn(engine, 'discoverLabs').mockResolvedValue([withCourseTerms(raft, await termsIn(TERM))]);
    const options = '--impl work/raft --seeds 1 --jobs 1 --minutes 0';
    expect((await run(`test lab3b ${options}`)).out).toContain('12 of 20 points');
    expect(await run(`test lab3a ${options}`)).toMatchObject({
      status: 0,
      out: expect.stringContaining('10 of 10 points'),
    });
    expect((await run('submit lab3a')).out).toMatch(/lab3a-submission.zip.*test lab3a/s);
    expect((await run('test lab3c')).err).toContain('Did you mean lab3a or lab3b?');
  });

  test("reads a step, its help and the list of tests by an assignment's name", async () => {
    vi.spyOn(engine, 'discoverLabs').mockResolvedValue([withCourseTerms(raft, await termsIn(TERM))]);
    for (const command of ['labs', 'mistakes', 'solution']) {
      const ofLab = await run(`${command} raft --step 1`);
      expect(await run(`${command} lab3a --step 1`)).toEqual({ ...ofLab, status: 0 });
    }
    const { out } = await run('labs lab3a --tests');
    expect(out).toContain('raft/A/');
    expect(out).not.toContain('raft/B/');
    expect((await run('labs lab3a')).out.match(/Part \w/g)).toEqual(['Part 0', 'Part A']);
  });

  test("reads that a failed test isn't graded", async () => {
    const terms = { ...(await termsIn(TERM.replace('lab3b', '#'))), ungraded: ['raft/B/count'] };
    vi.spyOn(engine, 'discoverLabs').mockResolvedValue([withCourseTerms(raft, terms)]);
    const { out } = await run('test raft --part B --impl work/raft --seeds 1 --jobs 1 --minutes 0');
    expect(out).toContain("doesn't grade these failed tests: raft/B/count");
  });

  test("explores only what the assignment's parts, or the released ones, can pass", async () => {
    expect(withCourseTerms(raft, await termsIn(TERM))).toMatchObject({ scenarios: [], searched: [] });
    const course = [withCourseTerms(raft, await termsIn(TERM.replace(', released: false', '')))];
    const scenarios = labOfAssignment(course, 'lab3c')?.scenarios.map(({ id }) => id);
    expect(scenarios).toEqual(['raft/scenario/election', 'raft/scenario/agreement']);
    vi.spyOn(engine, 'discoverLabs').mockResolvedValue(course);
    for (const command of ['explore lab3b', 'explore lab3b --minutes 1'])
      expect((await run(command)).err).toMatch(/needs a later part.* test lab3b --minutes/s);
  });

  test("grades an assignment in a workflow, without the teacher's file", async () => {
    vi.spyOn(engine, 'discoverLabs').mockResolvedValue([withCourseTerms(raft, await termsIn(TERM))]);
    expect((await run('grade work/raft --seeds 1 --jobs 1 --assignment lab3a')).out).toContain('10 of 10');
    expect((await run('grade work/raft --jobs 1 --assignment lab3b')).out).toContain('12 of 20');
    expect((await run('grade work/raft --assignment lab3c')).err).toContain('no assignment "lab3c"');
    expect((await run('new lab3a')).err).toContain('Name its lab here: raft');
  });

  test("is graded with the course's partial credit, seeds and limits", async () => {
    const settings = TERM.replace('seeds: 1', 'seeds: 2\ncredit: share\nlimits: { lostRuns: 2 }');
    vi.spyOn(engine, 'discoverLabs').mockResolvedValue([withCourseTerms(raft, await termsIn(settings))]);
    const { out } = await run('grade work/raft --jobs 1 --assignment lab3a --json');
    expect(JSON.parse(out)).toMatchObject({ credit: 'share', seeds: 2, labs: [{ terms: { lostRuns: 2 } }] });
  });

  test("gets the points of Go's rsm on top of the other assignments', and no unreleased part", async () => {
    const example = readFileSync(join(ROOT, 'examples/term/grading.yaml'), 'utf8');
    const terms = await termsIn(example.replace('# lab4a', 'lab4a').replace(', released: false', ''), 'kv');
    const kv = findLab(labs, 'kv');
    const { parts } = adaptLabToDialect(
      withCourseTerms(kv, withUngradedTests(terms, kv, { labs: [], terms: new Map() })),
      await otherLanguage(),
      { id: 'go', edition: '2025' } as Dialect,
      () => false,
      (own) => withPoints(own, terms.otherSuites[suiteKey(own)] ?? {}),
    );
    const totals = parts.map(({ id, tests }) => [id, Math.round(sum(tests.map(({ points }) => points)))]);
    expect(Object.fromEntries(totals)).toEqual({ A: 100, R: 20, B: 60 });
    const { plans } = await planWithoutClass(settingsOfCourse([withCourseTerms(kv, terms)], 'lab4a'), [
      labOfAssignment([withCourseTerms(kv, terms)], 'lab4a') ?? kv,
    ]);
    expect(sum(plans.flatMap(({ lab }) => testsOf(lab)).map(({ points }) => points))).toBeCloseTo(20);
  });

  test('sees only the released assignments in the handout', async () => {
    const setting = { labs, references: [], lacks: [], terms: await termsIn(TERM), translate: String };
    const text = unmarked(courseHandout(readFileSync(join(raft.folder, 'README.md'), 'utf8'), raft, setting));
    expect(text.match(/^\| `lab3.*/gm)).toEqual([
      '| `lab3a` | A | 10 | 2026-10-01 12:00 (Europe/Berlin) |',
      '| `lab3b` | A, B | 20 | 2026-10-08 12:00 (Europe/Berlin) |',
    ]);
    expect(text).not.toContain('## Part C');
  });

  test("can still choose earlier weeks' tests, if each week has its own file", async () => {
    const terms = new Map<string, CourseTerms>();
    for (const tests of ['raft/B/count', 'raft/C/*', 'raft/B/backup']) {
      const week = await termsIn(`version: lockstep-grading/1\nlabs: { raft: { tests: [${tests}] } }`);
      terms.set('raft', withUngradedTests(week, raft, { labs: [], terms }));
    }
    const lab = withCourseTerms(raft, terms.get('raft') as CourseTerms);
    expect(lab.parts.map(({ id }) => id)).toEqual(['A', 'B', 'C']);
    expect(chooseTests(lab, { pattern: 'raft/B/count' })).toMatchObject([{ points: 0 }]);
    expect(chooseTests(lab, {})).toMatchObject([{ id: 'raft/B/backup' }]);
  });
});

test("the example's assignments are worth the same in both languages", async () => {
  const read = readGradingConfig(join(ROOT, 'examples/term/grading.yaml'));
  const [go, dialect] = [await otherLanguage(), { id: 'go', edition: '2026' } as Dialect];
  const totals: number[][] = [];
  for (const { name } of read.assignments ?? [])
    for (const { lab, choose } of (await planWithoutClass(chooseAssignment(read, name), labs)).plans) {
      const both = [lab, adaptLabToDialect(lab, go, dialect, () => false, choose)];
      totals.push(both.map((one) => Math.round(sum(testsOf(one).map(({ points }) => points)))));
    }
  expect(totals).toEqual([100, 100, 25, 25, 25, 25, 60, 40, 100].map((points) => [points, points]));
});
