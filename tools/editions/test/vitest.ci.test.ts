import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { lockstep, makeFolder } from '../../cli/test/run-cli.ts';
import { runVitest } from '../../cli/test/run-vitest.ts';
import { copyExample, install, lockstep as installed, packed, projectWith } from './installed.ts';

const ONE_SEED = { LOCKSTEP_SEED: '1' };

test('vitest runs the graded tests in a project that installs the package', async () => {
  const project = await projectWith(await packed());
  expect((await installed(project, 'new', 'raft')).output).toContain('npm install --save-dev vitest');
  const work = join(project, 'work/raft');
  expect(readFileSync(join(work, 'vitest.config.mjs'), 'utf8')).toContain("from 'lockstep/vitest'");
  const { status, output } = await runVitest(work, ['-t', 'step 1:'], ONE_SEED);
  expect([status, output]).toEqual([1, expect.stringContaining('not implemented')]);
});

test("vitest runs only a course's tests, for the course's points", async () => {
  const cwd = makeFolder({
    'grading.yaml': `version: lockstep-grading/1
labs:
  raft:
    weight: 7
    tests: [raft/A/initial-election, raft/B/basic-agree]
`,
  });
  await lockstep(['course', 'course', '--labs', 'raft', '--config', 'grading.yaml'], { cwd });
  const home = join(cwd, 'course');
  await install(home, '--ignore-scripts', '--prefer-offline');
  const work = copyExample('raft/async-loops', join(home, 'work/raft'));
  const { status, output, listed } = await runVitest(work, [], ONE_SEED);
  expect(status, output).toBe(0);
  expect(listed.map(({ title }) => title).filter((id) => !id.startsWith('raft/0/'))).toEqual([
    'raft/A/initial-election',
    'raft/B/basic-agree',
  ]);
  expect(output).toContain('7 of 7 points');
  expect((await installed(home, 'new', 'raft')).output).toContain('npm install --no-save vitest');
});
