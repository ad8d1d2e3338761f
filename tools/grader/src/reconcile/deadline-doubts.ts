/* The platform and the teacher's lists each make claims about a deadline. They matter only if the points differ. */
import { msg } from '@lockstep/sentences';
import { claim } from '../formats/claims.ts';
import { hold, type Hold } from '../formats/holds.ts';
import { withoutSeconds } from '../platforms/lateness.ts';
import { downloadOf } from '../platforms/platforms.ts';
import { costAt } from '../time/late.ts';
import { formatTime, parseExtension } from '../time/date-times.ts';
import type { Timing } from '../time/timing.ts';

const KEEP_ONE =
  'If they are the same extension, accept the points. If both count, replace the days in your list with the new ' +
  'deadline.';
const GRANT_THERE =
  'Grant the extension on the platform, and download its list and the submissions again. If the platform has it ' +
  'already, accept the points.';

/** Lists the doubts about a student's extensions. */
export function doubtsOnDeadline(timing: Timing): Hold[] {
  return [...doubtOnTwoExtensions(timing), ...doubtOnUngranted(timing)];
}

/** A date and a number of days may be one extension that was recorded twice. The points count it once. */
function doubtOnTwoExtensions({ own, summed, timeMs }: Timing): Hold[] {
  if (timeMs === undefined || costAt(own, timeMs) === costAt(summed, timeMs)) return [];
  const text = 'There is an extension to a date, and one in days. Only the longer one was counted.';
  const claims = [...own, ...summed].map(({ dueMs }) => claim('deadline', 'list', dueMs));
  return [{ ...hold('disputed-lateness', text, KEEP_ONE), claims }];
}

/** A platform that deducts goes by its own deadline, whatever the teacher's lists say. */
function doubtOnUngranted(timing: Timing): Hold[] {
  const { own, last, lastDueMs, entries, extendedTo } = timing;
  if (!own.some(({ deductedBy }) => deductedBy === 'platform')) return [];
  const dates = [extendedTo, timing.classDue, ...entries.map(({ lateness }) => lateness?.due)];
  const theirsMs = Math.max(last.dueMs, ...dates.map((date = '') => parseExtension(date, last) ?? 0));
  if (withoutSeconds(lastDueMs) <= theirsMs || !mayBeLateAfter(theirsMs, timing)) return [];
  const until = formatTime(lastDueMs, last.zone);
  const text = msg`The platform deducts for late work, and may not know the extension until ${until}.`;
  const claims = [claim('deadline', 'teacher', lastDueMs), claim('deadline', 'list', theirsMs)];
  return [{ ...hold('disputed-lateness', text, GRANT_THERE), claims }];
}

/** The platform's own verdict comes first, because it may have an extension that its files leave out. */
function mayBeLateAfter(dueMs: number, { entries, platform, isMarkedLate, timeMs, nowMs }: Timing): boolean {
  const listed = entries.flatMap(({ lateness }) => lateness ?? []);
  if (listed.length > 0) return listed.some(({ lateBy }) => lateBy.length > 0);
  return downloadOf(platform).marksLateWithoutTimes ? isMarkedLate === true : (timeMs ?? nowMs) > dueMs;
}
