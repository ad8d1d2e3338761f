/*
 * Most solutions compile without the tester's files and without those for other systems, and that is faster. If the
 * compiler misses something that such a file has, the build tries again with it.
 */
import { posix } from 'node:path';
import { findExcludedDeclaration } from './blame.ts';
import { isConditional } from './other-systems.ts';
import { filesIn, isPersister, isTesterFile, type Files } from './solution.ts';
import { placeOf, type Fallbacks } from './workspace.ts';

/** Returns the fallbacks for the next attempt, or nothing if no other file can help. */
export function nextFallbacks(errors: string, files: Files, tried: Fallbacks): Fallbacks | undefined {
  const path = findExcludedDeclaration(errors, files)?.[1] ?? excludedFile(errors, files);
  if (path === undefined) return undefined;
  const [folder, text] = [posix.dirname(path), files.get(path) ?? ''];
  if (!isPersister(path) && (path.endsWith('_test.go') || isTesterFile(path, text))) {
    // The tester's files need each other.
    const testers = filesIn(files, folder).filter((file) => isTesterFile(...file) && !isPersister(file[0]));
    const added = [path, ...testers.map(([one]) => one)].filter((one) => !tried.testers.includes(one));
    return added.length === 0 ? undefined : { ...tried, testers: [...tried.testers, ...new Set(added)] };
  }
  const isNew = isConditional(path, text) && !tried.toPort.includes(folder);
  return isNew ? { ...tried, toPort: [...tried.toPort, folder] } : undefined;
}

/** Reports whether the compiler's errors name a file or a package that only a fallback has added. */
export function isInFallbacks(errors: string, { testers, toPort }: Fallbacks): boolean {
  const paths = [...testers.map((path) => path.replace(/\.go$/, '')), ...toPort];
  const text = errors.replaceAll('\\', '/');
  return paths.some((path) => text.includes(path) || text.includes(placeOf(path).slice('solution/'.length)));
}

/** Finds a file of the package that has none for WebAssembly at all. */
export function excludedFile(errors: string, files: Files): string | undefined {
  const place = /(\S+): build constraints exclude all Go files/.exec(errors)?.[1];
  if (place === undefined) return undefined;
  const wanted = place.replace(/^solution\//, '');
  return files
    .keys()
    .find((path) => path.endsWith('.go') && posix.dirname(placeOf(path)) === `solution/${wanted}`);
}
