import { beforeEach, expect, test } from 'vitest';
import { exportResults, renderReport, type ExportFormat, type Results } from '../src/index.ts';
import { makeLab, makeTest, textsInZip, ToyClass } from './helpers.ts';

const LAB = makeLab([makeTest('toy/A/one', 12.75), makeTest('toy/A/two', 3), makeTest('toy/A/free', 0)]);

let toy: ToyClass;
let results: Results;

/** Ann earns 12.75 points and is a day late. The other submission doesn't build, and Cy has none. */
beforeEach(async () => {
  toy = new ToyClass('ann', 'broken');
  toy.write('roster.csv', 'id,handed in\nann,2026-10-02 10:00\nbroken,2026-10-01 10:00\ncy,\n');
  ({ results } = await toy.grade({
    labs: [LAB],
    config: { roster: { file: 'roster.csv' }, late: { due: '2026-10-01 23:59', zone: 'UTC' } },
    script: ({ test: id }) => (id === 'toy/A/one' ? 'pass' : 'late'),
  }));
});

function exported(format: ExportFormat): string {
  const roster = toy.write('book.csv', 'Student,ID,Section,Toy (7)\nPoints Possible,,,15.75\nAnn,ann,A,');
  const ofAnn = { ...results, submissions: results.submissions.slice(0, 1) };
  const { content } = exportResults(format, { results: ofAnn, roster, hasDeductor: true, env: {} });
  return typeof content === 'string' ? content : textsInZip(content).join();
}

test('a grade is the same number in the results, the report and each export', () => {
  expect(results.submissions[0]?.points).toBe(11.48);
  for (const text of [
    renderReport(results),
    ...(['csv', 'canvas', 'gradescope', 'pages'] as const).map(exported),
  ])
    expect(new Set(text.match(/\b11\.4\d*/g))).toEqual(new Set(['11.48']));
});

test("the report and the student's page say what each failure cost", () => {
  for (const page of [renderReport(results), exported('pages')])
    expect(page.match(/lost [\w ]+ points/g)).toEqual(['lost 3 of 3 points', 'lost no points']);
});

test('the mean and the hardest tests count the same submissions, held or not', () => {
  const submissions = results.submissions.map((row) => ({ ...row, status: 'not-graded' as const }));
  for (const report of [renderReport(results), renderReport({ ...results, submissions })]) {
    expect(report).toMatch(/Mean <strong>11.48<.*; 1 whose tests ran/);
    expect(report).toContain('<span class="count">1 of 1</span>');
  }
});
