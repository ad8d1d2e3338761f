import { shortPoints } from '@lockstep/runs';
import { stringify } from 'csv-stringify/sync';
import { byMember } from '../../settle/members.ts';
import type { SubmissionResult } from '../../formats/results.ts';
import type { ExportInput } from './export-input.ts';
import { holdsOn } from './held.ts';
import { spreadsheetText } from '../../formats/spreadsheet-text.ts';

/** Without a byte order mark, Excel reads UTF-8 as a legacy code page. */
const MARK = '\ufeff';

/** Writes one line per student, with the points of each lab. Text that looks like a formula is escaped. */
export function toGradebookCsv({ results }: ExportInput): string {
  const labs = results.labs.map(({ id }) => id);
  const hasCeiling = results.labs.some(
    ({ safetyCeiling, raceCeiling }) => (safetyCeiling ?? raceCeiling) !== undefined,
  );
  const hasHours = results.submissions.some(({ late }) => late?.hours !== undefined);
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
    ...(results.termLateDays ? [`late ${results.termLateDays.unit ?? 'day'}s left`] : []),
    ...(hasHours ? ['hours late'] : []),
  ];
  const lines = byMember(results).submissions.flatMap((row) => {
    const people = row.students ?? [{ id: row.name }];
    return people.map((person) => [
      ...[
        person.id,
        'name' in person ? person.name : '',
        'email' in person ? person.email : '',
        row.name,
      ].map((text) => spreadsheetText(text ?? '')),
      ...pointsOf(row, labs),
      row.late?.days ?? '',
      spreadsheetText(row.handedInAt ?? ''),
      ...(hasCeiling ? [row.labs.flatMap(({ lab, ceiling }) => (ceiling ? lab : [])).join(' ')] : []),
      ...(results.termLateDays ? [row.termLateDays?.left[person.id] ?? ''] : []),
      ...(hasHours ? [row.late?.hours ?? ''] : []),
    ]);
  });
  return MARK + stringify([header, ...lines]);
}

/** A held grade gets an empty cell, not 0. So does each lab that the doubt concerns. */
function pointsOf(row: SubmissionResult, ids: readonly string[]): (number | string)[] {
  const own = ids.map((id) => row.labs.find(({ lab }) => lab === id));
  return [
    row.status === 'graded' ? shortPoints(row.points) : '',
    shortPoints(row.possible),
    ...own.map((lab) =>
      lab === undefined || holdsOn(row, [lab.lab]).length > 0 ? '' : shortPoints(lab.points),
    ),
  ];
}
