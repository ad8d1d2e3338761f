import type { Sentence } from '@lockstep/sentences';
import type { RunResult } from '../../suite/run.ts';
import { cut, cutPhrase } from '../../trace/bounded.ts';
import type { CodeNote } from '../../trace/change-log.ts';
import type { CitedLine, LineIndex } from '../../trace/source-lines.ts';
import { placeOf } from '../calls.ts';
import { say } from './words.ts';

/** With a value or a condition of this length, a row fits on one line. */
const MAX_QUOTED = 56;

/** A note for a report. See `ReportRow.order`. */
export type PickedNote = CodeNote & { readonly order?: number };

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
  const { node, kind, stack, order = 0 } = note;
  const place = placeOf(stack.map((id) => ({ id, name: index.nameOf(id) })));
  const what = kind === 'changed' ? describeChange(note) : conditionAt(index, stack[0] ?? 0);
  const values = { node, what, place, order };
  return say(`code/${kind}`, values);
}

function describeChange({ name = '', before, after }: CodeNote): string | Sentence {
  if (after === undefined && before !== undefined && !name.endsWith(']')) return `${name} = undefined`;
  if (after === undefined) return say(before === undefined ? 'code/written' : 'code/removed', { name });
  if (name.endsWith('<-')) return `${name} ${shortened(after)}`;
  if (before !== undefined && (before + after).replaceAll(/<[0-9a-f]{16}>/g, '#99').length <= MAX_QUOTED)
    return `${name} ${before} → ${after}`;
  // Long values often begin alike, so the row starts at a test's new token, or at the first part that differs.
  const parts = after.split(', ');
  const token = parts.findIndex((part) => /[0-9a-f]{8}>/.test(part) && !before?.includes(part));
  const first =
    token >= 0 ? token : parts.findIndex((_, i) => !before?.startsWith(parts.slice(0, i + 1).join(', ')));
  const isHidden = first > 0 && shortened(after) !== after;
  return `${name} = ${shortened(isHidden ? `… ${parts.slice(first).join(', ')}` : after)}`;
}

/** A formatter may put a long condition below its `if (`. */
function conditionAt(index: LineIndex, line: number): string {
  const first = index.textOf(line).trim();
  const text = first.endsWith('(') ? first + index.textOf(line + 1).trim() : first;
  return shortened(text.replaceAll(/^.*?(?=\bif\b)|(?: \{)?(?: \/\/ .*)?$/g, ''));
}

/** Cuts between words, so that a token stays whole and gets its short name. */
function shortened(text: string): string {
  const end = text.lastIndexOf(' ', MAX_QUOTED);
  return text.length > MAX_QUOTED && end > MAX_QUOTED / 2 ? `${text.slice(0, end)} …` : cut(text, MAX_QUOTED);
}
