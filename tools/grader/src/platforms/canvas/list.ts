import { claim, type ListedLateness, type Range } from '../../formats/claims.ts';
import { hold, type Hold } from '../../formats/holds.ts';
import { until, type Timing } from '../../time/timing.ts';
import { CHECK_EXTENSION, NOT_MARKED } from '../lateness.ts';
import type { PlatformList } from '../platform.ts';
import { isCanvasSubmissions, readCanvasSubmissions } from './submissions.ts';

const SET_BY_HAND = 'The lateness that was entered on Canvas gives another penalty than the submission time.';
const CHECK_STATUS =
  'Put the time that counts in a column "handed in" of a later list. If the points are right, accept them.';

/** Only Canvas's JSON of submissions has times. */
export const list: PlatformList = {
  file: { accepts: isCanvasSubmissions, read: readCanvasSubmissions },
  latenessClaim(lateness, timing) {
    const ranges = rangesOf(lateness, timing);
    return {
      claim: claim('lateness', 'list', lateness.text),
      ranges,
      describe: () => describeConflict(ranges),
    };
  },
  hasEditableLateness: true,
  listsEachFile: true,
};

/** Canvas counts from the student's own due date, which its list has. */
function rangesOf({ lateBy, due = '' }: ListedLateness, { lastDueMs }: Timing): Range[] {
  if (lateBy.length === 0) return [until(lastDueMs)];
  const dueMs = Date.parse(due);
  return lateBy.map(({ fromMs, toMs }) => ({ fromMs: dueMs + fromMs, toMs: dueMs + toMs }));
}

function describeConflict(ranges: readonly Range[]): Hold {
  return ranges.some(({ fromMs }) => fromMs === 0)
    ? hold('disputed-lateness', NOT_MARKED, CHECK_EXTENSION)
    : hold('disputed-lateness', SET_BY_HAND, CHECK_STATUS);
}
