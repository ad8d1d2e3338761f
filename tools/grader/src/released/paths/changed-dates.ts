import { resolve } from 'node:path';
import type { ReadConfig } from '../../config/read.ts';
import { foldersOf, hasOtherPolicy, otherPolicyNote, resultsIn } from '../../config/term-days.ts';
import type { Results } from '../../formats/results.ts';

/** Names the results whose dates have changed since they were graded. 1.7.0 exported this; we now compare all terms. */
export function notesOnChangedDates(read: ReadConfig, { termLateDays }: Results, folder: string): string[] {
  return [...(termLateDays?.earlier ?? []), '.']
    .map((path) => resolve(folder, path))
    .filter((path) => foldersOf(read).includes(path))
    .filter((path) => resultsIn(path)?.labs.some((lab) => hasOtherPolicy(lab, read, path)))
    .map(otherPolicyNote);
}
