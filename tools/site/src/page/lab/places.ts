/* Finds places in the student's code. */
import type { Files } from '@lockstep/handouts/files';
import type { HandoutPage, Paste } from '../../formats.ts';
import { functionsIn, isSameFunction } from '../../functions.ts';

/** A file for the editor to show, and the lines to jump to. */
export interface EditorTarget {
  readonly path: string;
  readonly line?: number;
  readonly lastLine?: number;
  /** Only scrolls there, without selecting the lines or taking the focus. */
  readonly isQuiet?: boolean;
  /** Leaves the cursor alone, and scrolls back when the timeline closes. */
  readonly isPreview?: boolean;
}

/** Whether a sample can be pasted, is in the code already, or has lost its place to the student's own code. */
export function stateOfPaste({ path, code, replaces }: Paste, files: Files): 'open' | 'pasted' | 'gone' {
  const text = textOf(files, path);
  if (text.includes(code.trim())) return 'pasted';
  return replaces.every((old) => text.includes(old)) ? 'open' : 'gone';
}

/** Returns the files with a sample in its place. */
export function withPaste({ path, code, replaces }: Paste, files: Files): Files {
  const text = replaces.reduce(
    (last, old, i) =>
      i === 0 ? last.replace(old, () => code) : last.replace(`\n${old}`, '').replace(old, ''),
    textOf(files, path),
  );
  return { ...files, [path]: text };
}

/** Returns the lines that a sample replaces, or the sample's own lines once it's pasted. */
export function placeOfPaste({ path, code, replaces }: Paste, files: Files): EditorTarget | undefined {
  const text = textOf(files, path);
  const [first = '', ...others] = text.includes(code.trim()) ? [code.trim()] : replaces;
  const start = text.indexOf(first);
  if (start < 0) return undefined;
  // Extend the selection over the other methods, as long as only blank lines and comments lie between them.
  const end = others.reduce((last, old) => {
    const at = text.indexOf(old, last);
    return at >= 0 && /^(\s|\/\*[^]*?\*\/|\/\/.*)*$/.test(text.slice(last, at)) ? at + old.length : last;
  }, start + first.length);
  return { path, line: lineAt(text, start), lastLine: lineAt(text, end - 1) };
}

/**
 * Returns where the work of a step starts: at its first open sample, or at a function that our solution changes. A site
 * without that solution looks for a stub that the step names.
 */
export function startOfWork({ actions, html, step }: HandoutPage, files: Files): EditorTarget | undefined {
  for (const action of actions)
    if ('paste' in action && stateOfPaste(action.paste, files) === 'open')
      return placeOfPaste(action.paste, files);
  const declared = functionsIn(files);
  const [start] =
    step?.opensAt?.flatMap((wanted) => declared.filter((one) => isSameFunction(one, wanted))) ??
    declared.filter(
      ({ name, text }) => text.includes('NotImplemented') && RegExp(`<code>${name}\\b`).test(html),
    );
  return start && { path: start.path, line: start.line };
}

function textOf(files: Files, path: string): string {
  return (files[path] ?? '').replace(/\r\n?/g, '\n');
}

function lineAt(text: string, offset: number): number {
  return text.slice(0, offset).split('\n').length;
}
