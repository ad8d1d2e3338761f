import { chmodSync, mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { folderBlockingCompiler } from '../../src/process/sandbox-layers.ts';

test('a compiler that runs as another user is stopped by the outermost closed folder', ({ skip }) => {
  skip(process.platform !== 'linux', 'Only Linux runs the compiler as another user');
  const home = mkdtempSync('/tmp/home-');
  onTestFinished(() => rmSync(home, { recursive: true }));
  const root = join(home, 'go');
  mkdirSync(root, 0o700);
  expect(folderBlockingCompiler(root, ['other-user'])).toBe(home);
  expect(folderBlockingCompiler(root, ['bubblewrap'])).toBeUndefined();
  for (const folder of [home, root]) chmodSync(folder, 0o755);
  expect(folderBlockingCompiler(root, ['other-user'])).toBeUndefined();
});
