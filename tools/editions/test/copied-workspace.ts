import { execFile } from 'node:child_process';
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

const root = join(dirname(fileURLToPath(import.meta.url)), '../../..');
const NOT_COPIED = new Set(['node_modules', '.git', '.nx', '.lockstep', 'work', 'tmp', 'dist', 'coverage']);
/** Any other folder at the top is the user's. */
const OUR_FOLDERS = ['.ci', '.github', 'docs', 'examples', 'labs', 'libs', 'test-harness', 'tools'];

type Place = (original: string, copy: string) => void;

/** The output and exit status of a program that ran in the copy. */
export interface Ended {
  readonly status: number;
  readonly stdout: string;
  readonly stderr: string;
}

/** A copy of the working tree. It has its own copies of our packages, but shares the original's dependencies. */
export interface CopiedWorkspace {
  readonly root: string;
  /** Links the copy's packages as `npm install` would. Call it again after adding packages. */
  link(): void;
  /** Runs a program of `node_modules/.bin`. */
  run(program: string, ...args: string[]): Promise<Ended>;
  /** Does the same in a folder of the copy. */
  runIn(folder: string, program: string, ...args: string[]): Promise<Ended>;
  delete(): void;
}

/**
 * Copies the working tree, uncommitted changes included, to a temporary folder.
 *
 * @param place puts a dependency into the copy.
 * @param copy an empty folder for the copy.
 */
export function copyWorkspace(
  place: Place = symlinkSync,
  copy = mkdtempSync(join(tmpdir(), 'lockstep-copy-')),
): CopiedWorkspace {
  cpSync(root, copy, {
    recursive: true,
    filter: (path) => path === root || !(NOT_COPIED.has(basename(path)) || isUsersFolder(path)),
  });
  for (const folder of ['', ...packageFolders(copy)]) linkDependencies(folder, copy, place);
  return {
    root: copy,
    link: () => linkPackages(copy),
    run: (program, ...args) => run(copy, join(copy, 'node_modules/.bin', program), args),
    runIn: (folder, program, ...args) =>
      run(join(copy, folder), join(copy, 'node_modules/.bin', program), args),
    delete: () => rmSync(copy, { recursive: true, force: true }),
  };
}

function isUsersFolder(path: string): boolean {
  if (dirname(path) !== root || OUR_FOLDERS.includes(basename(path))) return false;
  return statSync(path, { throwIfNoEntry: false })?.isFile() !== true;
}

function packageFolders(workspace: string): string[] {
  const nested = ['libs', 'labs', 'tools'].flatMap((group) =>
    readdirSync(join(workspace, group)).map((name) => `${group}/${name}`),
  );
  return [...nested, 'test-harness', 'test-harness/simulator', 'test-harness/runner'].filter((folder) =>
    existsSync(join(workspace, folder, 'package.json')),
  );
}

/** Links to everything that is installed, except what leads to our own packages. */
function linkDependencies(folder: string, copy: string, place: Place): void {
  const installed = join(root, folder, 'node_modules');
  if (!existsSync(installed)) return;
  mkdirSync(join(copy, folder, 'node_modules/.bin'), { recursive: true });
  for (const name of readdirSync(installed)) {
    if (name === '@lockstep' || name === '.bin' || name.startsWith('.cache') || name.startsWith('.vite'))
      continue;
    place(join(installed, name), join(copy, folder, 'node_modules', name));
  }
  if (folder !== '') return;
  for (const name of readdirSync(join(installed, '.bin'))) {
    if (name !== 'lockstep')
      symlinkSync(join(installed, '.bin', name), join(copy, 'node_modules/.bin', name));
  }
  linkPackages(copy);
}

function linkPackages(copy: string): void {
  const scope = join(copy, 'node_modules/@lockstep');
  rmSync(scope, { recursive: true, force: true });
  mkdirSync(scope);
  for (const folder of packageFolders(copy)) {
    const { name } = JSON.parse(readFileSync(join(copy, folder, 'package.json'), 'utf8')) as { name: string };
    symlinkSync(join(copy, folder), join(copy, 'node_modules', name));
  }
  const binary = join(copy, 'node_modules/.bin/lockstep');
  rmSync(binary, { force: true });
  symlinkSync(join(copy, 'tools/cli/bin/lockstep.mjs'), binary);
}

function run(cwd: string, program: string, args: readonly string[]): Promise<Ended> {
  // The copy's Nx must not inherit settings from the Nx that runs this test, such as skipping the cache.
  const own = Object.entries(process.env).filter(([name]) => !name.startsWith('NX_'));
  const env = { ...Object.fromEntries(own), CI: 'true', NO_COLOR: '1', FORCE_COLOR: undefined };
  return new Promise((resolve) => {
    execFile(program, args, { cwd, env, maxBuffer: 64 * 1024 * 1024 }, (error, stdout, stderr) => {
      resolve({ status: error === null ? 0 : Number(error.code ?? 1), stdout, stderr });
    });
  });
}
