import { posix } from 'node:path';
import { unlessFailing, type FileSystem } from './file-system.ts';

/** The solution's own files in a bundle. All paths are absolute. */
export interface Supply {
  /** The submission's folder. */
  readonly root: string;
  /** The folders in which the tests run, by the name of their package's role. */
  readonly starts: Readonly<Record<string, string>>;
  /** A folder of sources as the compiler names it, and where it is here. Both end with a slash. */
  readonly sources: readonly [compiled: string, supplied: string];
  readonly folders: readonly string[];
  /** Contents in base64. Without them, a program can open the file and append to it, but not read it. */
  readonly files: readonly (readonly [path: string, contents: string | null])[];
  /** The submission's other files. They can't change a run, but they tell why it didn't find a file. */
  readonly leftOut: readonly string[];
}

/** Why a program didn't get a file that it may get under `go test`. */
export type Limit = 'not named' | 'not packed' | 'outside' | 'from caller';

/** A program has met a {@link Limit}. */
export interface Miss {
  readonly limit: Limit;
  readonly path: string;
  /** False once the program has created a path outside the solution, as `MkdirAll` does after it has looked. */
  matters(): boolean;
}

const MAY_BE_CREATED: readonly Limit[] = ['outside', 'from caller'];
const MAX_WATCHED = 10_000;
/** These are as empty, or as plain, on any machine. */
const OF_THE_SYSTEM = /^\/(?:tmp|var\/tmp|etc)\//;
/** We compile with `-trimpath`, so a stack frame names the module. Only `runtime.Caller` corrects that. */
const OF_THE_COMPILER = /\/solution@v0\.0\.0(?:\/|$)/;

/** Copies a solution's files into a file system, which then reports each use of a file that it lacks. */
export function supplyTo(files: FileSystem, supply: Supply, report: (miss: Miss) => void): void {
  for (const folder of [...Object.values(supply.starts), ...supply.folders])
    unlessFailing(() => files.createFolders(inBytes(folder)));
  for (const [path, contents] of supply.files)
    // The tester's own files win.
    unlessFailing(() => {
      files.createFolders(posix.dirname(inBytes(path)));
      const file = files.create(inBytes(path), 'file');
      if (contents === null) file.isWithheld = true;
      else files.write(file, 0, Buffer.from(contents, 'base64'));
    });
  const seen = new Set<string>();
  files.onUse = (use, given) => {
    // A worker may poll for a file, and a submission may have thousands of names.
    if (seen.has(use + given) || seen.size >= MAX_WATCHED) return;
    seen.add(use + given);
    const path = Buffer.from(given, 'latin1').toString();
    const limit = use === 'withheld' ? 'not packed' : limitAt(supply, use, path);
    if (limit !== undefined)
      report({
        limit,
        path,
        matters: () => !MAY_BE_CREATED.includes(limit) || !unlessFailing(() => files.find(given)),
      });
  };
}

function limitAt(
  { root, starts, files, leftOut }: Supply,
  use: 'missing' | 'listed',
  path: string,
): Limit | undefined {
  // A library such as go-deadlock opens a frame's source file, but only to quote a line in its report.
  if (use === 'missing' && OF_THE_COMPILER.test(path))
    return path.endsWith('.go') ? undefined : 'from caller';
  if (leftOut.some((one) => isWithin(one, path))) return 'not named';
  if (use === 'listed') return undefined;
  // We don't know what is in a hidden folder, or behind a link.
  const unopened = [...leftOut, ...files.flatMap(([one, contents]) => (contents === null ? [one] : []))];
  if (unopened.some((one) => one !== path && isWithin(path, one))) return 'not packed';
  const isKnown = [root, ...Object.values(starts)].some((folder) => isWithin(path, folder));
  return isKnown || OF_THE_SYSTEM.test(path) ? undefined : 'outside';
}

function isWithin(path: string, folder: string): boolean {
  return path.startsWith(folder) && (folder === '/' || (path[folder.length] ?? '/') === '/');
}

/** A file system's names have one character for each byte. */
function inBytes(path: string): string {
  return Buffer.from(path).toString('latin1');
}
