import { expect, test, vi } from 'vitest';
import { readClassLists } from '../src/config/class-lists.ts';
import { gradingSchema } from '../src/index.ts';
import { groupHeld, howToSettle } from '../src/points/held.ts';
import {
  config,
  downloadEarly,
  grade,
  LATE,
  ofBo,
  onCanvas,
  remove,
  roster,
  set,
  times,
  toy,
  useNewClass,
} from './held-class.ts';

useNewClass();

test('a download from before the deadline gives no 0, however late it is graded', async () => {
  const downloadAgain = downloadEarly('cruzcy_103_7_toy.ts');
  expect([ofBo(await grade()), ofBo(await grade())]).toEqual([['early-download'], ['early-download']]);
  downloadAgain();
  expect(ofBo(await grade())).toBe(0);
});

test('full points from an early download are settled', async () => {
  downloadEarly('bergbo_102_7_toy.ts');
  expect(ofBo(await grade())).toBe(15);
});

test("missing work is held if `due` is last year's and no work has a time", async () => {
  set({ late: { ...LATE, due: '2025-10-21 23:59:00' } });
  expect([ofBo(await grade()), ofBo(await grade())]).toEqual([['odd-date'], ['odd-date']]);
  set({ accept: { 'odd-date': 'all' } });
  expect(ofBo(await grade())).toBe(0);
});

test('a 0 for missing work stays settled in a regrade a year later', async () => {
  set({ late: LATE });
  await grade();
  vi.setSystemTime('2027-10-20T12:00:00Z');
  expect(ofBo(await grade())).toBe(0);
});

test.each([
  ['Toy (7)', 'EX', ['excused']],
  ['Toy [Total Pts: 15 Score] |7', 'In Progress', ['draft']],
  ['Quiz (8)', 'EX', 0],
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
