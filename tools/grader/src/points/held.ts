/* The teacher's list of held grades, which the terminal and the report both show. */
import { count, shortPoints } from '@lockstep/runs';
import { HOLD_REASONS, isAcceptable, type Hold, type HoldReason } from '../formats/holds.ts';
import type { SubmissionResult } from '../formats/results.ts';

/** Held grades that the same step settles. */
export interface HeldGroup {
  readonly reason: HoldReason;
  readonly title: string;
  readonly advice: string;
  /** What is doubtful, if that is the same for all of these grades. */
  readonly text?: string;
  readonly grades: readonly HeldGrade[];
  /** The line under `accept` that gives these students the points shown, where that can be right. */
  readonly accept?: string;
}

/** A held grade in its group. */
export interface HeldGrade {
  readonly row: SubmissionResult;
  /** What is doubtful, unless the group says it. */
  readonly texts: readonly string[];
}

/** With more students than this, the line under `accept` says `all`. */
const MOST_NAMES = 8;

/** Accepting these would give 0 to students who owe nothing yet. */
const NOT_OFFERED: readonly HoldReason[] = ['not-due', 'excused'];

/** Lists the held rows. If a group's members have their own points, each has a row. */
export function heldRows(submissions: readonly SubmissionResult[]): SubmissionResult[] {
  return submissions
    .flatMap((row): SubmissionResult[] => row.members ?? [row])
    .filter(({ status }) => status === 'not-graded');
}

/** Groups the held grades by reason and advice. A student with several doubts is in several groups. */
export function groupHeld(submissions: readonly SubmissionResult[]): HeldGroup[] {
  const doubts = heldRows(submissions).flatMap((row) => (row.holds ?? []).map((one) => ({ ...one, row })));
  return (Object.keys(HOLD_REASONS) as HoldReason[]).flatMap((reason) => {
    const own = doubts.filter((one) => one.reason === reason);
    const steps = [...new Set(own.map(({ advice }) => advice))];
    return steps.map((advice) => {
      const same = own.filter((one) => one.advice === advice);
      return groupOf(reason, advice, same, steps.length === 1);
    });
  });
}

/** @param isWhole true if nobody else is held for this reason. */
function groupOf(
  reason: HoldReason,
  advice: string,
  doubts: readonly (Hold & { readonly row: SubmissionResult })[],
  isWhole: boolean,
): HeldGroup {
  const textsIn = (some: readonly Hold[]): string[] => [...new Set(some.map(({ text }) => text))];
  const rows = [...new Set(doubts.map(({ row }) => row))];
  const [text, ...others] = textsIn(doubts);
  const isShared = text !== undefined && others.length === 0;
  const names = [...new Set(rows.map(({ name }) => asYaml(name)))];
  const who = isWhole && names.length > MOST_NAMES ? 'all' : `[${names.join(', ')}]`;
  return {
    reason,
    title: HOLD_REASONS[reason].title,
    advice,
    ...(isShared && { text }),
    grades: rows.map((row) => ({
      row,
      texts: isShared ? [] : textsIn(doubts.filter((one) => one.row === row)),
    })),
    ...(isAcceptable(reason) && !NOT_OFFERED.includes(reason) && { accept: `${reason}: ${who}` }),
  };
}

/** YAML would read `007` as 7, and `null` as nothing. */
function asYaml(name: string): string {
  return /^(?:[1-9]\d{0,14}|(?!(?:null|true|false)$)[a-z][\w-]*)$/i.test(name) ? name : JSON.stringify(name);
}

/** The heading of the list. */
export function describeHeld(rows: readonly SubmissionResult[]): string {
  return `${count(rows.length, 'grade')} ${rows.length === 1 ? 'is' : 'are'} held`;
}

/** The points that a held grade would get. */
export function describeWouldGet({ points, possible }: SubmissionResult): string {
  return `would get ${shortPoints(points)} of ${shortPoints(possible)}`;
}

/** Tells the teacher how to work through the list. */
export function howToSettle(groups: readonly HeldGroup[], assignment: string | undefined): string[] {
  const place =
    assignment === undefined
      ? 'To accept the points shown, copy the line that is offered under `accept:` in grading.yaml.'
      : `To accept the points shown, copy the line that is offered under \`accept:\` in ${assignment} in grading.yaml.`;
  return [
    'No export has a held grade. Settle each reason, and grade again.',
    ...(groups.some(({ accept }) => accept !== undefined) ? [place] : []),
  ];
}
