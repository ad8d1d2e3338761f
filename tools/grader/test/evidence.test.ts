import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { makeZip } from '../../../test-harness/runner/test/submission/make-archive.ts';
import type { GradingConfig, SubmissionResult } from '../src/index.ts';
import { makeLab, makeTest, rowOf, ToyClass, TOY, type How } from './helpers.ts';

const ROSTER = 'id,name\n1001,Ann Archer\n1002,Bob Baker\n1003,Cy Chen\n1004,Dee Diaz\n';
const MISSING = 'No work was found.';

let toy: ToyClass;
beforeEach(() => {
  toy = new ToyClass();
});
afterEach(() => void vi.useRealTimers());

/** Each student's points, or the reason why the gradebook gets none. */
async function scores(
  roster: string,
  files: readonly string[],
  config: Partial<GradingConfig> = {},
  how: How = {},
): Promise<Record<string, number | string>> {
  toy.write('roster.csv', roster);
  for (const file of files) toy.write(`class/${file}`, 'text');
  const { results } = await toy.grade({ ...how, config: { roster: { file: 'roster.csv' }, ...config } });
  const scoreOf = ({ status, points, holds }: SubmissionResult): number | string =>
    status === 'graded' ? points : String(holds?.[0]?.text ?? '');
  return Object.fromEntries(
    results.submissions.flatMap((row) =>
      (row.students ?? [{ id: row.name }]).map(({ id }) => [id, scoreOf(row)]),
    ),
  );
}

const naming = (text: string): unknown => expect.stringContaining(text);

describe('a file that cannot be graded', () => {
  test.each([
    '1002_lab.rar',
    '1002.7z',
    'Bob Baker.ipynb',
    'baker_toy.js',
    '1002_report.pdf',
    '1002/toy.rar',
    '1002/my-toy.ts',
    '1002/toy.ts.txt',
    '1002.zip',
    'bakerbob_1002_7_toy.rar',
    'bakerbob_1002_link.html',
    'Bob Baker_1002_assignsubmission_file/toy.ipynb',
  ])("is reported, and its student doesn't get 0: %s", async (file) => {
    expect(await scores(ROSTER, ['1001/toy.ts', '1004/toy.ts', 'notes.txt', file])).toEqual({
      '1001': 15,
      '1002': naming(file.split('/').at(-1) ?? ''),
      '1003': MISSING,
      '1004': 15,
    });
  });

  test('is named inside an archive', async () => {
    toy.write('class/1002.zip', makeZip([{ name: 'lab/toy.ipynb', content: '{}' }]));
    expect((await scores(ROSTER, ['1001/toy.ts']))['1002']).toContain('toy.ipynb');
  });

  test('gets a row even without a roster, and only a note beside work that can be graded', async () => {
    for (const file of ['ann/toy.ts', 'ann_old.rar', 'bob.rar']) toy.write(`class/${file}`);
    const graded = await toy.grade();
    expect(graded.results.submissions).toMatchObject([
      { name: 'ann', points: 15, notes: [naming('"ann_old.rar" was ignored')] },
      { name: 'bob', status: 'not-graded', labs: [{ reason: naming('"bob.rar"') }] },
    ]);
  });

  test.each(['1002_toy.TS', 'bakerbob_1002_7_Toy-1.TS', '1002/toy.TS'])('is not %s', async (file) => {
    expect((await scores(ROSTER, ['1001/toy.ts', file]))['1002']).toBe(15);
  });

  test('holds back only the lab that it may be for', async () => {
    const how: How = { labs: [TOY, makeLab([makeTest('kv/A/one', 20)], 'kv')], gradesAll: true };
    const files = ['1001/toy.ts', '1001/log.ts', '1001/report.pdf', '1002/toy.ts', '1002/kv.rar'];
    expect(await scores(ROSTER, files, {}, how)).toMatchObject({ '1001': 15, '1002': naming('kv.rar') });
  });

  test('no longer needs review once an override settles it', async () => {
    toy.write('overrides.csv', 'student,test,points,reason\n1002,toy,0,never sent another file\n');
    const found = await scores(ROSTER, ['1001/toy.ts', '1002.rar'], { overrides: 'overrides.csv' });
    expect(found['1002']).toBe(0);
  });
});

test('a clone without any work is missing, and code that does not build gets 0', async () => {
  const files = ['1001/README.md', '1001/package.json', '1001/labs/toy/starter/toy.ts', 'broken/toy.ts'];
  expect(await scores(`${ROSTER}broken,Eve Evans\n`, files)).toMatchObject({ '1001': MISSING, broken: 0 });
});

describe('a student without a submission', () => {
  test.each([
    ['handed in', '2026-10-01 20:00', '-'],
    ['handed in', 'yes', 'no'],
    ['Status', 'Submitted for grading - Graded', 'No submission - Graded'],
    ['Status', 'Zur Bewertung abgegeben', 'Keine Abgabe'],
    ['Status', 'Ungraded', 'Missing'],
    ['student_repository_name', 'lab-bob', ''],
    ['submission_tag', 'submit/manual-2026-10-09T09-00-00Z', ''],
  ])('doesn\'t get 0 if the column "%s" says "%s"', async (column, yes, no) => {
    const found = await scores(`id,${column}\n1,\n2,${yes}\n3,${no}\n`, ['1/toy.ts']);
    expect(found).toEqual({ '1': 15, '2': expect.any(String), '3': MISSING });
  });

  test("doesn't get 0 during an extension", async () => {
    vi.useFakeTimers({ toFake: ['Date'], now: Date.parse('2026-10-04T12:00:00Z') });
    const roster = 'id,extension\n1,\n2,3\n3,2026-10-05\n4,2\n5,2026-10-02\n6,\n';
    const late = { due: '2026-10-01T23:59:00+02:00' };
    expect(await scores(roster, ['1/toy.ts'], { late, accept: { 'no-time': 'all' } })).toEqual({
      '1': 15,
      '2': naming('until 2026-10-04 23:59:00 UTC+02:00'),
      '3': naming('until 2026-10-05 23:59:00 UTC+02:00'),
      '4': MISSING,
      '5': MISSING,
      '6': MISSING,
    });
  });

  test("doesn't get 0 for a clone without work during an extension", async () => {
    vi.useFakeTimers({ toFake: ['Date'], now: Date.parse('2026-10-04T12:00:00Z') });
    const files = ['1/toy.ts', '2/README.md', '3/README.md'];
    const late = { due: '2026-10-01T23:59:00+02:00' };
    const found = await scores('id,extension\n1,5\n2,5\n3,1\n', files, { late });
    expect(found).toEqual({ '1': 15, '2': naming('has an extension until'), '3': MISSING });
  });

  test("doesn't get 0 if a file name spells out the umlauts in their name", async () => {
    const found = await scores(`${ROSTER}1005,Jürgen Müller\n`, ['1001/toy.ts', 'JuergenMueller.rar']);
    expect(found).toMatchObject({ '1003': MISSING, '1005': naming('JuergenMueller.rar') });
  });

  test("is only missing although namesakes can't be told apart, and others work in groups", async () => {
    const roster = 'id,name,group\n1,Ann Archer,Owls\n2,Li Wei,\n3,Li Wei,\n4,Dee Diaz,\n';
    const found = await scores(roster, ['Owls/toy.ts', 'Wei Li/toy.ts']);
    expect(found).toMatchObject({ '1': 15, '2': naming("may be this student's work"), '4': MISSING });
  });

  test.each(['Li Wei/toy.ts', 'wei_li_toy.ts', 'Li Wei_77_assignsubmission_file/toy.ts'])(
    "doesn't get 0 if a classmate has the same name: %s",
    async (file) => {
      const found = await scores(`${ROSTER}1005,Li Wei\n1006,Li Wei\n`, ['1001/toy.ts', '1002/toy.ts', file]);
      const perhaps = naming("may be this student's work");
      expect(found).toMatchObject({ '1003': MISSING, '1005': perhaps, '1006': perhaps });
    },
  );

  test('is only missing although someone who left the course has the same last name', async () => {
    const files = ['archerann_1001_1_toy.ts', 'bakerbob_1002_2_toy.ts', 'chenmax_999_3_toy.ts'];
    expect((await scores(ROSTER, files))['1003']).toBe(MISSING);
  });
});

describe('a group', () => {
  const roster = (...groups: string[]): string =>
    `id,name,group\n${['Ann Archer', 'Bob Baker', 'Cy Chen', 'Dee Diaz']
      .map((name, i) => `${1001 + i},${name},${groups[i]}\n`)
      .join('')}`;

  test('is held when the member who handed in changes groups', async () => {
    const files = ['group1_1001_1_toy.ts', 'group3_1003_2_toy.ts'];
    expect(await scores(roster('Group 2', 'Group 1', 'Group 3', 'Group 4'), files)).toEqual({
      '1001': naming('another group'),
      '1002': naming('outside the group'),
      '1003': 15,
      '1004': MISSING,
    });
  });

  test.each([
    ['Canvas', ['group1_1001_1_toy.ts', 'group3_1003_2_toy.ts']],
    ['Moodle', ['Group 1_7_assignsubmission_file/toy.ts', 'Group 3_8_assignsubmission_file/toy.ts']],
  ])("that %s no longer lists doesn't give its former members 0", async (_, files) => {
    const found = await scores(roster('Owls', 'Owls', 'Group 3', 'Group 3'), files);
    expect(found).toMatchObject({ '1002': naming('no group for'), '1003': 15, '1004': 15 });
  });

  test.each([
    ['429', '0429_7_assignsubmission_file/toy.ts'],
    ['429.0', '0429_1001_7_toy.ts'],
    ['Team 1', 'team01/toy.ts'],
  ])('is found as "%s" in %s', async (group, file) => {
    expect(await scores(roster(group, group, '5', '5'), [file])).toEqual({
      '1001': 15,
      '1002': 15,
      '1003': MISSING,
      '1004': MISSING,
    });
  });

  test('with a short number is recognized at the start of a file name', async () => {
    const found = await scores(roster('7', '7', '5', '2'), ['5/toy.ts', '07_lab2.rar']);
    expect(found).toEqual({ '1001': naming('.rar'), '1002': naming('.rar'), '1003': 15, '1004': MISSING });
  });

  test('is not mixed up with one that differs only in a zero', async () => {
    toy.write('roster.csv', roster('07', '07', '7', '7'));
    toy.handIn('class/07');
    expect(
      rowOf(await toy.grade({ config: { roster: { file: 'roster.csv' } } }), '07').students,
    ).toHaveLength(2);
  });
});
