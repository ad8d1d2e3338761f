import { msg } from '@lockstep/sentences';
import { show } from '@lockstep/test-harness/load';
import type { SubmissionResult } from '../../formats/results.ts';

/** The notes that only record where the grader found a file. Large classes have dozens of them. */
export const ROUTINE_NOTES = {
  found: (entry: string, folder: string): string => msg`${entry} was found in ${show(folder)}.`,
  spelled: (entry: string, path: string): string => `Used ${show(path)} as ${entry}.`,
  renamed: (name: string, path: string): string => msg`${show(path)} was graded as ${show(name)}.`,
};

/** Lists the row's notes that aren't routine. These may call for a decision by the teacher. */
export function otherNotes({
  notes = [],
  routineNotes = [],
}: Pick<SubmissionResult, 'notes' | 'routineNotes'>): string[] {
  return notes.filter((note) => !routineNotes.includes(note));
}
