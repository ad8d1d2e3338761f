/* What the platforms' lists share when they say how late work is. */
import type { Range } from '../formats/claims.ts';
import type { Timing } from '../time/timing.ts';

/** A second, in ms. */
export const SECOND_MS = 1000;
/** A minute, in ms. */
export const MINUTE_MS = 60_000;
/** An hour, in ms. */
export const HOUR_MS = 3_600_000;

/** The platform says late, and the listed time says punctual. */
export const LATE_BUT_EARLY = 'The platform marked this as late, but its listed time is before the deadline.';
/** The platform says punctual, and the listed time says late. */
export const NOT_MARKED = "The listed time is after the deadline, but the platform didn't mark this as late.";
/** The usual advice for {@link NOT_MARKED}. */
export const CHECK_EXTENSION =
  'Check `due` and `zone` in grading.yaml. If the student has their own due date, list it in a column "extension".';

/** The whole seconds that a platform would round down to this duration. */
export function roundedDown(ms: number, unitMs: number): Range {
  return { fromMs: ms, toMs: ms + unitMs - SECOND_MS };
}

/** The due dates of Moodle and Gradescope have no seconds, and ours often end in 59. */
export function withoutSeconds(ms: number): number {
  return ms - (ms % MINUTE_MS);
}

/** Formats our own count as Gradescope does, such as `73:00:01`. */
export function ownLateness({ timeMs = 0, lastDueMs }: Timing): string {
  const seconds = Math.floor(Math.max(0, timeMs - lastDueMs) / 1000);
  const parts = [Math.floor(seconds / 3600), Math.floor(seconds / 60) % 60, seconds % 60];
  return parts.map((part) => String(part).padStart(2, '0')).join(':');
}
