import { validate } from 'ctrf';
import { XMLParser, XMLValidator } from 'fast-xml-parser';
import { unzipSync, strFromU8 } from 'fflate/browser';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parse } from 'csv-parse/sync';
import { z } from 'zod';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import {
  exportResults,
  findSubmissions,
  gradeClass,
  type ExportFormat,
  type ExportInput,
  type Results,
} from '../src/index.ts';
import { makeLab, makeTest, makeToyGrading, ScriptedEngine } from './helpers.ts';
import { canvasClass, moodleClass, moodleTeams, type PlatformClass } from './platform-classes.ts';
import { inEnglish } from './in-english.ts';

const LAB = makeLab([makeTest('toy/A/one', 15), makeTest('toy/A/two <&> "x"', 5)]);
const root = mkdtempSync(join(tmpdir(), 'lockstep-export-'));
afterAll(() => rmSync(root, { recursive: true, force: true }));

interface GradedClass extends PlatformClass {
  readonly results: Results;
}

/** Everybody passes the first test, and some the second. */
async function grade(made: PlatformClass): Promise<GradedClass> {
  const engine = new ScriptedEngine([LAB], ({ name, test: id }) =>
    id === 'toy/A/one' || /[02468]$/.test(name) ? 'pass' : 'fail',
  );
  const { submissions } = await findSubmissions(engine, [made.submissions], [LAB], [LAB]);
  const missing = made.students.filter(({ status }) => status === 'missing').map(({ id }) => id);
  const grading = await makeToyGrading([LAB], { roster: made.roster, seeds: 1, accept: { missing } });
  return { ...made, results: (await gradeClass(engine, [LAB], submissions, grading, { jobs: 1 })).results };
}

function write(format: ExportFormat, input: Partial<ExportInput> & { results: Results }): string {
  const { content } = exportResults(format, { env: {}, ...input });
  return typeof content === 'string' ? content : '';
}

const rowsOf = (csv: string): Record<string, string>[] => parse(csv, { columns: true, bom: true });

let canvas: GradedClass;
let moodle: GradedClass;
let teams: GradedClass;
beforeAll(async () => {
  canvas = await grade(canvasClass(join(root, 'canvas')));
  moodle = await grade(moodleClass(join(root, 'moodle')));
  teams = await grade(moodleTeams(join(root, 'teams')));
});

/** Each student's points, keyed by platform id. Group members get their group's points. */
function pointsOf({ results }: GradedClass, scale: number): Record<string, number> {
  return Object.fromEntries(
    results.submissions.flatMap(({ students = [], status, points, holds = [] }) =>
      status === 'graded' && holds.length === 0 ? students.map(({ id }) => [id, points * scale]) : [],
    ),
  );
}

describe('an exported gradebook', () => {
  test.each([
    ['canvas', 'Student,ID,Section,Lab (1)\n=1+1,ann,@A1,', "'=1+1,ann,'@A1,"],
    [
      'moodle',
      'ID,Nome,Estado,Nota,Máxima,Alterável,Modificada,Comentários\nP1,-1+1,Enviado,,20,Sim,-,- bom',
      "'-1+1,Enviado,9,20,Sim,-\n",
    ],
    ['blackboard', 'Last Name,Username,Lab [Total Pts: 3 Score] |7\nx;+A1,ann,', "x;'+A1"],
    ['brightspace', 'OrgDefinedId,Username,Lab Points Grade\n#ann,=A1,', "#ann,'=A1"],
  ] as const)('for %s lets no name become a formula', (format, list, expected) => {
    const roster = join(root, 'formulas.csv');
    writeFileSync(roster, list);
    const maximum = format === 'blackboard' ? {} : { outOf: 20 };
    const submissions = canvas.results.submissions
      .slice(0, 1)
      .map((row) => ({ ...row, points: 9, students: [{ id: format === 'moodle' ? 'P1' : 'ann' }] }));
    expect(write(format, { results: { ...canvas.results, submissions }, roster, ...maximum })).toContain(
      expected,
    );
  });

  test('for Canvas has the required columns, unchanged names and all points', () => {
    const { content, notes } = exportResults('canvas', {
      results: canvas.results,
      roster: canvas.roster.file,
      env: {},
    });
    const [header = []] = parse(content as string, { to: 1 }) as string[][];
    expect(header).toEqual(['Student', 'ID', 'SIS Login ID', 'Section', 'Lab 2 (811)']);
    const [possible, ...rows] = rowsOf(content as string);
    expect(possible).toMatchObject({ Student: 'Points Possible', 'Lab 2 (811)': '10' });
    expect(Object.fromEntries(rows.map((row) => [row['ID'], Number(row['Lab 2 (811)'])]))).toEqual(
      pointsOf(canvas, 0.5),
    );
    expect(rows.map((row) => row['Student'])).toContain("O'Connor, François");
    expect(rows.map((row) => row['Student'])).not.toContain('Student, Test');
    expect(inEnglish(notes)).toEqual([
      'The points go into the column "Lab 2 (811)".',
      'Points are converted: 20 points in Lockstep are 10 in the gradebook.',
      expect.stringMatching(
        /^Held, and left out: Müller, Anh \(5012\), .*\(5013\)\. The work can't be read\./,
      ),
    ]);
  });

  test('for Canvas has the same points if "Points Possible" is translated', () => {
    const file = join(root, 'translated.csv');
    writeFileSync(
      file,
      readFileSync(canvas.roster.file, 'utf8').replace('Points Possible', 'Mögliche Punkte'),
    );
    const points = (roster: string): unknown =>
      rowsOf(write('canvas', { results: canvas.results, roster })).slice(1);
    expect(points(file)).toEqual(points(canvas.roster.file));
  });

  test('for Canvas keeps excused students, and reports old and new points', () => {
    const file = join(root, 'excused.csv');
    const cells = { '5020': 'EX', '5021': 'N/A', '5022': '"7,50"', '5023': '' };
    const rows = Object.entries(cells).map(([id, cell]) => `"Student, No ${id}",${id},u,A,${cell}\n`);
    writeFileSync(file, `Student,ID,SIS Login ID,Section,Lab 2 (811)\n${rows.join('')}`);
    const input = { results: canvas.results, roster: file, outOf: 20, overwrite: ['all'], env: {} };
    const { content, changes } = exportResults('canvas', input);
    const points = pointsOf(canvas, 1);
    expect(rowsOf(content as string).map((row) => [row['ID'], Number(row['Lab 2 (811)'])])).toEqual([
      ['5022', points['5022']],
      ['5023', points['5023']],
    ]);
    expect(changes).toEqual([
      { student: 'Student, No 5020', before: 'EX' },
      { student: 'Student, No 5021', before: 'N/A' },
      { student: 'Student, No 5022', before: '7,50', after: String(points['5022']) },
      { student: 'Student, No 5023', before: '', after: String(points['5023']) },
    ]);
  });

  test("for Canvas accepts decimal commas, and refuses a maximum that isn't a number", () => {
    const text = readFileSync(canvas.roster.file, 'utf8');
    const points = (possible: string): string => {
      const file = join(root, 'comma.csv');
      writeFileSync(file, text.replace(/(Points Possible.*),10,/, `$1,"${possible}",`));
      return write('canvas', { results: canvas.results, roster: file });
    };
    expect(rowsOf(points('10,00')).slice(1)).toEqual(rowsOf(points('10')).slice(1));
    expect(() => points('ten')).toThrow('has "ten" as the points possible of Lab 2 (811)');
  });

  test.each([
    ['alone', () => moodle, 39],
    // The four students without a team are held.
    ['in teams', () => teams, 36],
  ])('for Moodle is the filled-in worksheet, for students who work %s', (_, made, count) => {
    const { results, roster } = made();
    const rows = rowsOf(write('moodle', { results, roster: roster.file }));
    expect(rows).toHaveLength(count);
    expect(Object.keys(rows[0] ?? {})).toEqual(
      expect.arrayContaining(['Identifier', 'Last modified (grade)']),
    );
    expect(Object.fromEntries(rows.map((row) => [row['Identifier'], Number(row['Grade'])]))).toEqual(
      pointsOf(made(), 0.5),
    );
  });

  test("for Moodle is refused if a maximum grade isn't a number", () => {
    const file = join(root, 'maximum.csv');
    writeFileSync(file, readFileSync(moodle.roster.file, 'utf8').replace('10.00', '#####'));
    expect(() => write('moodle', { results: moodle.results, roster: file })).toThrow(
      'has "#####" under Maximum grade',
    );
  });

  test('is refused if the column is ambiguous', () => {
    const file = join(root, 'two.csv');
    writeFileSync(
      file,
      'Student,ID,SIS Login ID,Section,Lab 1 (1),Lab 2 (2)\nPoints Possible,,,,5,5\n"Doe, Jane",4999,jdoe,A,,\n',
    );
    const { results } = canvas;
    expect(() => write('canvas', { results, roster: file })).toThrow('several: Lab 1 (1), Lab 2 (2)');
    expect(write('canvas', { results, roster: file, column: 'Lab 2' })).toContain('Lab 2 (2)');
    for (const column of ['lab 2', 'LAB 2 (2)'])
      expect(write('canvas', { results, roster: file, column })).toContain('Lab 2 (2)');
    writeFileSync(file, readFileSync(file, 'utf8').replace('Lab 1', 'Lab 2'));
    expect(() => write('canvas', { results, roster: file, column: 'Lab 2' })).toThrow(
      'several columns "Lab 2". Use the full title, such as "Lab 2 (1)"',
    );
    expect(write('canvas', { results, roster: file, column: 'Lab 2 (2)' })).toContain('Lab 2 (2)');
    expect(() => write('canvas', { results })).toThrow('pass it with --roster');
    expect(() => write('moodle', { results, roster: file })).toThrow('a Moodle grading worksheet');
  });
});

describe('a plain gradebook', () => {
  test('escapes formulas, whichever separator the spreadsheet uses', () => {
    const [row] = canvas.results.submissions;
    const students = [
      { id: '=1+1', name: '@SUM(A1)', email: '+49' },
      { id: 'x;=1+1', name: 'x\t "=1+1"', email: 'jo-ann;a=b' },
    ];
    const results = { ...canvas.results, submissions: row === undefined ? [] : [{ ...row, students }] };
    expect(rowsOf(write('csv', { results }))).toMatchObject([
      { id: "'=1+1", name: "'@SUM(A1)", email: "'+49" },
      { id: "x;'=1+1", name: `x\t' "=1+1"`, email: 'jo-ann;a=b' },
    ]);
  });
});

describe('a report for other tools', () => {
  test('is valid CTRF, with every test of every submission', () => {
    const report = JSON.parse(write('ctrf', { results: canvas.results })) as {
      results: { summary: { tests: number } };
    };
    expect(validate(report)).toMatchObject({ valid: true });
    expect(report.results.summary.tests).toBe(canvas.results.submissions.length * 2);
  });

  test('is well-formed JUnit XML, whatever names and messages hold', () => {
    const [row] = canvas.results.submissions;
    const odd = {
      ...canvas.results,
      submissions: row === undefined ? [] : [{ ...row, name: '<a>&"\u0000\u001b[31m' }],
    };
    const xml = write('junit', { results: odd });
    expect(XMLValidator.validate(xml)).toBe(true);
    const parsed = new XMLParser({ ignoreAttributes: false }).parse(xml) as {
      testsuites: { testsuite: { testcase: unknown[]; '@_tests': string } };
    };
    expect(parsed.testsuites.testsuite.testcase).toHaveLength(Number(parsed.testsuites.testsuite['@_tests']));
  });
});

/** The documented format of Gradescope's `results.json`. */
const visibility = z.enum(['hidden', 'after_due_date', 'after_published', 'visible']);
const outputFormat = z.enum(['text', 'html', 'simple_format', 'md', 'ansi']);
const gradescopeSchema = z.strictObject({
  score: z.number(),
  execution_time: z.number().optional(),
  output: z.string(),
  output_format: outputFormat,
  visibility,
  stdout_visibility: visibility,
  tests: z.array(
    z.strictObject({
      score: z.number(),
      max_score: z.number(),
      status: z.enum(['passed', 'failed']),
      name: z.string(),
      output: z.string().optional(),
      output_format: outputFormat.optional(),
      visibility,
    }),
  ),
});

describe('one submission', () => {
  const one = (from: GradedClass): Results => {
    const row = from.results.submissions.find(({ points }) => points === 15);
    return { ...from.results, submissions: row === undefined ? [] : [row] };
  };

  test('is valid for Gradescope, and shows hidden tests after the due date', () => {
    const results = one(canvas);
    const [lab] = results.labs;
    const hidden = lab?.tests.map((own, i) => (i === 1 ? { ...own, hidden: true as const } : own)) ?? [];
    const labs = lab === undefined ? [] : [{ ...lab, tests: hidden }];
    const report = gradescopeSchema.parse(JSON.parse(write('gradescope', { results: { ...results, labs } })));
    expect(report.score).toBe(15);
    expect(report.tests.map((own) => [own.status, own.score, own.visibility])).toEqual([
      ['passed', 15, 'visible'],
      ['failed', 0, 'after_due_date'],
    ]);
    expect(report.tests[1]?.output).toContain('a property: It broke.');
  });

  test('reveals only the property and time of a hidden failure, and no internal errors', () => {
    const results = one(canvas);
    const hide = (test: object): object => ({ ...test, hidden: true });
    const labs = results.labs.map((lab) => ({ ...lab, tests: lab.tests.map(hide) }));
    const withoutSeeds = JSON.parse(JSON.stringify(results.submissions).replace(/"seed":"[^"]*",?/g, ''));
    const hidden = { ...results, labs, submissions: withoutSeeds } as Results;
    const broken = hidden.submissions.map((row) => ({
      ...row,
      status: 'not-graded' as const,
      holds: [{ reason: 'internal-error' as const, text: 'raft/H/secret, seed 7', advice: 'Grade again.' }],
      labs: row.labs.map((lab) => ({
        ...lab,
        status: 'not-graded' as const,
        reason: 'raft/H/secret, seed 7',
      })),
    }));
    for (const format of ['gradescope', 'junit', 'ctrf'] as const) {
      const text = write(format, { results: hidden });
      expect(text).toContain('a property, at');
      expect(text).not.toContain('it broke');
      expect(write(format, { results: { ...hidden, submissions: broken } })).not.toContain('secret');
    }
  });

  test("doesn't reveal hidden points on Gradescope through the total or the late penalty", () => {
    const { submissions, labs, ...rest } = one(canvas);
    const late = { days: 1, charged: 1, factor: 0.9, before: 16.66 };
    const rows = submissions.map((row) => ({ ...row, late }));
    const outputOf = (isHidden: boolean) => {
      const own = labs.map((lab) => ({
        ...lab,
        tests: lab.tests.map((test) => (isHidden ? { ...test, hidden: true as const } : test)),
      }));
      const text = write('gradescope', { results: { ...rest, labs: own, submissions: rows } });
      return gradescopeSchema.parse(JSON.parse(text)).output;
    };
    expect(outputOf(true)).toBe('1 late day: you keep 90 % of the points.\nGraded with 1 seed per test.');
    expect(outputOf(false)).toContain('15 of 20 points\n1 late day: you keep 90 % of 16.66 points.');
  });

  test("is valid for Classroom 50, with integer scores and the runner's identity", () => {
    const env = {
      CLASSROOM: 'ds',
      ASSIGNMENT: 'raft',
      SUBMISSION_TAG: 'submit/1',
      COMMIT_URL: 'https://example.edu/commit',
      RELEASE_URL: 'https://example.edu/release',
      SUBMITTED_AT: '2026-10-01T10:00:00Z',
      USERNAME: 'jdoe',
      ASSIGNMENT_TYPE: 'group',
    };
    expect(JSON.parse(write('classroom50', { results: one(canvas), env }))).toMatchObject({
      schema: 'classroom50/result/v1',
      classroom: 'ds',
      owner: 'jdoe',
      assignment_type: 'group',
      review: 'https://example.edu/commit',
      datetime: '2026-10-01T10:00:00Z',
      score: 15,
      'max-score': 20,
      tests: [
        { passed: true, score: 15 },
        { passed: false, score: 0, 'max-score': 5 },
      ],
    });
    const shares = { ...one(canvas), credit: 'share' as const };
    expect(JSON.parse(write('classroom50', { results: shares, env }))).toMatchObject({ score: 1500 });
    expect(() => write('classroom50', { results: shares })).toThrow('CLASSROOM, ASSIGNMENT');

    const { submissions, ...rest } = one(canvas);
    const results = { ...rest, submissions: submissions.map((row) => ({ ...row, points: 25 })) };
    expect(() => write('classroom50', { results, env })).toThrow("can't take 25 of 20 points");
  });
});

describe('a Gradescope autograder', () => {
  test('finds one submission with its student and time, whatever the folder contains', async () => {
    const folder = join(root, 'autograder');
    mkdirSync(join(folder, 'submission/src'), { recursive: true });
    writeFileSync(join(folder, 'submission/src/Toy.ts'), '');
    const users = [{ email: 'jane@example.edu', id: 1234, name: 'Jane Doe' }];
    const metadata = {
      id: 1,
      created_at: '2026-10-01T14:22:32.365935-07:00',
      users,
      previous_submissions: [],
    };
    writeFileSync(join(folder, 'submission_metadata.json'), JSON.stringify(metadata));
    const engine = new ScriptedEngine([LAB], () => 'pass');
    const { submissions } = await findSubmissions(engine, [join(folder, 'submission')], [LAB], [LAB]);
    expect(submissions).toMatchObject([
      {
        name: 'jane@example.edu',
        students: [{ name: 'Jane Doe' }],
        handedInAt: '2026-10-01T21:22:32.365Z',
        isNamedAlone: true,
      },
    ]);
  });
});

describe('pages for students', () => {
  const pagesOf = ({ results }: GradedClass): [string, string][] => {
    const { content } = exportResults('pages', { results, env: {} });
    return Object.entries(unzipSync(content as Uint8Array)).map(([name, page]) => [name, strFromU8(page)]);
  };

  test('mention no other student', () => {
    const names = canvas.results.submissions.flatMap(({ students = [] }) =>
      students.map(({ name }) => name ?? ''),
    );
    for (const [file, page] of pagesOf(canvas)) {
      const shown = names.filter((name) => page.includes(name.replace("'", '&#39;')) || page.includes(name));
      expect(shown.length, `${file}: ${shown.join()}`).toBeLessThanOrEqual(1);
    }
  });

  test('are named so that Canvas and Moodle can match them', () => {
    // Canvas reads the student and file ids from the first two numbers. Moodle reads the second part of the name.
    const handedIn = canvas.results.submissions.filter(({ labs }) => labs[0]?.status === 'graded');
    const files = pagesOf(canvas).map(([name]) => name);
    const numbers = files.map((name) => name.split('_').filter((part) => /^\d+$/.test(part)));
    expect(numbers.filter(({ length }) => length >= 2)).toHaveLength(handedIn.length);
    const folders = pagesOf(moodle).map(([name]) => name.split('_'));
    expect(
      folders.filter(([, id, type]) => /^\d+$/.test(id ?? '') && type === 'assignsubmission'),
    ).toHaveLength(moodle.results.submissions.filter(({ status }) => status === 'graded').length);
  });
});
