import { diffOf } from '@lockstep/handouts/worked-solution';
import type { Files } from '@lockstep/handouts/files';
import ts from 'typescript';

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

/** True if a line is in a function that a mistake changed. A callback belongs to the function that contains it. */
export function isInChangedFunction(place: Place, changed: readonly Place[], files: Files): boolean {
  const source = ts.createSourceFile(place.file, files[place.file] ?? '', ts.ScriptTarget.Latest, true);
  const [first, last] = functionAround(source, place.line) ?? [place.line, place.line];
  return changed.some(({ file, line }) => file === place.file && line >= first && line <= last);
}

/** Returns the lines of the outermost function that contains a line. */
function functionAround(node: ts.Node, line: number): [first: number, last: number] | undefined {
  const lineAt = (position: number): number =>
    node.getSourceFile().getLineAndCharacterOfPosition(position).line + 1;
  const first = lineAt(node.getStart());
  const last = lineAt(node.end);
  if (line < first || line > last) return undefined;
  if (ts.isFunctionLike(node)) return [first, last];
  return ts.forEachChild(node, (child) => functionAround(child, line));
}
