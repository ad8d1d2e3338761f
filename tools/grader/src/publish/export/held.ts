/* No export states a held grade. These functions find such grades, and name them for the teacher. */
import { joinTexts, msg, type Text } from '@lockstep/sentences';
import { fullName } from '../../formats/row-names.ts';
import type { Hold } from '../../formats/holds.ts';
import type { Results, SubmissionResult } from '../../formats/results.ts';
import { groupHeld } from '../../settle/held.ts';
import { doubtsOnPending } from '../../settle/manual-points.ts';

const TO_GIVE_ZERO = 'To give them 0, add this line under `accept` in grading.yaml, and grade again:';

/** True if the row's grade is held, or that of any of its members. */
export function isHeld(row: SubmissionResult): boolean {
  return [row, ...(row.members ?? [])].some(({ status }) => status === 'not-graded');
}

/** Holds the scores that still lack a person's points. An autograder may state those, but a gradebook mustn't. */
export function withPendingHeld(results: Results): Results {
  const held = <Row extends SubmissionResult>(row: Row): Row => {
    const holds = row.status === 'graded' ? row.labs.flatMap(doubtsOnPending) : [];
    return holds.length === 0 ? row : { ...row, status: 'not-graded', holds };
  };
  const submissions = results.submissions.map(({ members, ...row }) => ({
    ...held(row),
    ...(members && { members: members.map(held) }),
  }));
  return { ...results, submissions };
}

/** The doubts that concern any of these labs. */
export function holdsOn({ holds = [] }: SubmissionResult, labs: readonly string[]): Hold[] {
  return holds.filter(({ lab }) => lab === undefined || labs.includes(lab));
}

/** Tells the teacher why one number can't stand for this row. Returns `undefined` if it can. */
export function whyNoScore(row: SubmissionResult): Text | undefined {
  const members = row.members ?? [];
  const [doubt] = [row, ...members].flatMap(({ holds = [] }) => holds);
  if (isHeld(row)) return joinTexts([msg`${fullName(row)} has no score to export.`, doubt?.text ?? ''], ' ');
  if (members.every(({ points }) => points === row.points)) return undefined;
  return msg`The members of ${fullName(row)} have their own points. Choose one of them with --student.`;
}

/** Names the students whose grades are held, with one line for each reason. */
export function notesOnHeld({ submissions }: Results): Text[] {
  return groupHeld(submissions).map(({ reason: id, title, text, advice, grades, accept }) => {
    const students = grades.map(({ row }) => fullName(row)).join(', ');
    // The title of missing work has the number of students, and its line is the step.
    const line = id === 'missing' ? accept : undefined;
    const reason = (line === undefined ? text : undefined) ?? msg`${title}.`;
    const step = line === undefined ? [] : [TO_GIVE_ZERO, line];
    return joinTexts([msg`Held, and left out: ${students}.`, reason, advice, ...step], ' ');
  });
}
