import { diff3Merge } from 'node-diff3';
import { withNewValues } from './values.ts';

/** The result of a three-way merge. */
export interface Merge {
  /** With the teacher's lines in each conflict. */
  readonly kept: Buffer;
  /** With Git's markers around each conflict. */
  readonly marked: Buffer;
  /** Only the conflicts. */
  readonly passages: string;
  readonly isEdited: boolean;
}

/** The line before the teacher's side of a conflict. */
export const YOURS = '<<<<<<< yours';

/** Latin-1 maps each byte to a character, so the teacher's lines survive in any encoding. */
export const BYTES = 'latin1';

/** Applies our changes from `base` to `next` to the teacher's file. */
export function mergeLines(file: Buffer, base: Buffer | undefined, next: Buffer): Merge {
  const textOf = (content?: Buffer): string => content?.toString(BYTES).replaceAll('\r\n', '\n') ?? '';
  const [theirs, old] = withNewValues(textOf(file), textOf(base), textOf(next));
  const merged = diff3Merge(
    theirs.split('\n'),
    base === undefined ? [] : old.split('\n'),
    textOf(next).split('\n'),
  );
  const regions = merged.map(({ ok = [], conflict }) => ({
    kept: conflict?.a ?? ok,
    conflict: conflict && [YOURS, ...conflict.a, '=======', ...conflict.b, '>>>>>>> Lockstep'],
  }));
  const bytesOf = (lines: readonly string[], end = file.includes('\r\n') ? '\r\n' : '\n'): Buffer =>
    Buffer.from(lines.join(end), BYTES);
  const conflicts = regions.flatMap(({ conflict = [] }) => conflict);
  return {
    kept: bytesOf(regions.flatMap(({ kept }) => kept)),
    marked: bytesOf(regions.flatMap(({ kept, conflict = kept }) => conflict)),
    passages: bytesOf(conflicts, '\n').toString(),
    isEdited: theirs !== old,
  };
}
