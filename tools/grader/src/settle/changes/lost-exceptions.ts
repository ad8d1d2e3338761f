/* Finds the overrides and extensions that a class was graded with, and that today's lists lack. */
import { distinctTexts, msg, type Text } from '@lockstep/sentences';
import { shortPoints } from '@lockstep/runs';
import { linesAbout, listDigests } from '../../reconcile/list-digests.ts';
import { fullName } from '../../formats/row-names.ts';
import type { Grading } from '../../read/grading.ts';
import type { Override } from '../../read/lists/overrides.ts';
import { hasUnknownSection } from '../../read/lists/sections.ts';
import type { SubmissionResult } from '../../formats/results.ts';
import type { RosterEntry } from '../../formats/roster-entry.ts';
import { deadlineOf, lateness, timeLate, type Lateness } from '../../time/late.ts';
import { parseDateTime } from '../../time/date-times.ts';
import { describeTarget } from '../../formats/override-target.ts';

/**
 * Returns a line for each override that is gone or has other points, and for each extension that no longer covers the
 * work, as in `the override of total for Bob Ray (105): 15 → none`.
 *
 * @param gradedMs when the rows were graded.
 */
export function lostExceptions(rows: readonly SubmissionResult[], now: Grading, gradedMs: number): Text[] {
  const lines = rows.flatMap((row) => {
    const { entries, overrides } = linesAbout(row, now);
    const hasLeft = now.roster.length > 0 && entries.length === 0;
    if (row.lists === undefined || hasLeft) return [];
    const digests = listDigests(row, now);
    const members = row.lists.overrides === digests.overrides ? [] : (row.members ?? [row]);
    return [
      ...members.flatMap((member) => lostOverrides(member, overrides)),
      ...(row.lists.roster === digests.roster ? [] : lostExtension(row, entries, now, gradedMs)),
    ];
  });
  return distinctTexts(lines);
}

function lostOverrides(row: SubmissionResult, overrides: readonly Override[]): Text[] {
  // A hold may have asked the teacher to remove or correct the override.
  if (row.holds?.some(({ reason }) => reason.includes('override')) === true) return [];
  const scores = [
    { ...row, id: 'total' },
    ...row.labs.flatMap((lab) => [{ ...lab, id: lab.lab }, ...lab.tests, ...(lab.manual ?? [])]),
  ];
  const items = row.labs.flatMap(({ manual = [] }) => manual).map(({ id }) => id);
  const ofTests = overrides.filter(({ target }) => !items.includes(target));
  return scores.flatMap(({ id, override, points }) => {
    if (override === undefined) return [];
    const own = overrides.filter(({ target }) => target === id);
    // If no test could run, their overrides are recorded with the lab.
    if (own.length === 0 && ofTests.some(({ target }) => target.startsWith(`${id}/`))) return [];
    const isKept = own.some(
      (one) => one.outOf !== undefined || shortPoints(one.points) === shortPoints(points),
    );
    const today = own[0]?.points ?? 'none';
    return isKept
      ? []
      : msg`the override of ${describeTarget(id)} for ${fullName(row)}: ${shortPoints(points)} → ${today}`;
  });
}

/** Results don't record an extension, but they do record how late the work was with it. */
function lostExtension(
  row: SubmissionResult,
  entries: readonly RosterEntry[],
  now: Grading,
  gradedMs: number,
): Text[] {
  // The grade is held if the section matters.
  if (hasUnknownSection(entries, now.roster)) return [];
  const student = fullName(row);
  return now.plans.flatMap(({ lab, late: policy = now.late }) => {
    if (policy === undefined) return [];
    const dueMs = deadlineOf(entries, policy);
    const wasNotDue = row.holds?.some((one) => one.reason === 'not-due' && one.lab === lab.id) === true;
    if (wasNotDue) return dueMs < gradedMs ? msg`the extension of ${student}: not due yet → overdue` : [];
    if (row.handedInAt === undefined || row.status !== 'graded') return [];
    const before = row.labs.find((one) => one.lab === lab.id)?.late ?? row.late;
    // A list from another time zone moves the time together with the deadline.
    const listed = entries.flatMap(({ handedIn = '' }) => parseDateTime(handedIn, policy.zone, dueMs) ?? []);
    const after = lateness(Math.min(Date.parse(row.handedInAt), ...listed), 0, { ...policy, dueMs });
    const isLater = after.days > (before?.days ?? 0) || (after.hours ?? 0) > (before?.hours ?? Infinity);
    return isLater ? msg`the extension of ${student}: ${describe(before)} → ${describe(after)}` : [];
  });
}

function describe(late: Lateness | undefined): Text {
  return late === undefined || late.days === 0 ? 'on time' : msg`${timeLate(late)} late`;
}
