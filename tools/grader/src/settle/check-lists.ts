import { msg, type Text } from '@lockstep/sentences';
import { suggestStudents, type Identity, type MatchedClass } from '../reconcile/match.ts';
import { GradingError } from '../formats/grading-error.ts';
import { anyPolicy } from '../reconcile/handed-in.ts';
import { isException } from '../read/lists/class-lists.ts';
import type { Grading } from '../read/grading.ts';
import type { Override } from '../read/lists/overrides.ts';
import { overrideTargets } from '../settings/plan.ts';
import { plainKey } from '../formats/tables.ts';
import { divideOverrides } from './members.ts';
import { refuseExcess } from './override-worth.ts';
import { parseExtension, parseDateTime } from '../time/date-times.ts';

/**
 * Checks the roster and the overrides before anything runs. Throws {@link GradingError} for an override of an unknown
 * student or test or above its maximum, and for an unreadable time.
 *
 * @param hasUnknownOthers allows overrides for students who aren't part of this grading.
 */
export function checkLists(
  identities: readonly Identity[],
  grading: Grading,
  hasUnknownOthers = false,
): void {
  const { overrides, plans, roster } = grading;
  const targets = overrideTargets(plans);
  for (const { student, target } of overrides) {
    const meant = identities.filter(({ keys }) => keys.has(plainKey(student)));
    if (meant.length === 0 && !hasUnknownOthers)
      throw new GradingError(
        msg`An override is for "${student}", who is not in the class.${suggestStudents(student, identities)}
            Correct or remove the line.${describeNames(identities)}`,
      );
    if (meant.length > 1)
      throw new GradingError(
        msg`An override is for "${student}", which matches several students. Use one of their ids:
            ${idsOf(meant).join(', ')}.`,
      );
    if (!targets.includes(target))
      throw new GradingError(
        msg`An override of ${student} is for "${target}", which is not a test or lab in this grading. Try
            ${nearestOf(target, targets).join(', ')} …`,
      );
  }
  for (const override of overrides) refuseExcess(override, plans);
  for (const identity of identities) divideOverrides(identity, overridesOf(identity, grading));
  const late = anyPolicy(grading);
  if (late === undefined) return;
  for (const { id, handedIn, extendedTo } of roster) {
    const isExtension = extendedTo !== undefined && parseExtension(extendedTo, late) !== undefined;
    for (const time of [handedIn, isExtension ? undefined : extendedTo]) {
      if (
        time === undefined ||
        parseDateTime(time, late.zone, time === handedIn ? late.dueMs : undefined) !== undefined
      )
        continue;
      throw new GradingError(
        msg`The roster has "${time}" for ${id}${whyUnclear(time)}; write times as 2026-10-01 23:59:00, optionally with
          a time zone.`,
      );
    }
  }
}

/**
 * Throws {@link GradingError} if a typed list gives a time, an extension or a group to a student who is neither in the
 * class list nor among the submissions. The id is probably mistyped.
 */
export function refuseUnknownStudents({ identities, absent }: MatchedClass): void {
  const unknown = absent
    .flatMap(({ identity }) => identity.entries)
    .filter(({ onlyIn, hasLeft }) => onlyIn === 'supplement' && hasLeft !== true);
  const [line] = unknown.filter(isException);
  if (line === undefined) return;
  const { place = '' } = line;
  const known = [...identities.values(), ...absent.map(({ identity }) => identity)].filter(
    ({ entries }) => !entries.some((entry) => unknown.includes(entry)),
  );
  const namesakes = known.flatMap(({ entries }) => entries).filter(({ keys }) => keys.has(plainKey(line.id)));
  if (namesakes.length > 1)
    throw new GradingError(
      msg`${place}: several students are called "${line.id}". Use one of their ids:
        ${namesakes.map(({ id }) => id).join(', ')}.`,
    );
  const suggestion = suggestStudents(`${line.id} ${line.name ?? ''}`, known);
  // Only the class list connects a student's several ids, so the work of a student who has left can't be recognized.
  throw new GradingError(
    msg`${place}: "${line.id}" isn't in the class list, and no submission has that id. If it's mistyped, correct it. If
      the student has left the class, remove the line.${suggestion}`,
  );
}

/** Each platform's list has other names. Moodle's has no logins. */
function describeNames(identities: readonly Identity[]): Text {
  const example = identities.find(({ students }) => students.length === 1) ?? identities[0];
  if (example === undefined) return '';
  const names = [...example.keys].map((key) => `"${key}"`).join(', ');
  return msg` In this class, names like these identify a student: ${names}.`;
}

function idsOf(identities: readonly Identity[]): string[] {
  return identities.flatMap(({ students }) => students.map(({ id }) => id));
}

/** Suggestions for a mistyped target. */
function nearestOf(typed: string, targets: readonly string[]): readonly string[] {
  const alike = targets.filter((one) => one.toLowerCase().includes(typed.toLowerCase()));
  return (typed === '' || alike.length === 0 ? targets : alike).slice(0, 3);
}

/** Explains the usual ways in which a spreadsheet mangles a time. */
function whyUnclear(time: string): string {
  if (/^#+$/.test(time)) return ' (the column was too narrow when the file was saved)';
  if (/^\d{1,2}[/-]\d{1,2}[/-]\d/.test(time)) return ' (day and month are ambiguous)';
  return /^\d{5}([.,]\d+)?$/.test(time) ? ' (a spreadsheet date serial number)' : '';
}

/** The overrides that apply to a submission. */
export function overridesOf({ keys }: Identity, { overrides }: Grading): Override[] {
  return overrides.filter(({ student }) => keys.has(plainKey(student)));
}
