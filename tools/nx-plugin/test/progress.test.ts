import { mkdtempSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { PROGRESS_FILE } from '../src/executors/test/counts.ts';
import { progressReporter } from '../src/executors/test/progress.ts';

test('the progress names a file from the moment it loads until it passes', async () => {
  const root = mkdtempSync(join(tmpdir(), 'progress-'));
  const file = (name: string) => ({ moduleId: join(root, name), ok: () => name !== 'stuck' }) as never;
  const reporter = progressReporter(root);
  await reporter.onTestRunStart?.(['quick', 'stuck', 'waiting'].map(file));
  await reporter.onTestModuleQueued?.(file('quick'));
  await reporter.onTestModuleQueued?.(file('stuck'));
  await reporter.onTestModuleEnd?.(file('quick'));
  expect(readFileSync(join(root, PROGRESS_FILE), 'utf8')).toBe('1 of 3 test files are done.\n    stuck');
  await reporter.onTestModuleEnd?.(file('stuck'));
  expect(readFileSync(join(root, PROGRESS_FILE), 'utf8')).toBe('2 of 3 test files are done.\n    ✗ stuck');
});
