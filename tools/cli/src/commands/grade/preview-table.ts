import { firstLine, type Preview, type SubmissionResult } from '@lockstep/grader';
import { heldRows } from '@lockstep/grader/settle/held';
import { lateLabel } from '@lockstep/grader/time/late';
import { fit, visibleText } from '@lockstep/test-harness/text';
import { localize, type Io } from '../../terminal/io.ts';
import { renderTable } from '../../terminal/table.ts';
import { joinTexts, msg, pluralize, type Text } from '@lockstep/sentences';
import { duration } from './duration.ts';

/** Prints a dry run: one line per submission or absent student, then the estimated time. */
export function showPreview(
  io: Io,
  { submissions, runs, known, estimatedMs, untimed = 0, isIncomplete }: Preview,
  jobs: number,
): void {
  const rows = submissions.map((row) => [
    fit(visibleText(row.name), 32),
    fit(visibleText(studentNamesOf(row)), 28),
    stateOf(io, row),
    visibleText(localize(io, joinTexts([...reasonsOf(row), ...(row.notes ?? [])], ' '))),
  ]);
  const columns = ['submission', 'student', 'state', 'notes'].map((title) => ({
    title: localize(io, title),
  }));
  io.out(renderTable(io, columns, rows));
  io.out('');
  const of = (status: string): number => submissions.filter((row) => worst(row) === status).length;
  const late = submissions.filter((row) => row.late !== undefined || isMarkedLate(row)).length;
  const [ready, missing, refused] = [of('graded'), of('missing'), of('refused')];
  io.out(
    localize(
      io,
      msg`${ready} to grade, ${missing} missing, ${refused} refused, ${late} late; nothing was graded`,
    ),
  );
  const held = heldRows(submissions);
  if (held.length > 0)
    io.out(localize(io, msg`${held.length} will be held until you settle the doubts in their notes`));
  if (untimed > 0) {
    io.out(
      localize(
        io,
        msg`${pluralize(untimed, 'run')} to do in Go. To estimate their time, grade one submission.`,
      ),
    );
    if (untimed === runs) return;
  }
  if (isIncomplete === true) {
    io.out(
      localize(
        io,
        msg`${pluralize(runs - untimed, 'run')} to do. To estimate their time, grade one submission.`,
      ),
    );
    return;
  }
  const [more, time, beside] = [
    pluralize(runs - untimed, 'run'),
    duration(estimatedMs / jobs),
    pluralize(jobs, 'job'),
  ];
  io.out(
    known === 0
      ? localize(io, msg`${more} to do: about ${time} with ${beside}`)
      : localize(
          io,
          msg`${more} to do and ${pluralize(known, 'run')} already stored: about ${time} with ${beside}`,
        ),
  );
}

/** Lists a submission's students by name, or by id if the name is unknown. */
export function studentNamesOf({ students = [] }: SubmissionResult): string {
  return students.length === 0 ? '?' : students.map(({ id, name }) => name ?? id).join(', ');
}

function isMarkedLate({ holds = [] }: SubmissionResult): boolean {
  return holds.some(({ reason }) => reason === 'marked-late');
}

/** The status of the lab that most needs the teacher's attention. */
function worst({ labs }: SubmissionResult): string {
  const statuses = labs.map(({ status }) => status);
  return (
    ['not-graded', 'refused', 'graded'].find((one) => statuses.some((status) => status === one)) ?? 'missing'
  );
}

function stateOf(io: Io, row: SubmissionResult): string {
  const { colors } = io;
  const status = worst(row);
  const comma = localize(io, ', ');
  const mark = isMarkedLate(row) ? `${comma}${localize(io, 'marked late')}` : '';
  const late = row.late === undefined ? mark : `${comma}${localize(io, lateLabel(row.late))}`;
  if (row.status === 'not-graded') return colors.yellow(`${localize(io, 'held')}${late}`);
  if (status === 'graded')
    return late === ''
      ? colors.green(localize(io, 'ready'))
      : colors.yellow(`${localize(io, 'ready')}${late}`);
  return colors.red(`${localize(io, status)}${late}`);
}

function reasonsOf({ labs, holds = [], isAbsent }: SubmissionResult): Text[] {
  // An absent student's hold already says that the work is missing. An upload's reason names the file that it lacks.
  const isHeldAsMissing = isAbsent === true && holds.some(({ reason }) => reason === 'missing');
  const explained = labs.filter(({ status }) => !(isHeldAsMissing && status === 'missing'));
  const reasons = explained.flatMap(({ lab, reason }) =>
    reason === undefined ? [] : [labs.length === 1 ? reason : msg`${lab}: ${firstLine(reason)}`],
  );
  const doubts = holds.flatMap(({ text, advice }) =>
    explained.some(({ reason }) => String(reason) === String(text)) ? [] : [text, advice],
  );
  return [...reasons, ...doubts].map(firstLine);
}
