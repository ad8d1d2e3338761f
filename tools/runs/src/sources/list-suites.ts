import { msg, type Text } from '@lockstep/sentences';
import { readdirSync, statSync } from 'node:fs';
import { join, resolve } from 'node:path';

/** Expands files and folders into absolute paths of suite files, in a stable order. */
export function listSuites(
  paths: readonly string[],
  folder: string,
  Refusal: new (why: Text) => Error,
): string[] {
  return paths.flatMap((path) => {
    const absolute = resolve(folder, path);
    const stats = statSync(absolute, { throwIfNoEntry: false });
    if (stats === undefined) throw new Refusal(msg`There is no suite ${path}.`);
    if (!stats.isDirectory()) return [absolute];
    const names = readdirSync(absolute).filter((name) => /(?<!\.d|\.test)\.ts$/.test(name));
    if (names.length === 0) throw new Refusal(msg`There is no suite file in ${path}.`);
    return names.sort().map((name) => join(absolute, name));
  });
}
