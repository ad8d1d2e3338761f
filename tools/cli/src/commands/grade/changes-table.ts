import {
  comparePoints,
  fullName,
  fullNameIn,
  groupChanges,
  type PointsChange,
  type Results,
} from '@lockstep/grader';
import { visibleText } from '@lockstep/test-harness/text';
import { localize, type Io } from '../../terminal/io.ts';
import { formatPoints, renderTable } from '../../terminal/table.ts';
import { msg, pluralize } from '@lockstep/sentences';

/** If many students' points changed for the same reason, print only this many names. */
const SHOWN = 3;

/** Lists the students whose points differ from an earlier grading, with the reasons. */
export function showChanges(io: Io, before: Results, after: Results): void {
  const everybody = [...after.submissions, ...before.submissions];
  const changes = comparePoints(before, after).map((one) => ({
    ...one,
    name: fullNameIn(everybody, one.name),
  }));

  const [old, own] = [labIdsOf(before), labIdsOf(after)];
  const ungraded = after.submissions.filter(({ status }) => status !== 'graded').map(fullName);
  io.out('');
  if (old !== own) io.out(localize(io, msg`The earlier results are for ${old}, but these are for ${own}.`));
  if (before.lockstepVersion !== after.lockstepVersion)
    io.out(visibleText(localize(io, msg`The earlier results are from Lockstep ${before.lockstepVersion}.`)));
  if (ungraded.length > 0)
    io.out(localize(io, msg`Held grades, which have no points to compare: ${ungraded.length}.`));
  if (changes.length === 0) {
    if (old === own && ungraded.length < after.submissions.length) io.out(localize(io, 'No points changed.'));
    return;
  }
  const { common, single } = groupChanges(changes.filter((change) => !needsOwnRow(change)));
  const shared = common.map(({ cause, names, difference = 0 }) => [
    `${visibleText(names.slice(0, SHOWN).join(', '))}${localize(io, msg` and ${names.length - SHOWN} more`)}`,
    difference === 0 ? '' : `${difference > 0 ? '+' : ''}${formatPoints(difference)}`,
    visibleText(localize(io, cause)),
  ]);
  const describe = ({ before: then, after: now, wasHeld, isHeld }: PointsChange): string =>
    [
      wasHeld ? localize(io, 'held') : pointsOrDash(then),
      isHeld ? localize(io, 'held') : pointsOrDash(now),
    ].join(' → ');
  const rows = [...single, ...changes.filter(needsOwnRow)].flatMap((change) =>
    (change.causes.length === 0 ? [''] : change.causes).map((cause, i) => [
      i === 0 ? visibleText(change.name) : '',
      i === 0 ? describe(change) : '',
      visibleText(localize(io, cause)),
    ]),
  );
  io.out(
    renderTable(
      io,
      [
        { title: localize(io, 'changed') },
        { title: localize(io, 'points'), align: 'right' },
        { title: localize(io, 'why') },
      ],
      [...shared, ...rows],
    ),
  );
  showDifferences(
    io,
    changes.filter(({ wasHeld, isHeld }) => (wasHeld ?? isHeld) !== true),
  );
  // Results that are gone, and the members of a group, each have a line but no row.
  const rowless = changes.filter(({ name }) => !after.submissions.some((row) => fullName(row) === name));
  io.out(
    localize(
      io,
      msg`${pluralize(changes.length, 'result')} of ${after.submissions.length + rowless.length} changed`,
    ),
  );
}

/** The lists of gains and losses leave these students out, so only a row can show their points. */
function needsOwnRow({ before, after, wasHeld, isHeld }: PointsChange): boolean {
  if (before === undefined || after === undefined) return true;
  return (wasHeld ?? isHeld) === true && before !== after;
}

function labIdsOf({ labs }: Results): string {
  return labs
    .map(({ id }) => id)
    .sort()
    .join(', ');
}

function fromTo({ before, after }: PointsChange): string {
  return [before, after].map(pointsOrDash).join(' → ');
}

function pointsOrDash(points: number | undefined): string {
  return points === undefined ? '–' : formatPoints(points);
}

/** The table groups students by cause, so it doesn't show everyone's difference. The largest ones come first. */
function showDifferences(io: Io, changes: readonly PointsChange[]): void {
  const listOf = (sign: number): string =>
    changes
      .map((change) => ({ ...change, by: sign * ((change.after ?? NaN) - (change.before ?? NaN)) }))
      .filter(({ by }) => by > 0)
      .sort((a, b) => b.by - a.by)
      .map(
        (one) => `${visibleText(one.name)} ${sign > 0 ? '+' : '-'}${formatPoints(one.by)} (${fromTo(one)})`,
      )
      .join('; ');
  const [gained, lost] = [listOf(1), listOf(-1)];
  if (gained !== '') io.out(localize(io, msg`Gained points: ${gained}`));
  if (lost !== '') io.out(localize(io, msg`Lost points: ${lost}`));
}
