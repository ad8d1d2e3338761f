/*
 * Decides whether a report suggests a field's history. Most lines in a report are correct code that passed a wrong
 * value on, and their history would lead away from the mistake. So we suggest one only if a step is known to have gone
 * wrong, and it changed the value that the first sentence names.
 */
import type { CodeNote } from '../../trace/change-log.ts';
import { fieldOf } from './fields.ts';
import type { Moment, StepNotes } from './step-notes.ts';

/** The step that went wrong, and the sentence that says how. */
export interface Accusation {
  readonly step: Moment;
  readonly text: string;
}

/** Returns the first change of the wrong step whose value or field the sentence names. */
export function suspectAmong(
  notes: readonly CodeNote[],
  { step, text }: Accusation,
  steps: StepNotes,
): CodeNote | undefined {
  // A report that speaks of "n1's log" or of "the votes" names those fields, if the code calls them the same.
  const words: readonly string[] = text.match(/\w+/g) ?? [];
  return notes.find((note) => {
    const { kind, node, atMs, name = '' } = note;
    if (kind !== 'changed' || node !== step.node || atMs !== step.atMs) return false;
    return steps.isNamed(note) || words.includes(fieldOf(name));
  });
}
