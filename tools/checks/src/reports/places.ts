import { diffOf } from '@lockstep/site';
import type { Files } from '@lockstep/site/formats';

/** A cited line is near a mistake if it's at most this many lines away. */
const NEAR_LINES = 5;

/** A line of a source file. */
export interface Place {
  readonly file: string;
  readonly line: number;
}

/** Returns the lines of `after` that an edit wrote. For a deletion, that is the line that took its place. */
export function changedLines(before: Files, after: Files): Place[] {
  const places = new Map<string, Place>();
  let [file, line] = ['', 0];
  for (const text of diffOf(before, after).split('\n')) {
    if (text.startsWith('+++ b/')) file = text.slice('+++ b/'.length);
    else if (text.startsWith('@@')) line = Number(/\+(\d+)/.exec(text)?.[1]);
    else if (/^[+-]/.test(text) && !text.startsWith('--- a/')) places.set(`${file}:${line}`, { file, line });
    if (/^[+ ]/.test(text)) line++;
  }
  return [...places.values()];
}

/** Returns the different places that a printed report names, as in `raft.ts:12`. */
export function citedPlaces(text: string): Place[] {
  return [...new Set(text.match(/[\w@./-]+\.ts:\d+/g))].map((name) => {
    const [file = '', line] = name.split(':');
    return { file, line: Number(line) };
  });
}

/** True if some cited line is within five lines of a changed one. */
export function isNear(cited: readonly Place[], changed: readonly Place[]): boolean {
  return cited.some((one) =>
    changed.some(({ file, line }) => file === one.file && Math.abs(line - one.line) <= NEAR_LINES),
  );
}
