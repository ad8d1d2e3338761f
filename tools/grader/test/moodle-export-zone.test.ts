/* The course is in New York, and its work was due on 5 January at 23:59. The teacher's profile may be elsewhere. */
import { utimesSync } from 'node:fs';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { exportResults, type ExportedFile, type ExportInput, type Results } from '../src/index.ts';
import { ToyClass } from './helpers.ts';

const NOW = '2027-01-09T15:00:00-05:00';
const HEADER =
  'Identifier,Full name,Status,Grade,Maximum grade,Grade can be changed,' +
  'Last modified (submission),Last modified (grade)';
const IMPOSSIBLE = /impossible in America\/New_York. Set your Moodle profile/;
const REMINDER = 'Your Moodle profile must have that time zone';

let toy: ToyClass;
let results: Results;
beforeEach(async () => {
  toy = new ToyClass('1', '2', '3');
  const graded = (await toy.grade()).results;
  const latePolicy = `dueMs ${Date.parse('2027-01-05T23:59:59-05:00')}, zone America/New_York`;
  results = { ...graded, labs: graded.labs.map((lab) => ({ ...lab, latePolicy })) };
  vi.setSystemTime(NOW);
});
afterEach(() => void vi.useRealTimers());

interface Line {
  readonly status?: string;
  readonly handedIn?: string;
  readonly grade?: number;
  /** A time of day on 9 January. */
  readonly gradedAt?: string;
}

/** Exports into a worksheet that was saved at this time. */
function exported(lines: readonly Line[], savedAt = NOW, more: Partial<ExportInput> = {}): ExportedFile {
  const rows = lines.map(({ status = 'Submitted for grading', handedIn = '-', grade = '', gradedAt }, i) => {
    const modified = gradedAt === undefined ? '-' : `2027-01-09 ${gradedAt}`;
    return `Participant ${i + 1},S${i + 1},"${status}",${grade},15,Yes,${handedIn},${modified}`;
  });
  const roster = toy.write('sheet.csv', [HEADER, ...rows].join('\n'));
  utimesSync(roster, 0, new Date(savedAt));
  return exportResults('moodle', { results, roster, overwrite: ['all'], env: {}, ...more });
}

describe('a grade that seems newer than the download', () => {
  test.each([
    ['is in the future', '20:32', '2027-01-12T00:00:00Z'],
    ['is newer than the file', '14:00', '2027-01-09T09:00:00-05:00'],
  ])('stops the export if it %s', (_about, gradedAt, savedAt) => {
    expect(() => exported([{ grade: 7, gradedAt }], savedAt)).toThrow(IMPOSSIBLE);
  });

  test("is sent with the download's time if the clocks differ by a few minutes", () => {
    expect(exported([{ grade: 7, gradedAt: '15:03' }]).content).toContain('2027-01-09 20:00:00 UTC');
  });
});

describe('late work', () => {
  const late = (remark: string, handedIn: string, state = 'Submitted for grading'): Line => ({
    status: `${state} - ${remark} -  - `,
    handedIn,
  });
  const notesWith = (line: Line): string => exported([{ grade: 7, gradedAt: '11:38' }, line]).notes.join();

  test.each([
    ['Los Angeles', '1 hour 31 mins late', '2027-01-05 22:30'],
    ['Berlin', '1 hour 31 mins late', '2027-01-06 07:30'],
    ['Chicago', '2 days 10 hours late', '2027-01-08 09:20'],
  ])('stops the export for a profile in %s', (_zone, remark, handedIn) => {
    expect(() => notesWith(late(remark, handedIn))).toThrow("doesn't fit the due date in America/New_York");
  });

  test("doesn't stop an export that sends no time", () => {
    expect(exported([{}, late('1 hour 31 mins late', '2027-01-05 22:30')]).content).toContain(
      'Participant 1',
    );
  });

  test("replaces the reminder if it shows the course's zone", () => {
    expect(notesWith(late('1 hour 31 mins late', '2027-01-06 01:30'))).not.toContain(REMINDER);
  });

  test.each([
    ['has an extension', late('1 hour late - Extension granted until: 2027-01-06 12:00', '2027-01-06 13:00')],
    ['is a draft', late('Assignment is overdue by: 3 days 15 hours', '2027-01-09 09:00', 'Draft')],
    ['was due on another day', late('1 hour 31 mins late', '2027-01-07 01:30')],
  ])('shows no zone if it %s', (_about, line) => {
    expect(notesWith(line)).toContain(REMINDER);
  });
});

describe('our own import', () => {
  function regrade(...times: string[]): ExportedFile {
    const { history = [] } = exported([{}, {}, {}], '2027-01-09T14:30:00-05:00');
    return exported(
      times.map((gradedAt) => ({ grade: 15, gradedAt })),
      NOW,
      { history },
    );
  }

  test('stops the export if it seems older than the worksheet that we filled in', () => {
    expect(() => regrade('11:38', '11:38', '14:50')).toThrow(IMPOSSIBLE);
  });

  test('shows no zone if it seems earlier than any zone explains', () => {
    expect(regrade('01:00', '01:00', '01:00').notes.join()).toContain(REMINDER);
  });

  test("isn't confused with one student whom a person gave the same points", () => {
    expect(regrade('11:38', '14:38', '14:38').content).toContain('2027-01-09 19:38:00 UTC');
  });
});
