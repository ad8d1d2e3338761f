import { msg, type Text } from '@lockstep/sentences';
import { MissingCompiler } from '@lockstep/test-harness/runner';
import { spawnSync } from 'node:child_process';
import { existsSync, statSync } from 'node:fs';
import { delimiter, isAbsolute, join, parse } from 'node:path';

/** The user's installation of Go. */
export interface Toolchain {
  /** For example, `go1.24.2`. */
  readonly version: string;
  readonly minor: number;
  readonly root: string;
  /** The folder of the modules that the user has downloaded. */
  readonly moduleCache: string;
}

/** The first version that can export functions from WebAssembly. */
const MIN_MINOR = 24;

/** The name of the `go` command's file. */
export const GO = process.platform === 'win32' ? 'go.exe' : 'go';

const ANSWER_MS = 60_000;

let found: Toolchain | undefined;

/** Finds the shell's Go. Throws {@link MissingCompiler} if there is none, or if it's too old or broken. */
export function findToolchain(): Toolchain {
  return (found ??= askGo(process.env));
}

/** Like {@link findToolchain}, with the given environment and without a cache. */
export function askGo(environment: NodeJS.ProcessEnv): Toolchain {
  // The current folder may be a submission. So it must not be searched for programs, and its go.mod must not be read.
  const env: NodeJS.ProcessEnv = { ...environment, GOFLAGS: '', GOWORK: 'off', GO111MODULE: 'on' };
  const path = Object.keys(env).find((name) => name.toUpperCase() === 'PATH') ?? 'PATH';
  env[path] = (env[path] ?? '')
    .split(delimiter)
    .filter((folder) => isAbsolute(folder))
    .join(delimiter);
  const program = env[path]
    .split(delimiter)
    .map((folder) => join(folder, GO))
    .find((file) => isAbsolute(file) && existsSync(file) && statSync(file).isFile());
  const missing = (cause: Text): Error =>
    new MissingCompiler(msg`Go solutions need Go 1.${MIN_MINOR} or later (https://go.dev/dl). ${cause}`);
  if (program === undefined) throw missing('There is no "go" on the PATH.');
  // A version manager chooses by the folder in which the program starts, and Go by the one after -C.
  const args = ['env', '-C', parse(process.cwd()).root, 'GOVERSION', 'GOROOT', 'GOMODCACHE'];
  const { error, status, stdout, stderr } = spawnSync(program, args, {
    env,
    encoding: 'utf8',
    timeout: ANSWER_MS,
  });
  if (error === undefined && stderr.includes('not defined: -C'))
    throw missing('The "go" on the PATH is go1.19 or older.');
  if (status !== 0)
    throw missing(
      msg`"go env" failed: ${error?.message ?? (stderr.trim().split('\n')[0] || String(status))}`,
    );
  const [version = '', root = '', moduleCache = ''] = stdout.split(/\r?\n/);
  const minor = Number(/go1\.(\d+)/.exec(version)?.[1] ?? 0);
  if (minor < 21) throw missing(msg`The "go" on the PATH is ${version}.`);
  if (minor < MIN_MINOR)
    throw missing(msg`The "go" on the PATH is ${version}. To let it fetch a newer one, run "go env -w
        GOTOOLCHAIN=go1.${MIN_MINOR}.0+auto".`);
  if (!existsSync(join(root, 'src', 'fmt')))
    throw missing(msg`The standard library is missing from ${root}.`);
  return { version, minor, root, moduleCache };
}
