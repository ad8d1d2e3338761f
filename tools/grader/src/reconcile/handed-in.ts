import type { Grading } from '../read/grading.ts';
import type { Submission } from '../formats/submission.ts';
import type { LatePolicy } from '../time/late.ts';
import { parseDateTime } from '../time/date-times.ts';
import type { Identity } from './match.ts';

/** Returns the submission time, if known. The roster's comes before the export's, because teachers correct it there. */
export function handedInMs(
  { entries }: Identity,
  handin: Pick<Submission, 'handedIn' | 'handedInAt'>,
  grading: Grading,
): number | undefined {
  const { zone = 'Z', dueMs } = anyPolicy(grading) ?? {};
  const times = entries.flatMap(({ handedIn = '' }) => parseDateTime(handedIn, zone, dueMs) ?? []);
  if (times.length > 0) return Math.max(...times);
  return handin.handedInAt === undefined
    ? parseDateTime(handin.handedIn ?? '', zone)
    : Date.parse(handin.handedInAt);
}

/**
 * Returns one of the late policies of the class or its labs. Any will do, because they all use the course's time
 * zone.
 */
export function anyPolicy({ late, plans }: Grading): LatePolicy | undefined {
  return late ?? plans.find((plan) => plan.late !== undefined)?.late;
}
