import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';

/** What an executor tells Nx. */
export interface Outcome {
  readonly success: boolean;
}

/** Runs the workspace's `lockstep`, by default from the workspace root. Succeeds if it exits with 0. */
export function runLockstep(root: string, args: readonly string[], cwd = root): Promise<Outcome> {
  return runProgram(join(root, 'tools/cli/bin/lockstep.mjs'), args, cwd);
}

/** Runs a program with Node. Don't pass one of node_modules/.bin, which are shell scripts on Windows. */
export async function runProgram(program: string, args: readonly string[], cwd: string): Promise<Outcome> {
  const child = spawn(process.execPath, [program, ...args], { cwd, stdio: 'inherit' });
  const [status] = await once(child, 'close');
  return { success: status === 0 };
}

/** Prints why a target fails. */
export function fail(reason: string): Outcome {
  process.stderr.write(`${reason}\n`);
  return { success: false };
}
