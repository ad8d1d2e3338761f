import * as fc from 'fast-check';
import { beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import { readRoster } from '../src/read/lists/roster.ts';
import type { GradingConfig } from '../src/index.ts';
import { fromLocal, toLocal } from '../src/time/zones.ts';
import { rowOf, ToyClass } from './helpers.ts';
import { inEnglish } from './in-english.ts';

type Late = NonNullable<GradingConfig['late']>;
const LATE: Late = { due: '2026-10-01T23:59:00+02:00' };

let toy: ToyClass;
beforeEach(() => {
  toy = new ToyClass('ann');
});

async function lateDays(roster: string, config: Partial<GradingConfig> = { late: LATE }): Promise<number> {
  toy.write('roster.csv', roster);
  const graded = await toy.grade({ config: { roster: { file: 'roster.csv' }, ...config } });
  return rowOf(graded, 'ann').late?.days ?? 0;
}

test.each(['BST', 'IST', 'CST', '+25:00'])(
  'the zone %s is refused, and not taken for another one',
  async (zone) => {
    const late = { due: '2026-10-01 23:59', zone };
    await expect(lateDays('id\nann\n', { late })).rejects.toThrow(`"${zone}" isn't a known time zone`);
  },
);

test("a Node without Temporal says so, and doesn't blame the due date", async () => {
  vi.stubGlobal('Temporal', undefined);
  onTestFinished(() => void vi.unstubAllGlobals());
  await expect(lateDays('id\nann\n')).rejects.toThrow('This Node was built without Temporal');
});

describe('when the clocks change', () => {
  const zone = 'America/Los_Angeles';

  test.each<[Late, string, string, number]>([
    [{ due: '2026-10-31T20:00:00-07:00' }, '2026-11-01 19:30:00 -0800', '', 1],
    [{ due: '2026-10-31T20:00:00-07:00' }, '2026-11-01 20:01:00 -0800', '', 2],
    [{ due: '2026-03-07T20:00:00-08:00' }, '2026-03-08 20:30:00 -0700', '', 2],
    [{ due: '2026-10-31T20:00:00', zone }, '2026-11-02T03:30:00Z', '', 1],
    [{ due: `2026-10-31T20:00:00-07:00[${zone}]` }, '2026-11-01 19:30', '', 1],
    [{ due: `2026-10-31 20:00 ${zone}` }, '2026-11-01 20:30', '', 2],
    [{ due: '2026-10-31T20:00:00', zone }, '2026-11-02 19:30', '2', 0],
    [{ due: '2026-10-31T20:00:00', zone }, '2026-11-03T03:30:00Z', '2026-11-02', 0],
    // No zone changes its clocks in July, and UTC isn't a local time.
    [{ due: '2026-07-10T20:00:00-07:00' }, '2026-07-11 19:30:00 -0800', '', 2],
    [{ due: '2026-10-24T20:00:00+01:00' }, '2026-10-25 19:30:00 UTC', '', 2],
  ])('%j, handed in at %s with the extension "%s", is %i days late', async (late, time, extension, days) => {
    expect(await lateDays(`id,handed in,extension\nann,${time},${extension}\n`, { late })).toBe(days);
  });

  const SUMMER = { due: '2026-10-31T20:00:00-07:00' };

  test.each<[Late, string, string, boolean]>([
    [SUMMER, '2026-11-02T03:30:00Z', '', true],
    [SUMMER, '2026-11-03T03:30:00Z', '2', true],
    [{ due: '2026-03-07T20:00:00-08:00' }, '2026-03-09T03:30:00Z', '', true],
    [SUMMER, '2026-11-02T02:30:00Z', '', false],
    [SUMMER, '2026-11-02T04:30:00Z', '', false],
    [SUMMER, '2026-11-01T03:30:00Z', '', false],
    [SUMMER, '2026-11-01 20:30', '', false],
    [SUMMER, '2026-11-01 20:30 -0700', '', false],
    [{ ...SUMMER, freeDays: 5 }, '2026-11-02T03:30:00Z', '', false],
    [{ ...SUMMER, zone }, '2026-11-02T03:30:00Z', '', false],
    [{ due: '2026-07-10T20:00:00-07:00' }, '2026-07-12T03:30:00Z', '', false],
    [{ due: '2026-10-31T20:00:00+08:00' }, '2026-11-01T12:30:00Z', '', false],
    [{ due: '2026-03-28T20:00:00Z' }, '2026-03-29T19:30:00Z', '', false],
  ])('%j, handed in at %s with the extension "%s", is held: %s', async (late, time, extension, isHeld) => {
    toy.write('roster.csv', `id,handed in,extension\nann,${time},${extension}\n`);
    const { holds = [] } = rowOf(
      await toy.grade({ config: { roster: { file: 'roster.csv' }, late } }),
      'ann',
    );
    expect(holds.map(({ reason }) => reason)).toEqual(isHeld ? ['clock-change'] : []);
  });

  test("a lab's own due date uses the zone of the class", async () => {
    const config = { late: { ...LATE, zone }, labs: { toy: { late: { due: '2026-10-31 20:00' } } } };
    expect(await lateDays('id,handed in\nann,2026-11-02T03:30:00Z\n', config)).toBe(1);
  });

  test('a misspelled zone is refused', async () => {
    const late = { ...LATE, zone: 'Europe/Berln' };
    await expect(lateDays('id\nann\n', { late })).rejects.toThrow('"Europe/Berln" isn\'t a known time zone');
  });

  test('converting to local time and back gives the same clock reading', async () => {
    const times = fc.integer({ min: Date.parse('2026-10-24'), max: Date.parse('2026-11-03') });
    await fc.assert(
      fc.property(times, fc.constantFrom(zone, 'Europe/Berlin', 'Asia/Kolkata', '+05:45'), (ms, name) => {
        const back = fromLocal(toLocal(ms, name), name);
        expect(toLocal(back, name)).toBe(toLocal(ms, name));
        expect([0, 3_600_000]).toContain(ms - back);
      }),
      { seed: 1, numRuns: 200 },
    );
  });
});

describe('a student on two lines of one list', () => {
  test.each([
    ['2', '4'],
    ['2026-10-03', '4'],
    ['9', '2026-10-05'],
    ['4', ''],
  ])('raises a doubt if both have an extension: "%s", then "%s"', async (first, second) => {
    const lines = [first, second].map((extension) => `ann,2026-10-06 10:00,${extension}\n`);
    expect(await lateDays(`id,handed in,extension\n${lines.join('')}`)).toBe(1);
    const { doubts } = readRoster(toy.in('roster.csv'));
    expect(inEnglish(doubts)).toEqual(
      second === '' ? [] : [expect.stringContaining('line 3: ann has two extensions')],
    );
  });

  test('has the later submission time, in either order', async () => {
    const lines = ['ann,2026-10-01 10:00\n', 'ann,2026-10-03 10:00\n'];
    for (const order of [lines, lines.toReversed()])
      expect(await lateDays(`id,handed in\n${order.join('')}`)).toBe(2);
  });
});

test('a score typed into Classroom 50 is neither a submission time nor a group', async () => {
  const typed = '2026-10-09T09:00:00Z,submit/manual-2026-10-09T09-00-00Z,submit/manual-2026-10-09T09-00-00Z';
  const lines = [`ann,${typed}`, 'ann,2026-09-30T10:00:00Z,submit/a,', `bob,${typed}`, `cem,${typed}`];
  toy.write('scores.csv', `username,datetime,submission_tag,review_url\n${lines.join('\n')}`);
  for (const name of ['ann', 'bob', 'cem']) toy.handIn(`clones/lab-${name}`);
  const { results } = await toy.grade({
    paths: ['clones'],
    config: { roster: { file: 'scores.csv' }, late: LATE },
  });
  expect(
    results.submissions.map(({ students, points, handedInAt }) => [students?.length, points, handedInAt]),
  ).toEqual([
    [1, 15, '2026-09-30T10:00:00.000Z'],
    [1, 15, undefined],
    [1, 15, undefined],
  ]);
});

test.each([
  ['an extension', '10-01', ['10-08'], 0],
  ['a shorter extension', '10-01', ['10-03'], 1],
  ["a teammate's extension", '10-01', ['10-01', '10-08'], 0],
  ['a due date that the teacher has moved for the whole class', '10-08', ['10-08'], 0],
  ['an earlier due date than that in grading.yaml', '09-20', ['09-20'], 3],
])('on Gradescope, a student has %s', async (_, due, own, days) => {
  const dates = (day: string): object => ({ due_date: `2026-${day}T23:59:00.000000+02:00` });
  const users = own.map((day, i) => ({ email: `s${i}@x.edu`, assignment: dates(day) }));
  const metadata = { created_at: '2026-10-04T10:00:00.000000-07:00', assignment: dates(due), users };
  toy.write('autograder/submission_metadata.json', JSON.stringify(metadata));
  toy.handIn('autograder/submission');
  const { results } = await toy.grade({ paths: ['autograder/submission'], config: { late: LATE } });
  expect(results.submissions[0]?.late?.days ?? 0).toBe(days);
});

describe('a download from Gradescope that is 73 hours late', () => {
  const SCORES = 'SID,Submission Time,Lateness (H:M:S)\nann,2026-10-04 16:00:00 -0700,';

  async function graded(...lists: string[]) {
    toy.handIn('export/submission_1');
    toy.write(
      'export/submission_metadata.yml',
      'submission_1:\n  :submitters:\n  - :sid: ann\n  :created_at: 2026-10-04 23:00:00.000000000 Z\n',
    );
    const file = lists.map((list, i) => toy.write(`list${i}.csv`, list));
    const config = { late: { due: '2026-10-01T23:59:59+02:00' }, roster: { file } };
    return rowOf(await toy.grade({ paths: ['export'], config }), 'ann');
  }

  test.each([
    ['00:00:00', 'counts this as 00:00:00 late'],
    ['0:00', 'counts this as 0:00 late'],
    ['01:00:01', 'counts this as 01:00:01 late, not 73:00:01'],
    ['1:00', 'counts this as 1:00 late'],
    ['71:30:00', 'counts this as 71:30:00 late'],
    ['97:00:01', 'counts this as 97:00:01 late'],
    ['', 'has no extensions'],
    ['1/3/1900 1:00:01 AM', 'has no extensions'],
  ])('is held if its lateness there is "%s"', async (lateness, text) => {
    const row = await graded(`${SCORES}${lateness}\n`);
    expect(row).toMatchObject({ late: { days: 4 }, holds: [{ text: expect.stringContaining(text) }] });
  });

  test.each(['73:00:01', '73:01:00', '73:00:00', '72:30:00'])('is settled if it is %s', async (lateness) => {
    expect((await graded(`${SCORES}${lateness}\n`)).status).toBe('graded');
  });

  test('asks for the scores if the roster lacks them', async () => {
    expect((await graded('SID\nann\n')).holds).toMatchObject([{ reason: 'unknown-extensions' }]);
  });

  test('is settled once the extension is listed', async () => {
    const { status, late, notes } = await graded(`${SCORES}01:00:01\n`, 'id,extra days\nann,3\n');
    expect([status, late?.days, notes]).toEqual([
      'graded',
      1,
      [expect.stringContaining('reduces the late penalty')],
    ]);
  });
});
