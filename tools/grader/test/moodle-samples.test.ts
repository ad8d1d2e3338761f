/* Moodle 5.1.10 wrote the samples, for invented students and a teacher in New York. */
import { parse } from 'csv-parse/sync';
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { exportResults, type Results } from '../src/index.ts';
import { ToyClass } from './helpers.ts';

function sample(name: string): string {
  return readFileSync(new URL(`fixtures/moodle-5.1/${name}`, import.meta.url), 'utf8');
}

/** Grades the uploads of Moodle's zip with its worksheet. Each passes all tests, for 15 points. */
async function gradeSamples(): Promise<{ results: Results; roster: string }> {
  const entries = sample('zip-entries.txt').trim().split('\n');
  const toy = new ToyClass(...new Set(entries.map((entry) => entry.slice(0, entry.indexOf('/')))));
  const roster = toy.write('sheet.csv', sample('worksheet.csv'));
  const late = { due: '2026-12-10 23:59:59', zone: 'America/New_York', penaltyPerDay: 10 };
  const { results } = await toy.grade({ config: { roster: { file: 'sheet.csv' }, late } });
  return { results, roster };
}

test('late work loses points, an extension saves them, and a reopened attempt is held', async () => {
  const { results } = await gradeSamples();
  const grades = results.submissions.map(({ students, status, points }) => [
    students?.[0]?.email?.replace('@example.invalid', ''),
    status === 'graded' ? points : 'held',
  ]);
  expect(Object.fromEntries(grades)).toEqual({
    alima: 15,
    bberg: 13.5,
    jsmith: 15,
    jsmith2: 'held',
    wwang: 15,
    soneill: 15,
    okhan: 13.5,
    mlee: 15,
    nnovak: 'held',
  });
});

test("the export has each row's own time in UTC, and neither comments nor the locked row", async () => {
  const input = { ...(await gradeSamples()), hasDeductor: true, overwrite: ['all'], env: {} };
  const { content, notes } = exportResults('moodle', input);
  const rows = parse<Record<string, string>>(String(content), { columns: true });
  expect(rows.map((row) => [row['Identifier'], row['Grade'], row['Last modified (grade)']])).toEqual([
    ['Participant 4', '25', '2027-01-09 18:29:00 UTC'],
    ['Participant 7', '22.5', '2027-01-09 19:01:00 UTC'],
    ['Participant 6', '25', '2027-01-09 19:01:00 UTC'],
    ['Participant 2', '25', '2027-01-09 18:29:00 UTC'],
    ['Participant 1', '25', '2027-01-09 19:01:00 UTC'],
    ['Participant 8', '25', '2027-01-09 19:16:00 UTC'],
  ]);
  expect(content).not.toContain('Feedback comments');
  expect(notes.join('\n')).toContain('locked or overridden in Moodle: Omar Khan');
});

test("an attempt that was reopened after the import doesn't get the former attempt's points", async () => {
  const toy = new ToyClass('John Smith_5_assignsubmission_file', 'Mia Lee_8_assignsubmission_file');
  const reopened = sample('worksheet.csv');
  const before = reopened.replace(/Reopened[^"]*/, 'Submitted for grading').replace('19.00', '');
  const roster = toy.write('sheet.csv', before);
  const { results } = await toy.grade({ config: { roster: { file: 'sheet.csv' } } });
  const { history = [], content } = exportResults('moodle', { results, roster, env: {} });
  expect(content).toContain('jsmith2');
  toy.write('sheet.csv', reopened.replace('19.00', '25.00'));
  expect(exportResults('moodle', { results, roster, history, env: {} }).content).not.toContain('jsmith2');
});

test.each([
  ['lab5-worksheet.csv', 'Red_1_assignsubmission_file'],
  ['Grades-DS-Sharded store-3.csv', 'Red_1_assignsubmission_file'],
  ['lab5-worksheet.csv', 'Red'],
])("%s takes a group's points for the upload %s, and another worksheet doesn't", async (name, upload) => {
  const toy = new ToyClass(upload);
  const roster = toy.write(name, sample('group-worksheet.csv'));
  const graded = await toy.grade({ config: { roster: { file: name } } });
  const input = { results: { ...graded.results, assignment: 'lab5' }, env: {} };
  expect(exportResults('moodle', { ...input, roster }).content).toMatch(/Lima.*,Red,25,.*\n.*Berg.*,Red,25,/);
  // This one has a participant with the group's number.
  const other = toy.write('other.csv', sample('worksheet.csv'));
  expect(() => exportResults('moodle', { ...input, roster: other })).toThrow('Nothing shows');
});
