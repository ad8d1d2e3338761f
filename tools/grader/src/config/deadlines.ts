import { endsBeforeDue, type LatePolicy } from '../time/late.ts';
import { extensionOf, type Roster } from './roster.ts';

/**
 * Warns about extensions that have no effect, and about a penalty that is probably mistyped.
 *
 * @param policies the late policy of each lab that has one.
 */
export function notesOnDeadlines(roster: Roster, policies: readonly LatePolicy[]): string[] {
  if (policies.length === 0)
    return roster.some((entry) => extensionOf(entry) !== undefined)
      ? [
          'The class list has extensions, but grading.yaml has no due date under `late`. Late work costs no points.',
        ]
      : [];
  const fractions = new Set(
    policies.map(({ penaltyPerDay }) => penaltyPerDay).filter((one) => one > 0 && one < 1),
  );
  return [
    ...[...fractions].map(
      (one) =>
        `penaltyPerDay is in percent, so a late day costs only ${one} % of the points. For ten percent, write 10.`,
    ),
    ...roster
      .filter((entry) => endsBeforeDue(entry, policies))
      .map(
        ({ id, extendedTo, place = 'The roster' }) =>
          `${place}: the extension of ${id} ends before the due date (${extendedTo}), so it has no effect.`,
      ),
  ];
}
