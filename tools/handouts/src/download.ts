/* The archive that the site offers. It's the way to rescue work, so the page has this code before it's needed. */
import { strToU8, zipSync } from 'fflate';
import { SOURCE_PATH, type Files } from './files.ts';

/** A fixed time, so that the same files always give the same archive. */
const TIME = new Date(2020, 0, 1);
/** A download may be the only copy of a student's work. Its other time keeps `lockstep submit` from replacing it. */
const DOWNLOAD_TIME = new Date(2020, 0, 2);

/** Packs text files. */
export function zipOf(
  files: readonly (readonly [path: string, contents: string | Uint8Array])[],
  mtime = TIME,
): Uint8Array {
  return zipSync(
    Object.fromEntries(
      files.map(([path, contents]) => [path, typeof contents === 'string' ? strToU8(contents) : contents]),
    ),
    { mtime },
  );
}

/** Packs every file of a lab and of its lower layers, in the folders that `lockstep submit` uses. */
export function downloadOf(labs: readonly (readonly [id: string, files: Files])[]): Uint8Array {
  const placed = labs.flatMap(([id, files]) =>
    Object.entries(files).map(
      ([path, text]) => [labs.length > 1 ? `work/${id}/${path}` : path, text] as const,
    ),
  );
  return zipOf(
    placed.sort(([a], [b]) => (a < b ? -1 : 1)),
    DOWNLOAD_TIME,
  );
}

/** The grader skips these folders, and replaces these settings with its own. */
const SKIPPED = /(^|\/)((node_modules|__MACOSX)\/|tsconfig\.json$)/;

/** Far below the grader's limits, which also count the folders around a lab. */
const LIMITS = { depth: 6, characters: 200 };

/** Returns why a new file with this path wouldn't come back from a download, on every system and in the grader. */
export function problemOfNewFile(
  path: string,
  existing: readonly string[],
): 'not-source' | 'skipped' | 'taken' | undefined {
  const isShort = path.length <= LIMITS.characters && path.split('/').length <= LIMITS.depth;
  if (!SOURCE_PATH.test(path) || !isShort || path !== path.normalize('NFC')) return 'not-source';
  if (SKIPPED.test(path)) return 'skipped';
  // Windows and macOS ignore case, and no system has a file and a folder with one name.
  const isInside = (a: string, b: string): boolean => `${a}/`.toLowerCase().startsWith(`${b}/`.toLowerCase());
  return existing.some((other) => isInside(path, other) || isInside(other, path)) ? 'taken' : undefined;
}
