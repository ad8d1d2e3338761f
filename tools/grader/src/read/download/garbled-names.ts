/* Some versions of unzip write names that aren't UTF-8. Read as text, such a name opens no file. */
import { msg } from '@lockstep/sentences';
import { ARCHIVE_NAME, INGEST_LIMITS, isIgnored, show } from '@lockstep/test-harness/load';
import { isUtf8 } from 'node:buffer';
import { readdirSync, type Dirent } from 'node:fs';
import { join, relative } from 'node:path';
import { GradingError } from '../../formats/grading-error.ts';
import { hold, type Hold } from '../../formats/holds.ts';

/** Throws {@link GradingError} for a garbled name in a class's folder, because the names identify the students. */
export function refuseGarbledNames(folder: string): void {
  const garbled = readdirSync(folder, 'buffer').find((name) => !isUtf8(name));
  if (garbled === undefined) return;
  throw new GradingError(
    msg`${relative(process.cwd(), folder) || '.'} has names that aren't UTF-8, such as
        ${show(garbled.toString())}. Some versions of unzip garble them. Grade the platform's zip itself, or
        rename these files.`,
  );
}

/** Holds a student whose code may be behind a garbled name. It would otherwise count as missing. */
export function doubtOnGarbledWork(folders: readonly string[]): Hold[] {
  const [name] = folders.flatMap((folder) => garbledWorkIn(folder, 0));
  if (name === undefined) return [];
  return [
    hold(
      'unreadable',
      msg`${show(name)} can't be read, because its name isn't UTF-8.`,
      "Grade the platform's zip itself, or rename it.",
    ),
  ];
}

function garbledWorkIn(folder: string, depth: number): string[] {
  return itemsIn(folder).flatMap((item) => {
    const name = item.name.toString();
    if (isIgnored(name)) return [];
    if (!isUtf8(item.name))
      return item.isDirectory() || ARCHIVE_NAME.test(name) || /\.(m?ts|go)$/i.test(name) ? name : [];
    return item.isDirectory() && depth < INGEST_LIMITS.depth
      ? garbledWorkIn(join(folder, name), depth + 1)
      : [];
  });
}

function itemsIn(folder: string): Dirent<Buffer>[] {
  try {
    return readdirSync(folder, { encoding: 'buffer', withFileTypes: true });
  } catch {
    // The grading reports what it can't read.
    return [];
  }
}
