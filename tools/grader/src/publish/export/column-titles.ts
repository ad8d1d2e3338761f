import { BLACKBOARD_COLUMN } from '../../platforms/blackboard/columns.ts';
import { BRIGHTSPACE_COLUMN } from '../../platforms/brightspace/columns.ts';
import type { Column } from '../../reconcile/column-lab.ts';

/** Removes the id and the maximum that a platform adds to an assignment's title. */
export function shortTitle(header: string): string {
  return header
    .replace(BLACKBOARD_COLUMN, '')
    .replace(BRIGHTSPACE_COLUMN, '')
    .replace(/ \(\d+\)$/, '')
    .trim();
}

/** Returns the short titles of a column and of the other assignments. */
export function titlesOf(column: string, assignments: readonly string[]): Omit<Column, 'possible'> {
  return { title: shortTitle(column), others: assignments.filter((one) => one !== column).map(shortTitle) };
}
