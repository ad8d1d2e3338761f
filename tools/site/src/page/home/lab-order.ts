/* A course with assignments has its teacher's order and names. Their lab 2 may be our lab 4. */
import { say } from '@lockstep/viewer/page/words';
import type { LabSummary } from '../../formats.ts';

/** Lists the labs that the teacher has chosen. */
export function offeredLabs(labs: readonly LabSummary[]): LabSummary[] {
  return labs.filter(({ isOnlyLayer }) => isOnlyLayer !== true);
}

/** Sorts the offered labs by their first due date. Those without an assignment follow, in our order. */
export function labsInOrder(all: readonly LabSummary[]): LabSummary[] {
  const labs = offeredLabs(all);
  const dueOf = ({ assignments = [] }: LabSummary): string =>
    assignments.map(({ due }) => due).sort()[0] ?? '';
  const assigned = labs.filter((lab) => dueOf(lab) !== '').sort((a, b) => dueOf(a).localeCompare(dueOf(b)));
  return [...assigned, ...labs.filter((lab) => !assigned.includes(lab))];
}

/** Returns the names of a lab's assignments, or else its number among the labs that aren't optional. */
export function nameInCourse(lab: LabSummary, labs: readonly LabSummary[]): string {
  if (labs.some(({ assignments }) => assignments !== undefined))
    return lab.assignments?.map(({ name }) => name).join(', ') ?? '';
  const main = offeredLabs(labs).filter(({ isOptional }) => isOptional !== true);
  return main.includes(lab) ? say('Lab {1}', main.indexOf(lab) + 1) : say('Optional');
}
