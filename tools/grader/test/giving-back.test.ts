import { parse } from 'csv-parse/sync';
import { strFromU8, unzipSync } from 'fflate/browser';
import { beforeEach, describe, expect, test } from 'vitest';
import { readArchive } from '../../../test-harness/runner/src/submission/archive.ts';
import { makeTgz, makeZip } from '../../../test-harness/runner/test/submission/make-archive.ts';
import {
  comparePoints,
  exportResults,
  type ExportFormat,
  type ExportInput,
  type Results,
} from '../src/index.ts';
import { makeLab, makeTest, ToyClass, TOY, type How } from './helpers.ts';
import { inEnglish } from './in-english.ts';

let toy: ToyClass;
beforeEach(() => {
  toy = new ToyClass();
});

type More = Partial<ExportInput>;

const text = (format: ExportFormat, results: Results, more: More = {}): string =>
  exportResults(format, { results, env: {}, ...more }).content as string;

/** The cells that a Canvas import would set, by student id. */
function imported(results: Results, title: string, possible: number, more: More = {}, cell = ''): unknown {
  const students = ['1', '2', '3'].map((id) => `Student ${id},${id},A,,${cell}\n`).join('');
  const book = `Student,ID,Section,Lab 1 (6),${title} (7)\nPoints Possible,,,5,${possible}\n${students}`;
  const csv = text('canvas', results, { roster: toy.write('book.csv', book), column: title, ...more });
  return Object.fromEntries(
    (parse(csv, { from: 3 }) as string[][]).map(([, id, , points]) => [id, Number(points)]),
  );
}

describe('a grading of two labs', () => {
  const KV = makeLab([makeTest('kv/A/one', 20)], 'kv');
  const due = (day: string): { due: string } => ({ due: `2026-10-${day}T12:00:00Z` });

  async function grade(config: How['config'] = {}): Promise<Results> {
    for (const file of ['1/toy.ts', '1/kv.ts', '2/kv.ts']) toy.write(`class/${file}`);
    return (await toy.grade({ labs: [TOY, KV], gradesAll: true, config })).results;
  }

  test.each(['Lab 2 KV', 'PA2kv', 'K/V store'])(
    'fills "%s" with the lab that matches its title and points',
    async (title) => {
      expect(imported(await grade(), title, 20)).toEqual({ '1': 20, '2': 20 });
    },
  );

  test('asks if another column names a lab, or the file name of a Moodle worksheet does', async () => {
    const results = await grade();
    const book = 'Student,ID,Section,Toy (6),Storage (7)\nPoints Possible,,,100,100\nAnn,1,A,,\n';
    const canvas = { roster: toy.write('book.csv', book), column: 'Storage' };
    expect(() => text('canvas', results, canvas)).toThrow('--lab toy or --lab kv');
    const sheet = 'Identifier,Full name,Grade,Maximum Grade\nParticipant 1,Ann,,100\n';
    const moodle = { roster: toy.write('Grades-CS1-Lab 2 KV--17.csv', sheet) };
    expect(() => text('moodle', results, moodle)).toThrow('--lab kv, or the total');
  });

  test.each([
    ['Lab 2 KV', 100, '--lab kv, or the total'],
    ['Homework', 20, '--lab toy or --lab kv'],
    ['Lab 2', 100, '--lab toy or --lab kv'],
  ])('asks which lab "%s" with %i points is for', async (title, possible, choices) => {
    const results = await grade();
    expect(() => imported(results, title, possible)).toThrow(choices);
    expect(imported(results, title, possible, { labs: ['toy'] })).toEqual({ '1': possible, '2': 0 });
    expect(imported(results, title, possible, { labs: ['all'] })).toMatchObject({ '1': possible });
  });

  test.each([
    ['Lab 2', 35, 20],
    ['Project', 70, 40],
    ['Toy and KV', 70, 40],
  ])('puts the total into "%s", a column with %i points', async (title, possible, second) => {
    expect(imported(await grade(), title, possible)).toEqual({ '1': possible, '2': second });
  });

  test.each<[string, How['config'], number[]]>([
    ['the class', { late: due('01') }, [12, 16]],
    ['one lab', { late: due('01'), labs: { kv: { late: due('09') } } }, [12, 20]],
    ['the other lab', { late: due('09'), labs: { kv: { late: due('02') } } }, [15, 18]],
  ])("applies each lab's own penalty if %s has a due date", async (_, config, expected) => {
    toy.write('roster.csv', 'id,handed in\n1,2026-10-03 10:00\n2,\n');
    const results = await grade({ ...config, roster: { file: 'roster.csv' } });
    const pointsIn = (lab: string): number =>
      Number((parse(text('csv', results, { labs: [lab] }), { bom: true }) as string[][])[1]?.[4]);
    expect(['toy', 'kv'].map(pointsIn)).toEqual(expected);
  });

  test.each([
    ['no lab', '09'],
    ['only the other lab', '02'],
  ])("does not guess a lab's penalty if an earlier release marked %s as late", async (_, day) => {
    toy.write('roster.csv', 'id,handed in\n1,2026-10-03 10:00\n2,2026-09-30 10:00\n');
    const config = { late: due('01'), labs: { kv: { late: due(day) } }, roster: { file: 'roster.csv' } };
    const results = await grade(config);
    const submissions = results.submissions.map((row) => ({
      ...row,
      labs: row.labs.map(({ late, ...lab }) => (lab.lab === 'kv' && late ? { ...lab, late } : lab)),
    }));
    expect(imported({ ...results, submissions }, 'Toy', 15)).toEqual({ '2': 0 });
  });

  test('does not split an override of the total, and refuses an unknown lab', async () => {
    toy.write('overrides.csv', 'student,test,points,reason\n1,total,7,agreed\n');
    const results = await grade({ overrides: 'overrides.csv' });
    expect(imported(results, 'KV', 20)).toEqual({ '2': 20 });
    expect(() => text('csv', results, { labs: ['raft'] })).toThrow('no lab "raft"');
  });
});

describe('a student who needs review', () => {
  let results: Results;
  beforeEach(async () => {
    for (const file of ['1/toy.ts', '2/toy.rar']) toy.write(`class/${file}`);
    toy.write('roster.csv', 'id\n1\n2\n3\n');
    ({ results } = await toy.grade({ config: { roster: { file: 'roster.csv' }, accept: { missing: [3] } } }));
  });

  test('gets no score in a gradebook, and the teacher learns why', () => {
    expect(imported(results, 'Toy', 15)).toEqual({ '1': 15, '3': 0 });
    expect(text('csv', results)).toContain('\n2,,,2,,15,,,\n');
    for (const format of ['csv', 'junit', 'ctrf', 'pages'] as const)
      expect(inEnglish(exportResults(format, { results, env: {} }).notes)).toEqual([
        expect.stringMatching(/2\. .*toy\.rar/),
      ]);
  });

  test('is explained in a comparison with a grading that gave them 0', () => {
    const before = {
      ...results,
      submissions: results.submissions.map((row) => ({ ...row, status: 'graded' as const })),
    };
    expect(comparePoints(before, results)).toMatchObject([{ name: '2', causes: ['now held'] }]);
  });

  test('gets no page', () => {
    const zip = unzipSync(exportResults('pages', { results, env: {} }).content as Uint8Array);
    expect(Object.keys(zip)).toEqual(['1.html', '3.html']);
  });

  test("can't be exported alone from a class, but an autograder shows them the reason", () => {
    const one = { ...results, submissions: results.submissions.slice(1, 2) };
    for (const format of ['gradescope', 'classroom50'] as const)
      expect(() => text(format, one, { isExcerpt: true })).toThrow(/2 has no score to export.*toy\.rar/);
    expect(JSON.parse(text('gradescope', one))).toMatchObject({ output: expect.stringContaining('toy.rar') });
  });

  test('includes one who seems absent but has points in the gradebook', () => {
    const all = { overwrite: ['all'] };
    expect(imported(results, 'Toy', 15, all, '12.50')).toEqual({ '1': 15 });
    expect(imported(results, 'Toy', 15, all, '0.00')).toEqual({ '1': 15, '3': 0 });
  });
});

test("a page for Canvas has the file type of the student's upload, whose name Canvas gives it", async () => {
  const work = [{ name: 'toy.ts', content: '' }];
  const uploads = { 'a_1_5_toy.zip': makeZip(work), 'b_2_6_toy.tar.gz': makeTgz(work), 'c_3_7_toy.ts': '' };
  for (const [name, content] of Object.entries({ ...uploads, 'd_4_8_toy.pdf': '' }))
    toy.write(`class/${name}`, content);
  toy.write('overrides.csv', 'student,test,points,reason\n4,total,5,graded on paper\n');
  const { results } = await toy.grade({
    config: { overrides: 'overrides.csv' },
    script: ({ test: id }) => (id === 'toy/A/two' ? 'fail' : 'pass'),
  });
  const { content, notes } = exportResults('pages', { results, env: {} });
  const files = unzipSync(content as Uint8Array);
  const bytesOf = (name: string): Uint8Array => files[name] ?? new Uint8Array();
  expect(Object.keys(files)).toEqual([...Object.keys(uploads), 'by-hand/4.html']);
  for (const name of ['a_1_5_toy.zip', 'b_2_6_toy.tar.gz'])
    expect((await readArchive(bytesOf(name), name)).ignored).toEqual(['report.html']);
  expect(strFromU8(bytesOf('c_3_7_toy.ts'))).toMatch(
    /^\/\/ 10 of 15 points\n[^]*^\/\/ +a property: It broke/m,
  );
  expect(inEnglish(notes[0])).toContain('uploads of 4.');
});
