import { msg, type Text } from '@lockstep/sentences';
import { byName } from '@lockstep/runs';
import { isDeepStrictEqual } from 'node:util';
import type { Results, SubmissionResult } from './results.ts';

/* Merges a regrade of some students into their class's results. */

/** The identity of a row. */
export type RowKey = Pick<SubmissionResult, 'name' | 'students'>;

/** The grading's settings, which are the results without the rows. */
export type ResultsHeader = Omit<Results, 'submissions'>;

/**
 * Explains why rows graded with these two settings can't share a table, or returns `undefined` if they can. The text
 * completes a sentence that starts with "The results".
 */
export function differenceOf(before: ResultsHeader, now: ResultsHeader): Text | undefined {
  if (before.credit !== now.credit) return msg`were graded with "credit: ${before.credit}"`;
  if (before.seeds !== now.seeds) return msg`were graded with ${before.seeds} seeds per test`;
  if (before.hasSecretSeeds !== now.hasSecretSeeds)
    return before.hasSecretSeeds ? 'were graded with a course secret' : 'were graded without a course secret';
  if (before.hasSecretSeeds && before.secretCheck === undefined) return "don't record their course secret";
  const [old = '', own = ''] = [before, now].map(({ labs }) => labs.map(({ id }) => id).join(', '));
  if (old !== own) return msg`are for ${old}, not for ${own}`;
  if (before.labs.some(({ safetyCeiling }, i) => safetyCeiling !== now.labs[i]?.safetyCeiling))
    return 'were graded with another "safetyCeiling"';
  if (before.labs.some(({ raceCeiling }, i) => raceCeiling !== now.labs[i]?.raceCeiling))
    return 'were graded with another "raceCeiling"';
  if (
    before.labs.some(
      ({ latePolicy }, i) => latePolicy !== undefined && latePolicy !== now.labs[i]?.latePolicy,
    )
  )
    return 'were graded with another due date or late penalty';
  if (
    before.labs.some(
      ({ terms }, i) => !isDeepStrictEqual(terms.manual ?? {}, now.labs[i]?.terms.manual ?? {}),
    )
  )
    return 'were graded with other items under "manual"';
  // Results of a single submission get the installed version's defaults.
  const hasOtherSeeds = before.labs.some(
    ({ terms, replacesUnfairSeeds }, i) =>
      terms.catalogue.version === now.labs[i]?.terms.catalogue.version &&
      replacesUnfairSeeds !== now.labs[i]?.replacesUnfairSeeds,
  );
  if (hasOtherSeeds) return 'were graded with another "unfairSeeds"';
  const worth = ({ labs }: ResultsHeader): Map<string, string> =>
    new Map(
      labs.flatMap(({ tests }) =>
        tests.map(({ id, points, seeds: n, awarded }) => [id, [points, n, awarded].join()]),
      ),
    );
  const [earlier, current] = [worth(before), worth(now)];
  const changed = [...new Set([...earlier.keys(), ...current.keys()])].filter(
    (id) => earlier.get(id) !== current.get(id),
  );
  return changed.length === 0
    ? undefined
    : msg`were graded with other tests, points or seeds (${changed.slice(0, 3).join(', ')})`;
}

/** The ids of all tests in the results. */
export function testIdsOf({ labs }: ResultsHeader): string[] {
  return labs.flatMap(({ tests }) => tests.map(({ id }) => id));
}

/** True if the rows share a submission name or a student. */
export function isSameRow(one: RowKey, other: RowKey): boolean {
  if (one.name === other.name) return true;
  const ids = new Set((one.students ?? []).map(({ id }) => id));
  return (other.students ?? []).some(({ id }) => ids.has(id));
}

/** Replaces existing rows with the new ones. */
export function mergeRows(
  before: readonly SubmissionResult[],
  now: readonly SubmissionResult[],
): SubmissionResult[] {
  const names = new Set(now.map(({ name }) => name));
  // A student may have several submissions. So if a new row has a different name, it replaces the student's old row
  // only if that row had no submitted work.
  const isReplaced = (row: SubmissionResult): boolean =>
    names.has(row.name) || (!hasWork(row) && now.some((own) => isSameRow(row, own)));
  const remaining = before.filter((row) => !isReplaced(row));
  return [...remaining, ...now].sort(byName);
}

/** True for the row of a student who has no submission. */
export function isAbsent(row: SubmissionResult): boolean {
  return row.isAbsent === true;
}

/** True if the row has a score for a submission or an override. */
export function hasWork({ status, labs, override }: SubmissionResult): boolean {
  return status === 'graded' && (override !== undefined || labs.some((lab) => lab.status !== 'missing'));
}

/** The scored rows whose students have no row in `after`. */
export function lostRows(before: readonly SubmissionResult[], after: readonly RowKey[]): SubmissionResult[] {
  return before.filter((row) => hasWork(row) && !after.some((own) => isSameRow(row, own)));
}
