/* A course with assignments has its teacher's order and names. Their lab 2 may be our lab 4. */
import { say } from '@lockstep/viewer/page/words';
import type { LabSummary } from '../../formats.ts';

/** Sorts the labs by their first due date. Those without an assignment follow, in our order. */
export function labsInOrder(labs: readonly LabSummary[]): LabSummary[] {
  const dueOf = ({ assignments = [] }: LabSummary): string =>
    assignments.map(({ due }) => due).sort()[0] ?? '';
  const assigned = labs.filter((lab) => dueOf(lab) !== '').sort((a, b) => dueOf(a).localeCompare(dueOf(b)));
  return [...assigned, ...labs.filter((lab) => !assigned.includes(lab))];
}

/** Returns the names of a lab's assignments, or else its number among the labs that aren't optional. */
export function nameInCourse(lab: LabSummary, labs: readonly LabSummary[]): string {
  if (labs.some(({ assignments }) => assignments !== undefined))
    return lab.assignments?.map(({ name }) => name).join(', ') ?? '';
  const main = labs.filter(({ isOptional }) => isOptional !== true);
  return main.includes(lab) ? say('Lab {1}', main.indexOf(lab) + 1) : say('Optional');
}
