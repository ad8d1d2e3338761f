import { fork } from 'node:child_process';
import type { ChildProcess } from 'node:child_process';

/** The options of `startChild`. The program must call `runAsChild`. */
export interface ChildOptions<Settings, Message> {
  /** A file that plain `node` can run. */
  readonly program: string;
  /** Options of `node` itself. */
  readonly nodeOptions?: readonly string[];
  /** The program's settings: any value that `structuredClone` accepts. */
  readonly settings: Settings;
  /** Called with each message from the program. */
  readonly received?: (message: Message) => void;
}

/** How a process exited. */
export interface ProcessExit {
  /** The exit status, or null if a signal killed the process. */
  readonly status: number | null;
  readonly signal: NodeJS.Signals | null;
  /** The last part of the process's standard output and standard error. */
  readonly output: string;
}

/** A running child process. */
export interface RunningChild {
  readonly pid: number;
  readonly ended: Promise<ProcessExit>;
  /** Sends the program any value that `structuredClone` accepts. */
  send(message: object): void;
  /** Kills the process with SIGKILL. */
  kill(): void;
}

const KEPT_CHARACTERS = 10_000;

/**
 * Starts a child process, which exits when this process does. It gets its own process group, so Ctrl-C in a terminal
 * doesn't reach it.
 *
 * @throws `Error` if the process can't be started.
 */
export function startChild<Settings, Message>(options: ChildOptions<Settings, Message>): RunningChild {
  const child = fork(options.program, [], {
    execArgv: [...(options.nodeOptions ?? [])],
    serialization: 'advanced',
    detached: true,
    stdio: ['ignore', 'pipe', 'pipe', 'ipc'],
  });
  const ended = endingOf(child);
  const { pid } = child;
  if (pid === undefined) throw new Error(`the system can't start ${options.program}`);
  if (options.received !== undefined) {
    const { received } = options;
    child.on('message', (message) => received(message as Message));
  }
  // Ignore send errors: if the child has exited, `ended` reports that.
  child.send(options.settings as object, () => undefined);
  const send = (message: object): void => {
    if (child.connected) child.send(message, () => undefined);
  };
  return { pid, ended, send, kill: () => void child.kill('SIGKILL') };
}

function endingOf(child: ChildProcess): Promise<ProcessExit> {
  let output = '';
  for (const stream of [child.stdout, child.stderr])
    stream?.on('data', (chunk) => (output = (output + String(chunk)).slice(-KEPT_CHARACTERS)));
  return new Promise((resolve) => {
    child.on('error', (error) => resolve({ status: null, signal: null, output: error.message }));
    // Wait for `close`, because output may still be in flight at `exit`.
    child.on('close', (status, signal) => resolve({ status, signal, output }));
  });
}

/** Describes how a process exited, as in `it was killed by SIGKILL`. */
export function describeProcessExit({ status, signal, output }: ProcessExit): string {
  // After an uncaught error, Node prints its version last.
  const lines = output
    .trimEnd()
    .replace(/\n+Node\.js v[\d.]+$/, '')
    .split('\n');
  const isThrown = (line: string, i: number): boolean =>
    /^\S/.test(line) && /^ +at /.test(lines[i + 1] ?? '');
  const reason =
    lines.findLast((line) => /^\w*(Error|FATAL)/.test(line)) ??
    lines.findLast(isThrown) ??
    lines.at(-1) ??
    '';
  const how = signal === null ? `it exited with status ${status ?? 'unknown'}` : `it was killed by ${signal}`;
  return reason === '' ? how : `${how}: ${reason.slice(0, 300)}`;
}
