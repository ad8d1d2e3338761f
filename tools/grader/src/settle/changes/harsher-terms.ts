/* Decides whether a change of terms only helps students, or may cost points. */
import { compareTerms, type Terms, type TermsDifference } from '../../formats/terms.ts';
import type { Results } from '../../formats/results.ts';
import { dueInText } from '../../time/late.ts';

type Lab = Results['labs'][number];
type Value = TermsDifference['before'];
type Rule = (before: Value, after: Value) => boolean;

const CREDITS: readonly Value[] = ['all-seeds', 'share-confident', 'share'];

const numberOf = (value: Value, unset: number): number => (typeof value === 'number' ? value : unset);

/** @param unset what the setting amounts to if it's absent. With `NaN`, that is never known to be easier. */
const rises =
  (unset: number): Rule =>
  (before, after) =>
    numberOf(after, unset) >= numberOf(before, unset);

const falls =
  (unset: number): Rule =>
  (before, after) =>
    rises(unset)(after, before);

/** When a change of a field is easier on students. Any change of another field may cost someone points. */
const IS_EASIER: Readonly<Record<string, Rule>> = {
  award: (before, after) => [before].flat().every((test) => [after].flat().includes(test)),
  credit: (before, after) => CREDITS.indexOf(after) > CREDITS.indexOf(before),
  seeds: falls(NaN),
  testSeeds: falls(NaN),
  searchRuns: falls(0),
  safetyCeiling: rises(100),
  raceCeiling: rises(100),
  lostRuns: rises(NaN),
  graceMinutes: rises(0),
  freeDays: rises(0),
  penaltyPerDay: falls(0),
  penaltyPerHour: falls(0),
  maxPenalty: falls(100),
  lastDay: rises(Infinity),
  termLateDays: rises(0),
  termLateHours: rises(0),
} satisfies Partial<Record<keyof Terms, Rule>>;

/** Lists the differences between a lab's two gradings that may cost a student points. */
export function harsherTerms(before: Lab, after: Lab): TermsDifference[] {
  const [dueBefore, dueAfter] = [before, after].map(({ latePolicy }) => dueInText(latePolicy)?.dueMs);
  const isDueLater = (dueAfter ?? Infinity) >= (dueBefore ?? Infinity);
  return compareTerms(before.terms, after.terms).filter(({ field, before: was, after: is }) =>
    field === 'due' ? !isDueLater : IS_EASIER[field]?.(was, is) !== true,
  );
}
