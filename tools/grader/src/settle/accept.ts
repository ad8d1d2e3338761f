/* With `accept`, the teacher settles a doubt by giving students the points that they would get. */
import { msg } from '@lockstep/sentences';
import type { Identity } from '../reconcile/match.ts';
import type { Acceptance } from '../read/grading.ts';
import { GradingError } from '../formats/grading-error.ts';
import { digest } from '../formats/digest.ts';
import type { Hold, HoldReason } from '../formats/holds.ts';
import type { SubmissionResult } from '../formats/results.ts';
import { plainKey } from '../formats/tables.ts';
import { isAcceptedByOldMark, OLD_MARK_LENGTH } from '../migrations/acceptances.ts';
import { isPlainlyMissing } from './missing-work.ts';
import { workOf } from './situation.ts';

/** A submission or an absent student, with the name of their row. */
export interface NamedIdentity {
  readonly name: string;
  readonly identity: Identity;
}

/** An entry under `accept` that applies to a row. */
export interface Accepted {
  readonly reason: HoldReason;
  /** The entry is `all`. That is a policy for the class, so it also covers later uploads. */
  readonly isForAll: boolean;
  /** The entry is `NAME/MARK`. */
  readonly mark?: string | undefined;
}

const MARK_LENGTH = 8;
const MARKED = new RegExp(`^(.+)/([0-9a-f]{${OLD_MARK_LENGTH},${MARK_LENGTH}})$`);

/**
 * Returns the entries that apply to each row, by its name. Throws {@link GradingError} for a name that fits several
 * rows. A name that fits none accepts nothing: its student has left the class, or else their grade stays held.
 */
export function acceptedReasons(
  accept: readonly Acceptance[],
  rows: readonly NamedIdentity[],
): (name: string) => readonly Accepted[] {
  const lines = accept.flatMap(({ reason, student }) => {
    if (reason === 'same-uploads') return [];
    if (student === undefined) return { reason, isForAll: true, meant: rows };
    const [, name = student, mark] = MARKED.exec(student) ?? [];
    return { reason, isForAll: false, mark, meant: rowsMeant(name, rows) };
  });
  return (name) => lines.filter(({ meant }) => meant.some((row) => row.name === name));
}

/** A row's doubts after `accept`. */
export interface AnsweredDoubts {
  readonly open: readonly Hold[];
  readonly settled: readonly Hold[];
  /** What the row records as `accepted`. */
  readonly marks: Readonly<Record<string, string>>;
}

/**
 * Applies `accept` to a row's doubts. A student's name answers the doubt that the teacher was shown. If the work or the
 * claims change afterwards, the grade is held again, with the mark that accepts the new doubt.
 *
 * @param earlier the student's row in the last grading.
 */
export function answerDoubts(
  doubts: readonly Hold[],
  entries: readonly Accepted[],
  row: SubmissionResult,
  earlier: SubmissionResult | undefined,
): AnsweredDoubts {
  const markOf = (reason: HoldReason): string | undefined => markOfDoubts(row, doubts, reason);
  const marks: Record<string, string> = {};
  for (const [reason, named] of Map.groupBy(
    entries.filter(({ isForAll }) => !isForAll),
    (one) => one.reason,
  )) {
    const [today, typed] = [markOf(reason), named.map(({ mark }) => mark)];
    // A 0 that the teacher gave despite a claim still stands once that claim is gone.
    const isStillMissing =
      reason === 'missing' &&
      today !== undefined &&
      earlier?.status === 'graded' &&
      earlier.accepted?.[reason] !== undefined &&
      workOf(row) === workOf(earlier) &&
      doubts.every((one) => one.reason !== reason || !isListed(one));
    const isRenewed =
      typed.includes(today) || isStillMissing || isAcceptedByOldMark(reason, typed, row, earlier);
    const answered =
      (isRenewed ? today : undefined) ??
      earlier?.accepted?.[reason] ??
      typed.findLast((mark) => mark !== undefined) ??
      markOfShown(earlier, reason) ??
      // A name that was typed in advance says nothing about work that arrives, and is lost again.
      (reason === 'missing' ? fingerprint(row, []) : today);
    if (answered !== undefined) marks[reason] = answered;
  }
  const isSettled = ({ reason }: Hold): boolean =>
    marks[reason] === markOf(reason) || entries.some((one) => one.reason === reason && one.isForAll);
  const withMark = (doubt: Hold): Hold => {
    const mark = markOf(doubt.reason);
    if (mark === undefined || marks[doubt.reason] === undefined) return doubt;
    return { ...doubt, text: msg`${doubt.text} This has changed since you accepted it.`, mark };
  };
  const open = doubts.filter((doubt) => !isSettled(doubt));
  // Any other doubt about a student without work comes first, and accepting it by name decides the 0 too.
  const hasOther = doubts.some(
    (one) => !isPlainlyMissing(one) && (open.includes(one) || one.reason in marks),
  );
  return {
    open: open.filter((doubt) => !hasOther || !isPlainlyMissing(doubt)).map(withMark),
    settled: doubts.filter(isSettled),
    marks,
  };
}

function isListed({ claims = [] }: Hold): boolean {
  return claims.some(({ source }) => source !== 'earlier');
}

function markOfDoubts(
  row: SubmissionResult,
  doubts: readonly Hold[],
  reason: HoldReason,
): string | undefined {
  const own = doubts.filter((one) => one.reason === reason);
  return own.length === 0 ? undefined : fingerprint(row, own);
}

/** The mark of the doubt that the last grading listed, if it recorded the claims. */
function markOfShown(earlier: SubmissionResult | undefined, reason: HoldReason): string | undefined {
  const shown = earlier?.holds?.filter(({ claims }) => claims !== undefined) ?? [];
  return earlier && markOfDoubts(earlier, shown, reason);
}

function fingerprint(row: SubmissionResult, doubts: readonly Hold[]): string {
  const claims = doubts
    .flatMap((one) => one.claims ?? [])
    .map(({ about, source, value }) => [about, source, value]);
  return digest(workOf(row), claims).slice(0, MARK_LENGTH);
}

function rowsMeant(student: string, rows: readonly NamedIdentity[]): readonly NamedIdentity[] {
  const exact = rows.filter(({ name }) => name === student);
  const meant =
    exact.length > 0 ? exact : rows.filter(({ identity }) => identity.keys.has(plainKey(student)));
  if (meant.length > 1)
    throw new GradingError(
      msg`"accept" names "${student}", which matches several students. Use one of
          ${meant.map(({ name }) => name).join(', ')}.`,
    );
  return meant;
}
