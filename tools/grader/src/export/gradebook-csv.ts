import { stringify } from 'csv-stringify/sync';
import { shortPoints } from '../points/credit.ts';
import { hasScore } from '../points/settle.ts';
import type { SubmissionResult } from '../results.ts';
import type { ExportInput } from './export-input.ts';

/** UTF-8 without this mark is taken for an old code page by Excel. */
const MARK = '\ufeff';

/**
 * The places where a spreadsheet may see a formula begin: at the start of a cell, and after whatever its country's
 * separator is, for there a cell of ours is cut in two.
 */
const FORMULA = /(^|[;|\t\r\n])(?=["\s]*[=+\-@＝＋－＠])/g;

/** A line for each student, with points for each lab; what a spreadsheet would take for a formula stays text. */
export function toGradebookCsv({ results }: ExportInput): string {
  const labs = results.labs.map(({ id }) => id);
  const hasCeiling = results.labs.some(({ safetyCeiling }) => safetyCeiling !== undefined);
  const header = [
    'id',
    'name',
    'email',
    'submission',
    'points',
    'possible',
    ...labs,
    'days late',
    'handed in',
    ...(hasCeiling ? ['capped for safety'] : []),
  ];
  const lines = results.submissions.flatMap((row) => {
    const people = row.students ?? [{ id: row.name }];
    return people.map((person) => [
      ...[
        person.id,
        'name' in person ? person.name : '',
        'email' in person ? person.email : '',
        row.name,
      ].map((text) => text?.replace(FORMULA, "$1'")),
      ...pointsOf(row, labs),
      row.late?.days ?? '',
      row.handedInAt ?? '',
      ...(hasCeiling ? [row.labs.flatMap(({ lab, ceiling }) => (ceiling ? lab : [])).join(' ')] : []),
    ]);
  });
  return MARK + stringify([header, ...lines]);
}

/** A student who was not graded has no points, rather than none. */
function pointsOf(
  { status, points, possible, labs }: SubmissionResult,
  ids: readonly string[],
): (number | string)[] {
  const own = ids.map((id) => labs.find(({ lab }) => lab === id));
  return [
    status === 'graded' ? shortPoints(points) : '',
    shortPoints(possible),
    ...own.map((lab) => (lab === undefined || !hasScore(lab) ? '' : shortPoints(lab.points))),
  ];
}
