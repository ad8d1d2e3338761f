import { msg, type Text } from '@lockstep/sentences';
import { show } from '@lockstep/test-harness/load';
import type { SubmissionResult } from '../../formats/results.ts';

/** The notes that only record where the grader found a file. Large classes have dozens of them. */
export const ROUTINE_NOTES = {
  found: (entry: string, folder: string): Text => msg`${entry} was found in ${show(folder)}.`,
  spelled: (entry: string, path: string): Text => msg`Used ${show(path)} as ${entry}.`,
  renamed: (name: string, path: string): Text => msg`${show(path)} was graded as ${show(name)}.`,
};

/** Lists the row's notes that aren't routine. These may call for a decision by the teacher. */
export function otherNotes({
  notes = [],
  routineNotes = [],
}: Pick<SubmissionResult, 'notes' | 'routineNotes'>): Text[] {
  const routine = new Set(routineNotes.map(String));
  return notes.filter((note) => !routine.has(String(note)));
}
