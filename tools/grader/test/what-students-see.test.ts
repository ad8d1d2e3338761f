import { beforeEach, describe, expect, test } from 'vitest';
import { exportResults, renderReport, type ExportFormat, type Results } from '../src/index.ts';
import { makeLab, makeTest, textsInZip, ToyClass, type How } from './helpers.ts';
import { inEnglish } from './in-english.ts';

const ENV = { CLASSROOM: 'c', ASSIGNMENT: 'a', SUBMISSION_TAG: 't', COMMIT_URL: 'c', RELEASE_URL: 'r' };
const FORMATS = ['pages', 'gradescope', 'classroom50', 'junit', 'ctrf'] as const;
const LATE = { due: '2026-10-01T12:00:00Z', penaltyPerDay: 20 };

let toy: ToyClass;
beforeEach(() => {
  toy = new ToyClass();
});

async function grade(roster: string, overrides = '', how: How = {}): Promise<Results> {
  toy.write('roster.csv', roster);
  toy.write('overrides.csv', `student,test,points,reason,note for student,scope\n${overrides}`);
  const config = { roster: { file: 'roster.csv' }, overrides: 'overrides.csv', ...how.config };
  return (await toy.grade({ ...how, config })).results;
}

function pagesOf(results: Results): Record<string, string> {
  return Object.fromEntries(textsInZip(exportResults('pages', { results, env: {} }).content as Uint8Array));
}

function textOf(format: ExportFormat, results: Results): string {
  if (format === 'pages') return JSON.stringify(pagesOf(results));
  return String(exportResults(format, { results, env: ENV }).content);
}

describe('a held grade whose tests have all run', () => {
  let results: Results;
  beforeEach(async () => {
    toy.handIn('class/ann');
    results = await grade('id,handed in\nann,\n', '', { config: { late: LATE } });
  });

  test('has no points in a spreadsheet, not even those of its lab', () => {
    expect(results.submissions).toMatchObject([{ status: 'not-graded', points: 15 }]);
    expect(textOf('csv', results)).toContain('\nann,,,ann,,15,,');
  });

  test.each(['gradescope', 'junit', 'ctrf'] as const)('has no score in %s, and is named', (format) => {
    const { content, notes } = exportResults(format, { results, env: {} });
    expect(content).not.toMatch(/"(score|points)"|"status": "passed"|<testcase[^>]*\/>/);
    expect(inEnglish(notes)).toEqual([expect.stringMatching(/^Held, and left out: ann\. .*"handed in"/)]);
  });

  test.each(['pages', 'classroom50'] as const)('leaves nothing to write for %s', (format) => {
    expect(() => textOf(format, results)).toThrow(/ann.*No list says when/s);
  });
});

test.each(FORMATS)('%s names a hidden test only by its number', async (format) => {
  const own = makeTest('toy/A/one', 9);
  const whole = makeLab([own, makeTest('toy/H/lonely-leader', 10), makeTest('toy/H/lonely-too', 1)]);
  toy.handIn('class/ann');
  const results = await grade('id\nann\n', '', {
    labs: [makeLab([own])],
    script: ({ name, test: id }) => (name === 'ann' && id !== own.id ? 'fail' : 'pass'),
    config: { labs: { toy: { safetyCeiling: 10, drop: ['toy/H/lonely-too'] } } },
    more: { suites: { toy: [toy.write('mine.ts')] }, withSuites: () => Promise.resolve(whole) },
  });
  expect(textOf(format, results)).toContain('toy/hidden-1');
  expect(textOf(format, results)).not.toContain('lonely');
});

test.each(['total', 'toy', 'toy/A/one'])(
  'an override of %s shows its note, but not its reason',
  async (target) => {
    toy.handIn('class/ann');
    const results = await grade('id\nann\n', `ann,${target},3,was in hospital,as we agreed,\n`);
    for (const format of FORMATS) expect(textOf(format, results)).not.toContain('hospital');
    expect(textOf('pages', results)).toContain('as we agreed');
  },
);

describe("a group's page", () => {
  const ROSTER = 'id,name,group\ncy,Cy Cruz,Team 1\ndi,Di Dahl,Team 1\n';
  beforeEach(() => toy.handIn('class/Team 1_9_assignsubmission_file'));

  test("doesn't name a member or their upload", async () => {
    const results = await grade(ROSTER);
    expect(results.submissions.map(({ students }) => students?.length)).toEqual([2]);
    expect(Object.values(pagesOf(results)).join()).not.toMatch(/Cruz|Dahl|_9_/);
  });

  test('has no total if the members have their own points', async () => {
    const results = await grade(ROSTER, 'cy,total,3,private,for Cy only,student\n');
    const { 'by-hand/member-cy.html': cy, 'by-hand/member-di.html': di, ...shared } = pagesOf(results);
    expect(cy).toMatch(/3 of 15 points.*for Cy only/);
    expect(di).toContain('15 of 15 points');
    expect(di).not.toMatch(/Cy\b/);
    expect(Object.values(shared)).toEqual([expect.not.stringMatching(/of 15 points|for Cy/)]);
    expect(JSON.parse(textOf('gradescope', results))).not.toHaveProperty('score');
  });
});

test('a late student with an overridden total reads one score', async () => {
  toy.handIn('class/ann');
  const results = await grade('id,handed in\nann,2026-10-02 10:00\n', 'ann,total,14,ill,,\n', {
    config: { late: LATE },
  });
  expect(textOf('pages', results).match(/[\d.]+ (% )?of \d+ points/g)).toEqual(['14 of 15 points']);
});

test("a test that never ran doesn't look like a failed run", async () => {
  toy.handIn('class/ann');
  const results = await grade('id\nann\n', '', {
    script: ({ name, test: id }) => (name === 'ann' && id === 'toy/A/two' ? 'charged' : 'pass'),
  });
  for (const page of [textOf('pages', results), renderReport(results)]) {
    expect(page).toMatch(/This test didn.*t run/);
    expect(page).not.toMatch(/0 of \d seeds|>0\/\d</);
  }
});

test("a page's name keeps an id in any script", async () => {
  for (const name of ['林一', '何二']) toy.handIn(`class/${name}`);
  const names = Object.keys(pagesOf((await toy.grade()).results));
  expect(names.map((name) => name.replace(/-\w{8}\.html$/, ''))).toEqual(['何二', '林一']);
});
