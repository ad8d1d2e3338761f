import { show } from '@lockstep/test-harness/load';

/** The notes that only record where the grader found a file. Large classes have dozens of them. */
export const ROUTINE_NOTES = {
  found: (entry: string, folder: string): string => `${entry} was found in ${show(folder)}.`,
  spelled: (entry: string, path: string): string => `Used ${show(path)} as ${entry}.`,
  renamed: (name: string, path: string): string => `${show(path)} was graded as ${show(name)}.`,
};

/** True for one of the {@link ROUTINE_NOTES}. Any other note may call for a decision by the teacher. */
export function isRoutineNote(note: string): boolean {
  return /^\S+ was found in "|^Used "|^".*" was graded as "/.test(note);
}
