import { expect, test } from 'vitest';
import { renderReport, type Results } from '../src/index.ts';
import { renderStudentPage } from '../src/publish/export/student-pages.tsx';
import { rowOf, ToyClass, type ToyGrade } from './helpers.ts';

/** Ann has her points for style, Bo lacks his, and Cy has no work. */
function gradeWithStyle(): Promise<ToyGrade> {
  const toy = new ToyClass('ann', 'bo');
  toy.write('roster.csv', 'id\nann\nbo\ncy\n');
  toy.write('overrides.csv', 'student,test,points,reason\nann,style,4,\n');
  const labs = { toy: { manual: { style: 5 } } };
  return toy.grade({ config: { roster: { file: 'roster.csv' }, overrides: 'overrides.csv', labs } });
}

test("the report's table has a column for the points that a person gives", async () => {
  const page = renderReport((await gradeWithStyle()).results);
  expect(page).toContain('<span>style</span>');
  const lastCells = page.matchAll(/>([^<]*)<\/td><\/tr>/g).map(([, text]) => text);
  expect([...lastCells]).toEqual(['4', '–', '–']);
});

test("a held grade's details give each reason once, and show settings as code", async () => {
  const page = renderReport((await gradeWithStyle()).results);
  const details = page.slice(page.indexOf('<section class="submission"'), page.lastIndexOf('</section>'));
  expect(details).toContain('<code>overrides</code>');
  expect(details).toContain('No work was found.');
  expect(details).not.toContain('Nothing was handed in.');
});

test("the report and the student's page name the graded commit", async () => {
  const graded = await gradeWithStyle();
  const row = { ...rowOf(graded, 'ann'), commit: { id: '0123456789abcdef0123', chosenBy: 'refs/tags/toy' } };
  const results: Results = { ...graded.results, submissions: [row] };
  for (const page of [renderReport(results), renderStudentPage(results, row)])
    expect(page).toContain('The graded commit is 0123456789ab.');
});
