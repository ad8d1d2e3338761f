import { BadGrading } from '../config/bad-grading.ts';
import { toJson } from '../files.ts';
import type { Results } from '../results.ts';
import type { Exported, ExportInput } from './export-input.ts';
import { explain, onlyRow, refuseUngraded, reportedTests } from './one-row.ts';

/** Points are whole numbers there: a hundred for each of ours where there may be parts of them. */
const PARTS = 100;

/** The names under which the runner of Classroom 50 describes a submission. */
const IDENTITY = {
  classroom: 'CLASSROOM',
  assignment: 'ASSIGNMENT',
  submission: 'SUBMISSION_TAG',
  commit: 'COMMIT_URL',
  release: 'RELEASE_URL',
} as const;

/** One submission's results as Classroom 50 takes them (`classroom50/result/v1`). */
export function toClassroom50(input: ExportInput): Exported {
  const { results, env } = input;
  const row = onlyRow(input, 'Classroom 50');
  if (row.labs.some(({ status }) => status === 'not-graded')) refuseUngraded(row);
  const missing = Object.values(IDENTITY).filter((name) => (env[name] ?? '') === '');
  if (missing.length > 0) {
    throw new BadGrading(
      `Classroom 50 says in the environment whose submission it is; ${missing.join(', ')} is not set.`,
    );
  }
  const scale = hasWholePoints(results) ? 1 : PARTS;
  const whole = (points: number): number => Math.round(points * scale);
  /** Points that were given by hand may be more than there are; such a result would be refused whole. */
  const score = (points: number, possible: number): object => ({
    score: Math.min(whole(points), whole(possible)),
    'max-score': whole(possible),
  });
  const datetime = env['SUBMITTED_AT'] ?? row.handedInAt ?? new Date().toISOString();
  // Runners of before have other names for these two.
  const owner = env['OWNER'] ?? env['USERNAME'];
  const content = toJson({
    schema: 'classroom50/result/v1',
    ...Object.fromEntries(Object.entries(IDENTITY).map(([key, name]) => [key, env[name]])),
    owner,
    assignment_type: env['ASSIGNMENT_TYPE'] ?? env['MODE'] ?? 'individual',
    review: env['REVIEW_URL'] ?? env['COMMIT_URL'],
    datetime: datetime.replace(/\.\d+Z$/, 'Z'),
    ...score(row.points, row.possible),
    tests: reportedTests(results, row).map((test) => {
      const output = explain(row, test);
      return {
        'test-name': test.id,
        passed: test.result?.status === 'pass',
        ...score(test.points, test.possible),
        ...(output === '' ? {} : { output }),
      };
    }),
  });
  const notes = [
    ...(owner === undefined
      ? ['Neither OWNER nor USERNAME is set: Classroom 50 takes this result from its own runner alone.']
      : []),
    ...(row.points > row.possible
      ? [`Classroom 50 takes no more than all points: ${row.points} became ${row.possible}.`]
      : []),
  ];
  return { content, notes };
}

function hasWholePoints({ credit, labs }: Results): boolean {
  return (
    credit === 'all-seeds' && labs.every(({ tests }) => tests.every(({ points }) => Number.isInteger(points)))
  );
}
