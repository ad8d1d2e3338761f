import { beforeEach, expect, test } from 'vitest';
import { lostExceptions } from '../src/settle/changes/lost-exceptions.ts';
import { listDigests } from '../src/reconcile/list-digests.ts';
import { readClassLists, type ClassLists } from '../src/read/lists/class-lists.ts';
import { NO_CONFIG, type Grading } from '../src/index.ts';
import { deadlineOf, latePolicy, type LatePolicy } from '../src/time/late.ts';
import { config, grade, LATE, ofBo, PUNCTUAL, roster, set, times, toy, useNewClass } from './held-class.ts';
import { makeToyGrading, rowOf, TOY } from './helpers.ts';
import { inEnglish } from './in-english.ts';

useNewClass();

const FILES = ['roster.csv', 'sections.csv', 'standing.csv', 'times.csv'];
const sections = (...lines: string[]): void =>
  void toy.write('sections.csv', ['section,extra days', ...lines].join('\n'));
const standing = (...lines: string[]): void =>
  void toy.write('standing.csv', ['id,standing days', ...lines].join('\n'));
const inSections = (ofBo: string): void =>
  roster('id,name,Section', 'ann,Ann Ames,Mon', `bo,Bo Berg,"${ofBo}"`);
const plan = (): Promise<Grading> => makeToyGrading([TOY], config, toy.folder);

/** @param shared how many of the files the term names. */
function read(file = FILES, shared?: number): ClassLists {
  return readClassLists({ ...NO_CONFIG.config, roster: { file } }, toy.folder, shared);
}

/** The day in October on which these students' common work is due. */
function dayOf(ids: readonly string[], { roster: all } = read()): number {
  const entries = all.filter(({ keys }) => ids.some((id) => keys.has(id)));
  return new Date(deadlineOf(entries, latePolicy(LATE) as LatePolicy)).getUTCDate();
}

beforeEach(() => {
  inSections('Wed');
  sections();
  standing();
  set({ late: LATE, roster: { file: FILES } });
});

test.each([
  ['2', '', '', 3],
  ['2026-10-04', '', '', 4],
  ['', '3', '', 4],
  ['2', '3', '1', 7],
  ['2026-10-04', '3', '', 7],
  ['2', '3', '2026-10-09', 9],
  ['2', '3', '2026-10-02', 6],
])('section "%s", standing "%s" and extension "%s" move October 1 to %i', (section, days, own, day) => {
  sections(`Wed,${section}`);
  standing(`bo,${days}`);
  times(`bo,,${own}`);
  expect([dayOf(['ann']), dayOf(['bo'])]).toEqual([1, day]);
});

test.each([
  ['Mon and Wed', 3],
  ['Lecture, Mon, and Wed', 3],
  ['Mon und WED', 3],
  ['Wed and Lab 01', 5],
  ['Lab 10', 1],
  ['Wed evening', 1],
  ['Mon and Systems, Theory and Practice', 6],
])('a student in "%s" has until October %i', (cell, day) => {
  inSections(cell);
  sections('Wed,2', 'Lab 1,4', '"Systems, Theory and Practice",5');
  expect(dayOf(['bo'])).toBe(day);
});

test('a student with a line for each section gets the latest date, and so does their group', () => {
  roster('id,section', 'ann,Mon', 'bo,Wed', 'bo,Tue');
  sections('Tue,2026-10-04', 'Wed,4');
  expect([dayOf(['bo']), dayOf(['ann', 'bo'])]).toEqual([5, 5]);
});

test("an assignment's line for a section replaces the term's", () => {
  sections('Mon,1', 'Wed,2');
  toy.write('own.csv', 'Section,Due date\nWed,2026-10-08');
  const lists = read([...FILES, 'own.csv'], 3);
  expect([dayOf(['ann'], lists), dayOf(['bo'], lists)]).toEqual([2, 8]);
});

test("an old list of groups doesn't put a student back into their former section", async () => {
  sections('Wed,2');
  toy.write('groups.csv', 'id,sections,group_name\nbo,Mon,team');
  set({ roster: { file: FILES, groups: 'groups.csv' } });
  expect((await plan()).doubts).toEqual([]);
});

test.each([
  ['Thu,2', /line 2: nobody is in the section "Thu".* Mon \| Wed$/],
  ['Wed,2026-09-30', /line 2: the section "Wed" is due before the class/],
])('the line "%s" stops the grader', async (line, message) => {
  sections(line);
  expect(inEnglish((await plan()).doubts)).toEqual([expect.stringMatching(message)]);
});

test('unclear lines and lists in the wrong place are refused', () => {
  sections('Wed,10/11/2026');
  expect(read).toThrow("isn't a clear date");
  sections('Wed,1', 'wed,2');
  expect(read).toThrow('has two due dates');
  sections('Wed,2026-10-04');
  expect(() => read(FILES, 3)).toThrow('would apply to every assignment');
  sections();
  standing('bo,2026-10-04');
  expect(read).toThrow("isn't a number of extra days");
  standing('bo,2');
  expect(() => read(FILES, 1)).toThrow('would apply to only one assignment');
  expect(dayOf(['bo'], read(FILES, 3))).toBe(3);
  toy.write('times.csv', 'id,section,extra days\n,Wed,2');
  expect(read).toThrow('there is no id');
});

test('a standing extension for a mistyped id stops the grader', async () => {
  standing('boo,2');
  await expect(grade()).rejects.toThrow('"boo" isn\'t in the class list');
});

test("an assignment's worksheet is the class list, although the term names its standing extensions first", () => {
  toy.write('standing.csv', 'email,standing days\nbo@x.edu,2');
  toy.write(
    'worksheet.csv',
    'Identifier,Full name,Email address,Status\nParticipant 1,Ann Ames,ann@x.edu,\nParticipant 2,Bo Berg,bo@x.edu,',
  );
  const lists = read(['standing.csv', 'worksheet.csv'], 1);
  expect([lists.notes, lists.roster.length, dayOf(['bo@x.edu'], lists)]).toEqual([[], 2, 3]);
});

test.each([
  ['line for the section', () => sections()],
  ['place in the section', () => roster('id,name,Section', 'ann,Ann Ames,Mon', 'bo,Bo Berg,', 'cy,Cy,Wed')],
  ['standing extension', () => standing()],
])('regrades and exports notice that a student has lost their %s', async (_, change) => {
  toy.handIn('class/bo');
  sections('Wed,2');
  standing('bo,1');
  times(`ann,${PUNCTUAL}`, 'bo,2026-10-04 20:00');
  const graded = await grade();
  expect(ofBo(graded)).toBe(15);
  const before = await plan();
  const rows = graded.results.submissions.map((row) => ({ ...row, lists: listDigests(row, before) }));
  change();
  const now = await plan();
  expect(listDigests(rowOf(graded, 'ann'), now)).toEqual(listDigests(rowOf(graded, 'ann'), before));
  expect(inEnglish(lostExceptions(rows, now, now.nowMs))).toEqual([
    expect.stringMatching(/Bo Berg.*on time → \d days? late/),
  ]);
});

test('a student whose id equals their name is one student in two lists', () => {
  roster('id,name', 'bob,Bob');
  toy.write('times.csv', 'id,name,extra days\nbob,Bob,2');
  expect(read().roster).toMatchObject([{ id: 'bob', extraDays: 2 }]);
});
