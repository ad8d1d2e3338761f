/* An attempt that is too late to earn anything mustn't replace one that was in time. */
import { msg } from '@lockstep/sentences';
import type { Grading } from '../read/grading.ts';
import { daysLeft } from '../read/lists/term-days.ts';
import type { Submission } from '../formats/submission.ts';
import { handedInMs } from './handed-in.ts';
import { deadlineOf, lateness } from '../time/late.ts';
import { matchClass, type Identity } from './match.ts';

/** Replaces each submission with its last attempt that can earn points. If none can, the last attempt stays. */
export function withCountingAttempts(submissions: readonly Submission[], grading: Grading): Submission[] {
  const { identities } = matchClass(submissions, grading.roster);
  return submissions.map((last) => {
    const identity = identities.get(last);
    if (identity === undefined) return last;
    const counting = attemptsOf(last).find((attempt) => canEarnPoints(attempt, identity, grading));
    if (counting === undefined || counting === last) return last;
    const note = msg`The attempt from ${counting.handedIn ?? ''} was graded, because later ones are too late to earn
      points.`;
    return {
      ...counting,
      name: last.name,
      students: last.students,
      ...(last.strays && { strays: last.strays }),
      notes: [...(counting.notes ?? []), note],
    };
  });
}

/** Lists the attempts, the latest first. */
function attemptsOf(submission: Submission | undefined): Submission[] {
  return submission === undefined ? [] : [submission, ...attemptsOf(submission.previous)];
}

function canEarnPoints(attempt: Submission, identity: Identity, grading: Grading): boolean {
  const timeMs = handedInMs(identity, attempt, grading);
  const { termDays } = grading;
  const left = Math.max(0, ...identity.students.map((one) => (termDays ? daysLeft(termDays, one) : 0)));
  return grading.plans.some(({ late: policy = grading.late }) => {
    if (policy === undefined || timeMs === undefined) return true;
    const free = termDays?.unit ? { freeHours: left } : { freeDays: policy.freeDays + left };
    return (
      lateness(timeMs, 0, { ...policy, ...free, dueMs: deadlineOf(identity.entries, policy) }).factor > 0
    );
  });
}
