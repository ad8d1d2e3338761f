import { parse } from 'csv-parse/sync';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { assert, describe, expect, test } from 'vitest';
import { exportResults, readResults, renderReport, type ExportFormat, type Results } from '../src/index.ts';
import { parseResults } from '../src/migrations/results.ts';
import { textsInZip } from './helpers.ts';

/** Each `released-*` folder holds a class or a term as a release graded it. Never edit them. */
const FIXTURES = join(import.meta.dirname, 'fixtures');
const SAMPLES = readdirSync(FIXTURES, { recursive: true, encoding: 'utf8' })
  .filter((path) => path.startsWith('released-') && path.endsWith('results.json'))
  .sort();

/** Its rows have the note that their times are unknown. */
const DOUBTFUL = join('released-term-0692f385e', 'results', 'lab3a', 'results.json');

const textOf = (path: string): string => readFileSync(join(FIXTURES, path), 'utf8');
const open = (path: string): Results =>
  readResults(join(FIXTURES, path)) ?? assert.fail(`${path} doesn't open`);

function exported(format: ExportFormat, results: Results): string {
  return String(exportResults(format, { results, env: {} }).content);
}

test('the samples cover each form of the results', () => {
  const versions = new Set(SAMPLES.map((path) => open(path).lockstepVersion));
  expect([...versions].sort()).toEqual([
    '1.0.0',
    '1.1.0',
    '1.2.0',
    '1.3.0',
    '1.4.0',
    '1.5.0',
    '1.7.0',
    '1.9.0',
  ]);
});

describe.each(SAMPLES)('%s', (path) => {
  test('opens whole, and is the same once it has been written again', () => {
    // The migration drops Go's number of rules.
    const stored: unknown = JSON.parse(textOf(path), (key, value: unknown) =>
      key === 'rules' || (path === DOUBTFUL && key === 'status' && value === 'graded') ? undefined : value,
    );
    const results = open(path);
    expect(results).toMatchObject(stored as Results);
    expect(parseResults(JSON.parse(JSON.stringify(results)))).toEqual(results);
  });

  test("is shown and exported with each student's points, unless a note doubts them", () => {
    const stored = JSON.parse(textOf(path)) as Results;
    const submissions = stored.submissions.map((row) => ({ ...row, notes: [] }));
    const results = path === DOUBTFUL ? parseResults({ ...stored, submissions }) : open(path);
    const rows = parse<Record<string, string>>(exported('csv', results), { columns: true, bom: true });
    expect(rows.map((row) => row['points'] && Number(row['points']))).toEqual(
      submissions.map(({ status, points }) => (status === 'graded' ? expect.closeTo(points, 2) : '')),
    );

    const [report, junit] = [renderReport(results), exported('junit', results)];
    const pages = textsInZip(exportResults('pages', { results, env: {} }).content as Uint8Array);
    for (const { name, labs, status: own } of submissions) {
      const [, page] = pages.find(([file]) => file.includes(name)) ?? [];
      const failed = labs.flatMap(({ tests }) => tests).filter(({ status }) => status === 'fail');
      expect(report).toContain(name);
      expect(page === undefined).toBe(own === 'not-graded');
      if (page === undefined) continue;
      for (const { id } of failed) for (const text of [page, junit]) expect(text).toContain(id);
    }
  });
});

test('an old violation keeps its headline and its deduction', () => {
  const junit = exported('junit', open('released-class-dc8a5375/out/results.json'));
  expect(junit).toContain('Part B loses at least 1 point, because seed f7974650b3874874');
  expect(exported('junit', open('released-class-56dda278-go-2025/out/results.json'))).toContain(
    'wrong output',
  );
});

test("results from the frozen versions get their catalogue's own points, and older ones their final points", () => {
  const catalogueOf = (path: string) => open(`${path}/results.json`).labs[0]?.terms.catalogue;
  expect(catalogueOf('released-term-0692f385e/results/lab3a')).toMatchObject({
    version: '1.9.0',
    deductions: true,
    tests: { 'raft/A/initial-election': 4, 'raft/C/figure-8': 3 },
  });
  expect(catalogueOf('released-term-36863eb7/results/lab3a')).toMatchObject({
    version: '1.5.0',
    deductions: false,
    unfairSeeds: 'replaced',
    weighted: { hiddenPoints: 0 },
  });
});

test("a zone's abbreviation becomes the name that it stood for", () => {
  const text = textOf('released-term-36863eb7/results/lab3a/results.json').replace('America/New_York', 'PST');
  expect(parseResults(JSON.parse(text)).labs[0]?.terms.due).toBe('2026-10-01 20:59 (America/Los_Angeles)');
});

describe('a grade of 1.9.0', () => {
  const stored = JSON.parse(textOf(DOUBTFUL)) as Results;
  const [{ notes: _, lists: __, ...row } = assert.fail('no row')] = stored.submissions;
  const opened = (changes: object) =>
    parseResults({ ...stored, submissions: [{ ...row, ...changes }] }).submissions[0];
  const late = { days: 1, charged: 1, factor: 0.9, before: 1 };
  const LATE = 'The platform marked this as late but gave no time.';

  test('with a doubt in its notes keeps its points, and is shown but not exported', () => {
    const results = open(DOUBTFUL);
    const holds = [
      { reason: 'needs-review', text: expect.stringContaining('unknown'), advice: 'Grade again.' },
    ];
    expect(results.submissions).toMatchObject(
      [1, 25].map((points) => ({ status: 'not-graded', points, holds })),
    );
    expect(renderReport(results)).toContain('2 grades are held');
    expect(exported('csv', results)).toContain('okhan,,25,,');
  });

  test.each([
    ['a note that we have never seen', { notes: ['Something is odd.'] }],
    ["Gradescope's lateness", { late, exportName: 'submission_12/' }],
  ])('is held with %s', (_about, changes) => {
    expect(opened(changes)?.status).toBe('not-graded');
  });

  test("is held for each member if their group's is", () => {
    expect(opened({ notes: [LATE], members: [row] })?.members).toMatchObject([{ status: 'not-graded' }]);
  });

  test.each([
    ['harmless notes', { late, notes: ['raft.ts was found in "src".', 'Ann gets 22.5 points.'] }],
    ['a 0 for missing work', { labs: [{ ...row.labs[0], status: 'missing', tests: [] }] }],
    ['an override of the total', { notes: [LATE], override: { earned: 1, reason: 'ill' } }],
  ])('is settled with %s', (_about, changes) => {
    expect(opened(changes)?.status).toBe('graded');
  });
});
