import { MissingCompiler } from '@lockstep/test-harness/runner';
import { spawnSync } from 'node:child_process';
import { tmpdir } from 'node:os';

/** The user's installation of Go. */
export interface Toolchain {
  /** For example, `go1.24.2`. */
  readonly version: string;
  readonly minor: number;
  readonly root: string;
}

/** The first version that can export functions from WebAssembly. */
const LEAST_MINOR = 24;

let found: Toolchain | undefined;

/** Finds the `go` on the PATH. Throws {@link MissingCompiler} if there is none, or if it's too old or broken. */
export function findToolchain(): Toolchain {
  return (found ??= askGo(process.env));
}

/** Like {@link findToolchain}, with the given environment and without a cache. */
export function askGo(environment: NodeJS.ProcessEnv): Toolchain {
  const env = { ...environment, GOTOOLCHAIN: 'local', GOFLAGS: '' };
  const asked = spawnSync('go', ['env', 'GOVERSION', 'GOROOT'], { env, cwd: tmpdir(), encoding: 'utf8' });
  const need = `Go solutions need Go 1.${LEAST_MINOR} or later (https://go.dev/dl)`;
  if (asked.error !== undefined) throw new MissingCompiler(`${need}, but there is no "go" on the PATH.`);
  if (asked.status !== 0) throw new MissingCompiler(`${need}, but "go env" failed: ${asked.stderr.trim()}`);
  const [version = '', root = ''] = asked.stdout.split(/\r?\n/);
  const minor = Number(/go1\.(\d+)/.exec(version)?.[1] ?? 0);
  if (minor < LEAST_MINOR)
    throw new MissingCompiler(`${need}, but this is ${version || 'an older version'}.`);
  return { version, minor, root };
}
