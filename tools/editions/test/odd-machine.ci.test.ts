import { expect, test } from 'vitest';
import { copyWorkspace } from './copied-workspace.ts';
import { run } from './installed.ts';
import { oddMachine } from './odd-machine.ts';

/** Quick files, each of which would notice one of the differences. The gate runs all the others. */
const SAMPLE = {
  language: 'tools/cli/test/check.test.ts',
  linkedTemporaryFolder: 'tools/cli/test/own-work.test.ts',
  quotedCommands: 'tools/cli/test/suggested-commands.test.ts',
  compilerSettings: 'tools/cli/test/hostile-text.test.ts',
  foldersAbove: 'tools/site/test/playground.test.ts',
};

test('Nx runs a sample of the tests on a machine unlike ours', async () => {
  const { clone, link, env } = oddMachine();
  copyWorkspace(undefined, clone);
  const args = ['run-many', '-t', 'test', '-p', 'cli', 'site', '--', ...Object.values(SAMPLE)];
  const { status, output } = await run(link, 'node_modules/.bin/nx', args, { ...env, NO_COLOR: '1' });
  expect(status, output).toBe(0);
  expect(output).toContain(`${Object.keys(SAMPLE).length} passed (${Object.keys(SAMPLE).length})`);
});
