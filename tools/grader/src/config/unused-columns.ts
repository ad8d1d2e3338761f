import { isDate } from '../points/moments.ts';
import { GRADE, headerFor, MAXIMUM, ROSTER_HEADERS } from './roster-columns.ts';
import type { Table } from './tables.ts';

/** Columns in the platforms' own lists that never affect a grade. */
const HARMLESS = [
  ...GRADE,
  ...MAXIMUM,
  ...`section, sections, root account, availability, last access, child course id, end-of-line indicator, scale, marker,
    grade can be changed, last modified (grade), feedback comments, online text, allow submissions from, cut-off date,
    marking workflow state, zuletzt geändert (bewertung), bewertung kann geändert werden, feedback als kommentar,
    canvas group id, group id, assignment name, assignment url, starter code url, student repository url,
    points awarded, points available, total score, max points, submission id, view count, submission count`.split(
    ',',
  ),
];

/** The titles of other assignments and totals in the gradebooks of Canvas, Blackboard, Brightspace and Gradescope. */
const GRADEBOOK_COLUMNS = [
  /\(\d+\)$|\b(current|final|override) (score|points|grade)\b/i,
  /\] *\|\d+$/,
  / points grade\b| (numerator|denominator|symbol)$/i,
  /\([\d.]+ pts\)$/,
];

/** Words in a title that suggest that the column is meant to change a grade. */
const MEANINGFUL = new RegExp(
  String.raw`exten|extra|\blate|\bdue\b|deadline|grace|slip|\bdays?\b|penalt|bonus|adjust|excus|exempt|waiv|` +
    'team|group|partner|verl[äa]ng|frist|延期|迟交',
  'i',
);

/**
 * Reports the columns of a list that have values but aren't used. A column that looks as if it should affect the grades
 * gets its own sentence.
 */
export function notesOnUnused(file: string, table: Table, used: ReadonlySet<string | undefined>): string[] {
  const valuesOf = (header: string): string[] =>
    table.rows.map((row) => row[header] ?? '').filter((text) => !/^[-–—]?$/.test(text));
  const unused = table.headers.filter(
    (header) =>
      !used.has(header) &&
      valuesOf(header).length > 0 &&
      headerFor([header], HARMLESS) === undefined &&
      !GRADEBOOK_COLUMNS.some((form) => form.test(header)),
  );
  const suspicious = unused.filter((header) => MEANINGFUL.test(header) || valuesOf(header).some(isDate));
  const rest = unused.filter(
    (header) => !suspicious.includes(header) && headerFor([header], ROSTER_HEADERS) === undefined,
  );
  const titleOf = (header: string): string => {
    const i = table.headers.indexOf(header);
    return table.titles[i] === '' ? `no. ${i + 1}` : header;
  };
  return [
    ...suspicious.map(
      (header) =>
        `${file}: the column "${titleOf(header)}" is ignored, although it has values such as ` +
        `"${valuesOf(header)[0]}". ` +
        'If it holds submission times, extensions or groups, name it in grading.yaml under roster: columns.',
    ),
    ...(rest.length === 0 ? [] : [`${file}: unused columns: ${rest.map(titleOf).join(', ')}.`]),
  ];
}
