/* With `accept`, the teacher settles a doubt by giving students the points that they would get. */
import { meantPerhaps, type Identity } from '../class/match.ts';
import type { Acceptance } from '../config/grading.ts';
import { BadGrading } from '../formats/bad-grading.ts';
import { digest } from '../formats/digest.ts';
import type { Hold, HoldReason } from '../formats/holds.ts';
import type { SubmissionResult } from '../formats/results.ts';
import { plainKey } from '../formats/tables.ts';
import { workOf } from './situation.ts';

/** A submission or an absent student, with the name of their row. */
export interface Named {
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

const MARK_LENGTH = 6;
const MARKED = new RegExp(`^(.+)/([0-9a-f]{${MARK_LENGTH}})$`);

/**
 * Returns the entries that apply to each row, by its name. Throws {@link BadGrading} for a name that doesn't
 * fit exactly one row.
 *
 * @param hasUnknownOthers allows students who aren't part of this grading.
 */
export function acceptedReasons(
  accept: readonly Acceptance[],
  rows: readonly Named[],
  hasUnknownOthers = false,
): (name: string) => readonly Accepted[] {
  const lines = accept.map(({ reason, student }) => {
    if (student === undefined) return { reason, isForAll: true, meant: rows };
    const [, name = student, mark] = MARKED.exec(student) ?? [];
    return { reason, isForAll: false, mark, meant: rowsMeant(name, rows, hasUnknownOthers) };
  });
  return (name) => lines.filter(({ meant }) => meant.some((row) => row.name === name));
}

/** A row's doubts after `accept`. */
export interface Answered {
  readonly open: readonly Hold[];
  readonly settled: readonly Hold[];
  /** What the row records as `accepted`. */
  readonly marks: Readonly<Record<string, string>>;
}

/**
 * Applies `accept` to a row's doubts. A student's name answers the first doubt that it meets. If the work or the doubt
 * changes afterwards, the grade is held again, with the mark that accepts the new doubt.
 *
 * @param earlier the student's row in the last grading.
 */
export function answerDoubts(
  doubts: readonly Hold[],
  entries: readonly Accepted[],
  row: SubmissionResult,
  earlier: SubmissionResult | undefined,
): Answered {
  const markOf = (reason: HoldReason): string | undefined => {
    const texts = doubts.filter((one) => one.reason === reason).map(({ text }) => text);
    return texts.length === 0 ? undefined : digest(workOf(row), texts).slice(0, MARK_LENGTH);
  };
  const marks: Record<string, string> = {};
  for (const { reason, mark } of entries.filter(({ isForAll }) => !isForAll)) {
    const today = markOf(reason);
    const isRenewed = entries.some((one) => one.reason === reason && one.mark === today);
    const answered = (isRenewed ? today : undefined) ?? earlier?.accepted?.[reason] ?? mark ?? today;
    if (answered !== undefined) marks[reason] = answered;
  }
  const isSettled = ({ reason }: Hold): boolean =>
    marks[reason] === markOf(reason) || entries.some((one) => one.reason === reason && one.isForAll);
  const withMark = (doubt: Hold): Hold => {
    const mark = markOf(doubt.reason);
    if (mark === undefined || marks[doubt.reason] === undefined) return doubt;
    return { ...doubt, text: `${doubt.text} This has changed since you accepted it.`, mark };
  };
  return {
    open: doubts.filter((doubt) => !isSettled(doubt)).map(withMark),
    settled: doubts.filter(isSettled),
    marks,
  };
}

function rowsMeant(student: string, rows: readonly Named[], hasUnknownOthers: boolean): readonly Named[] {
  const exact = rows.filter(({ name }) => name === student);
  const meant =
    exact.length > 0 ? exact : rows.filter(({ identity }) => identity.keys.has(plainKey(student)));
  if (meant.length > 1)
    throw new BadGrading(
      `"accept" names "${student}", which matches several students. ` +
        `Use one of ${meant.map(({ name }) => name).join(', ')}.`,
    );
  if (meant.length === 0 && !hasUnknownOthers) {
    const identities = rows.map(({ identity }) => identity);
    throw new BadGrading(
      `"accept" names "${student}", who is not in the class.${meantPerhaps(student, identities)}`,
    );
  }
  return meant;
}
