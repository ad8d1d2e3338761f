import { compareWithExpected, EXPECTED_VERSION } from '@lockstep/grader';
import { mkdirSync } from 'node:fs';
import { expect, test } from 'vitest';
import { makeLab, makeTest, ToyClass } from '../../grader/test/helpers.ts';
import { showChanges } from '../src/commands/grade/changes-table.ts';
import { grade } from '../src/commands/grade/grade.ts';
import { exportCommand, type ExportOptions } from '../src/commands/results/export.ts';
import { quietIo } from './run-cli.ts';

async function exported(format: string, options: ExportOptions): Promise<string> {
  const { io, said } = quietIo();
  await exportCommand({ ...io, err: (text) => io.out(text) }, format, options);
  return said.join('\n');
}

test("an expected reason isn't met by a submission without any", async () => {
  const { results } = await new ToyClass('ann').grade();
  const submissions = { ann: { toy: { points: 15, reason: 'two leaders' } } };
  expect(compareWithExpected(results, { version: EXPECTED_VERSION, submissions })).toMatchObject([
    { actual: 'nothing failed' },
  ]);
});

test.each([{ expect: 'expected.json' }, { compare: 'results' }])(
  "a dry run doesn't pass over %j",
  async (check) => {
    await expect(grade(quietIo().io, ['class'], { out: 'out', dryRun: true, ...check })).rejects.toThrow(
      'gives no points',
    );
  },
);

test("points aren't called unchanged if nobody has any, or if they are another lab's", async () => {
  const toy = new ToyClass('ann');
  toy.write('class/ann/other.ts');
  const { results } = await toy.grade();
  const other = await toy.grade({ labs: [makeLab([makeTest('other/A/one', 15)], 'other')] });
  const ungraded = await toy.grade({ out: 'stopped', signal: AbortSignal.abort() });
  const { io, said } = quietIo();
  showChanges(io, results, other.results);
  showChanges(io, ungraded.results, ungraded.results);
  expect(said.join('\n')).toContain('are for toy, but these are for other');
  expect(said).not.toContain('No points changed.');
});

test('a regrade lists each newly held student once, with the cause', async () => {
  const names = ['ann', 'bob', 'cyd', 'dan'];
  const { results } = await new ToyClass(...names).grade();
  const held = results.submissions.map((row) => ({ ...row, status: 'not-graded' as const, points: 0 }));
  const { io, said } = quietIo();
  showChanges(io, results, { ...results, submissions: held });
  const rows = said.filter((line) => names.some((name) => line.startsWith(name)));
  expect(rows.map((row) => row.replace(/ +/g, ' '))).toEqual(
    names.map((name) => `${name} 15 → held now held`),
  );
});

test('an export names the students that it has no result for, and refuses an unfinished grading', async () => {
  const toy = new ToyClass('ann');
  await toy.grade();
  const roster = toy.write(
    'moodle.csv',
    'Identifier,Full name,Grade,Maximum Grade\nann,Ann,,15\nbob,Bob,,15\n',
  );
  const options = { from: toy.in('out'), roster };
  expect(await exported('moodle', options)).toMatch(/don't have them: Bob\./);
  await expect(exported('moodle', { ...options, to: roster })).rejects.toThrow('is an input');
  mkdirSync(toy.in('out/unfinished'));
  await expect(exported('moodle', options)).rejects.toThrow("hasn't finished");
});
