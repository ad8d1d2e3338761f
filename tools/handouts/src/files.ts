/* The files of a work folder, on disk and on the site. */

/** Source files by path. */
export type Files = Readonly<Record<string, string>>;

/** A source file's path. The command line writes such files to disk, so it must not escape its folder on any system. */
export const SOURCE_PATH = /^(?:[^./\\:\0][^/\\:\0]*\/)*[^./\\:\0][^/\\:\0]*\.(?:ts|mts|json)$/i;

/** The folder with the contracts, next to a student's files. It has the same name in a work folder. */
export const API_FOLDER = '.lockstep-api';

/** A copy of the simulator's `isOwnTest`, because importing the simulator would make the site's page much larger. */
export function isOwnTestFile(path: string): boolean {
  return /\.lockstep\.ts$/i.test(path);
}

/**
 * Returns other code together with the student's own tests, and the helpers in their folder.
 *
 * @param code wins where both have a file. Our own code never has one in that folder.
 */
export function withOwnTests(code: Files, current: Files): Files {
  const tests = Object.entries(current).filter(([path]) => belongsToOwnTests(path));
  return { ...Object.fromEntries(tests), ...code };
}

function belongsToOwnTests(path: string): boolean {
  return isOwnTestFile(path) || path.startsWith('tests/');
}

/** True if two sets of files have the same names and contents. */
export function isSame(a: Files, b: Files): boolean {
  return (
    Object.keys(a).length === Object.keys(b).length && Object.keys(a).every((path) => a[path] === b[path])
  );
}

const fingerprints = new WeakMap<Files, string>();

/**
 * Tells versions of the code apart, so that a result doesn't have to keep a copy. It's the hash of the solution, and
 * if there are own tests, also a `+` and the hash of all files.
 */
export function fingerprint(files: Files): string {
  return fingerprints.getOrInsertComputed(files, () => {
    const all = Object.entries(files).sort(([a], [b]) => (a < b ? -1 : 1));
    const solution = all.filter(([path]) => !belongsToOwnTests(path));
    return solution.length === all.length ? hashOf(all) : `${hashOf(solution)}+${hashOf(all)}`;
  });
}

/** Returns the part of a {@link fingerprint} that own tests don't change. A graded test's result rests only on that. */
export function solutionOf(code: string): string {
  return code.split('+')[0] ?? code;
}

function hashOf(files: readonly (readonly [path: string, text: string])[]): string {
  const text = JSON.stringify(files);
  let hash = 0x811c9dc5;
  for (let i = 0; i < text.length; i++) hash = Math.imul(hash ^ text.charCodeAt(i), 0x01000193);
  return `${text.length}-${hash >>> 0}`;
}
