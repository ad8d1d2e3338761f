/*
 * A worksheet's times are in the zone of the teacher's profile, which it doesn't name. If that lies east of the course,
 * we send times that are too late, and Moodle lets them replace a colleague's grade. If it lies west, Moodle skips our
 * rows. So we compare the times with what we know from elsewhere.
 */
import { msg, type Text } from '@lockstep/sentences';
import { GradingError } from '../../formats/grading-error.ts';
import type { Results } from '../../formats/results.ts';
import { rowOf } from '../../publish/export/fill-column.ts';
import type { Gradebook } from '../../publish/export/gradebook.ts';
import { dueInText } from '../../time/late.ts';
import { parseDateTime } from '../../time/date-times.ts';
import { offsetAt } from '../../time/zones.ts';
import { HOUR_MS, MINUTE_MS } from '../lateness.ts';
import type { GradeTimes } from './export-times.ts';

/** Two zones differ by a multiple of this. */
const STEP_MS = 15 * MINUTE_MS;
/** No zone is further behind UTC. */
const WESTERNMOST_MS = -12 * HOUR_MS;
/** The offsets from UTC that a zone may have. They span 26 hours. */
const OFFSETS_MS = Array.from({ length: 26 * 4 + 1 }, (_, i) => WESTERNMOST_MS + i * STEP_MS);
/** Allows for Moodle's missing seconds, and for a clock that is a little off. */
const SLACK_MS = 5 * MINUTE_MS;

/** A worksheet, as we read it. */
export interface Reading {
  readonly book: Gradebook;
  readonly times: GradeTimes;
  /** The zone in which we read its times. */
  readonly zone: string;
  /** The students who have got our points, each with a time before that import. */
  readonly arrivals: ReadonlyMap<string, number>;
}

/** Throws {@link GradingError} if the worksheet shows another zone. Returns a reminder if it shows none. */
export function checkZone(reading: Reading, results: Results): Text[] {
  const { book, zone } = reading;
  if (hasGradeAfterDownload(reading) || hasImportsBeforeExport(reading))
    throw new GradingError(
      msg`The times of the grades in ${book.file} are impossible in ${zone}. Set your Moodle profile to that
          time zone, and check this computer's clock. Then download the worksheet again, and grade again.`,
    );
  const shown = zoneOfLateWork(reading, results);
  if (shown === 'other')
    throw new GradingError(
      msg`The late work in ${book.file} doesn't fit the due date in ${zone}. Set your Moodle profile to that
          time zone, and give Moodle the same due date as grading.yaml. Then download the worksheet again, and
          grade again.`,
    );
  if (shown === 'same') return [];
  return [
    msg`The export reads the worksheet's times in ${zone}. Your Moodle profile must have that time zone.`,
  ];
}

function hasGradeAfterDownload({ book, times }: Reading): boolean {
  return book.table.rows.some((row) => (times.msOf(row) ?? -Infinity) > book.downloadedMs + SLACK_MS);
}

/** True if our imports seem too early, by an amount that a zone further west explains. */
function hasImportsBeforeExport({ book, times, zone, arrivals }: Reading): boolean {
  const tooEarly = book.roster.filter((entry) => {
    const [ms, earliestMs] = [times.msOf(rowOf(book, entry)), arrivals.get(entry.id)];
    if (ms === undefined || earliestMs === undefined) return false;
    const earlyMs = earliestMs - ms;
    return earlyMs > SLACK_MS && earlyMs <= offsetAt(ms, zone) - WESTERNMOST_MS;
  });
  // One row proves nothing: a person may have typed the same points before us. A zone moves them all.
  return tooEarly.length > Math.max(1, arrivals.size / 2);
}

/** A duration such as `2 hours late` is the same in every zone. Added to the due date, it gives the true time. */
function zoneOfLateWork({ book, zone }: Reading, { labs }: Results): 'same' | 'other' | undefined {
  const late = book.roster.flatMap(({ handedIn = '', lateness, presence }) => {
    const listedMs = parseDateTime(handedIn, zone);
    // A student's own due date is in the profile's zone too, and a draft is overdue until the download.
    if (listedMs === undefined || lateness?.due !== undefined || presence?.state === 'draft') return [];
    return lateness?.lateBy.length ? [{ listedMs, lateBy: lateness.lateBy }] : [];
  });
  if (late.length === 0) return undefined;
  const fits = (dueMs: number, aheadMs: number): boolean =>
    late.every(({ listedMs, lateBy }) => {
      const lateMs = listedMs - aheadMs - dueMs;
      return lateBy.some(({ fromMs, toMs }) => fromMs - SLACK_MS <= lateMs && lateMs <= toMs + SLACK_MS);
    });
  const dues = labs.flatMap(({ latePolicy }) => dueInText(latePolicy)?.dueMs ?? []);
  if (dues.some((dueMs) => fits(dueMs, 0))) return 'same';
  const fitsAnyZone = (dueMs: number): boolean =>
    OFFSETS_MS.some((offsetMs) => fits(dueMs, offsetMs - offsetAt(dueMs, zone)));
  return dues.some(fitsAnyZone) ? 'other' : undefined;
}
