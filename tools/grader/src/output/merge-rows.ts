import { byName } from '../files.ts';
import type { Results, SubmissionResult } from '../results.ts';

/*
 * A grading of some students beside the results of their class: which rows it takes the place of, which stay as they
 * were, and which would be gone.
 */

/** The identity of a row. */
export type RowKey = Pick<SubmissionResult, 'name' | 'students'>;

/** How a class was graded: all of its results but the rows. */
export type ResultsHeader = Omit<Results, 'submissions'>;

/**
 * Why rows graded in these two ways can't stand in one table, as what follows on "the results there": `undefined` when
 * they can.
 */
export function differenceOf(before: ResultsHeader, now: ResultsHeader): string | undefined {
  const seeds = (one: ResultsHeader): string => String(one.seeds);
  if (before.credit !== now.credit) return `were graded with "credit: ${before.credit}"`;
  if (seeds(before) !== seeds(now)) return `were graded with ${seeds(before)} seeds a test`;
  if (before.hasSecretSeeds !== now.hasSecretSeeds)
    return `were graded ${before.hasSecretSeeds ? 'with' : 'without'} a course secret`;
  if (before.untilDecided !== now.untilDecided)
    return `were graded ${before.untilDecided === true ? 'with' : 'without'} --until-decided`;
  const [old, own] = [before, now].map(({ labs }) => labs.map(({ id }) => id).join(', '));
  if (old !== own) return `are for ${old}, and these for ${own}`;
  if (before.labs.some(({ safetyCeiling }, i) => safetyCeiling !== now.labs[i]?.safetyCeiling))
    return 'were graded with another "safetyCeiling"';
  const worth = ({ labs }: ResultsHeader): Map<string, string> =>
    new Map(
      labs.flatMap(({ tests }) => tests.map(({ id, points, seeds: n }) => [id, `${points} ${n ?? ''}`])),
    );
  const [earlier, current] = [worth(before), worth(now)];
  const changed = [...new Set([...earlier.keys(), ...current.keys()])].filter(
    (id) => earlier.get(id) !== current.get(id),
  );
  return changed.length === 0
    ? undefined
    : `were graded with other tests, points or seeds (${changed.slice(0, 3).join(', ')})`;
}

/** The ids of all tests in the results. */
export function testIdsOf({ labs }: ResultsHeader): string[] {
  return labs.flatMap(({ tests }) => tests.map(({ id }) => id));
}

/** True if both rows are of the same work or of the same students. */
export function isSameRow(one: RowKey, other: RowKey): boolean {
  if (one.name === other.name) return true;
  const ids = new Set((one.students ?? []).map(({ id }) => id));
  return (other.students ?? []).some(({ id }) => ids.has(id));
}

/** The rows of before with those that were made anew in their places. */
export function mergeRows(
  before: readonly SubmissionResult[],
  now: readonly SubmissionResult[],
): SubmissionResult[] {
  const names = new Set(now.map(({ name }) => name));
  // A student may have several submissions: only a row that says "nothing" gives way to one of another name.
  const isReplaced = (row: SubmissionResult): boolean =>
    names.has(row.name) || (!hasWork(row) && now.some((own) => isSameRow(row, own)));
  const kept = before.filter((row) => !isReplaced(row));
  return [...kept, ...now].sort(byName);
}

/** True if a row says what the work of a student is worth. */
export function hasWork({ status, labs, override }: SubmissionResult): boolean {
  return status === 'graded' && (override !== undefined || labs.some((lab) => lab.status !== 'missing'));
}

/** Rows that say what a student's work was worth, and whose students have none among these. */
export function lostRows(before: readonly SubmissionResult[], after: readonly RowKey[]): SubmissionResult[] {
  return before.filter((row) => hasWork(row) && !after.some((own) => isSameRow(row, own)));
}
