import type { FolderGrade, LabResult, SubmissionResult } from '@lockstep/grader';
import { fit, headline, visibleText } from '@lockstep/test-harness/trace';
import { join } from 'node:path';
import { said, type Io } from '../shared/io.ts';
import { count, formatPoints, outOf, renderTable } from '../shared/table.ts';
import { whose } from './preview-table.ts';

/** Prints the results table, with one line per submission and lab. */
export function showClass(io: Io, { results: all, updated }: FolderGrade, out: string): void {
  const own = all.submissions.filter(({ name }) => updated.has(name));
  const results = own.length === 0 ? all : { ...all, submissions: own };
  const hasLabs = results.labs.length > 1;
  const nameColumns = Math.min(32, Math.max(10, ...results.submissions.map(({ name }) => name.length)));
  // Show names too, because nobody recognizes a student by a platform id.
  const students = results.submissions.map((row) =>
    row.students?.some(({ name }) => name !== undefined) === true ? fit(visibleText(whose(row)), 24) : '',
  );
  const studentColumns = Math.max(0, ...students.map((text) => (text === '' ? 0 : text.length + 2)));
  const room = Math.max(24, io.columns - nameColumns - studentColumns - (hasLabs ? 44 : 34));
  const rows = results.submissions.flatMap((submission, row) =>
    submission.labs.map((lab, i) => {
      const name = i === 0 ? fit(visibleText(submission.name), nameColumns) : '';
      // With a single lab, show the final points, after overrides and late penalties.
      const points = hasLabs ? lab.points : submission.points;
      return [
        name,
        ...(studentColumns > 0 ? [i === 0 ? (students[row] ?? '') : ''] : []),
        ...(hasLabs ? [lab.lab] : []),
        pointsOf(io, { ...lab, points }),
        testsOf(io, lab),
        fit(visibleText(whatHappened(io, lab)), room),
      ];
    }),
  );
  const columns = [
    { title: said(io, 'submission') },
    ...(studentColumns > 0 ? [{ title: said(io, 'student') }] : []),
    ...(hasLabs ? [{ title: said(io, 'lab') }] : []),
    { title: said(io, 'points'), align: 'right' as const },
    { title: said(io, 'tests'), align: 'right' as const },
    { title: said(io, 'why') },
  ];
  io.out(renderTable(io, columns, rows));
  const others = all.submissions.length - results.submissions.length;
  if (others > 0) io.out(said(io, `${count(others, 'other result')} unchanged`));
  showNotes(io, results.submissions);
  showReviews(io, results.submissions);
  io.out('');
  io.out(said(io, `Report:  ${join(out, 'report.html')}`));
  io.out(said(io, `Results: ${join(out, 'results.json')}`));
}

/** How many notes to print, and how many names per note. The report has the rest. */
const SHOWN = { notes: 10, names: 3 };

/** Prints each distinct note once, with the submissions it applies to. */
function showNotes(io: Io, submissions: readonly SubmissionResult[]): void {
  const names = new Map<string, string[]>();
  for (const { name, notes = [] } of submissions)
    for (const note of notes) names.set(note, [...(names.get(note) ?? []), name]);
  if (names.size > 0) io.out('');
  for (const [note, all] of [...names].slice(0, SHOWN.notes)) {
    const more = all.length - SHOWN.names;
    const who = `${all.slice(0, SHOWN.names).join(', ')}${more > 0 ? said(io, ` and ${more} more`) : ''}`;
    io.out(visibleText(`${who}: ${said(io, note)}`));
  }
  if (names.size > SHOWN.notes)
    io.out(said(io, `${count(names.size - SHOWN.notes, 'further note')} in the report`));
}

/** Prints the full reason for each student who gets no score, because the table truncates long reasons. */
function showReviews(io: Io, submissions: readonly SubmissionResult[]): void {
  const names = new Map<string, string[]>();
  for (const { name, status, labs } of submissions) {
    const reason = labs.find(({ needsReview }) => needsReview === true)?.reason;
    if (status === 'not-graded' && reason !== undefined)
      names.set(reason, [...(names.get(reason) ?? []), name]);
  }
  if (names.size === 0) return;
  io.out('');
  io.out(said(io, 'These students get no score in the gradebook until you review them:'));
  for (const [reason, all] of names) io.out(visibleText(`${all.join(', ')}: ${said(io, reason)}`));
}

/** Summarizes a submission in one line of the progress log. */
export function scoreLine(io: Io, { status, points, possible, labs }: SubmissionResult): string {
  const reason = labs.find((lab) => lab.reason !== undefined)?.reason?.split('\n')[0];
  const score =
    status === 'not-graded' ? 'not graded' : `${formatPoints(points)} of ${formatPoints(possible)} points`;
  return said(io, score) + (reason === undefined ? '' : ` (${visibleText(said(io, reason))})`);
}

function pointsOf(io: Io, { status, needsReview, points, possible }: LabResult): string {
  const { colors } = io;
  if (status === 'not-graded' || needsReview === true) return colors.yellow('?');
  const text = outOf(io, formatPoints(points), formatPoints(possible));
  if (points === possible) return colors.green(text);
  return points === 0 ? colors.red(text) : colors.yellow(text);
}

function testsOf(io: Io, { status, tests }: LabResult): string {
  if (status !== 'graded') return '–';
  return outOf(io, tests.filter((test) => test.status === 'pass').length, tests.length);
}

/** Explains lost points: why the lab didn't run, or which properties failed most often. */
function whatHappened(io: Io, { status, reason, ceiling, tests }: LabResult): string {
  if (status === 'not-graded') return `${said(io, 'not graded')}: ${said(io, reason ?? '')}`;
  if (reason !== undefined) return said(io, reason);
  const faults = tests.filter((test) => test.status === 'suite-fault').length;
  const counts = new Map<string, number>();
  for (const { failure } of tests) {
    if (failure === undefined) continue;
    const what = failure.notImplemented === true ? 'not implemented' : headline(failure);
    counts.set(what, (counts.get(what) ?? 0) + 1);
  }
  const reasons = [...counts]
    .sort(([, a], [, b]) => b - a)
    .map(([what, n]) => (n === 1 ? said(io, what) : `${said(io, what)} (${n})`));
  if (ceiling !== undefined) reasons.unshift(said(io, `capped at ${ceiling.percent} %`));
  if (faults > 0)
    reasons.push(said(io, `${count(faults, 'test')} not counted because of a problem in the suite`));
  return reasons.join(', ');
}
