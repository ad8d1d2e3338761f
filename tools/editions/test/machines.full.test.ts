/* The README's two commands, in a fresh clone of the last commit, on a machine unlike ours. */
import { REPO_ROOT } from '@lockstep/test-harness/runner';
import { execFileSync } from 'node:child_process';
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { run } from './installed.ts';
import { oddMachine } from './odd-machine.ts';

async function expectBothCommandsToWork(clone: string, env: object): Promise<void> {
  const tour = await run(clone, 'npm', ['start'], env);
  expect(tour.status, tour.output).toBe(0);
  expect(tour.output).toMatch(/✓ kv\/A\/unreliable[^]*append\(x, "#1"\)[^]*lost-answer-1\.html/);

  const tests = await run(clone, 'npm', ['cit'], env);
  expect(tests.status, tests.output).toBe(0);
  expect(tests.output).toMatch(/^\d{4,} passed, 0 failed$/m);
}

test('npm start and npm cit work on a machine unlike ours, in a download without .git', async () => {
  const { clone, link, env } = oddMachine();
  execFileSync('git', ['clone', '--quiet', REPO_ROOT, clone]);
  rmSync(join(clone, '.git'), { recursive: true });
  await expectBothCommandsToWork(link, env);
});
