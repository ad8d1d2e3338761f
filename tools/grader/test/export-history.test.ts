import { parse } from 'csv-parse/sync';
import { statSync, utimesSync } from 'node:fs';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import {
  exportResults,
  readExportHistory,
  writeExportHistory,
  type Results,
  type SubmissionResult,
} from '../src/index.ts';
import { ToyClass } from './helpers.ts';

/** The cells or points of the students 1, 2 and 3. A student without points is held. */
type Cells = readonly (number | string | undefined)[];
const _ = undefined;

const GRADEBOOKS = {
  canvas: {
    header: 'Student,ID,Section,Toy (7)\nPoints Possible,,,15',
    lineOf: (id: number, cell: string) => `S${id},${id},A,${cell}`,
  },
  moodle: {
    header: 'ID,Name,Status,Bewertung,Bestwertung,Änderbar,Zuletzt geändert (Bewertung)',
    lineOf: (id: number, cell: string) =>
      `Participant ${id},S${id},Abgegeben,${cell},15,Ja,${gradedAt[id - 1] ?? '-'}`,
  },
  blackboard: {
    header: 'Last Name,Username,Student ID,Toy [Total Pts: 15 Score] |7',
    lineOf: (id: number, cell: string) => `S${id},${id},,${cell}`,
  },
  brightspace: {
    header: 'OrgDefinedId,Username,Toy Points Grade <Numeric MaxPoints:15>',
    lineOf: (id: number, cell: string) => `#${id},#s${id},${cell}`,
  },
};

let toy: ToyClass;
let graded: Results;
let platform: keyof typeof GRADEBOOKS;
let downloads = 0;
/** When each student's grade or feedback last changed on Moodle. */
let gradedAt: readonly string[];
/** What the last export told the teacher. */
let text = '';

beforeEach(async () => {
  toy = new ToyClass('1', '2', '3');
  platform = 'canvas';
  gradedAt = [];
  ({ results: graded } = await toy.grade());
});
afterEach(() => void vi.useRealTimers());

function download(...cells: Cells): void {
  const { header, lineOf } = GRADEBOOKS[platform];
  const lines = [1, 2, 3].map((id) => lineOf(id, String(cells[id - 1] ?? '')));
  // Two writes in a row may get the same time, and two downloads never do.
  utimesSync(toy.write('book.csv', [header, ...lines].join('\n')), 0, (Date.now() + ++downloads) / 1000);
}

/** Exports these points, and returns the file's cells. */
function exported(points: readonly (number | undefined)[], ...overwrite: string[]): Cells {
  const holds = [{ reason: 'no-time' as const, text: 'The time is unknown.', advice: 'Add it.' }];
  const submissions = graded.submissions.map((row, i) => {
    const own = points[i];
    return own === undefined ? { ...row, status: 'not-graded' as const, holds } : { ...row, points: own };
  });
  const input = { results: { ...graded, submissions }, roster: toy.in('book.csv'), overwrite, env: {} };
  const file = exportResults(platform, { ...input, history: readExportHistory(toy.in('out')) });
  writeExportHistory(toy.in('out'), file.history ?? []);
  text = file.notes.join('\n');
  const lines = parse(file.content as string) as string[][];
  const cellOf = (id: number) =>
    lines.find((line) => line.some((cell) => cell === `S${id}` || cell === `#${id}`))?.[
      platform === 'brightspace' ? 2 : 3
    ];
  return [1, 2, 3].map(cellOf).map((cell) => (cell === undefined ? undefined : Number(cell)));
}

describe.each(['canvas', 'moodle', 'blackboard', 'brightspace'] as const)('an export for %s', (name) => {
  test('replaces its own points, and names a cell that somebody has corrected', () => {
    platform = name;
    download();
    expect(exported([10, 10, _])).toEqual([10, 10, _]);
    download('10.00', 14);
    expect(exported([12, 12, 9])).toEqual([12, _, 9]);
    expect(text).toMatch(/somebody changed them.*2: 14, Lockstep: 12/);
  });

  test('leaves every cell that may have been set back, and names the flags that replace only those', () => {
    platform = name;
    vi.setSystemTime('2026-10-08T12:00:00Z');
    download();
    exported([10, 10, 10]);
    gradedAt = ['2026-10-06 12:00', '2026-10-06 12:00', '2026-10-06 12:00'];
    graded = { ...graded, labs: graded.labs.map((lab) => ({ ...lab, latePolicy: 'dueMs 0, zone UTC' })) };
    download(_, _, 7);
    expect(exported([10, 10, 10])).toEqual([_, _, _]);
    const flags = /add: (.*)/.exec(text)?.[1] ?? '';
    const ids = [...flags.matchAll(/--overwrite (?:"(.*?)"|(\S+))/g)].map(
      ([, quoted, plain = '']) => quoted ?? plain,
    );
    expect(exported([10, 10, 10], ...ids)).toEqual([10, 10, _]);
  });
});

describe('an export', () => {
  test('leaves points alone that it never wrote, even a 0', () => {
    download(7, 0, 10);
    expect(exported([10, 10, 10])).toEqual([_, _, _]);
    expect(text).toContain("Lockstep didn't write these points: S1 (1: 7, Lockstep: 10), S2");
  });

  test('replaces them for the students of --overwrite, in that export only', () => {
    download(7, 8, 'EX');
    expect(exported([10, 10, 10], '2')).toEqual([_, 10, _]);
    expect(exported([10, 10, 10], 'all')).toEqual([10, 10, _]);
    expect(exported([10, 10, 10])).toEqual([_, _, _]);
    expect(() => exported([10, 10, 10], 'zed')).toThrow('"zed" isn\'t exactly one student');
  });

  test.each([
    [5, _],
    [10, _],
    [11, 13],
  ])('that follows files with 5, 10 and 11 points fills a cell of %i with %s', (cell, points) => {
    download(5, 5, 5);
    exported([5, 5, 5]);
    for (const own of [10, 11]) expect(exported([own, 5, 5])).toEqual([own, _, _]);
    download(cell, 5, 5);
    expect(exported([13, 5, 5])).toEqual([points, _, _]);
  });

  test('keeps leaving a cell alone that somebody has cleared or set back', () => {
    download(_, _, 5);
    exported([_, _, 5]);
    download(_, _, 5);
    exported([10, 0, 8]);
    for (let i = 0; i < 2; i++) {
      download(10, _, 5);
      expect(exported([10, 0, 8])).toEqual([_, _, _]);
    }
  });

  test("doesn't guess whether a single change was undone or never imported", () => {
    download(10, 10, 10);
    exported([10, 10, 10]);
    download(10, 10, 10);
    exported([8, 10, 10]);
    download(10, 10, 10);
    expect(exported([8, 10, 10])).toEqual([_, _, _]);
    expect(text).toContain("wasn't imported, or somebody undid it: S1");
  });

  test("recognizes its points after Moodle's rounding, and doesn't undo a rounding by hand", () => {
    platform = 'moodle';
    download();
    exported([7.5, 7.5, 7.5]);
    download(8, 8, 9);
    expect(exported([10, 7.5, 10])).toEqual([10, _, _]);
    expect(text).toMatch(/changed them after an export: S3 \([^)]*\)\./);
  });

  test('takes a rounded number for a correction where the platform shows decimals', () => {
    download();
    exported([7.5, 7.5, 7.5]);
    download(8, '"7,50"', 7.5);
    expect(exported([7, 7, 7])).toEqual([_, 7, 7]);
  });

  test('has only the cells that change, unless its last file may have changed the others', () => {
    download();
    exported([10, 10, 10]);
    download(10, 10, 10);
    expect(exported([12, 10, 10])).toEqual([12, _, _]);
    expect(exported([10, 10, 10])).toEqual([10, _, _]);
  });

  test("reads the points of an earlier attempt in Blackboard's cell for new work", () => {
    platform = 'blackboard';
    download();
    exported([0, _, _]);
    download('Needs Grading(0.00)', 'Needs Grading(7.00)', 'Needs Grading');
    expect(exported([10, 10, 10])).toEqual([10, _, 10]);
  });

  test("fills the column that was chosen before, if none has the assignment's name", () => {
    download();
    const input = { results: { ...graded, assignment: 'lab9' }, roster: toy.in('book.csv'), env: {} };
    expect(() => exportResults('canvas', input)).toThrow('has no column for lab9');
    const { history = [], content } = exportResults('canvas', { ...input, column: 'Toy' });
    expect(exportResults('canvas', { ...input, history }).content).toBe(content);
  });

  test('refuses a download that it filled in a while ago', () => {
    download();
    exported([10, 10, _]);
    vi.setSystemTime(Date.now() + 3_600_000);
    expect(() => exported([10, 10, 10])).toThrow(/older than your last export.*Download the gradebook again/);
    download(10, 10);
    expect(exported([10, 10, 10])).toEqual([_, _, 10]);
  });

  test('is remembered privately, and across a regrade', async () => {
    download();
    exported([10, 10, 10]);
    await toy.grade({ script: () => 'fail', isFresh: true });
    expect(statSync(toy.in('out/exports.json')).mode & 0o777).toBe(0o600);
    download(10, 10, 10);
    expect(exported([0, 0, 0])).toEqual([0, 0, 0]);
  });
});

describe('a cell without points', () => {
  /** Changes the first student's row, as a new grading would. */
  function regrade(changes: Partial<SubmissionResult>): void {
    graded = {
      ...graded,
      submissions: graded.submissions.map((row, i) => (i === 0 ? { ...row, ...changes } : row)),
    };
  }
  const lab = { lab: 'toy', points: 0, possible: 15, tests: [] };
  const handIn = (hash: string): void => regrade({ labs: [{ ...lab, status: 'graded', hash }] });

  test.each([
    ['is filled in for a new attempt', _, 12],
    ["is kept if it's a person's 0 for earlier work", 0, _],
  ])('%s', (_about, cell, points) => {
    download();
    exported([10, 10, 10]);
    handIn('second attempt');
    download(cell, 10, 10);
    expect(exported([12, 10, 10])).toEqual([points, _, _]);
  });

  test('is filled in if it had its 0 before the work arrived', () => {
    regrade({ labs: [{ ...lab, status: 'missing' }] });
    download(0);
    exported([_, 10, 10]);
    handIn('late work');
    download(0, 10, 10);
    expect(exported([12, 10, 10])).toEqual([12, _, _]);
  });

  test("needs one flag if its 0 may be Canvas's for missing work, and that flag replaces nothing else", () => {
    regrade({ exportName: 's_LATE_1_9_toy.ts' });
    download(0, 0, 7);
    expect(exported([10, 10, 10])).toEqual([_, _, _]);
    expect(text).toMatch(
      /late work already has a 0: S1 [^\n]*\n.*policy for missing work.*--overwrite zeros/,
    );
    expect(exported([10, 10, 10], 'zeros')).toEqual([10, _, _]);
  });
});

describe('a row on Moodle that still has what it had before our export', () => {
  /** Downloads the worksheet, whose rows last changed at these times of the export's day. */
  function downloadAt(times: readonly string[], ...cells: Cells): void {
    gradedAt = times.map((time) => `2026-10-06 ${time}`);
    download(...cells);
  }

  beforeEach(() => {
    platform = 'moodle';
    graded = { ...graded, labs: graded.labs.map((lab) => ({ ...lab, latePolicy: 'dueMs 0, zone UTC' })) };
    vi.setSystemTime('2026-10-06T12:00:00Z');
    download();
    exported([10, 10, 10]);
    vi.setSystemTime('2026-10-06T14:00:30Z');
  });

  test('is sent again if it has never had a grade', () => {
    download();
    expect(exported([11, 11, 11])).toEqual([11, 11, 11]);
  });

  test.each(['12:00', '12:01', '13:30'])(
    'is left alone if it is empty, and was last changed at %s',
    (time) => {
      downloadAt([time, '12:01', '12:01'], _, 10, 10);
      expect(exported([10, 10, 10])).toEqual([_, _, _]);
      expect(text).toContain('If nobody undid these points, add: --overwrite "Participant 1"\n');
    },
  );

  test.each([
    ['is sent again if its time is the same', '12:01', '12:01', 8],
    ['is left alone if it changed two minutes after the export', '12:01', '14:02', _],
    ['is left alone if it changed in the minute of the export', '12:01', '14:00', _],
    ['is left alone if an import and its undoing fit into the minute of its time', '14:00', '14:00', _],
  ])('%s', (_about, before, after, points) => {
    downloadAt([before, '12:01', '12:01'], 10, 10, 10);
    exported([8, 10, 10]);
    vi.setSystemTime('2026-10-06T14:05:00Z');
    downloadAt([after, '12:01', '12:01'], 10, 10, 10);
    expect(exported([8, 10, 10])).toEqual([points, _, _]);
  });

  test('is left alone if the history has no time for it, as in release 2.0.0', () => {
    const cell = { column: 'Moodle', student: 'Participant 1', download: 'a', export: 1, atMs: 0 };
    const cells = [{ ...cell, before: 10, written: [8], isPending: true }];
    toy.write('out/exports.json', JSON.stringify({ version: 'lockstep-exports/1', cells }));
    downloadAt(['12:01'], 10);
    expect(exported([8, _, _])).toEqual([_, _, _]);
    expect(text).toContain('--overwrite "Participant 1"');
  });

  test("isn't confused with a row that a colleague graded before the import", () => {
    downloadAt(['13:30', '14:00', '14:00'], 7, 10, 10);
    expect(exported([10, 10, 10])).toEqual([_, _, _]);
  });
});

describe('a grade that was lowered after an export', () => {
  function lower(deductor: string): Cells {
    const latePolicy = `dueMs 0, zone UTC, deductedBy ${deductor}`;
    graded = { ...graded, labs: graded.labs.map((lab) => ({ ...lab, latePolicy })) };
    download();
    exported([10, 10, 10]);
    download(9, 9, 11);
    return exported([10, 12, 10]);
  }

  test("may be Canvas's own deduction, so it's named only if our points have changed", () => {
    expect(lower('platform')).toEqual([_, _, _]);
    expect(text).toMatch(/late penalty or a person lowered them after an export: S2 \([^)]*\)\./);
    expect(text).toMatch(/changed them after an export: S3 \([^)]*\)\./);
    expect(text).not.toContain('S1');
    expect(exported([10, 12, 10], '2')).toEqual([_, 12, _]);
  });

  test.each([
    ['moodle', 'platform', 'its worksheet has the points before the penalty'],
    ['canvas', 'lockstep', 'its penalty is off'],
  ] as const)("is a person's change on %s with deductedBy %s, because %s", (name, deductor, _why) => {
    platform = name;
    expect(lower(deductor)).toEqual([_, _, _]);
    expect(text).toMatch(/changed them after an export: S1 .*, S2 .*, S3 /);
  });
});

test('an export says which held students still have points from an earlier one', () => {
  download(_, _, _);
  exported([0, 15, _]);
  download(0, 15, 7);
  exported([_, 15, _]);
  expect(text).toContain('stay in the gradebook until you export new ones: S1 (1: 0).');
});

test('each sentence about a held grade is translated by itself', () => {
  const holds = [{ reason: 'no-time' as const, text: 'Why.', advice: 'How.' }];
  const submissions = graded.submissions
    .slice(0, 1)
    .map((row) => ({ ...row, status: 'not-graded' as const, holds }));
  const { notes } = exportResults('csv', { results: { ...graded, submissions }, env: {} });
  expect(notes).toMatchObject([{ values: { items: [{ values: { 1: '1' } }, 'Why.', 'How.'] } }]);
  expect(notes.map(String)).toEqual(['Held, and left out: 1. Why. How.']);
});

test("a member's own row has their other ids, and none of a teammate's", async () => {
  const team = new ToyClass('red');
  team.write('roster.csv', 'id,login,group\ncy,clogin,red\ndi,dlogin,red\n');
  team.write('overrides.csv', 'student,test,points,reason,scope\ndi,total,3,copied,student\n');
  const { results } = await team.grade({
    config: { roster: { file: 'roster.csv' }, overrides: 'overrides.csv' },
  });
  expect(results.submissions[0]?.members?.map(({ aliases }) => aliases)).toEqual([['clogin'], ['dlogin']]);
});
