import * as fc from 'fast-check';
import { afterAll, beforeAll, beforeEach, describe, expect, test, vi } from 'vitest';
import { parseAmount } from '../src/formats/tables.ts';
import {
  adjustmentsOf,
  doubtsOnUnnamedLists,
  exportResults,
  formatArithmetic,
  NO_CONFIG,
  withControlRuns,
  type GradingConfig,
} from '../src/index.ts';
import {
  makeToyGrading,
  rowOf,
  ScriptedEngine,
  TOY,
  ToyClass,
  type Script,
  type ToyGrade,
} from './helpers.ts';
import { inEnglish } from './in-english.ts';

beforeAll(() => void vi.useFakeTimers({ toFake: ['Date'], now: Date.parse('2026-12-01T12:00:00Z') }));
afterAll(() => void vi.useRealTimers());

const ROSTER = 'id,name\naarcher,Ann Archer\nb-12,Bob Baker\n';
const late = { due: '2026-10-01T23:59:59+02:00' };

let toy: ToyClass;
beforeEach(() => {
  toy = new ToyClass();
});

/** Writes the files, each with its own content, and grades them with `roster.csv` and any `more.csv`. */
function grade(
  files: readonly string[],
  lists: readonly string[] = [ROSTER],
  config: Partial<GradingConfig> = {},
): Promise<ToyGrade> {
  for (const [i, file] of files.entries()) toy.write(`class/${file}`, `export const n = ${i};`);
  const file = lists.map((text, i) => toy.write(i === 0 ? 'roster.csv' : 'more.csv', text));
  return toy.grade({
    config: {
      late,
      accept: { 'no-time': 'all', missing: ['b-12', 'cy'] },
      ...config,
      roster: { ...config.roster, file },
    },
  });
}

/** Each student's points, or `?` if the gradebook gets none. */
function points({ results }: ToyGrade): Record<string, number | string> {
  return Object.fromEntries(
    results.submissions.flatMap((row) =>
      (row.students ?? []).map(({ id }) => [id, row.status === 'graded' ? row.points : '?']),
    ),
  );
}

describe('a number', () => {
  test.each(['en-US', 'de-DE', 'fr-FR', 'de-CH'])(
    'may have the thousands separators of %s',
    async (locale) => {
      const format = new Intl.NumberFormat(locale, { minimumFractionDigits: 2 });
      const isRead = (cents: number): boolean => parseAmount(format.format(cents / 100)) === cents / 100;
      await fc.assert(fc.property(fc.nat(1e9), isRead), { seed: 1 });
    },
  );

  test.each([
    ['+5', 'has a sign'],
    ['-5', 'has a sign'],
    ['80%', 'not a percentage'],
    ['"1,000"', 'Write 1000 or 1.000'],
  ])('in an override is refused if it is %s', async (text, message) => {
    toy.write('overrides.csv', `student,test,points,reason\naarcher,total,${text},x\n`);
    await expect(grade(['aarcher/toy.ts'], [ROSTER], { overrides: 'overrides.csv' })).rejects.toThrow(
      message,
    );
  });
});

describe('a further list', () => {
  test.each([
    ['id,extra days\naarchre,3\n', 'more.csv, line 2: "aarchre" isn\'t in the class list'],
    ['id,name,extra days\nb-12,Ann Archer,3\n', 'the id belongs to Bob Baker'],
    ['id,name,extra days\n,Ann Archer,3\n', 'there is no id'],
  ])('is refused if a line would count for the wrong student or for nobody: %j', async (list, message) => {
    await expect(grade(['aarcher/toy.ts'], [ROSTER, list])).rejects.toThrow(message);
  });

  test('may be empty, or hold another section', async () => {
    expect(points(await grade(['aarcher/toy.ts'], [ROSTER, 'id,extra days\n']))).toEqual({
      aarcher: 15,
      'b-12': 0,
    });
    expect(points(await grade([], [ROSTER, 'id,name\ncy,Cy Chen\n']))).toMatchObject({ cy: 0 });
  });

  test('may have its own headers', async () => {
    const roster = { file: '', columns: { id: 'Stud. No.' } };
    const lists = [ROSTER, 'Stud. No.,handed in\naarcher,2026-10-03 10:00\n'];
    expect(points(await grade(['aarcher/toy.ts'], lists, { roster }))).toMatchObject({ aarcher: 12 });
  });

  test('raises a doubt with an extension before the due date, and with unused columns', async () => {
    const file = toy.write(
      'list.csv',
      'id,Section,Room,extension,Neuer Termin\n1,A,12,2025-10-05,2026-10-09\n',
    );
    expect(inEnglish((await makeToyGrading([TOY], { late, roster: { file } })).doubts)).toEqual([
      expect.stringContaining('read the column "Neuer Termin"'),
      expect.stringContaining('rename it to "extra days"'),
      expect.stringContaining('ignoreColumns: ["Neuer Termin"]'),
      expect.stringContaining('ends before the due date (2025-10-05)'),
    ]);
  });

  test("raises a doubt if the configuration doesn't name it", () => {
    toy.write('roster.csv', ROSTER);
    toy.write('last-year.csv', ROSTER);
    toy.write('changes.csv', 'student,test,points,reason\naarcher,total,5,x\n');
    const config = { ...NO_CONFIG.config, roster: { file: 'roster.csv' } };
    expect(inEnglish(doubtsOnUnnamedLists({ config, folder: toy.folder }, 'grading'))).toEqual([
      expect.stringContaining('changes.csv seems to list overrides'),
    ]);
  });
});

test("Moodle's own due dates count, and a draft is held", async () => {
  const sheet =
    'id,Status,Due date,handed in\n1,Draft (not submitted),2026-10-08 23:59,2026-10-05 18:00\n2,,,2026-10-05 18:00\n';
  const graded = await grade(['1/toy.ts', '2/toy.ts'], [sheet]);
  expect(points(graded)).toEqual({ '1': '?', '2': 9 });
  expect(rowOf(graded, '1')).toMatchObject({
    points: 15,
    holds: [{ reason: 'draft' }],
    notes: [expect.stringContaining('An extension')],
  });
});

test.each([
  [['aarcher_lab2/toy.ts', 'b-12-final/toy.ts'], 15, 15],
  [['lab2_aarcher/toy.ts'], 15, 0],
  [['b-12_aarcher/toy.ts'], '?', 15],
  [['aarcher/toy.ts', 'nightowl/toy.ts'], 15, '?'],
  [['aarcher/toy.ts', 'aarcher/work/toy/toy.ts'], '?', 0],
])('the files %j give Ann %s and Bob %s', async (files, ann, bob) => {
  expect(points(await grade(files))).toEqual({ aarcher: ann, 'b-12': bob });
});

test('another version of the entry file gets a note if the graded one earns all points', async () => {
  const graded = await grade(['aarcher/toy.ts', 'aarcher/toy_v2.ts']);
  expect(rowOf(graded, 'aarcher').notes).toContain(
    '"toy.ts" was graded, but the submission also has "toy_v2.ts".',
  );
});

test("the arithmetic names each change, and a test's override doesn't settle a review", async () => {
  toy.write('overrides.csv', 'student,test,points,reason\naarcher,toy/A/two,0,x\nb-12,toy/A/two,5,x\n');
  const lists = [ROSTER, 'id,handed in\naarcher,2026-10-04 10:00\n'];
  const graded = await grade(['aarcher/toy.ts', 'b-12.rar'], lists, { overrides: 'overrides.csv' });
  expect(points(graded)).toEqual({ aarcher: 7, 'b-12': '?' });
  expect(inEnglish(formatArithmetic(7, adjustmentsOf(rowOf(graded, 'aarcher'))))).toBe(
    '15 − 5 (override of toy/A/two) − 3 (3 days late) = 7',
  );
});

test("Blackboard's last attempt counts, and goes into its gradebook", async () => {
  const name = (who: string, day: string): string => `Lab_2_${who}_attempt_2026-10-${day}-10-11-12`;
  const header =
    'Last Name,First Name,Username,Quiz [Total Pts: 5 Score] |1,"Lab_2 [Total Pts: 1,500 Score] |2"';
  const files = [
    `${name('a_a', '01')}_toy.ts`,
    `${name('a_a', '03')}_toy.ts`,
    `${name('bb', '01')}_toy.ts`,
    `${name('bb', '01')}.txt`,
  ];
  const { results } = await grade(files, [`${header}\nArcher,Ann,a_a,5,Needs Grading\nBaker,Bob,bb,5,\n`]);
  const { content } = exportResults('blackboard', {
    results,
    roster: toy.in('roster.csv'),
    column: 'Lab_2',
    env: {},
  });
  expect(content).toBe(
    '"Last Name","First Name","Username","Lab_2 [Total Pts: 1,500 Score] |2"\n' +
      '"Archer","Ann","a_a","1200"\n"Baker","Bob","bb","1500"\n',
  );
});

test("Brightspace's students are found by name, and go into its gradebook", async () => {
  const column = 'Lab 2 Points Grade <Numeric MaxPoints:30 Weight:10>';
  const files = [
    '2-9 - Ann Archer - Oct 1, 2026 911 PM/toy.ts',
    '2-9 - Ann Archer - Oct 4, 2026 911 PM/report.pdf',
    '1-9 - bb Bob Baker - Oct 2, 2026 1205 AM - toy.ts',
    'index.html',
  ];
  const list =
    `OrgDefinedId,Username,Last Name,First Name,${column},End-of-Line Indicator\n` +
    '#1,#aa,Archer,Ann,,#\n#2,#bb,Baker,Bob,,#\n';
  const { results } = await grade(files, [list]);
  expect(exportResults('brightspace', { results, roster: toy.in('roster.csv'), env: {} }).content).toBe(
    `OrgDefinedId,Username,${column},End-of-Line Indicator\n#1,#aa,30,#\n#2,#bb,27,#\n`,
  );
});

test('a lost run counts only if the reference gets through it, and is not stored otherwise', async () => {
  toy.handIn('class/ann');
  const statusWith = async (script: Script): Promise<unknown> => {
    const engine = new ScriptedEngine([TOY], script);
    engine.runJob = withControlRuns(new ScriptedEngine([TOY], script)).runJob;
    const row = rowOf(await toy.grade({ engine }), 'ann');
    return [row.status, row.points];
  };
  expect(await statusWith(() => 'memory')).toEqual(['not-graded', 0]);
  const ofAnn: Script = ({ name, test: id }) => (name === 'ann' && id === 'toy/A/two' ? 'memory' : 'pass');
  expect(await statusWith(ofAnn)).toEqual(['graded', 10]);
});
