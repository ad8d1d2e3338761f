import { BadGrading } from '../config/bad-grading.ts';
import { roundPoints, sum } from '../points/credit.ts';
import { hasScore } from '../points/settle.ts';
import type { Results, SubmissionResult } from '../results.ts';

/** The value of `--lab` that asks for the total. */
const ALL = 'all';

/** Narrows results to some of their labs, each with its own late penalty. Throws {@link BadGrading}. */
export function selectLabs(results: Results, ids: readonly string[]): Results {
  const known = results.labs.map(({ id }) => id);
  const unknown = ids.find((id) => id !== ALL && !known.includes(id));
  if (unknown !== undefined)
    throw new BadGrading(`The results have no lab "${unknown}". They have ${known.join(', ')}.`);
  if (ids.includes(ALL) || known.every((id) => ids.includes(id))) return results;
  return {
    ...results,
    labs: results.labs.filter(({ id }) => ids.includes(id)),
    submissions: results.submissions.map((row) => narrow(row, ids)),
  };
}

function narrow({ late, override, ...row }: SubmissionResult, ids: readonly string[]): SubmissionResult {
  const labs = row.labs.filter(({ lab }) => ids.includes(lab));
  const possible = roundPoints(sum(labs.map((lab) => lab.possible)));
  if (override !== undefined) {
    const reason = "An override sets the total of all labs. Override each lab's points instead.";
    const open = labs.map((lab) => ({ ...lab, status: 'not-graded', needsReview: true, reason }) as const);
    return { ...row, status: 'not-graded', points: 0, possible, labs: open };
  }
  const hasOwnDates = row.labs.some((lab) => lab.late !== undefined);
  const parts = labs.map((lab) => ({ points: lab.points, late: hasOwnDates ? lab.late : late }));
  const before = roundPoints(sum(parts.map(({ points }) => points)));
  const points = roundPoints(sum(parts.map((part) => part.points * (part.late?.factor ?? 1))));
  const [worst] = parts.flatMap((part) => part.late ?? []).sort((a, b) => b.days - a.days);
  return {
    ...row,
    status: labs.every(hasScore) ? 'graded' : 'not-graded',
    ...(worst && { late: { ...worst, factor: before === 0 ? worst.factor : points / before, before } }),
    points,
    possible,
    labs,
  };
}
