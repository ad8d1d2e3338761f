import type { Results, SubmissionResult } from '../../formats/results.ts';
import type { RosterEntry } from '../../formats/roster-entry.ts';
import { dueInText } from '../../time/late.ts';
import { parseDateTime } from '../../time/date-times.ts';
import type { ExportInput } from './export-input.ts';

/** True if a gradebook's row shows a submission that is newer than the graded one. */
export function hasNewerWork(
  { handedIn = '' }: RosterEntry,
  { handedInAt, replacedTimes = [] }: SubmissionResult,
  { results, times }: ExportInput,
): boolean {
  const isAfter = (known: readonly string[], own: string): boolean => {
    const [listedMs = -Infinity, ...knownMs] = [handedIn, ...known].map((text) => parseDateTime(text, own));
    return knownMs.every((ms) => ms === undefined || listedMs > ms);
  };
  // Without a late policy, the grader reads all times as UTC.
  if (handedInAt !== undefined) return isAfter([handedInAt, ...replacedTimes], zoneOfCourse(results) ?? 'Z');
  // The work has no time, but it was handed in before we graded it.
  return times !== undefined && isAfter([times.startedAt], zoneOfLists(results));
}

/** The zone of a platform's times: the course's or, without a due date, this machine's. */
export function zoneOfLists(results: Results): string {
  return zoneOfCourse(results) ?? new Intl.DateTimeFormat().resolvedOptions().timeZone;
}

function zoneOfCourse({ labs }: Results): string | undefined {
  return labs.flatMap(({ latePolicy }) => dueInText(latePolicy)?.zone ?? []).at(0);
}
