/* Git's merge reports a conflict for changes to neighboring lines. In a table of points, those are independent. */
import { diffIndices } from 'node-diff3';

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

/** Replaces the base's lines from `start` up to `end`. */
interface Edit {
  readonly start: number;
  readonly end: number;
  readonly lines: readonly string[];
}

/** Applies our changes from `base` to `next` to the teacher's file. */
export function mergeLines(file: Buffer, base: Buffer | undefined, next: Buffer): Merge {
  const linesOf = (content?: Buffer): string[] => content?.toString(BYTES).split(/\r?\n/) ?? [];
  const old = linesOf(base);
  const [theirs, ours] = [editsOf(old, linesOf(file)), editsOf(old, linesOf(next))];
  const regions: { readonly kept: readonly string[]; readonly conflict?: readonly string[] }[] = [];
  let done = 0;
  for (const { start, end, edits } of overlapping([...theirs, ...ours])) {
    const [a, b] = [theirs, ours].map((side) => {
      const own = edits.filter((edit) => side.includes(edit));
      if (own.length === 0) return undefined;
      const lines = own.flatMap((edit, i) => [
        ...old.slice(own[i - 1]?.end ?? start, edit.start),
        ...edit.lines,
      ]);
      return [...lines, ...old.slice(own.at(-1)?.end, end)];
    });
    const isConflict = a !== undefined && b !== undefined && a.join('\n') !== b.join('\n');
    regions.push(
      { kept: old.slice(done, start) },
      {
        kept: a ?? b ?? [],
        ...(isConflict && { conflict: [YOURS, ...a, '=======', ...b, '>>>>>>> Lockstep'] }),
      },
    );
    done = end;
  }
  regions.push({ kept: old.slice(done) });
  const bytesOf = (lines: readonly string[], end = file.includes('\r\n') ? '\r\n' : '\n'): Buffer =>
    Buffer.from(lines.join(end), BYTES);
  const conflicts = regions.flatMap(({ conflict = [] }) => conflict);
  return {
    kept: bytesOf(regions.flatMap(({ kept }) => kept)),
    marked: bytesOf(regions.flatMap(({ kept, conflict = kept }) => conflict)),
    passages: bytesOf(conflicts, '\n').toString(),
    isEdited: theirs.length > 0,
  };
}

/** Makes lines that differ only in their numbers equal. */
export function withoutNumbers(line: string): string {
  return line.replace(/\d+(?:\.\d+)?/g, '0');
}

/** Lists the edits, one for each line wherever it's clear which old line became which new one. */
function editsOf(old: readonly string[], now: readonly string[]): Edit[] {
  const edits: Edit[] = [];
  for (const { buffer1, buffer1Content: from, buffer2Content: to } of diffIndices(old, now)) {
    let [i, j] = [0, 0];
    const take = (removed: number, added: number): void => {
      if (removed === added && removed > 1) return Array.from({ length: removed }).forEach(() => take(1, 1));
      const start = buffer1[0] + i;
      if (removed + added > 0) edits.push({ start, end: start + removed, lines: to.slice(j, j + added) });
      [i, j] = [i + removed, j + added];
    };
    for (const part of diffIndices(from.map(withoutNumbers), to.map(withoutNumbers))) {
      take(part.buffer1[0] - i, part.buffer1[0] - i);
      take(part.buffer1[1], part.buffer2[1]);
    }
    take(from.length - i, from.length - i);
  }
  return edits;
}

/** Groups the edits that replace the same line, or insert at the same place. */
function overlapping(all: readonly Edit[]): { start: number; end: number; edits: Edit[] }[] {
  const groups: ReturnType<typeof overlapping> = [];
  for (const edit of all.toSorted((a, b) => a.start - b.start || a.end - b.end)) {
    const last = groups.at(-1);
    if (last !== undefined && (edit.start < last.end || edit.end === last.start)) {
      last.edits.push(edit);
      last.end = Math.max(last.end, edit.end);
    } else groups.push({ start: edit.start, end: edit.end, edits: [edit] });
  }
  return groups;
}
