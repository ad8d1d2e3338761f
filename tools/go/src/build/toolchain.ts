import { MissingCompiler, REPO_ROOT } from '@lockstep/test-harness/runner';
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';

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
const LEAST_MINOR = 24;

const ANSWER_MS = 60_000;

let found: Toolchain | undefined;

/** Finds the `go` on the PATH. Throws {@link MissingCompiler} if there is none, or if it's too old or broken. */
export function findToolchain(): Toolchain {
  return (found ??= askGo(process.env));
}

/** Like {@link findToolchain}, with the given environment and without a cache. */
export function askGo(environment: NodeJS.ProcessEnv): Toolchain {
  const env = { ...environment, GOTOOLCHAIN: 'local', GOFLAGS: '' };
  // An empty entry in PATH means the current folder, so that must be one of ours.
  const options = { env, cwd: join(REPO_ROOT, 'tools', 'go'), encoding: 'utf8', timeout: ANSWER_MS } as const;
  const { error, status, stdout, stderr } = spawnSync(
    'go',
    ['env', 'GOVERSION', 'GOROOT', 'GOMODCACHE'],
    options,
  );
  const missing = (cause: string): Error =>
    new MissingCompiler(`Go solutions need Go 1.${LEAST_MINOR} or later (https://go.dev/dl). ${cause}`);
  if (error !== undefined && 'code' in error && error.code === 'ENOENT')
    throw missing('There is no "go" on the PATH.');
  if (status !== 0)
    throw missing(`"go env" failed: ${error?.message ?? (stderr.trim().split('\n')[0] || status)}`);
  const [version = '', root = '', moduleCache = ''] = stdout.split(/\r?\n/);
  const minor = Number(/go1\.(\d+)/.exec(version)?.[1] ?? 0);
  // GOVERSION exists since Go 1.16.
  if (minor < LEAST_MINOR) throw missing(`The "go" on the PATH is ${version || 'go1.15 or older'}.`);
  if (!existsSync(join(root, 'src', 'fmt'))) throw missing(`The standard library is missing from ${root}.`);
  return { version, minor, root, moduleCache };
}
