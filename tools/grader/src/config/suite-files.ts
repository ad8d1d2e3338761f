import { readdirSync, statSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { BadGrading } from './bad-grading.ts';

/** Expands files and folders into absolute paths of suite files, in a stable order. */
export function suiteFiles(paths: readonly string[], folder: string): string[] {
  return paths.flatMap((path) => {
    const absolute = resolve(folder, path);
    const stats = statSync(absolute, { throwIfNoEntry: false });
    if (stats === undefined) throw new BadGrading(`There is no suite ${path}.`);
    if (!stats.isDirectory()) return [absolute];
    const names = readdirSync(absolute).filter((name) => /(?<!\.d|\.test)\.ts$/.test(name));
    if (names.length === 0) throw new BadGrading(`There is no suite file in ${path}.`);
    return names.sort().map((name) => join(absolute, name));
  });
}
