/* The platform and the teacher's lists each make claims about a student's deadline. */
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { doubtsOnLostDays, findSubmissions, matchClass } from '../src/index.ts';
import { lostExceptions } from '../src/terms.ts';
import { makeToyGrading, ScriptedEngine, TOY } from './helpers.ts';
import { LATE, MoodleClass, TWO_DAYS_LATE } from './moodle-class.ts';

const NOW_MS = Date.parse('2026-12-20T12:00:00Z');

let moodle: MoodleClass;
beforeEach(() => {
  vi.useFakeTimers({ toFake: ['Date'], now: NOW_MS });
  moodle = new MoodleClass();
});
afterEach(() => void vi.useRealTimers());

const granted = (day: number): string => `Extension granted until: ${day} December 2026, 11:59 PM`;

test('a typed extension holds late work until the platform that deducts has it too', async () => {
  moodle.config.late = { ...LATE, deductedBy: 'platform' };
  moodle.type('', '1');
  expect(await moodle.ofBo()).toBe(15);
  moodle.download('second');
  moodle.worksheet(TWO_DAYS_LATE);
  expect(await moodle.ofBo()).toEqual(['disputed-lateness']);
  moodle.worksheet({ ...TWO_DAYS_LATE, remarks: `10 hours 1 min late - ${granted(11)}` });
  expect(await moodle.ofBo()).toBe(15);
});

test('an extension that is typed and granted is held only if counting both gives other points', async () => {
  moodle.type('', '1');
  moodle.worksheet({ remarks: granted(11), time: 'Friday, 11 December 2026, 10:00 AM' });
  expect(await moodle.ofBo()).toBe(15);
  moodle.download('second');
  moodle.worksheet({ ...TWO_DAYS_LATE, remarks: `10 hours 1 min late - ${granted(11)}` });
  expect(await moodle.rowOfBo()).toMatchObject({ points: 13.5, holds: [{ reason: 'disputed-lateness' }] });
  moodle.type();
  expect(await moodle.ofBo()).toBe(13.5);
  moodle.type('', '2026-12-12');
  expect(await moodle.ofBo()).toBe(15);
});

/** Writes the worksheet for a profile that is some hours ahead of the course. Bo is that many hours late. */
function downloadFrom(hoursAhead: number, hoursLate: number): void {
  const at = (hours: number): string =>
    new Date(Date.parse('2026-12-10T23:59Z') + (hours + hoursAhead) * 3_600_000).toISOString().slice(0, 16);
  moodle.worksheet({ remarks: `${hoursLate} hours late`, time: at(hoursLate) }, { due: at(0), time: at(-9) });
}

test.each([
  ['Berlin', 6, 21, 13.5],
  ['Los Angeles', -3, 21, 13.5],
  ['Los Angeles', -3, 2, ['marked-late']],
])(
  'a worksheet from %s holds only what its zone changes, until it is replaced',
  async (_, ahead, late, bo) => {
    downloadFrom(ahead, late);
    expect(await moodle.ofBo()).toEqual(bo);
    const { results } = await moodle.grade();
    downloadFrom(0, late);
    const now = await makeToyGrading([TOY], moodle.config, moodle.folder);
    expect(lostExceptions(results.submissions, now, NOW_MS)).toEqual([]);
    const { submissions } = (await moodle.grade()).results;
    expect(submissions.map(({ holds, points }) => holds ?? points)).toEqual([15, 13.5, 15]);
  },
);

test.each([
  ['time', '2026-12-11 02:00', '', 13.5],
  ['extension', '', '2026-12-11', 15],
])("a typed %s isn't settled against a worksheet from Berlin", async (_, time, extension, points) => {
  moodle.type(time, extension);
  downloadFrom(6, 21);
  expect(await moodle.ofBo()).toEqual(['disputed-lateness']);
  downloadFrom(0, 21);
  expect(await moodle.ofBo()).toBe(points);
});

test('late work is held if a worksheet from Tokyo hides a change of the clocks after its extension', async () => {
  moodle.config.late = { ...LATE, due: '2026-10-29 23:59:59' };
  const download = (classDue: string, due: string, time: string): void =>
    moodle.worksheet({ remarks: '1 day late', due, time }, { due: classDue, time: '2026-10-28 12:00' });
  download('2026-10-30 12:59', '2026-11-01 12:59', '2026-11-02 13:29');
  expect(await moodle.ofBo()).toEqual(['disputed-lateness']);
  // In New York, 1 November has 25 hours.
  download('2026-10-29 23:59', '2026-10-31 23:59', '2026-11-01 23:29');
  expect(await moodle.ofBo()).toBe(13.5);
});

test('late days stop a worksheet without emails, until a class list identifies the students', async () => {
  const withoutEmails = (): string => moodle.read('sheet.csv').replace(/"Email address",|\w+@[\w.]+,/g, '');
  moodle.worksheet(TWO_DAYS_LATE);
  moodle.write('first.csv', withoutEmails());
  moodle.write('second.csv', withoutEmails().replaceAll('Participant 1', 'Participant 2'));
  for (const name of ['Ann Ames_21', 'Bo Berg_22', 'Cy Cruz_23'])
    moodle.write(`next/${name}_assignsubmission_file/toy.ts`, name);
  moodle.write('people.csv', 'id,name\nann,Ann Ames\nbo,Bo Berg\ncy,Cy Cruz');
  const termLateDays = { days: 2, results: ['first', 'second'] };
  const stopsWith = async (...lists: string[]): Promise<string[]> => {
    moodle.config = { late: LATE, termLateDays, roster: { file: [...lists, 'first.csv'] } };
    await moodle.grade({ out: 'first' });
    moodle.config.roster = { file: [...lists, 'second.csv'] };
    const out = moodle.in('second');
    const grading = await makeToyGrading([TOY], moodle.config, moodle.folder, { out });
    const engine = new ScriptedEngine([TOY], () => 'pass');
    const { submissions } = await findSubmissions(engine, [moodle.in('next')], [TOY], [TOY]);
    return doubtsOnLostDays(grading, matchClass(submissions, grading.roster), out).map(String);
  };
  expect(await stopsWith()).toEqual([expect.stringContaining('has no emails')]);
  expect(await stopsWith('people.csv')).toEqual([]);
  expect(await moodle.ofBo({ paths: ['next'], out: 'second' })).toBe(12);
});
