import { appendFileSync, mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { extract } from 'tar';
import { describe, expect, test } from 'vitest';
import { lockstep, makeFolder, ROOT } from './run-cli.ts';
import { runVitest } from './run-vitest.ts';

/** What `lockstep new raft --step 2` wrote in 1.8.0. Never regenerate or edit it. */
const SAMPLE = join(ROOT, 'tools/cli/test/fixtures/released-work-758fe48d4.tgz');

/** The sample has solved step 1, and not step 2. */
async function expectVerdicts(work: string): Promise<void> {
  const args = ['-t', 'raft/A/(initial|re)-election$'];
  const { status, output, results } = await runVitest(work, args, { LOCKSTEP_SEED: '1' });
  expect(results, output).toMatchObject([
    { title: 'raft/A/initial-election', status: 'passed' },
    {
      title: 'raft/A/re-election',
      status: 'failed',
      failureMessages: [expect.stringMatching(/raft\.ts:\d+/)],
    },
  ]);
  expect(status).toBe(1);
}

describe('a work folder with the vitest files of 758fe48d4', () => {
  test('runs the graded tests in a project that has installed Lockstep', async () => {
    const cwd = makeFolder();
    await extract({ file: SAMPLE, cwd });
    mkdirSync(join(cwd, 'node_modules'));
    symlinkSync(ROOT, join(cwd, 'node_modules/lockstep'), 'junction');
    await expectVerdicts(join(cwd, 'work/raft'));
  });

  test("runs them outside any project, where that release wrote the plugin's path", async () => {
    const cwd = makeFolder();
    await extract({ file: SAMPLE, cwd });
    const settings = join(cwd, 'work/raft/vitest.config.mjs');
    const plugin = JSON.stringify(pathToFileURL(join(ROOT, 'tools/cli/bin/vitest.mjs')).href);
    writeFileSync(settings, readFileSync(settings, 'utf8').replace("'lockstep/vitest'", plugin));
    await expectVerdicts(join(cwd, 'work/raft'));
  });

  test('gets the new texts from lockstep new', async () => {
    const cwd = makeFolder();
    await extract({ file: SAMPLE, cwd });
    const { out } = await lockstep(['new', 'raft'], { cwd });
    expect(out).toContain('Updated for this version of Lockstep: tsconfig.json, lab.test.mjs\n');
    expect(readFileSync(join(cwd, 'work/raft/lab.test.mjs'), 'utf8')).not.toContain('throw');
    expect(readFileSync(join(cwd, 'work/raft/tsconfig.json'), 'utf8')).not.toContain('*.test.ts');
  });

  test.each(['lab.test.mjs', 'tsconfig.json'])("keeps a student's edit of %s", async (name) => {
    const cwd = makeFolder();
    await extract({ file: SAMPLE, cwd });
    const file = join(cwd, 'work/raft', name);
    appendFileSync(file, '// mine');
    await lockstep(['new', 'raft'], { cwd });
    expect(readFileSync(file, 'utf8')).toContain('// mine');
  });
});
