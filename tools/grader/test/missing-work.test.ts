import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { readClassLists } from '../src/read/lists/class-lists.ts';
import { exportResults, gradingSchema } from '../src/index.ts';
import { parseResults } from '../src/migrations/results.ts';
import { groupHeld, howToSettle } from '../src/settle/held.ts';
import { hasOnlyNewAcceptances, listDigests } from '../src/terms.ts';
import {
  config,
  downloadEarly,
  grade,
  ofBo,
  onCanvas,
  overrides,
  remove,
  roster,
  set,
  times,
  toy,
  useNewClass,
} from './held-class.ts';
import { makeToyGrading, rowOf, TOY } from './helpers.ts';
import { inEnglish } from './in-english.ts';

useNewClass();

test('a download from before the deadline gives no 0, however late it is graded', async () => {
  const downloadAgain = downloadEarly('cruzcy_103_7_toy.ts');
  set({ accept: { missing: ['bo'] } });
  expect([ofBo(await grade()), ofBo(await grade())]).toEqual([['early-download'], ['early-download']]);
  downloadAgain();
  expect(ofBo(await grade())).toBe(0);
});

test('full points from an early download are settled', async () => {
  downloadEarly('bergbo_102_7_toy.ts');
  expect(ofBo(await grade())).toBe(15);
});

/** Copies the line that the list offers into the settings. */
async function confirm(): Promise<string | undefined> {
  const line = groupHeld((await grade()).results.submissions)[0]?.accept;
  set({ accept: gradingSchema.shape.accept.parse(parse(line ?? '{}')) });
  return line;
}

test.each(['', 'Enrolled', 'No submission', 'Missing'])(
  'a student with the status "%s" gets 0 only once the teacher copies the line',
  async (status) => {
    roster('id,status', 'ann,', `bo,${status}`, `cy,${status}`);
    expect(ofBo(await grade())).toEqual(['missing']);
    expect(await confirm()).toBe('missing: [bo, cy]');
    expect([ofBo(await grade()), ofBo(await grade())]).toEqual([0, 0]);
  },
);

test('the export leaves the cells empty, and gives their number and the line', async () => {
  roster('id', 'ann', 'bo', 'cy');
  const { content, notes } = exportResults('csv', { results: (await grade()).results, env: {} });
  expect(content).toContain('\nbo,,,bo,,15,');
  expect(inEnglish(notes)).toEqual([expect.stringMatching(/2 students have no work.*missing: \[bo, cy\]$/)]);
});

test("the line doesn't cover a student who joins later, and outlasts one who leaves", async () => {
  roster('id', 'ann', 'cy');
  await confirm();
  await grade();
  roster('id', 'ann', 'bo');
  expect([ofBo(await grade()), ofBo(await grade())]).toEqual([['missing'], ['missing']]);
});

test.each([true, false])(
  "the line doesn't cover work that arrives and vanishes (shown first: %s)",
  async (isShown) => {
    if (isShown) await grade();
    set({ accept: { missing: ['bo'] } });
    toy.handIn('class/bo');
    expect(ofBo(await grade())).toBe(15);
    remove('class/bo');
    expect([ofBo(await grade()), ofBo(await grade())]).toEqual([['missing'], ['missing']]);
    expect(await confirm()).toBeUndefined();
  },
);

test('a 0 is held again once the list shows a submission', async () => {
  await confirm();
  roster('id,status', 'ann,', 'bo,Submitted');
  expect(ofBo(await grade())).toEqual(['missing']);
});

test('a 0 by name for work that has vanished stays settled', async () => {
  toy.handIn('class/bo');
  await grade();
  remove('class/bo');
  await grade();
  set({ accept: { missing: ['bo'] } });
  expect([ofBo(await grade()), ofBo(await grade())]).toEqual([0, 0]);
});

test.each([
  ['partial-download', 'missing: [bo]'],
  ['maybe-handed-in', undefined],
  ['outdated-download', undefined],
])('a stored hold for %s opens as missing work, with the line %s', async (reason, accept) => {
  const { results } = await grade();
  const holds = [{ reason, text: 'Old words.', advice: 'Old advice.' }];
  const submissions = results.submissions.map((row) => (row.name === 'bo' ? { ...row, holds } : row));
  const [group] = groupHeld(parseResults({ ...results, submissions }).submissions);
  expect([group?.reason, group?.accept]).toEqual(['missing', accept]);
});

test('no `all` gives a 0 for missing work', async () => {
  expect(gradingSchema.shape.accept.safeParse({ missing: 'all' }).success).toBe(false);
  roster('id,status', 'ann,', 'bo,Excused');
  set({ accept: gradingSchema.shape.accept.parse({ excused: 'all', 'partial-download': 'all' }) });
  expect(ofBo(await grade())).toEqual(['missing']);
});

test.each([
  ['Toy (7)', 'EX', ['excused']],
  ['Toy [Total Pts: 15 Score] |7', 'In Progress', ['draft']],
  ['Quiz (8)', 'EX', ['missing']],
])('with the column %s, a student without work whose cell is %s gets %j', async (title, cell, outcome) => {
  roster(`id,name,${title}`, 'ann,Ann Ames,', `bo,Bo Berg,${cell}`);
  expect(ofBo(await grade())).toEqual(outcome);
});

test.each([
  ['2026-10-01 23:59:00', 'Oct 2 at 9:30am'],
  ['2025-12-31 23:59:00', 'Jan 1 at 9pm'],
])("work that is due at %s is a day late at SpeedGrader's %s", async (due, time) => {
  onCanvas('_LATE');
  set({ late: { ...config.late, due } });
  times(`bo,${time}`);
  expect(ofBo(await grade())).toBe(13.5);
});

test("a time under a submission's own name adds nobody to the class", () => {
  times('lab-bo,2026-10-01 10:00');
  const lists = readClassLists(
    gradingSchema.parse({ version: 'lockstep-grading/1', ...config }),
    toy.in('.'),
  );
  expect(lists.notes).toEqual([]);
});

test('a teacher who may have to override a total is told how', async () => {
  const steps = async () => howToSettle(groupHeld((await grade()).results.submissions), undefined).join();
  onCanvas('_LATE');
  expect(await steps()).not.toContain('student,test,points,reason');
  remove('class/bergbo_LATE_102_7_toy.ts');
  expect(await steps()).toContain('student,test,points,reason');
});

test("a list of times that doesn't exist yet stops the grading, and the message has its header", async () => {
  remove('times.csv');
  await expect(grade()).rejects.toThrow(/There is no file .*times\.csv\. .*"id,handed in,extra days"/);
});

test('an export can tell a new line under accept from a new override', async () => {
  const now = (): ReturnType<typeof makeToyGrading> => makeToyGrading([TOY], config, toy.folder);
  const bo = rowOf(await grade(), 'bo');
  const row = { ...bo, lists: listDigests(bo, await now()) };
  set({ accept: { missing: ['bo'] } });
  expect(hasOnlyNewAcceptances(row, await now())).toBe(true);
  overrides('bo,total,3,oral exam');
  expect(hasOnlyNewAcceptances(row, await now())).toBe(false);
});
