/* Puts a note into words, as in `n2 changed currentTerm from 1 to 2 (raft.ts:88 ← raft.ts:140)`. */
import type { Sentence } from '@lockstep/sentences';
import type { RunResult } from '../../suite/run.ts';
import { cut, cutPhrase } from '../../trace/bounded.ts';
import type { CodeNote } from '../../trace/change-log.ts';
import { queryableName } from '../../trace/field-name.ts';
import type { CitedLine, LineIndex } from '../../trace/source-lines.ts';
import { placeOf } from '../calls.ts';
import { say } from './words.ts';

/** With a value or a condition of this length, a row fits on one line. */
const MAX_QUOTED = 56;

/** The token that makes a test's value unique. A report prints a short name for it, such as `#7`. */
const WHOLE_TOKEN = /<[0-9a-f]{16}>/g;
const END_OF_TOKEN = /[0-9a-f]{8}>/;

/** Matches what precedes the `if` on a line, and the brace and the comment that follow its condition. */
const AROUND_CONDITION = /^.*?(?=\bif\b)|(?: \{)?(?: \/\/ .*)?$/g;

/** A note for a report. See `ReportRow.order`. */
export type PickedNote = CodeNote & {
  readonly order?: number;
  /** The report suggests the history of this change's field. */
  readonly isSuspect?: boolean;
};

/** Adds these notes to a result's lines, in words. */
export function citing(result: RunResult, notes: readonly PickedNote[], index: LineIndex): RunResult {
  if (result.lines === undefined || notes.length === 0) return result;
  const cited = notes.map((note): CitedLine => {
    const sentence = describeNote(note, index);
    return { atMs: note.atMs, message: cut(String(sentence)), phrase: cutPhrase(sentence) };
  });
  return { ...result, lines: { ...result.lines, cited } };
}

/** Says what a line did. */
export function describeNote(note: PickedNote, index: LineIndex): Sentence {
  const { node, kind, stack, order = 0, name = '', isSuspect } = note;
  const lines = stack.map((id) => ({ id, name: index.nameOf(id) }));
  const what = kind === 'changed' ? describeChange(note) : conditionAt(index, stack[0] ?? 0);
  // No text uses `field`. It lets the terminal offer that field's history.
  const values = {
    node,
    what,
    place: placeOf(lines),
    order,
    ...(isSuspect === true && { field: queryableName(name) }),
  };
  return say(kind === 'changed' ? 'code/change' : `code/${kind}`, values);
}

function describeChange({ name = '', before, after }: CodeNote): Sentence {
  if (after === undefined) {
    if (before === undefined) return say('change/unknown', { name });
    const isElement = name.endsWith(']');
    return isElement ? say('change/removed', { name }) : say('change/set', { name, after: 'undefined' });
  }
  const isChannelSend = name.endsWith('<-');
  if (isChannelSend) return say('change/sent', { name: name.slice(0, -2).trim(), after: shortened(after) });
  if (before !== undefined && printedLength(before + after) <= MAX_QUOTED)
    return say('change/from to', { name, before, after });
  return describeNewPart(name, after, before);
}

function printedLength(text: string): number {
  return text.replaceAll(WHOLE_TOKEN, '#99').length;
}

/** Long values often begin alike. If we always cut off the end, a row would show only what hasn't changed. */
function describeNewPart(name: string, after: string, before: string | undefined): Sentence {
  if (shortened(after) === after) return say('change/set', { name, after });
  const parts = after.split(', ');
  const start = firstNewPart(parts, before);
  if (start <= 0) return say('change/start', { name, part: shortened(after) });
  return say('change/part', { name, part: shortened(parts.slice(start).join(', ')) });
}

/** Returns the position of a test's new token, or else of the first part that differs, or else -1. */
function firstNewPart(parts: readonly string[], before: string | undefined): number {
  const newToken = parts.findIndex((part) => END_OF_TOKEN.test(part) && !before?.includes(part));
  if (newToken >= 0) return newToken;
  return parts.findIndex((_, i) => {
    const prefix = parts.slice(0, i + 1).join(', ');
    return !before?.startsWith(prefix);
  });
}

function conditionAt(index: LineIndex, line: number): string {
  let code = index.textOf(line).trim();
  // A formatter may put a long condition below its `if (`.
  if (code.endsWith('(')) code += index.textOf(line + 1).trim();
  return shortened(code.replaceAll(AROUND_CONDITION, ''));
}

/** Cuts between words, so that a token stays whole and gets its short name. */
function shortened(text: string): string {
  const lastSpace = text.lastIndexOf(' ', MAX_QUOTED);
  if (text.length > MAX_QUOTED && lastSpace > MAX_QUOTED / 2) return `${text.slice(0, lastSpace)} …`;
  return cut(text, MAX_QUOTED);
}
