import { msg, type Text } from '@lockstep/sentences';
import { endsBeforeDue, type LatePolicy } from '../../time/late.ts';
import { extensionOf, type Roster } from './roster.ts';

/**
 * Describes typed extensions that have no effect, and a penalty that is probably mistyped.
 *
 * @param policies the late policy of each lab that has one.
 */
export function doubtsOnDeadlines(roster: Roster, policies: readonly LatePolicy[]): Text[] {
  // Only a platform's list has a status. Moodle's has a due date for everyone, whatever the settings say.
  const extended = roster.filter((entry) => entry.status === undefined && extensionOf(entry) !== undefined);
  const sections = [...new Set(roster.flatMap(({ sectionDues = [] }) => sectionDues))];
  const standing = roster.filter(({ standingDays }) => standingDays !== undefined);
  if (policies.length === 0)
    return [...extended, ...standing, ...sections.map(({ section, place }) => ({ id: section, place }))]
      .slice(0, 1)
      .map(
        ({ id, place = '' }) =>
          msg`${place}: ${id} has an extension, but grading.yaml has no due date. Set "due" under "late". If
              late work costs nothing, also set "penaltyPerDay: 0" there.`,
      );
  const fractions = new Set(
    policies.map(({ penaltyPerDay }) => penaltyPerDay).filter((one) => one > 0 && one < 1),
  );
  return [
    ...[...fractions].map(
      (one) =>
        msg`penaltyPerDay is in percent, so a late day costs only ${one} % of the points. For ten percent,
            write 10. For less than one percent a day, use penaltyPerHour.`,
    ),
    ...extended
      .filter((entry) => endsBeforeDue(entry, policies))
      .map(
        ({ id, extendedTo = '', place = '' }) =>
          msg`${place}: the extension of ${id} ends before the due date (${extendedTo}). Correct or remove it.`,
      ),
    ...sections
      .filter((line) => endsBeforeDue(line, policies))
      .map(
        ({ section, extendedTo = '', place }) =>
          msg`${place}: the section "${section}" is due before the class (${extendedTo}). Correct the line,
              or set "due" in grading.yaml to the earliest section's date.`,
      ),
  ];
}
