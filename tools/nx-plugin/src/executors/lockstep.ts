import { spawn } from 'node:child_process';
import { join } from 'node:path';

/** Runs the workspace's `lockstep` from the workspace root. Succeeds if it exits with 0. */
export function runLockstep(root: string, args: readonly string[]): Promise<{ success: boolean }> {
  // Not node_modules/.bin/lockstep, which is a shell script on Windows.
  const program = join(root, 'tools/cli/bin/lockstep.mjs');
  return new Promise((resolve, reject) => {
    const child = spawn(process.execPath, [program, ...args], { cwd: root, stdio: 'inherit' });
    child.on('error', reject);
    child.on('close', (code) => resolve({ success: code === 0 }));
  });
}
