import { exec } from 'node:child_process';
import { delimiter, join } from 'node:path';

/** A task's result, in the form that Nx expects. */
export interface CommandsResult {
  readonly success: boolean;
  readonly terminalOutput: string;
}

/** Runs commands in order until one fails. Nx prints the output only on failure. */
export async function runCommands(commands: readonly string[], root: string): Promise<CommandsResult> {
  const PATH = [join(root, 'node_modules/.bin'), process.env['PATH']].join(delimiter);
  const options = { cwd: root, env: { ...process.env, PATH }, maxBuffer: Infinity };
  let terminalOutput = '';
  for (const command of commands) {
    const success = await new Promise<boolean>((resolve) => {
      exec(command, options, (error, out, err) => {
        terminalOutput += `${out}${err}`;
        resolve(error === null);
      });
    });
    if (!success) return { success, terminalOutput };
  }
  return { success: true, terminalOutput };
}
