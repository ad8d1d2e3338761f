import { msg } from '@lockstep/sentences';
import { shortPoints, toJson } from '@lockstep/runs';
import { GradingError } from '../../formats/grading-error.ts';
import type { Results } from '../../formats/results.ts';
import type { ExportedFile, Exporter, ExportInput } from '../../publish/export/export-input.ts';
import { whyNoScore } from '../../publish/export/held.ts';
import { explain, onlyRow, reportedItems, reportedTests } from '../../publish/export/one-row.ts';

/** Classroom 50 accepts only integers, so fractional points are multiplied by this factor. */
const PARTS = 100;

/** The environment variables in which the Classroom 50 runner describes a submission. */
const IDENTITY = {
  classroom: 'CLASSROOM',
  assignment: 'ASSIGNMENT',
  submission: 'SUBMISSION_TAG',
  commit: 'COMMIT_URL',
  release: 'RELEASE_URL',
} as const;

/** The format `classroom50`. */
export const classroom50: Exporter = {
  about: 'result.json for Classroom 50 (one submission)',
  write: toClassroom50,
  isFeedback: true,
};

/** Formats one submission's results for Classroom 50 (`classroom50/result/v1`). */
function toClassroom50(input: ExportInput): ExportedFile {
  const { results, env } = input;
  const row = onlyRow(input, 'Classroom 50');
  const refusal = whyNoScore(row);
  if (refusal !== undefined) throw new GradingError(refusal);
  if (shortPoints(row.points) > shortPoints(row.possible))
    throw new GradingError(
      msg`Classroom 50 doesn't allow extra credit, so it can't take ${row.points} of ${row.possible} points.
          Lower the override, and grade again with --confirm-changes.`,
    );
  const missing = Object.values(IDENTITY).filter((name) => (env[name] ?? '') === '');
  if (missing.length > 0) {
    throw new GradingError(
      msg`Classroom 50 identifies the submission through environment variables. These aren't set:
          ${missing.join(', ')}.`,
    );
  }
  const items = reportedItems(row);
  const amounts = [row.points, ...items.flatMap(({ points, possible }) => [points, possible])];
  const scale = hasWholePoints(results) && amounts.every(Number.isInteger) ? 1 : PARTS;
  const whole = (points: number): number => Math.round(shortPoints(points) * scale);
  /** A test's override can exceed its maximum, and Classroom 50 would reject the whole result. */
  const score = (points: number, possible: number): object => ({
    score: Math.min(whole(points), whole(possible)),
    'max-score': whole(possible),
  });
  const datetime = env['SUBMITTED_AT'] ?? row.handedInAt ?? new Date().toISOString();
  // Older runners use USERNAME and MODE.
  const owner = env['OWNER'] ?? env['USERNAME'];
  const tests = reportedTests(results, row).map((test) => {
    const output = explain(row, test);
    return {
      'test-name': test.id,
      passed: test.result?.status === 'pass',
      ...score(test.points, test.possible),
      ...(output === '' ? {} : { output }),
    };
  });
  const manual = items.map(({ id, points, possible }) => ({
    'test-name': id,
    passed: points >= possible,
    ...score(points, possible),
  }));
  const content = toJson({
    schema: 'classroom50/result/v1',
    ...Object.fromEntries(Object.entries(IDENTITY).map(([key, name]) => [key, env[name]])),
    owner,
    assignment_type: env['ASSIGNMENT_TYPE'] ?? env['MODE'] ?? 'individual',
    review: env['REVIEW_URL'] ?? env['COMMIT_URL'],
    datetime: datetime.replace(/\.\d+Z$/, 'Z'),
    ...score(row.points, row.possible),
    tests: [...tests, ...manual],
  });
  const notes =
    owner === undefined
      ? ['Neither OWNER nor USERNAME is set. Classroom 50 accepts this result only from its own runner.']
      : [];
  return { content, notes };
}

function hasWholePoints({ credit, labs }: Results): boolean {
  return (
    credit === 'all-seeds' && labs.every(({ tests }) => tests.every(({ points }) => Number.isInteger(points)))
  );
}
