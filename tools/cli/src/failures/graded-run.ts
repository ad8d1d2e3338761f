/* A teacher's answer is one command, so a short id stands in for the hashes in the failure's file. */
import type { Loaded } from '@lockstep/runs';
import type { Failure } from '@lockstep/test-harness/trace';
import { said, type Io } from '../terminal/io.ts';

/** The part of a failure's file that a test and a seed leave open. */
interface Hashes extends Pick<Failure, 'traceHash'> {
  readonly implementation: Pick<Failure['implementation'], 'hash'>;
  readonly layers: Readonly<Record<string, Omit<Failure['layers'][string], 'name'>>>;
}

const DIGITS = 8;
const NO_TRACE = '0'.repeat(DIGITS);

/** Matches a {@link runId}. */
export const RUN_ID: RegExp = /^[\da-f]{8}(?:-[\da-f]{8})+$/;

/** Joins the hashes of a run's trace, its code, and the layers that aren't the usual references. */
export function runId({ traceHash, implementation, layers }: Hashes): string {
  const own = Object.values(layers).flatMap(({ hash, path, lab }) =>
    (path ?? lab) === undefined ? [] : hash,
  );
  return [traceHash || NO_TRACE, implementation.hash, ...own].map((hash) => hash.slice(0, DIGITS)).join('-');
}

/** Prints whether a run is the graded one, or else what differs and how to get that one. Returns true if it is. */
export function compareWithGraded(io: Io, graded: string, now: Hashes, { lab, layers }: Loaded): boolean {
  const [trace, code, ...below] = graded.split('-');
  const [traceNow, codeNow, ...belowNow] = runId(now).split('-');
  const reasons: string[] = [];
  if (code !== codeNow)
    reasons.push(
      said(
        io,
        'Your code differs from the graded code. Give --impl the folder or archive that you handed in.',
      ),
    );
  for (const [id, { reference }] of below.join() === belowNow.join() ? [] : Object.entries(layers)) {
    if (below.length > 0)
      reasons.push(
        said(io, `The grader used the ${id} that you handed in. Name it with --with ${id}=FOLDER`),
      );
    else if (reference !== undefined)
      reasons.push(said(io, `The grader used our ${id}. To use it too, add --with ${id}=reference`));
    else
      reasons.push(
        said(
          io,
          `The grader used our ${id}, which your course doesn't include. Your teacher's page shows the graded run.`,
        ),
      );
  }
  // A run that killed its process has no trace hash, and neither has one that an old version graded.
  if (trace === NO_TRACE && reasons.length === 0) return true;
  if (trace !== NO_TRACE && trace === traceNow) {
    io.out(said(io, 'This is the graded run.'));
    return true;
  }
  // In Go, the code's hash also depends on which packages were compiled.
  if (reasons.length === 0 || lab.dialect !== undefined)
    reasons.push(
      said(
        io,
        'The grader may have had another version of Lockstep, the tests or the compiler. Ask your teacher.',
      ),
    );
  io.out(io.colors.yellow([`! ${said(io, "This isn't the graded run.")}`, ...reasons].join('\n  ')));
  return false;
}
