import type { Bug } from '@lockstep/test-harness/load';
import { structuredPatch } from 'diff';

type Change = Bug['changes'][number];

/**
 * Turns the difference between two versions of a file into the changes of a bug file. Each change has just enough
 * context to match exactly once. Both versions must end with a line break.
 */
export function changesBetween(file: string, before: string, after: string): Change[] {
  const lines = before.split('\n');
  const { hunks } = structuredPatch(file, file, before, after, '', '', { context: 0 });
  return hunks.map((hunk) => {
    const start = hunk.oldStart - 1;
    const added = hunk.lines.filter((line) => line.startsWith('+')).map((line) => line.slice(1));
    return anchored(file, before, lines, { from: start, to: start + hunk.oldLines }, added);
  });
}

/** Extends a range of lines upward and downward in turn, until its text is non-empty and unique. */
function anchored(
  file: string,
  source: string,
  lines: readonly string[],
  range: { readonly from: number; readonly to: number },
  added: readonly string[],
): Change {
  let { from, to } = range;
  const text = (): string => lines.slice(from, to).join('\n');
  // If the change only deletes lines, include a neighbouring line so that the line break is deleted too.
  const isNarrow = (): boolean => added.length === 0 && to - from === range.to - range.from;
  for (let turn = 0; text() === '' || isNarrow() || !isUnique(source, text()); turn++) {
    if (turn % 2 === 0 && from > 0) from--;
    else if (to < lines.length) to++;
    else from = Math.max(0, from - 1);
  }
  const replace = [...lines.slice(from, range.from), ...added, ...lines.slice(range.to, to)].join('\n');
  return { file, find: text(), replace };
}

function isUnique(source: string, text: string): boolean {
  const at = source.indexOf(text);
  return at !== -1 && !source.includes(text, at + 1);
}
