import { chmodSync, mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { closedToCompiler } from '../../src/process/os-walls.ts';

test('a compiler that runs as another user is stopped by the outermost closed folder', ({ skip }) => {
  skip(process.platform !== 'linux', 'Only Linux runs the compiler as another user');
  const home = mkdtempSync('/tmp/home-');
  onTestFinished(() => rmSync(home, { recursive: true }));
  const root = join(home, 'go');
  mkdirSync(root, 0o700);
  expect(closedToCompiler(root, ['other-user'])).toBe(home);
  expect(closedToCompiler(root, ['bubblewrap'])).toBeUndefined();
  for (const folder of [home, root]) chmodSync(folder, 0o755);
  expect(closedToCompiler(root, ['other-user'])).toBeUndefined();
});
