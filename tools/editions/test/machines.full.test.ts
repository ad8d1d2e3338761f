/* The README's two commands, in a fresh clone of the last commit, on machines other than ours. */
import { COMPARED_MAJORS, REPO_ROOT } from '@lockstep/test-harness/runner';
import { execFileSync } from 'node:child_process';
import { rmSync } from 'node:fs';
import { delimiter, dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { emptyFolder, run } from './installed.ts';
import { oddMachine } from './odd-machine.ts';
import { hasMicromamba, otherNode } from './other-node.ts';

async function expectBothCommandsToWork(clone: string, env: object): Promise<void> {
  const tour = await run(clone, 'npm', ['start'], env);
  expect(tour.status, tour.output).toBe(0);
  expect(tour.output).toMatch(/✓ kv\/A\/unreliable[^]*append\(x, "#1"\)[^]*lost-answer-1\.html/);

  const tests = await run(clone, 'npm', ['cit'], env);
  expect(tests.status, tests.output).toBe(0);
  expect(tests.output).toMatch(/^\d{4,} passed, 0 failed$/m);
}

test('npm start and npm cit work on the newest Node that we name', async ({ skip }) => {
  skip(!hasMicromamba, 'This needs micromamba');
  const node = await otherNode(Math.max(...COMPARED_MAJORS));
  const clone = emptyFolder();
  execFileSync('git', ['clone', '--quiet', REPO_ROOT, clone]);
  await expectBothCommandsToWork(clone, { PATH: `${dirname(node)}${delimiter}${process.env['PATH']}` });
});

test('npm start and npm cit work on a machine unlike ours, in a download without .git', async () => {
  const { clone, link, env } = oddMachine();
  execFileSync('git', ['clone', '--quiet', REPO_ROOT, clone]);
  rmSync(join(clone, '.git'), { recursive: true });
  await expectBothCommandsToWork(link, env);
});
