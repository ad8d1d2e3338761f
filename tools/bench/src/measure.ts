import { spawn } from 'node:child_process';
import { readFileSync } from 'node:fs';

/** The wall time and CPU time of a command in seconds, including its children. */
export interface Cost {
  readonly wall: number;
  readonly cpu: number;
}

/** Runs a shell command, and measures it with bash's `time`. `onStart` receives the shell's process id. */
export function timed(command: string, onStart?: (pid: number) => void): Promise<Cost> {
  return new Promise((resolve, reject) => {
    const child = spawn('bash', ['-c', `TIMEFORMAT='cost %R %U %S'; time { ${command}; }`], {
      env: { ...process.env, LC_ALL: 'C' },
      stdio: ['ignore', 'ignore', 'pipe'],
    });
    if (child.pid !== undefined) onStart?.(child.pid);
    let text = '';
    child.stderr.on('data', (chunk) => (text += String(chunk)));
    child.on('close', (status) => {
      const cost = /cost ([\d.]+) ([\d.]+) ([\d.]+)/.exec(text);
      if (status !== 0 || cost === null) return reject(new Error(`${command}: status ${status}\n${text}`));
      resolve({ wall: Number(cost[1]), cpu: Number(cost[2]) + Number(cost[3]) });
    });
  });
}

/** Returns the median. */
export function median(values: readonly number[]): number {
  return [...values].sort((a, b) => a - b)[Math.floor(values.length / 2)] ?? NaN;
}

/** Writes a line of a benchmark's results. */
export function print(line: string): void {
  process.stdout.write(`${line}\n`);
}

/** Linux counts CPU time in hundredths of a second on all common machines. */
const TICK_MS = 10;

/** Reads a process's CPU time in ms. Returns `undefined` if it has exited or there is no `/proc`. */
export function countsOf(
  pid: number | string = 'self',
): { readonly parent: number; readonly ownMs: number; readonly childrenMs: number } | undefined {
  try {
    const text = readFileSync(`/proc/${pid}/stat`, 'latin1');
    // Skip the process name, which is in parentheses and may contain spaces.
    const fields = text
      .slice(text.lastIndexOf(')') + 2)
      .split(' ')
      .map(Number);
    const [user = 0, system = 0, childrenUser = 0, childrenSystem = 0] = fields.slice(11, 15);
    return {
      parent: fields[1] ?? 0,
      ownMs: (user + system) * TICK_MS,
      childrenMs: (childrenUser + childrenSystem) * TICK_MS,
    };
  } catch {
    return undefined;
  }
}

/** Quotes the words of a command for bash. */
export function quoted(...words: readonly string[]): string {
  return words.map((word) => `'${word.replaceAll("'", `'\\''`)}'`).join(' ');
}
