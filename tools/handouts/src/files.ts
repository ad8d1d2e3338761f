/* The files of a work folder, on disk and on the site. */

/** Source files by path. */
export type Files = Readonly<Record<string, string>>;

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
  const tests = Object.entries(current).filter(([path]) => isOwnTestFile(path) || path.startsWith('tests/'));
  return { ...Object.fromEntries(tests), ...code };
}
