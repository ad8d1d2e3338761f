/* Until the other assignment is graded, only the names and times of a download show that it belongs there. */
import { msg, type Text } from '@lockstep/sentences';
import { compactName } from '@lockstep/runs';
import type { Assignment } from '../settings/assignments.ts';
import type { Grading } from '../read/grading.ts';
import { handedInMs } from './handed-in.ts';
import type { MatchedClass } from './match.ts';
import { downloadOf } from '../platforms/platforms.ts';

/** One or two students may well be a week early or late. */
const MIN_UPLOADS = 3;

/** Checks for a download whose title or times fit another assignment of the term. */
export function doubtOnOtherAssignment(
  assignment: Assignment,
  assignments: readonly Assignment[],
  grading: Grading,
  matched: MatchedClass,
): Text[] {
  const uploads = [...matched.identities];
  const titles = uploads.flatMap(
    ([{ platform, exportName = '' }]) =>
      downloadOf(platform).titlesIn?.(exportName).slice(0, 1).map(compactName) ?? [],
  );
  const times = uploads.flatMap(([one, identity]) => handedInMs(identity, one, grading) ?? []);
  const fits = (other: Assignment): boolean => {
    if (titles.includes(compactName(assignment.name))) return false;
    if (titles.includes(compactName(other.name))) return true;
    const nearer = times.filter((timeMs) => isTimeOf(other, assignment, timeMs, grading.nowMs));
    return nearer.length >= MIN_UPLOADS && nearer.length * 2 > uploads.length;
  };
  const other = assignments.find(fits);
  if (other === undefined) return [];
  return [
    msg`The names or times of these submissions fit ${other.name}. Download those of ${assignment.name}, and
        check that the class list is this assignment's. If they count for ${assignment.name}, add "accept: {
        same-uploads: all }" to it in grading.yaml.`,
  ];
}

/** Students hand in shortly before a deadline. Before ours has passed, the few who have are early anyway. */
function isTimeOf(other: Assignment, own: Assignment, timeMs: number, nowMs: number): boolean {
  if (other.dueMs < own.dueMs) return timeMs <= other.dueMs && own.dueMs < nowMs;
  return Math.abs(other.dueMs - timeMs) < Math.abs(own.dueMs - timeMs) && timeMs <= other.dueMs;
}
