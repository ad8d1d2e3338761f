import { diffArrays } from 'diff';

/** The comparison runs on each keystroke, so it gives up on a file with more changed lines than this. */
const MAX_CHANGES = 400;

/** Maps each line number of an old text to its number in a new one. Changed and deleted lines are left out. */
export function movedLines(old: string, text: string): Map<number, number> {
  const linesOf = (whole: string): string[] => whole.split(/\r\n?|\n/).map((line) => line.trim());
  const changes = diffArrays(linesOf(old), linesOf(text), { maxEditLength: MAX_CHANGES }) ?? [];
  const moved = new Map<number, number>();
  let [from, to] = [1, 1];
  for (const { added, removed, count } of changes) {
    if (!added && !removed) for (let i = 0; i < count; i++) moved.set(from + i, to + i);
    if (!added) from += count;
    if (!removed) to += count;
  }
  return moved;
}

/** Returns where an old line is now. For a line that has changed, it counts from the last one that hasn't. */
export function lineAfterEdits(moved: ReadonlyMap<number, number>, line: number): number {
  const [from, to] = [...moved].findLast(([old]) => old <= line) ?? [0, 0];
  return to + line - from;
}
