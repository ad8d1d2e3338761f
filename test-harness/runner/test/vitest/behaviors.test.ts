import { join } from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { checkBehaviors, coverageProblems, exemptionsIn } from '../../src/vitest/behaviors.ts';
import { FIXTURES, folderOf, jobFor, runOne } from '../run/echo.ts';

const list = join(FIXTURES, 'echo', 'behaviors.ts');
const WRITER = `export default (host: any) => {
  host.clock.after(100.9, () => { for (let i = 0; i < 9; i++) host.disk.write({ i }); });
};`;

function page(...excused: string[]): string {
  const rows = excused.map((name) => `| ${name} | It can't matter. |\n`).join('');
  return `# Suite\n\n## What never happens\n\n| behavior | why |\n|---|---|\n${rows}\n## More\n\n| a | b |\n`;
}

async function check(code: string, ...excused: string[]): Promise<void> {
  const readme = join(folderOf({ 'README.md': page(...excused) }), 'README.md');
  return checkBehaviors(await jobFor(code, { record: false }), { list, readme });
}

beforeEach(() => void vi.stubEnv('LOCKSTEP_SEEDS', '').stubEnv('LOCKSTEP_TURN', ''));
afterEach(() => void vi.unstubAllEnvs());

test("counting doesn't change a run", { tags: 'ci' }, async () => {
  const counted = await runOne(WRITER, { record: false, suites: [list] });
  expect(counted.behaviors).toEqual({
    'A node crashes.': 1,
    'A crash interrupts a write.': 1,
    'A node is paused.': 0,
  });
  expect(counted.traceHash).toBe((await runOne(WRITER)).traceHash);
});

test('a behavior must happen or be excused, and an excuse must be needed', { tags: 'ci' }, async () => {
  await check(WRITER, 'A node is paused.');
  await expect(check(WRITER, 'A node crashes.', 'A node burns.')).rejects.toThrow(
    '"A node is paused." never happens in 20 runs.\n' +
      '"A node crashes." is excused, but happens in A/boot 1.\n' +
      '"A node burns." is excused, but isn\'t in the list.\n',
  );
  await expect(check('export default () => { throw new Error(); };')).rejects.toThrow('A/boot 1 failed');
});

test('a check without runs fails', () => {
  expect(coverageProblems([], [])).toEqual([expect.stringContaining('Nothing was counted')]);
});

test('only a row with a reason, in the right section, is an excuse', () => {
  const withEmptyRow = page('One.', 'Two.').replace("Two. | It can't matter.", 'Two. | ');
  expect(exemptionsIn(withEmptyRow, 'What never happens')).toEqual(['One.']);
  expect(exemptionsIn(withEmptyRow, 'Elsewhere')).toEqual([]);
});
