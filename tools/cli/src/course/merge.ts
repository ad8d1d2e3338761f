/* Updates the files that a teacher may have edited, with a three-way merge. */
import { diff3Merge } from 'node-diff3';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

/** Texts by their paths in a course. */
export type Texts = ReadonlyMap<string, string>;

/** The ending of a file that shows a conflict. While it exists, the file itself gets no updates. */
export const CONFLICT = '.conflict';

/** What an update does to the teacher's files. */
export interface Update {
  /** The files to write. */
  readonly writes: ReadonlyMap<string, Buffer>;
  /** Our texts that the next update compares with. */
  readonly bases: Texts;
  /** The files that have both the teacher's edits and our changes. */
  readonly merged: readonly string[];
  /** The files that stay as they are, each with its conflicting passages. Those of an earlier update are empty. */
  readonly conflicts: Texts;
}

/**
 * Plans an update, without writing anything.
 *
 * @param before our texts at the last update.
 * @param after our texts now.
 */
export function planUpdate(folder: string, before: Texts, after: Texts): Update {
  const writes = new Map<string, Buffer>();
  const bases = new Map([...before, ...after]);
  const merged: string[] = [];
  const conflicts = new Map<string, string>();
  for (const [path, text] of after) {
    const base = before.get(path);
    const file = join(folder, path);
    if (existsSync(file + CONFLICT)) {
      conflicts.set(path, '');
      bases.set(path, base ?? '');
    } else if (!existsSync(file)) {
      // If we wrote it before, the teacher has deleted it.
      if (base === undefined) writes.set(path, Buffer.from(text));
    } else if (base !== text) {
      const { content, passages, isEdited } = merge(readFileSync(file), base ?? '', text);
      writes.set(passages === '' ? path : path + CONFLICT, content);
      if (passages !== '') conflicts.set(path, passages);
      else if (isEdited) merged.push(path);
    }
  }
  return { writes, bases, merged, conflicts };
}

interface Merge {
  /** With Git's markers around each conflict. */
  readonly content: Buffer;
  readonly passages: string;
  readonly isEdited: boolean;
}

/** Latin-1 maps each byte to a character, so the teacher's lines survive in any encoding. */
const BYTES = 'latin1';

function merge(file: Buffer, base: string, next: string): Merge {
  const linesOf = (content: Buffer): string[] => content.toString(BYTES).split(/\r?\n/);
  const theirs = linesOf(file);
  const old = linesOf(Buffer.from(base));
  const regions = diff3Merge(theirs, old, linesOf(Buffer.from(next))).map(({ ok = [], conflict }) => ({
    isConflict: conflict !== undefined,
    lines: conflict ? ['<<<<<<< yours', ...conflict.a, '=======', ...conflict.b, '>>>>>>> Lockstep'] : ok,
  }));
  const bytesOf = (some: typeof regions, end: string): Buffer =>
    Buffer.from(some.flatMap(({ lines }) => lines).join(end), BYTES);
  return {
    content: bytesOf(regions, file.includes('\r\n') ? '\r\n' : '\n'),
    passages: bytesOf(
      regions.filter(({ isConflict }) => isConflict),
      '\n',
    ).toString(),
    isEdited: theirs.join('\n') !== old.join('\n'),
  };
}
