import {
  adjustmentsOf,
  adjustmentsOfLab,
  adjustmentsOfTotal,
  causeOf,
  firstLine,
  formatArithmetic,
  fullName,
  fullNameIn,
  hasScore,
  otherNotes,
  type Adjustment,
  type FolderGrade,
  type LabResult,
  type Results,
  type Similarity,
  type SubmissionResult,
} from '@lockstep/grader';
import { describeHeld, heldRows } from '@lockstep/grader/settle/held';
import { describeRemedies } from '@lockstep/grader/score/remedies';
import { describeCoverage, describeGroup } from '@lockstep/grader/similarity/describe';
import { groupsOf } from '@lockstep/grader/similarity/rings';
import { fit, visibleText } from '@lockstep/test-harness/trace';
import { join } from 'node:path';
import { localize, type Io } from '../../terminal/io.ts';
import { formatPoints, outOf, renderTable } from '../../terminal/table.ts';
import { msg, pluralize, type Text } from '@lockstep/sentences';
import { showHeld } from './held-list.ts';
import { studentNamesOf } from './preview-table.ts';

/** With more lines than this, the table pushes the earlier output off the screen. */
const SCREEN_LINES = 12;

/**
 * Prints the held grades, and then the results table with one line per submission and lab.
 *
 * @param warnings the notes on the settings, which were printed before the grading.
 */
export function showClass(
  io: Io,
  { results: all, updated, similarity }: FolderGrade,
  out: string,
  warnings: readonly Text[] = [],
): void {
  const own = all.submissions.filter(({ name }) => updated.has(name));
  const results = own.length === 0 ? all : { ...all, submissions: own };
  const hasLabs = results.labs.length > 1;
  const nameColumns = Math.min(32, Math.max(10, ...results.submissions.map(({ name }) => name.length)));
  // Show names too, because nobody recognizes a student by a platform id.
  const students = results.submissions.map((row) =>
    row.students?.some(({ name }) => name !== undefined) === true
      ? fit(visibleText(studentNamesOf(row)), 24)
      : '',
  );
  const studentColumns = Math.max(0, ...students.map((text) => (text === '' ? 0 : text.length + 2)));
  const room = Math.max(24, io.columns - nameColumns - studentColumns - (hasLabs ? 44 : 34));
  const rows = results.submissions.flatMap((submission, row) =>
    linesOf(io, submission, room).map(({ lab, cells }, i) => [
      i === 0 ? fit(visibleText(submission.name), nameColumns) : '',
      ...(studentColumns > 0 ? [i === 0 ? (students[row] ?? '') : ''] : []),
      ...(hasLabs ? [lab] : []),
      ...cells,
    ]),
  );
  const columns = [
    { title: localize(io, 'submission') },
    ...(studentColumns > 0 ? [{ title: localize(io, 'student') }] : []),
    ...(hasLabs ? [{ title: localize(io, 'lab') }] : []),
    { title: localize(io, 'points'), align: 'right' as const },
    { title: localize(io, 'tests'), align: 'right' as const },
    { title: localize(io, 'why') },
  ];
  showHeld(io, all);
  io.out(renderTable(io, columns, rows));
  const others = all.submissions.length - results.submissions.length;
  if (others > 0) io.out(localize(io, msg`${pluralize(others, 'other result')} unchanged`));
  for (const line of describeRemedies(all)) io.out(visibleText(localize(io, line)));
  showNotes(io, results.submissions);
  if (similarity !== undefined) showSimilarity(io, similarity, all);
  if (rows.length > SCREEN_LINES && warnings.length > 0)
    io.err(['', ...warnings.map((note) => visibleText(localize(io, note)))].join('\n'));
  io.out('');
  const held = heldRows(all.submissions);
  if (rows.length > SCREEN_LINES && held.length > 0)
    io.out(
      io.colors.yellow(
        localize(io, msg`${describeHeld(held)}. The list is above the table, and in the report.`),
      ),
    );
  io.out(localize(io, msg`Report:  ${join(out, 'report.html')}`));
  io.out(localize(io, msg`Results: ${join(out, 'results.json')}`));
}

interface Line {
  readonly lab: string;
  /** The points, the tests and the reasons. */
  readonly cells: readonly string[];
}

/**
 * A submission's lines in the table. With several labs, the total gets its own line if it isn't simply their sum.
 *
 * @param room the width for the reasons. The arithmetic is never cut off.
 */
function linesOf(io: Io, submission: SubmissionResult, room: number): Line[] {
  const { labs, status, holds = [] } = submission;
  const why = (points: number, adjustments: readonly Adjustment[], rest = ''): string => {
    const arithmetic = localize(io, formatArithmetic(points, adjustments));
    const left = arithmetic === '' ? room : Math.max(12, room - arithmetic.length - 2);
    return [arithmetic, fit(visibleText(rest), left)].filter((text) => text !== '').join('; ');
  };
  const total = pointsOf(io, status === 'graded', submission);
  const lines = labs.map((lab) => {
    const isAlone = labs.length === 1;
    const own = holds.filter((one) => (one.lab ?? lab.lab) === lab.lab);
    const hasPoints = isAlone ? status === 'graded' : own.length === 0 && hasScore(lab);
    const adjustments = isAlone ? adjustmentsOf(submission) : adjustmentsOfLab(lab);
    const score = isAlone ? submission : lab;
    // A whole class may be waiting for a person's points, and the list of held grades has said so.
    const doubt = own.find(({ reason }) => reason !== 'manual-points');
    const what =
      lab.reason === undefined && doubt !== undefined ? localize(io, doubt.text) : whatHappened(io, lab);
    const reasons = why(score.points, hasPoints ? adjustments : [], what);
    return { lab: lab.lab, cells: [pointsOf(io, hasPoints, score), testsOf(io, lab), reasons] };
  });
  const adjustments = labs.length === 1 || status !== 'graded' ? [] : adjustmentsOfTotal(submission);
  if (adjustments.length === 0) return lines;
  return [...lines, { lab: localize(io, 'total'), cells: [total, '', why(submission.points, adjustments)] }];
}

/** How many routine notes to print, and how many names per note. The report has the rest. */
const SHOWN = { notes: 10, names: 3 };

/** Prints each distinct note once, with the submissions it applies to. Routine notes come first, and may be cut. */
function showNotes(io: Io, submissions: readonly SubmissionResult[]): void {
  const notes = new Map<string, { text: Text; names: string[] }>();
  for (const row of submissions)
    for (const text of row.notes ?? [])
      notes.getOrInsert(String(text), { text, names: [] }).names.push(fullName(row));
  if (notes.size > 0) io.out('');
  const show = (english: string): void => {
    const { text = english, names = [] } = notes.get(english) ?? {};
    io.out(visibleText(`${shortList(io, names, SHOWN.names)}: ${localize(io, text)}`));
  };
  const others = new Set(submissions.flatMap(otherNotes).map(String));
  const routine = [...notes.keys()].filter((note) => !others.has(note));
  routine.slice(0, SHOWN.notes).forEach(show);
  if (routine.length > SHOWN.notes)
    io.out(localize(io, msg`${pluralize(routine.length - SHOWN.notes, 'further note')} in the report`));
  for (const note of others) show(note);
}

/** How many groups to print, and how many of those who weren't compared. The report has the rest. */
const SIMILAR = { groups: 10, names: 10 };

function showSimilarity(
  io: Io,
  { pairs }: Similarity,
  { submissions, similarity: coverage = [] }: Results,
): void {
  const nameOf = (name: string): string => fullNameIn(submissions, name);
  const translate = (text: Text): string => localize(io, text);
  const list = (names: readonly string[]): string => shortList(io, names.map(nameOf), SIMILAR.names);
  const groups = groupsOf(pairs);
  io.out('');
  io.out(translate('Similar code'));
  for (const one of coverage) {
    const own = groups.filter(([{ lab }]) => lab === one.lab);
    const lines = own
      .slice(0, SIMILAR.groups)
      .map((group) => describeGroup(group, { translate, list: (all) => all.map(nameOf).join(', ') }));
    if (own.length > lines.length)
      lines.push(translate(msg`${pluralize(own.length - lines.length, 'further group')} in the report`));
    if (own.length === 0 && one.compared.length > 0)
      lines.push(translate('No similar code was found in what was compared.'));
    for (const line of [...lines, ...describeCoverage(one, { translate, list })])
      io.out(visibleText(coverage.length > 1 ? `  ${one.lab}: ${line}` : `  ${line}`));
  }
  if (groups.length > 0)
    io.out(translate('The report shows the matches side by side. No points were changed.'));
}

function shortList(io: Io, names: readonly string[], most: number): string {
  const more = names.length - most;
  return `${names.slice(0, most).join(', ')}${more > 0 ? localize(io, msg` and ${more} more`) : ''}`;
}

/** Summarizes a submission in one line of the progress log. */
export function scoreLine(io: Io, { status, points, possible, labs, holds }: SubmissionResult): string {
  const reason = holds?.[0]?.text ?? labs.find((lab) => lab.reason !== undefined)?.reason;
  const score =
    status === 'not-graded' ? 'held' : msg`${formatPoints(points)} of ${formatPoints(possible)} points`;
  return (
    localize(io, score) + (reason === undefined ? '' : ` (${visibleText(localize(io, firstLine(reason)))})`)
  );
}

function pointsOf(
  io: Io,
  hasPoints: boolean,
  { points, possible }: Pick<LabResult, 'points' | 'possible'>,
): string {
  const { colors } = io;
  if (!hasPoints) return colors.yellow(localize(io, 'held'));
  const text = outOf(io, formatPoints(points), formatPoints(possible));
  if (points === possible) return colors.green(text);
  return points === 0 ? colors.red(text) : colors.yellow(text);
}

function testsOf(io: Io, { status, tests }: LabResult): string {
  if (status !== 'graded') return '–';
  return outOf(io, tests.filter((test) => test.status === 'pass').length, tests.length);
}

/** Explains lost points: why the lab didn't run, or which properties failed most often. */
function whatHappened(io: Io, { reason, tests, raceCheck }: LabResult): string {
  if (reason !== undefined) return localize(io, reason);
  const faults = tests.filter((test) => test.status === 'suite-fault').length;
  const counts = new Map<string, number>();
  for (const { failure } of tests) {
    if (failure === undefined) continue;
    const what = causeOf(failure, (text) => localize(io, text));
    counts.set(what, (counts.get(what) ?? 0) + 1);
  }
  const reasons = [...counts]
    .sort(([, a], [, b]) => b - a)
    .map(([what, n]) => (n === 1 ? what : `${what} (${n})`));
  const races = raceCheck?.races.length ?? 0;
  // The table cuts off the end of the list.
  if (races > 0) reasons.unshift(localize(io, pluralize(races, 'data race')));
  if (faults > 0)
    reasons.push(
      localize(io, msg`${pluralize(faults, 'test')} not counted because of a problem in the suite`),
    );
  return reasons.join(', ');
}
