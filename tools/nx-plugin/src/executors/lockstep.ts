import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';

/** Runs the workspace's `lockstep` from the workspace root. Succeeds if it exits with 0. */
export async function runLockstep(root: string, args: readonly string[]): Promise<{ success: boolean }> {
  // Not node_modules/.bin/lockstep, which is a shell script on Windows.
  const program = join(root, 'tools/cli/bin/lockstep.mjs');
  const child = spawn(process.execPath, [program, ...args], { cwd: root, stdio: 'inherit' });
  const [status] = await once(child, 'close');
  return { success: status === 0 };
}
