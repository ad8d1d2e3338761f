import { mkdirSync, mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { checkLimits, readLimits } from '../src/limits.ts';

const LIMITS = 'export const CALLS = 1200;\nexport const WAIT_MS = 2500;\nexport const NAME = "x";\n';
const STATED = 'At most 1,200<!-- limit CALLS --> calls in 2.5<!-- limit WAIT_MS / 1000 --> seconds.\n';

async function problemsOf(handout: string, page = ''): Promise<string[]> {
  const root = mkdtempSync(join(tmpdir(), 'limits-'));
  mkdirSync(join(root, 'labs/toy/suite/shared'), { recursive: true });
  writeFileSync(join(root, 'labs/toy/suite/shared/limits.ts'), LIMITS);
  writeFileSync(join(root, 'labs/toy/README.md'), handout);
  writeFileSync(join(root, 'page.md'), page);
  const documents = [join(root, 'labs/toy/README.md'), join(root, 'page.md')];
  return checkLimits(root, documents, await readLimits(root));
}

test('a handout that states each limit, in any unit, passes', async () => {
  expect(await problemsOf(STATED)).toEqual([]);
});

test('a number that differs from its limit is reported, even if another line has the right one', async () => {
  expect(await problemsOf(`${STATED}Or 2400<!-- limit CALLS --> calls.`)).toEqual([
    'labs/toy/README.md:2  The text says 2400, but the tests use 1200 (CALLS).',
  ]);
});

test('a limit must be stated in a lab, but any page may quote it', async () => {
  expect(await problemsOf('1200<!-- limit CALLS -->', '2500<!-- limit toy/WAIT_MS -->')).toEqual([
    "labs/toy/suite/shared/limits.ts:1  The lab's documents don't state WAIT_MS.",
  ]);
});

test.each([
  ['five<!-- limit CALLS -->', 'Write a limit as digits'],
  ['5<!--limit CALLS-->', 'Write a limit as digits'],
  ['5<!-- limit CALS -->', 'There is no limit CALS'],
])('the marker in "%s" is refused', async (text, message) => {
  expect(await problemsOf(STATED + text)).toEqual([expect.stringContaining(message)]);
});
