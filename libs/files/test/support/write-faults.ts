import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

const INJECTOR = new URL('inject-fault.mjs', import.meta.url);

/**
 * A kill ends the command, and none of its children gets to write again. A full disk stays full until the command
 * ends. Either lets half of that write's data through.
 */
export interface WriteFault {
  readonly kind: 'kill' | 'full disk';
  /** The number of the write, from 1. Creating, flushing, renaming and removing count as writes too. */
  readonly at: number;
}

/** A Node program to run. */
export interface WatchedCommand {
  /** Node's arguments, such as the path of `lockstep.mjs` and a command. */
  readonly args: readonly string[];
  /** The current folder. Only writes below it count, and only they can fail. */
  readonly folder: string;
  readonly env?: NodeJS.ProcessEnv;
  /** For a command that runs until Ctrl-C: presses that once its output matches. */
  readonly stopsAt?: RegExp;
}

/** How a command ended. */
export interface WatchedRun {
  /** `null` after a kill. */
  readonly status: number | null;
  /** Both of its streams. */
  readonly output: string;
  /** The writes that it started, such as `rename out/results.json`. */
  readonly writes: readonly string[];
}

/** Runs a command, and lists the writes of all its Node processes. With a fault, interrupts one of them. */
export async function runWatched(command: WatchedCommand, fault?: WriteFault): Promise<WatchedRun> {
  const scratch = mkdtempSync(join(tmpdir(), 'lockstep-writes-'));
  const log = join(scratch, 'log');
  writeFileSync(log, '');
  try {
    const folder = realpathSync(command.folder);
    const child = spawn(process.execPath, command.args, {
      cwd: folder,
      detached: true,
      stdio: ['ignore', 'pipe', 'pipe'],
      env: {
        ...process.env,
        ...command.env,
        NODE_OPTIONS: `--import=${INJECTOR.href}`,
        LOCKSTEP_WRITE_FAULT: JSON.stringify({ folder, log, fault }),
      },
    });
    let output = '';
    for (const stream of [child.stdout, child.stderr])
      stream.setEncoding('utf8').on('data', (text: string) => {
        output += text;
        if (!child.killed && command.stopsAt?.test(output) === true) child.kill('SIGINT');
      });
    const [status] = (await once(child, 'close')) as [number | null];
    const lines = readFileSync(log, 'utf8').split('\n').slice(0, -1);
    return {
      status,
      output,
      writes: lines.map((line) => (JSON.parse(line) as string[]).slice(0, 2).join(' ')),
    };
  } finally {
    rmSync(scratch, { recursive: true, force: true });
  }
}

/** Lists both faults at each write of an undisturbed run. With `most`, picks that many, spread over the run. */
export function faultsOf({ writes }: WatchedRun, most = Infinity): WriteFault[] {
  const kinds = ['kill', 'full disk'] as const;
  if (most >= 2 * writes.length)
    return writes.flatMap((_, index) => kinds.map((kind) => ({ kind, at: index + 1 })));
  return Array.from({ length: most }, (_, index) => ({
    kind: index % 2 === 0 ? 'kill' : 'full disk',
    at: Math.ceil(((index + 1) * writes.length) / (most + 1)),
  }));
}
