import { msg } from '@lockstep/sentences';
import { claim, type ListedLateness, type Range } from '../../formats/claims.ts';
import { hold, type Hold } from '../../formats/holds.ts';
import { until, type Timing } from '../../time/timing.ts';
import { HOUR_MS, MINUTE_MS, ownLateness, roundedDown, SECOND_MS, withoutSeconds } from '../lateness.ts';
import { offsetAt } from '../../time/zones.ts';
import type { PlatformList } from '../platform.ts';

/** Gradescope's list of an assignment's grades. */
export const list: PlatformList = {
  claimsIn({ place, submissionId: id, lateness: text }) {
    const lateness = latenessIn(text);
    return {
      ...(id !== '' && { listedId: { platform: 'Gradescope', id, place } }),
      ...(lateness && { lateness }),
    };
  },
  latenessClaim(lateness, timing) {
    const ranges = rangesOf(lateness, timing);
    const describe = (): Hold => describeConflict(lateness.text, ranges, timing);
    return { claim: claim('lateness', 'list', lateness.text), ranges, describe };
  },
  keepsLatenessAfterCorrection: true,
};

/** Reads Gradescope's `73:00:01`. A spreadsheet may drop the first zero and the seconds. */
function latenessIn(text: string): ListedLateness | undefined {
  const [, hours, minutes, seconds] = /^(\d+):(\d\d)(?::(\d\d))?$/.exec(text) ?? [];
  if (hours === undefined) return undefined;
  const ms = Number(hours) * HOUR_MS + Number(minutes) * MINUTE_MS + Number(seconds ?? 0) * SECOND_MS;
  const lateBy = ms === 0 ? [] : [roundedDown(ms, seconds === undefined ? MINUTE_MS : SECOND_MS)];
  return { platform: 'Gradescope', text, lateBy };
}

/**
 * Gradescope doesn't list the deadline that it counts from, which may be anything from the class's to the student's.
 * If the teacher has corrected the time, only an extension that we don't know can still matter.
 */
function rangesOf({ lateBy }: ListedLateness, timing: Timing): Range[] {
  const { last, lastDueMs, handedInAt = '', timeMs = 0 } = timing;
  const [late] = lateBy;
  const isCorrected = Math.abs(Date.parse(handedInAt) - timeMs) >= MINUTE_MS;
  if (late === undefined || isCorrected) return [until(lastDueMs + (late?.toMs ?? 0))];
  const range = { fromMs: withoutSeconds(last.dueMs) + late.fromMs, toMs: lastDueMs + late.toMs };
  // Late days follow the clocks, which may have changed after only one of the two deadlines.
  const changeOver = (fromMs: number, toMs: number): number =>
    offsetAt(toMs, last.zone) - offsetAt(fromMs, last.zone);
  const shiftMs = changeOver(timeMs - late.fromMs, timeMs) - changeOver(last.dueMs, range.fromMs);
  return [range, { fromMs: range.fromMs + shiftMs, toMs: range.toMs + shiftMs }];
}

function describeConflict(listed: string, ranges: readonly Range[], timing: Timing): Hold {
  const text = msg`Gradescope counts this as ${listed} late, not ${ownLateness(timing)}.`;
  if (ranges.every(({ toMs }) => toMs < Math.max(timing.timeMs ?? 0, timing.lastDueMs)))
    return hold('disputed-lateness', text);
  return hold('disputed-lateness', text, "Set `due` in grading.yaml to Gradescope's due date.");
}
