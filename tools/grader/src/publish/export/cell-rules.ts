/* Decides whether one cell of a gradebook gets a settled grade, and words the reasons why it doesn't. */
import { msg, type Text } from '@lockstep/sentences';
import { shortPoints } from '@lockstep/runs';
import { evidenceInList } from '../../reconcile/evidence.ts';
import { digest } from '../../formats/digest.ts';
import { readExportNames } from '../../platforms/export-names.ts';
import type { SubmissionResult } from '../../formats/results.ts';
import type { RosterEntry } from '../../formats/roster-entry.ts';
import { parseAmount, type TableRow } from '../../formats/tables.ts';
import { deductorInText } from '../../time/late.ts';
import type { Column } from '../../reconcile/column-lab.ts';
import type { CellVerdict, ColumnHistory, Grade } from './export-history.ts';
import type { ExportInput } from './export-input.ts';
import { hasNewerWork } from './newer-work.ts';

/** The placeholders that platforms write in a cell without points. */
const NO_POINTS = /^[-–—]?$/;
/** Blackboard's placeholder for work that has been handed in. */
const UNGRADED = /^needs (grading|marking)/i;

/** The column that gets the points. */
export interface Target extends Column {
  readonly header: string;
  /** Identifies the column in later downloads. */
  readonly key: string;
  /** How many decimals the platform shows, if it may round our two. */
  readonly decimals?: number;
  /** True if the platform skips points above the maximum. */
  readonly isCapped?: boolean;
  /** True if the platform can apply its own late penalty to imported points. */
  readonly canDeduct?: boolean;
  /** True if its download has the points after that penalty. */
  readonly showsDeduction?: boolean;
  /** When a row's grade or feedback last changed, if the platform says so. `null` means never. */
  readonly modifiedAt?: (row: TableRow) => number | null | undefined;
  /** Why the platform would skip a row, whatever points it has. */
  readonly whySkipped?: (row: TableRow) => Skipped | undefined;
}

type Skipped = 'locked' | 'unreadable-time';

/** A student's line in the gradebook, and their result. */
export interface Cell {
  readonly entry: RosterEntry;
  readonly row: TableRow;
  readonly result: SubmissionResult;
}

/** A reason to leave a cell alone that `--overwrite` doesn't lift. */
type Obstacle = 'no-number' | 'has-work' | 'newer-work' | 'above-maximum' | 'penalized' | Skipped;

/** Why the cell of a settled grade is left alone. */
export type Refusal = Exclude<CellVerdict, 'write' | 'same'> | 'late-zero' | 'lowered' | Obstacle;

/** Returns `null` for an empty cell, and `undefined` for text such as `EX` (excused), a letter or a percentage. */
export function pointsIn(text: string): number | null | undefined {
  // Blackboard shows the points of an earlier attempt as `Needs Grading(20.00)`.
  const points = UNGRADED.test(text) ? (/\((.*)\)/.exec(text)?.[1] ?? '') : text;
  return NO_POINTS.test(points) ? null : parseAmount(points);
}

/** True if the grader found no upload from the student. */
function hasNoUpload({ labs, exportName }: SubmissionResult): boolean {
  const isEmpty = labs.every(
    ({ status, hash }) => status !== 'graded' && status !== 'refused' && hash === undefined,
  );
  return isEmpty && exportName === undefined;
}

/** True if the student has neither an upload nor an override. */
export function isAbsent(result: SubmissionResult): boolean {
  return hasNoUpload(result) && [result, ...result.labs].every(({ override }) => override === undefined);
}

/** Scales a result to the column's maximum. It starts from the numbers that the student sees. */
export function gradeFor({ entry, result }: Cell, target: Target): Grade {
  const [points, possible] = [shortPoints(result.points), shortPoints(result.possible)];
  const scale = target.possible > 0 && possible > 0 ? target.possible / possible : 1;
  // A new attempt may have the same code, but the platform then lists another time.
  const work = hasNoUpload(result) ? null : digest([entry.handedIn, result.labs.map(({ hash }) => hash)]);
  return { points: shortPoints(points * scale), work };
}

/** Finds a reason to doubt the grade, or to leave the cell alone whatever it holds. */
export function obstacleInCell(cell: Cell, target: Target, input: ExportInput): Obstacle | undefined {
  const { entry, result, row } = cell;
  const text = row[target.header] ?? '';
  if (pointsIn(text) === undefined) return 'no-number';
  const showsWork = /[1-9]/.test(text) || UNGRADED.test(text) || evidenceInList(entry) !== undefined;
  if (isAbsent(result) && showsWork) return 'has-work';
  return hasNewerWork(entry, result, input) ? 'newer-work' : undefined;
}

/** Finds a reason why the platform wouldn't store the points as we send them. */
export function obstacleToImport(cell: Cell, target: Target, input: ExportInput): Obstacle | undefined {
  const { late, override } = cell.result;
  const isPenalized = late !== undefined && late.factor < 1 && late.before > 0 && override === undefined;
  const skipped = target.whySkipped?.(cell.row);
  if (skipped !== undefined) return skipped;
  if (target.isCapped === true && gradeFor(cell, target).points > target.possible) return 'above-maximum';
  return isPenalized && target.canDeduct === true && input.hasDeductor !== true ? 'penalized' : undefined;
}

/** Compares the cell with our earlier exports. If the platform may have set it, the verdict says so. */
export function verdictOn(
  cell: Cell,
  target: Target,
  history: ColumnHistory,
  { results }: ExportInput,
): 'write' | 'same' | Refusal {
  const { entry, result, row } = cell;
  const grade = gradeFor(cell, target);
  // Reopening an attempt empties its cell and changes its time, but brings no new work.
  const work = entry.presence?.state === 'reopened' ? null : grade.work;
  const verdict = history.verdict(entry.id, { ...grade, work });
  // No gradebook shows whether a policy or a person gave this 0.
  if (verdict === 'foreign' && pointsIn(row[target.header] ?? '') === 0 && isLate(result)) return 'late-zero';
  const platformDeducts = results.labs.some(({ latePolicy }) => deductorInText(latePolicy) === 'platform');
  const mayBePenalty = platformDeducts && target.showsDeduction === true && history.isLowered(entry.id);
  if (verdict !== 'changed' || !mayBePenalty) return verdict;
  return history.lastWritten(entry.id) === grade.points ? 'same' : 'lowered';
}

function isLate({ late, exportName = '' }: SubmissionResult): boolean {
  return late !== undefined || readExportNames([exportName]).get(exportName)?.isLate === true;
}

const TO_OVERWRITE =
  'To replace points that are in the gradebook, add --overwrite with an id, or with "all".';

const TO_DOWNLOAD =
  "Download the submissions again. If the platform's list has their times, put today's copy under `roster`. Then " +
  'grade again.';

/** What the teacher reads about a refusal. */
interface Wording {
  readonly reason: (students: string) => Text;
  readonly advice?: string;
}

const LEFT_ALONE: Readonly<Record<Refusal, Wording>> = {
  changed: {
    reason: (students) => msg`Left unchanged, because somebody changed them after an export: ${students}.`,
    advice: TO_OVERWRITE,
  },
  foreign: {
    reason: (students) => msg`Left unchanged, because Lockstep didn't write these points: ${students}.`,
    advice: TO_OVERWRITE,
  },
  unclear: {
    reason: (students) =>
      msg`Left unchanged, because their last export wasn't imported, or somebody undid it: ${students}.`,
  },
  lowered: {
    reason: (students) =>
      msg`Left unchanged, because the platform's late penalty or a person lowered them after an export:
          ${students}.`,
    advice: TO_OVERWRITE,
  },
  'late-zero': {
    reason: (students) => msg`Left unchanged, because their late work already has a 0: ${students}.`,
    advice:
      "The platform's policy for missing work gives a 0 at the deadline. If nobody typed these, add --overwrite zeros.",
  },
  penalized: {
    reason: (students) =>
      msg`Left unchanged, because the platform may deduct for lateness again: ${students}.`,
    advice:
      'If the platform\'s late penalty is off, add "deductedBy: lockstep" under `late` in grading.yaml. If it\'s on, ' +
      'add "deductedBy: platform", and grade again. With --as-graded, or if that file is gone, add ' +
      '"--deducted-by lockstep" to the command if the penalty is off.',
  },
  locked: {
    reason: (students) =>
      msg`Left unchanged, because their grade is locked or overridden in Moodle: ${students}.`,
    advice: "Unlock it or clear the override in Moodle's gradebook. Then download the worksheet again.",
  },
  'unreadable-time': {
    reason: (students) =>
      msg`Left unchanged, because the time of their last grade can't be read: ${students}.`,
    advice:
      'Switch Moodle to English. Then download the worksheet again, and upload the export in English too.',
  },
  'no-number': { reason: (students) => msg`Left unchanged, because their cell isn't a number: ${students}.` },
  'has-work': {
    reason: (students) =>
      msg`Left unchanged: ${students}. The grader found no work from them, but the gradebook shows points or
          a submission.`,
    advice: TO_DOWNLOAD,
  },
  'newer-work': {
    reason: (students) =>
      msg`Left unchanged, because the platform has a newer submission than the graded one: ${students}.`,
    advice: TO_DOWNLOAD,
  },
  'above-maximum': {
    reason: (students) =>
      msg`Left unchanged, because the platform takes no points above the maximum: ${students}.`,
  },
};

/** A student whose cell is left alone. */
export interface SkippedStudent {
  readonly id: string;
  /** Their name, with the gradebook's points and ours. */
  readonly text: string;
}

/** `--overwrite all` would also replace what people have typed for other students, so we spell out the ids. */
function adviceOn(refusal: Refusal, students: readonly SkippedStudent[]): Text | undefined {
  if (refusal !== 'unclear') return LEFT_ALONE[refusal].advice;
  const words = students.map(({ id }) => (/^[\w.-]+$/.test(id) ? id : `"${id}"`));
  const flags = words.map((word) => `--overwrite ${word}`).join(' ');
  return msg`If nobody undid these points, add: ${flags}`;
}

/** Names the students who are left out. Each piece of advice follows the reasons that it's for. */
export function notesOnRefusals(left: ReadonlyMap<Refusal, readonly SkippedStudent[]>): Text[] {
  const byAdvice = Map.groupBy(left, ([refusal, students]) => adviceOn(refusal, students));
  return [...byAdvice].flatMap(([advice, refusals]) => [
    ...refusals.map(([refusal, students]) =>
      LEFT_ALONE[refusal].reason(students.map(({ text }) => text).join(', ')),
    ),
    ...(advice === undefined ? [] : [advice]),
  ]);
}
