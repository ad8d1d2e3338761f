/* Updates the files that a teacher may have edited, with a three-way merge. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { mergeLines, YOURS } from './merge-lines.ts';
import { unmarked } from './values.ts';

/** Texts by their paths in a course. */
export type Texts = ReadonlyMap<string, string>;

/** The ending of a copy of a file that shows both sides of its conflicts. */
export const CONFLICT = '.conflict';

/** What an update does to the teacher's files. */
export interface Update {
  /** The files to write. */
  readonly writes: ReadonlyMap<string, Buffer>;
  /** Our texts that the next update compares with. */
  readonly bases: Texts;
  /** The files that are new in the course. */
  readonly added: readonly string[];
  /** The files that we have changed, but the teacher has deleted. */
  readonly deleted: readonly string[];
  /** The files that have both the teacher's edits and our changes. */
  readonly merged: readonly string[];
  /** The conflicting passages of each file. Those of an earlier update are empty. */
  readonly conflicts: Texts;
  /** The lines of other files that state points or a date that aren't those of the settings. */
  readonly misstated: readonly { readonly path: string; readonly theirs: string; readonly ours: string }[];
}

/** A heading, a row in the table of parts, or a date. */
const OF_TERMS = /^(?:## |\| [A-Z]? ?\| )|\d{4}-\d\d-\d\d/;

/**
 * Plans an update, without writing anything.
 *
 * @param before our texts at the last update.
 * @param after our texts now.
 */
export function planUpdate(folder: string, before: Texts, after: Texts): Update {
  const writes = new Map<string, Buffer>();
  const conflicts = new Map<string, string>();
  const [added, deleted, merged]: [string[], string[], string[]] = [[], [], []];
  const misstated: Update['misstated'][number][] = [];
  for (const [path, text] of after) {
    const old = before.get(path);
    const [base, next] = [old === undefined ? old : Buffer.from(old), Buffer.from(text)];
    const [file, open] = [readIfThere(join(folder, path)), readIfThere(join(folder, path + CONFLICT))];
    if (open !== undefined || file?.includes(YOURS) === true) conflicts.set(path, '');
    // The teacher may still rename this copy, so it gets our changes too.
    if (open !== undefined && old !== text) writes.set(path + CONFLICT, mergeLines(open, base, next).marked);
    if (file === undefined) {
      if (old === undefined) writes.set(path, next);
      if (old !== text) (old === undefined ? added : deleted).push(path);
      continue;
    }
    if (old !== text) {
      const { kept, marked, passages, isEdited } = mergeLines(file, base, next);
      if (!kept.equals(file)) writes.set(path, kept);
      if (passages !== '' && open === undefined) writes.set(path + CONFLICT, marked);
      if (passages !== '') conflicts.set(path, passages);
      else if (isEdited) merged.push(path);
    }
    if (!conflicts.has(path) && !file.equals(next))
      misstated.push(
        ...otherNumbers(String(writes.get(path) ?? file), text).map((one) => ({ path, ...one })),
      );
  }
  return { writes, bases: new Map([...before, ...after]), added, deleted, merged, conflicts, misstated };
}

function otherNumbers(file: string, text: string): { theirs: string; ours: string }[] {
  const [lines, stock] = [unmarked(file).split(/\r?\n/), unmarked(text).split('\n')];
  return stock
    .filter((ours) => OF_TERMS.test(ours))
    .flatMap((ours) => {
      // The teacher may have written a second row for the due date, in their own words.
      const [label] = /^\|[^|]+\|(?= \d{4}-)/.exec(ours) ?? [];
      const isRival = (one: string): boolean =>
        (label !== undefined &&
          one.toLowerCase().startsWith(label) &&
          !one.includes(ours.slice(label.length, -2))) ||
        (!lines.includes(ours) && withoutNumbers(one) === withoutNumbers(ours));
      const theirs = lines.find((one) => isRival(one) && !stock.includes(one));
      return theirs === undefined ? [] : { theirs, ours };
    });
}

function withoutNumbers(line: string): string {
  return line.replace(/\d+(?:\.\d+)?/g, '0');
}

/** Reads a file that may not exist. */
export function readIfThere(path: string): Buffer | undefined {
  return existsSync(path) ? readFileSync(path) : undefined;
}
