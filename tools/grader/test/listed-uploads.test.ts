/* A list's time is a claim about the upload that the list saw. */
import { globSync } from 'node:fs';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { BO, LATE, MoodleClass, TWO_DAYS_LATE } from './moodle-class.ts';

let moodle: MoodleClass;
beforeEach(() => {
  vi.useFakeTimers({ toFake: ['Date'], now: Date.parse('2026-12-20T12:00:00Z') });
  moodle = new MoodleClass();
});
afterEach(() => void vi.useRealTimers());

const ZIP = { paths: ['class.zip'] };
const REOPENED = { status: 'Reopened', time: 'Tuesday, 15 December 2026, 9:00 AM' };
const EXTENDED = {
  remarks: '10 hours 1 min late - Extension granted until: Friday, 11 December 2026, 11:59 PM',
  time: TWO_DAYS_LATE.time,
};

test.each([{}, ZIP])('a new upload is held until the worksheet has its time (%o)', async (how) => {
  expect(await moodle.ofBo(how)).toBe(15);
  moodle.download('second');
  expect([await moodle.ofBo(how), await moodle.ofBo(how)]).toEqual([['marked-late'], ['marked-late']]);
  moodle.worksheet(TWO_DAYS_LATE);
  expect(await moodle.ofBo(how)).toBe(12);
});

test('a new worksheet is held until the download has its upload', async () => {
  await moodle.grade();
  moodle.worksheet(TWO_DAYS_LATE);
  expect(await moodle.ofBo()).toEqual(['outdated-download']);
  moodle.download('second');
  expect(await moodle.ofBo()).toBe(12);
});

test('a new upload is held after a grading that recorded no files', async () => {
  const { results } = await moodle.grade();
  const old = JSON.stringify(results, (key, value: unknown) => (key === 'listedUpload' ? undefined : value));
  moodle.write('out/results.json', old);
  moodle.download('second');
  expect([await moodle.ofBo(), await moodle.ofBo()]).toEqual([['marked-late'], ['marked-late']]);
});

test('a new upload is settled at the old time if no later time would cost more', async () => {
  moodle.config.late = { ...LATE, penaltyPerDay: 0 };
  await moodle.grade();
  moodle.download('second');
  expect(await moodle.ofBo()).toBe(15);
});

test("the teacher's edit in the unpacked download keeps the time", async () => {
  await moodle.grade(ZIP);
  const [file = ''] = globSync(`class.zip.unpacked/*/${BO}/toy.ts`, { cwd: moodle.folder });
  moodle.write(file, 'fixed');
  expect(await moodle.ofBo(ZIP)).toBe(15);
});

test("the teacher's edit in their own folder is accepted, but the next upload isn't", async () => {
  await moodle.grade();
  moodle.write(`class/${BO}/toy.ts`, 'fixed');
  expect(await moodle.ofBo()).toEqual(['marked-late']);
  moodle.config.accept = { 'marked-late': [12] };
  expect([await moodle.ofBo(), await moodle.ofBo()]).toEqual([15, 15]);
  moodle.download('second');
  expect(await moodle.ofBo()).toEqual(['marked-late']);
});

test.each([
  ['first', 15],
  ['second', ['marked-late']],
])('a correction is as late as the %s upload', async (code, outcome) => {
  await moodle.grade();
  moodle.download(code);
  await moodle.grade();
  moodle.write('mail/toy.ts', 'fixed');
  const corrected = await moodle.ofBo({ paths: ['mail/toy.ts'], students: ['12'] });
  expect([corrected, await moodle.ofBo()]).toEqual([outcome, outcome]);
});

test('a student who has left keeps the time and the extension of their upload', async () => {
  moodle.worksheet(EXTENDED);
  expect(await moodle.ofBo()).toBe(13.5);
  moodle.worksheet(undefined);
  expect([await moodle.ofBo(), await moodle.ofBo()]).toEqual([13.5, 13.5]);
  moodle.download('second');
  expect(await moodle.ofBo()).toEqual(['no-time']);
});

test.each(['bo@example.invalid', 'Bo Berg', 'Participant 12', '12'])(
  'the points for the style of "%s" stop no regrade after he has left',
  async (student) => {
    moodle.config = { ...moodle.config, labs: { toy: { manual: { style: 5 } } }, overrides: 'style.csv' };
    moodle.write('style.csv', 'student,test,points,reason\n');
    await moodle.grade();
    moodle.worksheet(undefined);
    await moodle.grade();
    moodle.write('style.csv', `student,test,points,reason\n${student},style,4,`);
    expect(await moodle.ofBo()).toBe(19);
    moodle.download(undefined);
    expect([await moodle.ofBo(), await moodle.ofBo()]).toEqual([undefined, undefined]);
  },
);

test('a reopened attempt keeps its grade while the folder has its upload', async () => {
  moodle.worksheet(TWO_DAYS_LATE);
  await moodle.grade();
  moodle.worksheet(REOPENED);
  expect(await moodle.ofBo()).toBe(12);
});

test.each([BO, '12'])('a reopened attempt has one hold, until its files are back in "%s"', async (folder) => {
  moodle.worksheet(TWO_DAYS_LATE);
  await moodle.grade();
  moodle.worksheet(REOPENED);
  moodle.download(undefined);
  expect([await moodle.ofBo(), await moodle.ofBo()]).toEqual([['missing'], ['missing']]);
  moodle.write(`class/${folder}/toy.ts`, 'first');
  expect(await moodle.ofBo()).toBe(12);
});

test.each([
  ['fails every test', 'starter', 7],
  ['is too late for any points', 'second', 1],
])('a second attempt that %s is held until the teacher decides', async (_, code, lastDay) => {
  moodle.config.late = { ...LATE, lastDay };
  await moodle.grade();
  moodle.download(code);
  moodle.worksheet(TWO_DAYS_LATE);
  expect([await moodle.ofBo(), await moodle.ofBo()]).toEqual([['broken-upload'], ['broken-upload']]);
  moodle.config.accept = { 'broken-upload': [12] };
  expect([await moodle.ofBo(), await moodle.ofBo()]).toEqual([0, 0]);
});

test.each([
  [
    'Canvas',
    { 'class/bergbo_LATE_12_8_toy.ts': 'second' },
    'list.json',
    '[{"user_id":12,"submitted_at":"2026-12-10T20:00:00Z","attachments":[{"id":7}],"user":{"name":"Bo Berg"}}]',
  ],
  [
    'Gradescope',
    {
      'class/submission_8/toy.ts': 'second',
      'class/submission_metadata.yml':
        "submission_8:\n  :submitters:\n  - :sid: '12'\n  :created_at: 2026-12-12 15:00:00.000000000 Z\n",
    },
    'list.csv',
    'SID,Name,Submission ID,Submission Time\n12,Bo Berg,7,2026-12-10 15:00:00 -0500',
  ],
])("%s's ids show an old list even in the first grading", async (_, files, list, text) => {
  for (const [path, content] of Object.entries(files)) moodle.write(`other/${path}`, content);
  moodle.config.roster = { file: moodle.write(list, text) };
  expect(await moodle.ofBo({ paths: ['other/class'] })).toContain('class-list');
});
