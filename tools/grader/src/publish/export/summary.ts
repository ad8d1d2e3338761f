/* What a student reads about their settled total. */
import { describeCeiling, describeDeduction, shortPoints } from '@lockstep/runs';
import { msg, pluralize, type Text } from '@lockstep/sentences';
import { nameOfItem } from '../../settings/manual-items.ts';
import type { LabResult, ManualResult, SubmissionResult } from '../../formats/results.ts';
import { translate } from '../report/language.ts';
import { describeCappedPoints } from '../../settle/apply-ceiling.ts';
import { describeDaysLeft } from '../../time/term-needs.ts';

/** Summarizes a row for the student: the total, any penalties and overrides, and the reason if a lab didn't run. */
export function summaryOf(row: SubmissionResult): string {
  // The whole group reads this, and each member's points are private.
  if (row.members !== undefined)
    return ["Your group's tests", 'Your own points are in the gradebook.', ...row.labs.flatMap(whyNotRun)]
      .map(translate)
      .join('\n');
  const total = msg`${shortPoints(row.points)} of ${shortPoints(row.possible)} points`;
  return [total, ...circumstancesOf(row, true)].map(translate).join('\n');
}

/** Lists everything besides the tests that affects the total. Omits numbers of points unless `withPoints` is set. */
export function circumstancesOf(row: SubmissionResult, withPoints = false): Text[] {
  const { labs, late, override } = row;
  // No penalty applies to an overridden total, so a sentence about one would state a second score.
  if (override !== undefined) {
    const { note } = override;
    const line =
      note === undefined ? 'Your teacher set the total.' : msg`Your teacher set the total: ${note}`;
    return [line, ...describeDaysLeft(row)];
  }
  return [
    ...labs.flatMap(whyNotRun),
    ...labs.flatMap(({ deductions = [] }) => (withPoints ? deductions.map(describeDeduction) : [])),
    ...labs.flatMap((lab) =>
      lab.ceiling === undefined || !withPoints
        ? []
        : [describeCeiling(lab.ceiling), describeCappedPoints(lab, lab.ceiling)],
    ),
    ...labs.flatMap(({ manual = [] }) => manual).flatMap(describeItem),
    ...labs.flatMap(describeOverride),
    ...(late === undefined ? [] : [describeLate(late, withPoints)]),
    ...(late?.termDays === undefined
      ? []
      : [
          row.termLateDays?.unit
            ? msg`This used ${late.termDays} of your late hours for the term, which leaves
                ${late.termDaysLeft ?? 0}.`
            : msg`This used ${late.termDays} of your late days for the term, which leaves
                ${late.termDaysLeft ?? 0}.`,
        ]),
    ...describeDaysLeft(row),
  ];
}

function whyNotRun({ lab, reason }: LabResult): Text[] {
  return reason === undefined ? [] : [msg`${lab}: ${reason}`];
}

function describeItem(item: ManualResult): Text[] {
  const [name, points, possible] = [nameOfItem(item), shortPoints(item.points), shortPoints(item.possible)];
  if (item.isPending)
    return [msg`Up to ${possible} points for ${name} come on top of the tests. Your teacher gives them.`];
  if (item.override === undefined) return [];
  const { note } = item.override;
  return [
    msg`Your teacher gave you ${points} of ${possible} points for ${name}.`,
    ...(note === undefined ? [] : [msg`Your teacher's note on ${name}: ${note}`]),
  ];
}

function describeOverride({ lab, override }: LabResult): Text[] {
  if (override === undefined) return [];
  if (override.note === undefined) return [msg`Your teacher set the points for ${lab}.`];
  return [msg`Your teacher set the points for ${lab}: ${override.note}`];
}

function describeLate(
  { days, hours, factor, before }: NonNullable<SubmissionResult['late']>,
  withPoints: boolean,
): Text {
  const whole = withPoints ? msg`${shortPoints(before)} points` : 'the points';
  const late = hours === undefined ? pluralize(days, 'late day') : pluralize(hours, 'late hour');
  return msg`${late}: you keep ${shortPoints(factor * 100)} % of ${whole}.`;
}
