import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

const INJECTOR = new URL('inject-fault.mjs', import.meta.url);

/** A command that takes this long is stuck, even on a busy machine. */
const STUCK_MS = 10 * 60_000;

/**
 * A kill ends the command, and none of its children gets to write again. A full disk stays full until the command
 * ends. Either lets half of that write's data through.
 */
export interface WriteFault extends Pick<Write, 'place' | 'nth'> {
  readonly kind: 'kill' | 'full disk';
}

/** A call that changes the disk. Creating, flushing, renaming and removing count as writes too. */
export interface Write {
  /** The call and its path, such as `rename out/results.json`. */
  readonly what: string;
  /** Stands for the call's stack. Unlike a number, it finds the write again if processes take turns differently. */
  readonly place: string;
  /** How many writes from that place came before it. */
  readonly nth: number;
  /** A `removal` works on a full disk. A `step` creates, flushes or renames one of this package's temporary names. */
  readonly role: 'write' | 'step' | 'removal';
  /** In a recorded run, the stored snapshots of what a kill leaves: before the write, and then in the middle of it. */
  readonly states: readonly string[];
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
  /** `null` after a kill, or if it was stuck. */
  readonly status: number | null;
  /** Both of its streams. */
  readonly output: string;
  /** The writes that it started. */
  readonly writes: readonly Write[];
}

/** Runs a command, and lists the writes of all its Node processes. It interrupts one, or takes snapshots at each. */
export async function runWatched(
  command: WatchedCommand,
  options: { readonly fault: WriteFault } | { readonly store: string },
): Promise<WatchedRun> {
  const scratch = mkdtempSync(join(tmpdir(), 'lockstep-writes-'));
  const log = join(scratch, 'log');
  writeFileSync(log, '');
  try {
    const folder = realpathSync(command.folder);
    const child = spawn(process.execPath, command.args, {
      cwd: folder,
      detached: true,
      timeout: STUCK_MS,
      killSignal: 'SIGKILL',
      stdio: ['ignore', 'pipe', 'pipe'],
      env: {
        ...process.env,
        ...command.env,
        NODE_OPTIONS: `--import=${INJECTOR.href}`,
        LOCKSTEP_WRITE_FAULT: JSON.stringify({ folder, log, ...options }),
      },
    });
    let output = '';
    for (const stream of [child.stdout, child.stderr])
      stream.setEncoding('utf8').on('data', (text: string) => {
        output += text;
        if (!child.killed && command.stopsAt?.test(output) === true) child.kill('SIGINT');
      });
    const [status] = (await once(child, 'close')) as [number | null];
    return { status, output, writes: writesIn(log) };
  } finally {
    rmSync(scratch, { recursive: true, force: true });
  }
}

function writesIn(log: string): Write[] {
  const lines = readFileSync(log, 'utf8').split('\n').slice(0, -1);
  const writes = lines.map((line) => JSON.parse(line) as Omit<Write, 'nth'>);
  return writes.map((write, index) => ({
    ...write,
    nth: writes.slice(0, index).filter(({ place }) => place === write.place).length,
  }));
}
