import { displayWidth } from '@lockstep/test-harness/text';
import { GLUE, linesOf } from '../terminal/lines.ts';

/** The line width of our sources. */
const COLUMNS = 110;

/**
 * Matches a comment and the spaces before it. A regular expression is enough, because no string in a starter or
 * contract looks like a comment. A line with three slashes is a directive for the compiler.
 */
const COMMENT = /( *)(?:(?<!\/)\/\/(?!\/).*|\/\*[^]*?\*\/)/g;

/** Removes the comments from a starter's code. */
export function withoutComments(source: string): string {
  return source.replace(COMMENT, '');
}

/** Translates the comments in source code. `translate` gets each comment as one line, and may return several lines. */
export function withComments(source: string, translate: (text: string) => string): string {
  return source.replace(COMMENT, (comment: string, indent: string) => {
    const [start = ''] = /\/\/|\/\*\*?/.exec(comment) ?? [];
    const text = comment.replace(/\*\/$/, '').replace(/^ *(\/\/|\/\*\*?|\*)/gm, '');
    const english = text.trim().replace(/\s*\n\s*/g, ' ');
    const translated = translate(english);
    if (translated === english) return comment;
    const lines = translated.split('\n').flatMap((line) => wrapLine(line, COLUMNS - `${indent} * `.length));
    if (start === '//') return lines.map((line) => `${indent}// ${line}`).join('\n');
    const short = `${indent}${start} ${translated} */`;
    if (lines.length === 1 && displayWidth(short) <= COLUMNS) return short;
    const body = lines.map((line) => `${indent} * ${line}`.trimEnd());
    return [`${indent}${start}`, ...body, `${indent} */`].join('\n');
  });
}

/** Wraps one line of a comment. Links and code spans stay whole, and list items and tags get a hanging indent. */
function wrapLine(line: string, columns: number): string[] {
  if (displayWidth(line) <= columns) return [line];
  const hang = /^(?:- |@)/.test(line) ? '  ' : '';
  const glued = line.replace(/\{@link [^}]*\}|`[^`]*`/g, (span) => span.replaceAll(' ', GLUE));
  return linesOf(glued, columns - hang.length).map((part, i) => (i === 0 ? '' : hang) + part);
}
