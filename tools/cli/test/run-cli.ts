import { transform } from 'esbuild';
import { execFileSync, spawn } from 'node:child_process';
import { mkdirSync, mkdtempSync, writeFileSync } from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import os, { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { vi } from 'vitest';
import { shareChildren } from '../../../test-harness/runner/src/process/child-keeper.ts';
import { userVariables } from '../../../test-harness/test/user-variables.ts';
import { run } from '../src/run.ts';
import { processIo, type Io } from '../src/terminal/io.ts';
import type { Keyboard } from '../src/terminal/keyboard.ts';

/** The root of the repository. */
export const ROOT = fileURLToPath(new URL('../../..', import.meta.url));

/** The checkout's command line. */
export const BINARY = join(ROOT, 'tools/cli/bin/lockstep.mjs');

/** The outcome of a command. */
export interface Outcome {
  readonly status: number | null;
  readonly out: string;
  readonly err: string;
}

/** How a command is run. */
export interface RunOptions {
  readonly cwd: string;
  /** The command's environment variables, in addition to CI and {@link userVariables}. */
  readonly env?: Readonly<Record<string, string>>;
  /** For {@link lockstepProcess}: the command line of an installed package, instead of the checkout's. */
  readonly binary?: string;
  /** For {@link lockstep}: the terminal's input. */
  readonly keyboard?: Keyboard;
  /** Called whenever there is new output, with all output so far and a function that presses Ctrl-C. */
  readonly onOutput?: (text: string, interrupt: () => void) => void;
}

/** Start the bundler's process now. It keeps its first working directory, and a test's folder is soon deleted. */
const bundlerHere = transform('');

/**
 * Runs a command in this process, with a folder and variables of its own. Commands are awaited one after the other, for
 * a process has one current folder.
 *
 * ```ts
 * const cwd = makeFolder({ 'raft.ts': idleRaft() });
 * const { status, out, err } = await lockstep(['test', 'raft', '--impl', '.', '--seed', '1'], { cwd });
 * ```
 *
 * A test of something that only a process shows, such as a closed pipe, needs {@link lockstepProcess}, which takes a
 * second to start.
 */
export async function lockstep(args: readonly string[], options: RunOptions): Promise<Outcome> {
  await bundlerHere;
  const others = process.listeners('SIGINT');
  const interrupt = (): void => {
    const own = process.listeners('SIGINT').filter((listener) => !others.includes(listener));
    for (const listener of own) listener('SIGINT');
  };
  const text = new Written(options, interrupt);
  const [cwd, { env }] = [process.cwd(), process];
  process.chdir(options.cwd);
  process.env = variablesFor(options);
  const endSharing = shareChildren();
  const cores = onOneCore();
  try {
    const io = processIo({ env: process.env, stdout: text.stdout, stderr: text.stderr });
    const status = await run(args, { ...io, keyboard: () => options.keyboard });
    return { status, out: text.out, err: text.err };
  } finally {
    cores.restore();
    endSharing();
    process.env = env;
    process.chdir(cwd);
  }
}

/** Limits a command to one child process, because other tests are using the other cores. */
function onOneCore(): { readonly restore: () => void } {
  const cores = vi.spyOn(os, 'availableParallelism').mockReturnValue(1);
  syncBuiltinESMExports();
  const restore = (): void => {
    cores.mockRestore();
    syncBuiltinESMExports();
  };
  return { restore };
}

/** Runs the real binary in a separate process. */
export function lockstepProcess(args: readonly string[], options: RunOptions): Promise<Outcome> {
  const { binary = BINARY, cwd } = options;
  const child = spawn(process.execPath, [binary, ...args], { cwd, env: variablesFor(options) });
  const text = new Written(options, () => child.kill('SIGINT'));
  child.stdout.on('data', text.stdout.write);
  child.stderr.on('data', text.stderr.write);
  return new Promise((resolve, reject) => {
    child.on('error', reject);
    child.on('close', (status) => resolve({ status, out: text.out, err: text.err }));
  });
}

function variablesFor({ env }: RunOptions): Record<string, string> {
  return { ...userVariables(), CI: '1', ...env };
}

/** The output of a command so far. */
class Written {
  out = '';
  err = '';
  readonly stdout = { write: (text: unknown) => this.#tell((this.out += String(text))) };
  readonly stderr = { write: (text: unknown) => this.#tell((this.err += String(text))) };
  readonly #tell: (added: string) => void;

  constructor({ onOutput }: RunOptions, interrupt: () => void) {
    this.#tell = () => onOutput?.(this.out + this.err, interrupt);
  }
}

/** Returns the arguments of each command of Lockstep that a text suggests. A real shell splits them. */
export function commandsIn(text: string): string[][] {
  const found = text.matchAll(/(?:lockstep\.mjs'?|npx lockstep) (.*?)(?:"\.)?$/gm);
  const lines = new Set(Array.from(found, ([, line]) => line));
  return [...lines].map((line) =>
    execFileSync('sh', ['-c', `printf '%s\\n' ${line}`], { encoding: 'utf8' })
      .trimEnd()
      .split('\n'),
  );
}

/** Creates a temporary folder with these files. */
export function makeFolder(files: Readonly<Record<string, string>> = {}): string {
  const folder = mkdtempSync(join(tmpdir(), 'lockstep-cli-'));
  writeFiles(folder, files);
  return folder;
}

/** Writes files by their paths in a folder. */
export function writeFiles(folder: string, files: Readonly<Record<string, string>>): void {
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text);
  }
}

/** A Raft that runs the given code at startup, and never elects a leader. */
export function idleRaft(before = ''): string {
  return `import type { RaftFactory } from '@lockstep/api';
const makeRaft: RaftFactory = (host) => {
  ${before}
  host.serve({});
  return { start: () => undefined, status: () => ({ term: 0, isLeader: false }), snapshot: () => undefined };
};
export default makeRaft;
`;
}

/** A lone leader that crashes with one seed in `odds`, or never with 0. Each `shift` gives the bug other seeds. */
export function unluckyRaft(odds: number, shift = 0): string {
  const bug = `if (host.random.integer(1, ${odds}) === ${odds - shift}) throw new Error('rare');`;
  return idleRaft(`${odds === 0 ? '' : bug} options.onLeader(1);`)
    .replace('(host)', '(host, _peers, _apply, options)')
    .replace('term: 0, isLeader: false', 'term: 1, isLeader: true');
}

/** A fake terminal without colours that records each line of output. */
export function quietIo(columns = 110): { readonly io: Io; readonly said: string[] } {
  const said: string[] = [];
  const keep = (text: string): string => text;
  const colors = new Proxy({}, { get: () => keep }) as Io['colors'];
  const io: Io = {
    out: (text) => void said.push(...text.split('\n')),
    err: () => undefined,
    isLive: false,
    columns,
    colors,
    errColors: colors,
    ascii: false,
  };
  return { io, said };
}
