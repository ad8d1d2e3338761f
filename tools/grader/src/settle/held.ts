/* The teacher's list of held grades, which the terminal and the report both show. */
import { shortPoints } from '@lockstep/runs';
import { distinctTexts, msg, type Text } from '@lockstep/sentences';
import {
  HOLD_REASONS,
  isAboutOwner,
  isAcceptable,
  mayNeedOverride,
  type Hold,
  type HoldReason,
} from '../formats/holds.ts';
import { isSameRow } from '../formats/merge-rows.ts';
import type { SubmissionResult } from '../formats/results.ts';
import { isPlainlyMissing } from './missing-work.ts';

/** Held grades that the same step settles. */
export interface HeldGroup {
  readonly reason: HoldReason;
  readonly title: Text;
  readonly advice: Text;
  /** What is doubtful, if that is the same for all of these grades. */
  readonly text?: Text;
  readonly grades: readonly HeldGrade[];
  /** The line under `accept` that gives students the points shown. It names only those for whom that can be right. */
  readonly accept?: string;
}

/** A held grade in its group. */
export interface HeldGrade {
  readonly row: SubmissionResult;
  /** What is doubtful, unless the group says it. */
  readonly texts: readonly Text[];
}

/** With more students than this, the line under `accept` may say `all`. */
const MAX_NAMES = 8;

/** The answer to these doubts is a policy for the class. For any other, `all` would hide the next student's trouble. */
const CLASS_WIDE: readonly HoldReason[] = ['no-time', 'unknown-extensions', 'unfair-test'];

type RowDoubt = Hold & { readonly row: SubmissionResult };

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
    const steps = distinctTexts(own.map(({ advice }) => advice));
    return steps.map((advice) => {
      const same = own.filter((one) => String(one.advice) === String(advice));
      const accept = acceptLine(reason, same, steps.length === 1, submissions);
      return { ...groupOf(reason, advice, same), ...(accept !== undefined && { accept }) };
    });
  });
}

function groupOf(reason: HoldReason, advice: Text, doubts: readonly RowDoubt[]): HeldGroup {
  const textsIn = (some: readonly Hold[]): Text[] => distinctTexts(some.map(({ text }) => text));
  const rows = [...new Set(doubts.map(({ row }) => row))];
  const [text, ...others] = textsIn(doubts);
  const isShared = text !== undefined && others.length === 0;
  return {
    reason,
    title: doubts.every(isPlainlyMissing) ? describeMissing(rows.length) : HOLD_REASONS[reason].title,
    advice,
    ...(isShared && { text }),
    grades: rows.map((row) => ({
      row,
      texts: isShared ? [] : textsIn(doubts.filter((one) => one.row === row)),
    })),
  };
}

function describeMissing(students: number): Text {
  return students === 1 ? '1 student has no work' : msg`${students} students have no work`;
}

/**
 * The line repeats the students who are already accepted, because it replaces the reason's line in the settings.
 *
 * @param isWhole true if no other student is held for this reason.
 */
function acceptLine(
  reason: HoldReason,
  doubts: readonly RowDoubt[],
  isWhole: boolean,
  submissions: readonly SubmissionResult[],
): string | undefined {
  const offered = doubts.filter((doubt) => mayBeRight(doubt, submissions));
  if (offered.length === 0) return undefined;
  const names = new Set(
    offered.map(({ row, mark }) => (mark === undefined ? row.name : `${row.name}/${mark}`)),
  );
  const isForAll = CLASS_WIDE.includes(reason) && isWhole && offered.length === doubts.length;
  if (isForAll && names.size > MAX_NAMES) return `${reason}: all`;
  const accepted = submissions
    .flatMap((row): SubmissionResult[] => row.members ?? [row])
    .filter(
      ({ accepted: marks, holds = [] }) => marks?.[reason] && holds.every((one) => one.reason !== reason),
    );
  return `${reason}: [${[...new Set([...accepted.map(({ name }) => name), ...names])].map(asYaml).join(', ')}]`;
}

/** True if accepting the doubt would settle the grade, and would give no 0 to a student who may have earned more. */
function mayBeRight(doubt: RowDoubt, submissions: readonly SubmissionResult[]): boolean {
  const { reason, lab: id, row } = doubt;
  // These two ask the teacher for exactly that decision.
  if (reason === 'missing') return isPlainlyMissing(doubt);
  if (reason === 'broken-upload') return true;
  if (!isAcceptable(reason) || reason === 'not-due') return false;
  const hasTwoRows = submissions.some((other) => other.name !== row.name && isSameRow(other, row));
  if (reason === 'several-submissions' && hasTwoRows) return false;
  const lab = row.labs.find((one) => one.lab === id);
  if (isAboutOwner(reason) && row.labs.every(({ hash }) => hash === undefined)) return false;
  const isChosen = reason === 'outdated-override' || (row.override ?? lab?.override) !== undefined;
  return isChosen || (row.points > 0 && lab?.points !== 0);
}

/** YAML would read `007` as 7, and `null` as nothing. */
function asYaml(name: string): string {
  return /^(?:[1-9]\d{0,14}|(?!(?:null|true|false)$)[a-z][\w-]*)$/i.test(name) ? name : JSON.stringify(name);
}

/** The heading of the list. */
export function describeHeld(rows: readonly SubmissionResult[]): Text {
  return rows.length === 1 ? '1 grade is held' : msg`${rows.length} grades are held`;
}

/** The points that a held grade would get. */
export function describeWouldGet({ points, possible }: SubmissionResult): Text {
  return msg`would get ${shortPoints(points)} of ${shortPoints(possible)}`;
}

const TO_OVERRIDE =
  'To override a total, add a line such as `jdoe,total,0,no work` to the CSV file that `overrides` names in ' +
  'grading.yaml. Its header is `student,test,points,reason`.';

/** Tells the teacher how to work through the list. */
export function howToSettle(groups: readonly HeldGroup[], assignment: string | undefined): Text[] {
  const place =
    assignment === undefined
      ? 'To accept the points shown, copy the line that is offered under `accept:` in grading.yaml.'
      : msg`To accept the points shown, copy the line that is offered under \`accept:\` in ${assignment} in
          grading.yaml.`;
  return [
    'No export has a held grade. Settle each reason, and grade again.',
    ...(groups.some(({ accept }) => accept !== undefined) ? [place] : []),
    ...(groups.some(({ reason }) => mayNeedOverride(reason)) ? [TO_OVERRIDE] : []),
  ];
}
