/** Replaces the characters from `from` up to `to`. */
export interface Difference {
  readonly from: number;
  readonly to: number;
  readonly insert: string;
}

/** Returns the smallest single change from one text to another, so that the cursor and the view stay where they are. */
export function difference(old: string, text: string): Difference | undefined {
  if (old === text) return undefined;
  const shorter = Math.min(old.length, text.length);
  let [start, end] = [0, 0];
  while (start < shorter && old[start] === text[start]) start++;
  while (end < shorter && old.at(-1 - end) === text.at(-1 - end)) end++;
  // "// b" inserted above "// a" could also be "b" and "// " inserted into that line, which an Undo of "// a" would
  // tear apart. So if the change fits in several places, it goes to the start of the line.
  const lineStart = old.slice(0, start).lastIndexOf('\n') + 1;
  if (lineStart + end >= shorter) start = lineStart;
  end = Math.min(end, shorter - start);
  return { from: start, to: old.length - end, insert: text.slice(start, text.length - end) };
}
