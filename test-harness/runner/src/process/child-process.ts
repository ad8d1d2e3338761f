import { spawn } from 'node:child_process';
import type { ChildProcess } from 'node:child_process';
import { constants } from 'node:os';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Socket } from 'node:net';
import type { Readable } from 'node:stream';
import { recheckSandbox, sandboxLayers, sandboxed } from './sandbox-layers.ts';
import type { SandboxLayer } from './sandbox-layers.ts';
import { systemOf } from './system.ts';
import { TimeLimit, usageOfGroup } from './time-limit.ts';

/** How to start a child process, which reads requests and writes lines. */
export interface ChildOptions {
  /** The absolute path of the script, which is one of Lockstep's own bundles. */
  readonly script: string;
  /** The script's arguments. */
  readonly args?: readonly string[];
  /** Flags for Node. */
  readonly nodeFlags: readonly string[];
  /** The absolute paths that the child reads besides its script. */
  readonly reads?: readonly string[];
  /** Variables that only a child in `bwrap` gets, because it sees other paths. */
  readonly env?: Readonly<Record<string, string>>;
  /** The limit on the process's data segment, in MiB. Needs `prlimit`. */
  readonly dataMb: number;
  /** The stack limit in MiB. Needs `prlimit`. */
  readonly stackMb?: number;
  /** The CPU limit in seconds. Needs `prlimit`. */
  readonly cpuSeconds?: number;
  /** The maximum length of a line in bytes. A child that exceeds it is killed. */
  readonly maxLineBytes: number;
  /** Lets a debugger attach to the child, and prints the debugger's address. */
  readonly isDebugged?: boolean;
}

/** A request to a child, with time limits for the answer. */
export interface ChildRequest {
  /** Written to the child's standard input as one line. */
  readonly input: string;
  /**
   * Called with each line that the child writes to file descriptor 3. Returns true for the last line of the answer.
   */
  readonly onLine: (line: string) => boolean;
  /** The time limit for the whole answer; see {@link TimeLimit}. */
  readonly wallMs?: number;
  /** The time limit between two lines. */
  readonly silenceMs?: number;
  readonly signal?: AbortSignal | undefined;
}

/** Why the parent killed a child. */
export type KillReason = 'wall-time' | 'silence' | 'flood' | 'aborted';

/** How a child ended. */
export interface ChildExit {
  readonly exitCode: number | null;
  readonly signal: string | null;
  readonly killed?: KillReason;
  /** The end of the child's standard error. */
  readonly errorText: string;
}

const system = systemOf();

/** How many characters of standard error are kept. */
const MAX_ERROR_TEXT = 16_384;

/** The running children. Each leads its own process group. */
const alive = new Set<ChildProcess>();
let watchesExit = false;

/**
 * A child process that answers requests one at a time. It gets an empty environment, runs outside the user's folders,
 * and has its own process group, which is always killed in the end. The methods never reject, no matter what the
 * child does.
 */
export class Child {
  readonly #process: ChildProcess;
  readonly #ended: Promise<ChildExit>;
  #killed: KillReason | undefined;
  #hasOutput = false;
  /** Receives the lines of the current answer. */
  #onLine: (line: string) => void = () => undefined;

  private constructor(process: ChildProcess, options: ChildOptions, layers: readonly SandboxLayer[]) {
    this.#process = process;
    const errorText = collectErrors(process, options.isDebugged === true);
    readLines(process.stdio[3] as Readable, options.maxLineBytes, {
      line: (line) => {
        this.#hasOutput = true;
        this.#onLine(line);
      },
      tooLong: () => this.#kill('flood'),
    });
    this.#ended = this.#untilEnded(errorText, layers);
  }

  /** Starts a child in the sandbox that this machine supports. Rejects if the process can't be started. */
  static async start(options: ChildOptions): Promise<Child> {
    const layers = sandboxLayers().filter((layer) => options.isDebugged !== true || layer === 'limits');
    return new Child(await start(options, layers), options, layers);
  }

  /**
   * Resolves when the answer is complete or the child has ended. The result is `undefined` if it's still running. If
   * `onLine` throws, this kills the child and rejects.
   */
  async ask({ input, onLine, wallMs, silenceMs, signal }: ChildRequest): Promise<ChildExit | undefined> {
    const abort = (): void => this.#kill('aborted');
    signal?.addEventListener('abort', abort, { once: true });
    if (signal?.aborted === true) abort();
    const usage = (): ReturnType<typeof usageOfGroup> => usageOfGroup(this.#process.pid);
    const limit = (ms: number | undefined, reason: KillReason): TimeLimit | undefined =>
      ms === undefined ? undefined : new TimeLimit(ms, usage, () => this.#kill(reason));
    const timeLimit = limit(wallMs, 'wall-time');
    const silence = limit(silenceMs, 'silence');
    const answered = new Promise<undefined>((resolve, reject) => {
      this.#onLine = (line) => {
        silence?.restart();
        try {
          if (this.#killed === undefined && onLine(line)) resolve(undefined);
        } catch (error) {
          // A stream's event has no caller, so the error would end our own process.
          abort();
          reject(error as Error);
        }
      };
    });
    this.#hold(true);
    this.#process.stdin?.write(`${input}\n`);
    try {
      return await Promise.race([this.#ended, answered]);
    } finally {
      signal?.removeEventListener('abort', abort);
      timeLimit?.cancel();
      silence?.cancel();
    }
  }

  /** False once the child has ended. */
  get isRunning(): boolean {
    return alive.has(this.#process);
  }

  /** Marks the child as idle, so it doesn't keep this process alive. It's killed when this process exits. */
  rest(): void {
    this.#hold(false);
  }

  #hold(isHeld: boolean): void {
    const how = isHeld ? 'ref' : 'unref';
    this.#process[how]();
    // Node implements the pipes as sockets.
    for (const pipe of this.#process.stdio) (pipe as Socket | null)?.[how]();
  }

  /** Closes the child's input, and resolves when it has exited. */
  end(): Promise<ChildExit> {
    this.#hold(true);
    this.#process.stdin?.end();
    return this.#ended;
  }

  /** Kills the child, and resolves when it has exited. */
  stop(): Promise<ChildExit> {
    // Otherwise Node may exit while a caller waits for an idle child to end.
    this.#hold(true);
    this.#killed ??= 'aborted';
    killGroup(this.#process);
    return this.#ended;
  }

  #kill(reason: KillReason): void {
    this.#killed ??= reason;
    killGroup(this.#process);
  }

  async #untilEnded(errorText: () => string, layers: readonly SandboxLayer[]): Promise<ChildExit> {
    try {
      const [exitCode, signal] = readStatus(await ended(this.#process), layers);
      const killed = this.#killed;
      if (!this.#hasOutput && killed === undefined) recheckSandbox();
      return { exitCode, signal, errorText: errorText(), ...(killed === undefined ? {} : { killed }) };
    } finally {
      alive.delete(this.#process);
    }
  }
}

/** Starts a child, sends it one request, and waits for it to exit. */
export async function runChild(
  options: ChildOptions & Omit<ChildRequest, 'onLine'> & { readonly onLine: (line: string) => void },
): Promise<ChildExit> {
  if (options.signal?.aborted === true)
    return { exitCode: null, signal: null, killed: 'aborted', errorText: '' };
  const child = await Child.start(options);
  const onLine = (line: string): boolean => {
    options.onLine(line);
    return false;
  };
  const asked = child.ask({ ...options, onLine });
  const end = child.end();
  return (await asked) ?? end;
}

/** A busy machine may briefly run out of processes or memory, so retry. */
const START_DELAYS_MS = [0, 200, 1000, 5000];

async function start(options: ChildOptions, layers: readonly SandboxLayer[]): Promise<ChildProcess> {
  let failure: unknown;
  for (const delayMs of START_DELAYS_MS) {
    if (delayMs > 0) await sleep(delayMs);
    try {
      return await tryStart(options, layers);
    } catch (error) {
      failure = error;
    }
  }
  throw failure;
}

async function tryStart(options: ChildOptions, layers: readonly SandboxLayer[]): Promise<ChildProcess> {
  const { script, args: given = [], nodeFlags, reads = [], env = {}, dataMb, stackMb, cpuSeconds } = options;
  const needs = {
    script,
    reads,
    env,
    dataMb,
    ...(stackMb === undefined ? {} : { stackMb }),
    ...(cpuSeconds === undefined ? {} : { cpuSeconds }),
  };
  const { command, args } = sandboxed([process.execPath, ...nodeFlags, script, ...given], needs, layers);
  const child = spawn(command, args, {
    stdio: ['pipe', 'ignore', 'pipe', 'pipe'],
    ...system.spawnOptions,
  });
  await new Promise<void>((resolve, reject) => {
    child.once('spawn', resolve);
    child.once('error', reject);
  });
  alive.add(child);
  if (!watchesExit) {
    watchesExit = true;
    process.on('exit', () => {
      for (const one of alive) killGroup(one);
    });
  }
  // A child that dies early closes the pipe. Its exit status says more than this error would.
  child.stdin?.on('error', () => undefined);
  return child;
}

type Status = readonly [exitCode: number | null, signal: string | null];

function ended(child: ChildProcess): Promise<Status> {
  return new Promise((resolve, reject) => {
    child.on('error', reject);
    // A process that the child left in its group would keep the pipes open. bwrap leaves one if it's killed early.
    child.on('exit', () => killGroup(child));
    child.on('close', (exitCode, signal) => resolve([exitCode, signal]));
  });
}

/** bwrap reports a signal as exit status 128 + n, like a shell. This converts that back to the signal. */
function readStatus([exitCode, signal]: Status, layers: readonly SandboxLayer[]): Status {
  if (!layers.includes('bubblewrap') || exitCode === null || exitCode <= 128) return [exitCode, signal];
  const name = Object.entries(constants.signals).find(([, number]) => number === exitCode - 128)?.[0];
  return name === undefined ? [exitCode, signal] : [null, name];
}

function killGroup(child: ChildProcess): void {
  // Once a child has exited, another program may reuse its pid.
  if (!alive.has(child)) return;
  try {
    system.end(child);
  } catch {
    // The group is empty.
  }
}

/** Splits a stream into lines. Text after the last line break is dropped. */
function readLines(
  stream: Readable,
  maxBytes: number,
  on: { readonly line: (line: string) => void; readonly tooLong: () => void },
): void {
  let parts: Buffer[] = [];
  let size = 0;
  stream.on('error', () => undefined);
  stream.on('data', (chunk: Buffer) => {
    let rest = chunk;
    for (let end = rest.indexOf(10); end !== -1; end = rest.indexOf(10)) {
      parts.push(rest.subarray(0, end));
      const whole = Buffer.concat(parts);
      // Release the chunks now, so that we don't hold an extra copy of a long line.
      parts = [];
      size = 0;
      on.line(whole.toString('utf8'));
      rest = rest.subarray(end + 1);
    }
    size += rest.length;
    if (size > maxBytes) {
      parts = [];
      size = 0;
      on.tooLong();
    } else if (rest.length > 0) parts.push(rest);
  });
}

function collectErrors(child: ChildProcess, show: boolean): () => string {
  let text = '';
  child.stderr?.on('error', () => undefined);
  child.stderr?.on('data', (chunk: Buffer) => {
    if (show) process.stderr.write(chunk);
    text = (text + chunk.toString('utf8')).slice(-MAX_ERROR_TEXT);
  });
  return () => text;
}
