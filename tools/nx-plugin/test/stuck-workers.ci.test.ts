import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { startVitest } from 'vitest/node';
import { stuckWorkersReporter } from '../src/executors/test/stuck-workers.ts';

test('a run ends with its results, although a worker never gets its last answer', async () => {
  const root = mkdtempSync(join(tmpdir(), 'stuck-'));
  const logs = `test('passes', () => {
    void __vitest_worker__.rpc.onUserConsoleLog({ content: '', type: 'stdout' });
  });`;
  writeFileSync(join(root, 'logs.test.js'), logs);
  const reporters = [
    stuckWorkersReporter(10),
    { onUserConsoleLog: () => new Promise<void>(() => undefined) },
  ];
  const vitest = await startVitest('test', [], {
    root,
    config: false,
    globals: true,
    watch: false,
    reporters,
  });
  expect(vitest.state.getTestModules().map((module) => module.state())).toEqual(['passed']);
  expect(vitest.state.getUnhandledErrors()).toEqual([]);
});
