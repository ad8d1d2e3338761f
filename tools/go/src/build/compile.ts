import { MessageError, msg } from '@lockstep/sentences';
import { writeWhole } from '@lockstep/files';
import {
  cacheFolderHere,
  folderBlockingCompiler,
  keepForChildren,
  sandboxedCompiler,
} from '@lockstep/test-harness/programs';
import { MissingCompiler, sandboxLayers } from '@lockstep/test-harness/runner';
import { spawn } from 'node:child_process';
import { mkdtempDisposableSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { FLAGS, UnbuildableError, UnsupportedFeatureError } from '../source/workspace.ts';
import { OVERLAY } from './overlay.ts';
import { withShortcuts } from './shortcuts.ts';
import { GO, type Toolchain } from './toolchain.ts';

/** The limits for each of the compiler's processes. */
const LIMITS = { dataMb: 4096, cpuSeconds: 120, fileMb: 256 };
type Limits = typeof LIMITS;
/** A compiler that only waits uses no CPU time. */
export const WALL_MS = 600_000;
/** guest/bridge links to variables of Go's runtime. */
const LINKER_FLAGS = '-ldflags=-s -w -checklinkname=0';
const MAX_OUTPUT = 100_000;
const MAX_ERRORS = 12;
/** How the compiler ends at a limit. Without memory, Go's runtime sometimes crashes before it can say so. */
const AT_A_LIMIT =
  /^(?:fatal error|runtime): .*(?:memory|allocate)|^SIGSEGV: |signal: (?:killed|CPU|cpu|file size)|SIG(?:KILL|XCPU)$/m;
/** Our edits don't compile, the linker misses our part of the runtime, or the `go` command refuses the overlay. */
const SHORTCUT_REJECTED =
  /^# (?:runtime|sync|syscall|os(?:\/\w+)?|plugin|testing|internal\/runtime\/maps)$|runtime\.lockstep|^go: .*overlay/m;

/** A program that every working installation can build. */
const CONTROL = new Map([
  ['go.mod', 'module control\ngo 1.24\n'],
  ['main.go', 'package main\nimport (_ "fmt"; _ "log"; _ "math/rand"; _ "sort"; _ "time")\nfunc main() {}\n'],
]);

/** The compiler works, but failed on a solution without blaming a line of it. */
export class CompilerStopped extends MessageError {}

/** The first build compiles Go's standard library. Other builds wait for it instead of repeating that work. */
let previous: Promise<unknown> = Promise.resolve();

/**
 * Compiles a workspace to WebAssembly, in the sandbox.
 *
 * @throws {@link UnbuildableError} with Go's own messages, {@link CompilerStopped}, or {@link MissingCompiler} if the
 *   solution isn't at fault.
 */
export function compile(
  workspace: ReadonlyMap<string, string>,
  go: Toolchain,
  limits = LIMITS,
): Promise<Buffer> {
  const result = previous.then(async () => {
    const outcome = await compileFastest(workspace, go, limits);
    if (typeof outcome === 'string') throw await failureOf(outcome, go, limits);
    return outcome;
  });
  previous = result.catch(() => undefined);
  return result;
}

/** A version of Go may have the text that a shortcut edits, and still reject the result. */
async function compileFastest(
  workspace: ReadonlyMap<string, string>,
  go: Toolchain,
  limits: Limits,
): Promise<Buffer | string> {
  const outcome = await compileNow(withShortcuts(workspace, go), go, limits);
  const isRejected = typeof outcome === 'string' && SHORTCUT_REJECTED.test(outcome);
  return isRejected ? compileNow(workspace, go, limits) : outcome;
}

/** Returns the module, or else the compiler's output. */
async function compileNow(
  workspace: ReadonlyMap<string, string>,
  go: Toolchain,
  limits: Limits,
): Promise<Buffer | string> {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'lockstep-go-'));
  keepForChildren(folder.path);
  const [code, out, cache] = [join(folder.path, 'code'), join(folder.path, 'out'), buildCache()];
  writeFiles(code, workspace);
  const program = join(go.root, 'bin', GO);
  const target = join(out, 'solution.wasm');
  const flags = ['-buildmode=c-shared', '-trimpath', '-buildvcs=false', LINKER_FLAGS, '-o', target];
  if (workspace.has(OVERLAY)) flags.push('-overlay', OVERLAY);
  flags.push(...(workspace.get(FLAGS)?.match(/.+/g) ?? []));
  const env = environment(go, out, cache);
  const needs = { ...limits, script: program, reads: [go.root, code], writes: [out, cache], env };
  const { command, args } = sandboxedCompiler([program, 'build', '-C', code, ...flags, '.'], needs);
  const { isOk, output } = await run(command, args, env);
  return isOk ? readFileSync(target) : output;
}

/** Returns the folder of Go's cache. In bubblewrap, root can't write to a cache that the other user has filled. */
export function buildCache(layers = sandboxLayers(), uid = process.getuid?.()): string {
  return join(cacheFolderHere(), uid === 0 && !layers.includes('other-user') ? 'go-as-root' : 'go');
}

/** Writes files into a temporary folder, and creates the folders that they need. */
export function writeFiles(folder: string, files: Iterable<readonly [string, string | Uint8Array]>): void {
  for (const [path, contents] of files) writeWhole(join(folder, path), contents, { isScratch: true });
}

/** Nothing of the user's environment applies: no cgo, no downloads, no other toolchain, no flags. */
export function environment(go: Toolchain, out: string, cache: string): Record<string, string> {
  const off = { GOPROXY: 'off', GOSUMDB: 'off', GOENV: 'off', GOWORK: 'off', CGO_ENABLED: '0' };
  const places = { GOROOT: go.root, GOCACHE: cache, GOPATH: join(out, 'path'), GOTMPDIR: out, TMPDIR: out };
  const { SystemRoot } = process.env;
  const system = SystemRoot === undefined ? {} : { SystemRoot };
  return { ...off, ...places, ...system, GOTOOLCHAIN: 'local', GOOS: 'wasip1', GOARCH: 'wasm' };
}

function run(
  command: string,
  args: readonly string[],
  env: Record<string, string>,
): Promise<{ readonly isOk: boolean; readonly output: string }> {
  return new Promise((resolve) => {
    let output = '';
    const child = spawn(command, args, {
      env,
      cwd: tmpdir(),
      timeout: WALL_MS,
      killSignal: 'SIGKILL',
      stdio: ['ignore', 'ignore', 'pipe'],
    });
    child.stderr
      .setEncoding('utf8')
      .on('data', (text: string) => (output = (output + text).slice(0, MAX_OUTPUT)));
    child.on('error', ({ message }) => resolve({ isOk: false, output: message }));
    child.on('close', (status, signal) => resolve({ isOk: status === 0, output: output + (signal ?? '') }));
  });
}

/** Only an error at a line of the solution, or in our call of its `Make`, is the student's. */
async function failureOf(output: string, go: Toolchain, { dataMb, cpuSeconds }: Limits): Promise<Error> {
  // Skip the control build after Ctrl-C.
  if (/^SIGINT$/m.test(output)) return new CompilerStopped('The compiler was interrupted.');
  // If Go got as far as the solution's own packages, it has already built everything that they import.
  const hasWorked = /^# solution/m.test(output) && !output.includes('could not import');
  const control = hasWorked ? undefined : await compileFastest(CONTROL, go, LIMITS);
  const closed = typeof control === 'string' ? folderBlockingCompiler(go.root) : undefined;
  if (closed !== undefined)
    return new MissingCompiler(
      msg`The compiler runs as the user "nobody", who has no permission to enter ${closed}. Install Go
          elsewhere, or install bubblewrap.`,
    );
  if (typeof control === 'string')
    return new MissingCompiler(
      msg`The installation of ${go.version} doesn't work: ${errorsIn(control).split('\n')[0] ?? ''}`,
    );
  if (AT_A_LIMIT.test(output))
    return new CompilerStopped(
      msg`The compiler was stopped. It may use ${cpuSeconds} s of CPU time and ${dataMb} MiB of memory.`,
    );
  const shown = errorsIn(output)
    .replace(/solution(?:@v0\.0\.0)?[/\\]/g, '')
    .replace(/^(?:\.[/\\])?(?:main|groups)\.go:\d+:\d+/gm, 'tester');
  if (output.includes('missing function body'))
    return new UnsupportedFeatureError(
      msg`${shown}\nLockstep compiles only Go files, so a function can't be written in assembly. Give it a
          body in Go.`,
    );
  const isOwn =
    /^\s*(?:solution[/\\@].*|(?:\.[/\\])?(?:main|groups))\.go:\d+|import cycle not allowed|found packages /m;
  return isOwn.test(output) ? new UnbuildableError(shown) : new CompilerStopped(shown);
}

function errorsIn(output: string): string {
  const lines = output.split('\n').filter((line) => line !== '' && !line.startsWith('#'));
  return lines.slice(0, MAX_ERRORS).join('\n');
}
