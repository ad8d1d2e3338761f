/* Fits a sample of TypeScript to the terminal, which would otherwise wrap it in the middle of a word. */
import { displayWidth, wrap } from '@lockstep/test-harness/trace';

const STRING = /'(?:\\.|[^'\\])*'|"(?:\\.|[^"\\])*"|`(?:\\.|[^`\\])*`/g;
/** A line break at one of these places can't end a statement. */
const SAFE_BREAK = /(?<=,|=|=>|&&|\|\||\?\?|\{) +| +(?=[?:] )|(?<=\w\()(?!\))/g;

/** Breaks the lines that are too wide, but only where the code keeps its meaning, so that it can still be pasted. */
export function fitSample(code: string, columns: number): string {
  return code
    .split('\n')
    .flatMap((line) => fitLine(line, columns))
    .join('\n');
}

function fitLine(line: string, columns: number): string[] {
  if (displayWidth(line) <= columns) return [line];
  const indent = /^ */.exec(line)?.[0] ?? '';
  const text = line.trim();
  const commentLines = (mark: string, words: string): string[] =>
    wrap(words, Math.max(1, columns - indent.length - mark.length)).map((one) => indent + mark + one);
  const [, doc] = /^\/\*\* (.*) \*\/$/.exec(text) ?? [];
  if (doc !== undefined) return [`${indent}/**`, ...commentLines(' * ', doc), `${indent} */`];
  const start = withoutStrings(text).search(/(?<=^| )\/\/ /);
  if (start < 0) return breakCode(indent + text, `${indent}  `, columns);
  const code = text.slice(0, start).trimEnd();
  const comment = commentLines('// ', text.slice(start + '// '.length));
  return code === '' ? comment : [...comment, ...breakCode(indent + code, `${indent}  `, columns)];
}

/** Prefers a break at a space to one after a parenthesis. A line without a safe break stays whole. */
function breakCode(line: string, indent: string, columns: number): string[] {
  if (displayWidth(line) <= columns) return [line];
  const breaks = [...withoutStrings(line).matchAll(SAFE_BREAK)].filter(
    // A break within the indentation would leave the same line again.
    ({ index }) => line.slice(0, index).trim() !== '' && displayWidth(line.slice(0, index)) <= columns,
  );
  const last = breaks.findLast(([space]) => space !== '') ?? breaks.at(-1);
  if (last === undefined) return [line];
  const rest = indent + line.slice(last.index).trimStart();
  return [line.slice(0, last.index), ...breakCode(rest, indent, columns)];
}

/** Blanks out the strings, and keeps every position. */
function withoutStrings(code: string): string {
  return code.replace(STRING, (string) => '#'.repeat(string.length));
}
