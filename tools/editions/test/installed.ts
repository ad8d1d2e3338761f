import { spawn } from 'node:child_process';
import { once } from 'node:events';
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  statSync,
  watch,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { REPO_ROOT } from '@lockstep/test-harness/runner';
import { z } from 'zod';
import { userVariables } from '../../../test-harness/test/user-variables.ts';
import { packLockstep } from '../src/index.ts';
import { NOTICES } from '../src/notices.ts';

/** An empty folder outside of the checkout. */
export function emptyFolder(): string {
  return mkdtempSync(join(tmpdir(), 'lockstep-installed-'));
}

/** Returns the package's tarball. Packing takes minutes, so the first file that asks does it for the whole run. */
export async function packed(): Promise<string> {
  const folder = join(tmpdir(), 'package');
  const ended = join(folder, 'ended');
  if (mkdirSync(folder, { recursive: true }) !== undefined)
    await packLockstep(REPO_ROOT, folder).finally(() => writeFileSync(ended, ''));
  const watcher = watch(folder);
  while (!existsSync(ended)) await once(watcher, 'change');
  watcher.close();
  const tarball = readdirSync(folder).find((name) => name.endsWith('.tgz'));
  if (tarball === undefined) throw new Error('packing failed in another test file');
  return join(folder, tarball);
}

export interface Ended {
  readonly status: number | null;
  readonly output: string;
}

/** Runs a program until it exits. Environment variables that point to the checkout are removed. */
export function run(
  cwd: string,
  command: string,
  args: readonly string[],
  env = {},
  timeoutMs?: number,
): Promise<Ended> {
  const child = spawn(command, args, {
    cwd,
    timeout: timeoutMs,
    killSignal: 'SIGKILL',
    // npm's warnings and notices depend on its version and the user's settings.
    env: { ...userVariables(), npm_config_loglevel: 'error', ...env },
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  let output = '';
  for (const stream of [child.stdout, child.stderr]) stream.on('data', (chunk) => (output += String(chunk)));
  return new Promise((resolve, reject) => {
    child.on('error', reject);
    child.on('close', (status) => resolve({ status, output }));
  });
}

/** The installed projects, keyed by their packages. */
const installed = new Map<string, Promise<string>>();

/** A project with these packages in it. They are installed once, and copied for each further project. */
export async function projectWith(...packages: readonly string[]): Promise<string> {
  const key = packages.join(' ');
  const ready = installed.getOrInsertComputed(key, () => newProject(packages));
  const folder = emptyFolder();
  cpSync(await ready, folder, { recursive: true, preserveTimestamps: true, verbatimSymlinks: true });
  return folder;
}

async function newProject(packages: readonly string[]): Promise<string> {
  const folder = emptyFolder();
  writeFileSync(join(folder, 'package.json'), '{ "private": true, "type": "module" }');
  await install(folder, ...packages);
  return folder;
}

/** On a busy machine, npm 11 can stall for good while it reads a local tarball. After this long, it starts again. */
const NPM_STALL_MS = 6 * 60_000;

export async function install(folder: string, ...packages: readonly string[]): Promise<void> {
  const args = ['install', '--no-audit', '--no-fund', ...packages];
  const first = await run(folder, 'npm', args, {}, NPM_STALL_MS);
  const { status, output } = first.status === null ? await run(folder, 'npm', args) : first;
  if (status !== 0) throw new Error(`npm install ${packages.join(' ')} failed:\n${output}`);
}

/** Calls the command that the project has installed. */
export function lockstep(cwd: string, ...args: readonly string[]): Promise<Ended> {
  // Run the script directly, because npx alone takes longer than many commands.
  return run(cwd, join(cwd, 'node_modules/.bin/lockstep'), args);
}

/** Copies a shipped example. @returns `target`. */
export function copyExample(example: string, target: string): string {
  mkdirSync(target, { recursive: true });
  cpSync(join(REPO_ROOT, 'examples/submissions', example), target, { recursive: true });
  return target;
}

/** Lists the libraries whose notices an installed package has. */
export function noticedIn(project: string): string[] {
  return ['dist/programs', 'dist/lib'].flatMap(
    (folder) =>
      readFileSync(join(project, 'node_modules/lockstep', folder, NOTICES), 'utf8').match(
        /(?<=Library: )\S+/g,
      ) ?? [],
  );
}

/** All files below a folder with their sizes and times. */
export function stateOf(folder: string): string[] {
  return filesBelow(folder).map((path) => {
    const { size, mtimeMs } = statSync(path);
    return `${path} ${size} ${mtimeMs}`;
  });
}

export function filesBelow(folder: string): string[] {
  return readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((item) => item.isFile())
    .map((item) => join(item.parentPath, item.name))
    .sort();
}

const resultsSchema = z.object({
  tests: z.array(z.object({ id: z.string(), runs: z.array(z.object({ traceHash: z.string() })) })),
});

/** The trace hashes in the JSON of `lockstep test`. */
export function hashesIn(file: string): Record<string, string[]> {
  const { tests } = resultsSchema.parse(JSON.parse(readFileSync(file, 'utf8')));
  return Object.fromEntries(tests.map(({ id, runs }) => [id, runs.map(({ traceHash }) => traceHash)]));
}
