import { msg } from '@lockstep/sentences';
import { NO_TRACE, runId, type LoadedImplementation, type RunHashes } from '@lockstep/runs';
import type { Row } from '@lockstep/test-harness/runner';
import { localize, type Io } from '../terminal/io.ts';

/** Prints whether a run is the graded one, or else what differs and how to get that one. Returns true if it is. */
export function compareWithGraded(
  io: Io,
  graded: string,
  now: RunHashes & Pick<Row, 'verdict'>,
  { lab, layers }: LoadedImplementation,
): boolean {
  const [trace, code, ...below] = graded.split('-');
  const [traceNow, codeNow, ...belowNow] = runId(now).split('-');
  const reasons: string[] = [];
  if (code !== codeNow)
    reasons.push(
      localize(
        io,
        'Your code differs from the graded code. Give --impl the folder or archive that you handed in.',
      ),
    );
  for (const [id, { reference }] of below.join() === belowNow.join() ? [] : Object.entries(layers)) {
    const own = lab.standIns?.[id] ?? id;
    if (below.length > 0)
      reasons.push(
        localize(io, msg`The grader used the ${own} that you handed in. Name it with --with ${id}=FOLDER`),
      );
    else if (reference !== undefined)
      reasons.push(localize(io, msg`The grader used our ${id}. To use it too, add --with ${id}=reference`));
    else
      reasons.push(
        localize(
          io,
          msg`The grader used our ${id}, which your course doesn't include. Your teacher has a page of the
              graded run.`,
        ),
      );
  }
  // A run that killed its process has no trace hash, and neither has one that an old version graded.
  if (trace === NO_TRACE && reasons.length === 0 && now.verdict.status === 'fail') return true;
  if (trace !== NO_TRACE && trace === traceNow) {
    io.out(localize(io, 'This is the graded run.'));
    return true;
  }
  // In Go, the code's hash also depends on which packages were compiled.
  if (reasons.length === 0 || lab.dialect !== undefined)
    reasons.push(
      localize(
        io,
        'The grader may have had another version of Lockstep, the tests or the compiler. Ask your teacher.',
      ),
    );
  io.out(io.colors.yellow([`! ${localize(io, "This isn't the graded run.")}`, ...reasons].join('\n  ')));
  return false;
}
