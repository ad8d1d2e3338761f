import { expect, test } from 'vitest';
import { makeToyGrading, TOY, ToyClass } from './helpers.ts';

async function stopsFor(header: string): Promise<boolean> {
  const file = new ToyClass().write('roster.csv', `id,name,${header}\nann,Ann Ames,3\nbob,Bo Berg,\n`);
  return (await makeToyGrading([TOY], { roster: { file } })).doubts.length > 0;
}

test.each([
  'days granted',
  'SlipDays',
  'Extension (approved)',
  'new deadline',
  'turned_in',
  'Submission Date/Time',
  'time',
  'Project team',
  'lab partner',
  'Fristverlängerung',
  'Prórroga',
  '延期天数',
  '小组',
])("a class list's unknown column %j stops the grader", async (header) => {
  expect(await stopsFor(header)).toBe(true);
});

test.each([
  'Year',
  'Credit hours',
  'Date of birth',
  'Enrollment date',
  'Time zone',
  'Residue',
  'Extension notes',
  'Group project (501)',
  'Late work Current Score',
  '专业',
  '',
])("a class list's unknown column %j is ignored, whatever its values are", async (header) => {
  expect(await stopsFor(header)).toBe(false);
});
