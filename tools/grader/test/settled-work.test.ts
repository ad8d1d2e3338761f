/* A regrade knows a student's last settled work, whatever has happened since. */
import { globSync } from 'node:fs';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { parseResults } from '../src/migrations/results.ts';
import { groupHeld } from '../src/settle/held.ts';
import { BO, MoodleClass, TWO_DAYS_LATE } from './moodle-class.ts';

let moodle: MoodleClass;
beforeEach(() => {
  vi.useFakeTimers({ toFake: ['Date'], now: Date.parse('2026-12-20T12:00:00Z') });
  moodle = new MoodleClass();
});
afterEach(() => void vi.useRealTimers());

const ZIP = { paths: ['class.zip'] };
const REOPENED = { status: 'Reopened', time: 'Friday, 11 December 2026, 9:00 AM' };

const reopen = (): void => (moodle.worksheet(REOPENED), moodle.download(undefined));
const leave = (): void => (moodle.worksheet(undefined), moodle.download(undefined));
const uploadLate = (code: string): void => (moodle.worksheet(TWO_DAYS_LATE), moodle.download(code));

const IN_BETWEEN = {
  'a worksheet without its download': () => moodle.worksheet(TWO_DAYS_LATE),
  'a download without its worksheet': () => moodle.download('second'),
  'a download that lacks him': () => moodle.download(undefined),
  'a reopened attempt': reopen,
  'leaving the class': leave,
};

async function offeredLines(): Promise<string[]> {
  const { results } = await moodle.grade();
  return groupHeld(results.submissions).flatMap(({ accept }) => accept ?? []);
}

test.each(Object.entries(IN_BETWEEN))('an upload that earns nothing is held after %s', async (_, happen) => {
  await moodle.grade();
  happen();
  await moodle.grade();
  const once = moodle.read('out/results.json');
  await moodle.grade();
  expect(moodle.read('out/results.json')).toBe(once);
  uploadLate('starter');
  expect([await moodle.ofBo(), await moodle.ofBo()]).toEqual([['broken-upload'], ['broken-upload']]);
});

describe('punctual code that is put back over a late upload', () => {
  beforeEach(async () => {
    await moodle.grade(ZIP);
    uploadLate('starter');
    await moodle.grade(ZIP);
    for (const file of globSync(`class.zip.unpacked/*/${BO}/toy.ts`, { cwd: moodle.folder }))
      moodle.write(file, 'first');
  });

  test('is held until it has its own time, which the hold names', async () => {
    const [doubt] = (await moodle.rowOfBo(ZIP))?.holds ?? [];
    expect(doubt?.text).toContain('first handed in at 2026-12-10 15:00');
    expect(await moodle.ofBo(ZIP)).toEqual(['marked-late']);
    moodle.type('2026-12-10 15:00');
    expect([await moodle.ofBo(ZIP), await moodle.ofBo(ZIP)]).toEqual([15, 15]);
  });

  test('is late if the teacher accepts that', async () => {
    await moodle.grade(ZIP);
    moodle.config.accept = { 'marked-late': [12] };
    expect([await moodle.ofBo(ZIP), await moodle.ofBo(ZIP)]).toEqual([12, 12]);
  });
});

test.each([
  ['leaves', [leave], 12],
  ['has his attempt reopened, and leaves', [reopen, leave], ['term-days']],
])("a student who %s doesn't get the term's days again on his return", async (_, events, outcome) => {
  moodle.config.termLateDays = { days: 2, results: ['out', 'next'] };
  uploadLate('first');
  expect(await moodle.ofBo()).toBe(15);
  for (const happen of [...events, leave]) {
    happen();
    await moodle.grade();
  }
  uploadLate('second');
  expect(await moodle.ofBo({ out: 'next' })).toEqual(outcome);
});

test("a reopened attempt keeps the term's days that it spent", async () => {
  moodle.config.termLateDays = { days: 3, results: ['out', 'next'] };
  uploadLate('first');
  await moodle.grade();
  reopen();
  await moodle.grade();
  moodle.worksheet({});
  moodle.download('second');
  const row = await moodle.rowOfBo({ out: 'next' });
  expect(Object.values(row?.termLateDays?.left ?? {})).toEqual([1]);
});

test('no line offers the points for style to a student whose attempt was reopened', async () => {
  moodle.config = { ...moodle.config, labs: { toy: { manual: { style: 5 } } }, overrides: 'style.csv' };
  moodle.write('style.csv', 'student,test,points,reason\nAnn Ames,style,5\nBo Berg,style,5\nCy Cruz,style,5');
  expect(await moodle.ofBo()).toBe(20);
  reopen();
  moodle.write(
    'sheet.csv',
    `${moodle.read('sheet.csv')}\n"Participant 14",Di Dorn,di@example.invalid,No submission,,100.00,Yes,-,-,`,
  );
  expect(await offeredLines()).toEqual(['missing: ["Participant 14"]']);
});

test('no line offers a 0 to a student who returns without his work', async () => {
  await moodle.grade();
  leave();
  await moodle.grade();
  moodle.worksheet({ status: 'No submission', time: '-' });
  expect([await offeredLines(), await moodle.ofBo()]).toEqual([[], ['missing']]);
});

test('work that 2.0.0 held because it had vanished still counts as graded once', async () => {
  moodle.download(undefined);
  moodle.worksheet({ status: 'No submission', time: '-' });
  const { results } = await moodle.grade();
  const holds = [{ reason: 'outdated-download', text: 'Old words.', advice: 'Old advice.' }];
  const submissions = results.submissions.map((row) => (row.isAbsent ? { ...row, holds } : row));
  moodle.write('out/results.json', JSON.stringify(parseResults({ ...results, submissions })));
  expect(await offeredLines()).toEqual([]);
});

test('work that an old worksheet lacks first asks for a new worksheet', async () => {
  moodle.worksheet({ status: 'No submission', time: '-' });
  const { holds = [] } = (await moodle.rowOfBo()) ?? {};
  expect(holds.map(({ advice }) => advice)).toEqual([
    expect.stringMatching(/^Download the class list again/),
    expect.stringMatching(/^Download the platform's list again/),
  ]);
  moodle.worksheet(TWO_DAYS_LATE);
  expect(await moodle.ofBo()).toBe(12);
});

test("an override for a login that the worksheet lacks shows the class's names", async () => {
  moodle.config.overrides = moodle.write('overrides.csv', 'student,test,points,reason\nbberg,total,5,appeal');
  await expect(moodle.grade()).rejects.toThrow(/identify a student: .*"ann@example\.invalid"/);
});
