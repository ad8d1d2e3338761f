/*
 * Up to 1.9.0, a doubt about a grade was at most a note, and the grade was exported. The wording of those notes
 * varied, so we list the harmless ones, and take any other for a doubt.
 */
import { hold, type Hold } from '../formats/holds.ts';
import type { SubmissionResult } from '../formats/results.ts';

const HARMLESS = [
  /^\S+ was found in "|^Used "|^".*" was graded as "/,
  /^".*" was graded in place of the student's submission\./,
  /^There are \d+ attempts\./,
  /^An extension \(.*\) reduces the late penalty\.$/,
  /^The work is late by less than a minute\./,
  /^The assignment's due date on Gradescope is later/,
  /^The override of \S+ (stands, so|has no effect, because that test is dropped or awarded)/,
  /^To override the points of one member/,
  /^Not on the roster\.$/,
  / gets [^a-z]*\d.* points\.$/,
];

type OldRow = Pick<SubmissionResult, 'notes' | 'late' | 'exportName' | 'override'>;

/** Lists the doubts about an old row's points. Grading again decides them by today's rules. */
export function doubtsOnOldRow(row: OldRow): Hold[] {
  const noted = (row.notes ?? [])
    .map(String)
    .filter((note) => !HARMLESS.some((pattern) => pattern.test(note)));
  // An override of the total leaves only the doubts about overrides.
  const texts =
    row.override === undefined
      ? [...noted, ...unnoted(row)]
      : noted.filter((note) => note.startsWith('The override '));
  return texts.map((text) => hold('needs-review', text));
}

/** Those releases didn't check this at all. */
function unnoted({ late, exportName = '' }: OldRow): string[] {
  if (late !== undefined && /^submission_\d+/.test(exportName))
    return ["An earlier version didn't check whether Gradescope has granted an extension."];
  return [];
}
