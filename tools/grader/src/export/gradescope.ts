import { visibleLines } from '@lockstep/test-harness/trace';
import { describeCappedPoints, describeCeiling } from '../points/ceiling.ts';
import { shortPoints } from '../points/credit.ts';
import { toJson } from '../files.ts';
import type { SubmissionResult } from '../results.ts';
import type { ExportInput } from './export-input.ts';
import { explain, onlyRow, reportedTests, type ReportedTest } from './one-row.ts';

/*
 * `results.json` of a Gradescope autograder. Where one test is hidden, students do not see their total, so hidden tests
 * are shown once the work is due. The total stands by itself: it has lateness and overrides in it.
 */

/** One submission's results as Gradescope takes them. */
export function toGradescope(input: ExportInput): string {
  const { results, times } = input;
  const row = onlyRow(input, 'A Gradescope autograder');
  // If time ran out, the labs before count.
  if (row.status === 'not-graded' && row.labs.every(({ status }) => status === 'not-graded'))
    return toJson({ score: 0, output: NOT_GRADED });
  const ms = times?.submissions.find(({ name }) => name === row.name)?.wallMs;
  const tests = reportedTests(results, row);
  // Gradescope conceals the total while tests are hidden: it would give away what they bring.
  const isConcealed = tests.some(({ isHidden }) => isHidden);
  return toJson({
    score: shortPoints(row.points),
    ...(ms === undefined ? {} : { execution_time: Math.round(ms / 1000) }),
    output: visibleLines(isConcealed ? circumstancesOf(row).join('\n') : summaryOf(row)),
    output_format: 'text',
    visibility: 'visible',
    stdout_visibility: 'hidden',
    tests: tests.map((test) => testOf(row, test)),
  });
}

function testOf(row: SubmissionResult, test: ReportedTest): object {
  const output = explain(row, test);
  return {
    name: `${test.id}: ${test.title}`,
    score: shortPoints(test.points),
    max_score: shortPoints(test.possible),
    status: test.result?.status === 'pass' ? 'passed' : 'failed',
    ...(output === '' ? {} : { output: visibleLines(output), output_format: 'text' }),
    visibility: test.isHidden ? 'after_due_date' : 'visible',
  };
}

/** The reason is the teachers' business: it may name tests that students do not have. */
const NOT_GRADED = 'This could not be graded, and not for a reason of yours; tell your teachers.';

/** The way from the tests' points to those that count, and why something could not be run. */
export function summaryOf(row: SubmissionResult): string {
  return [
    row.status === 'graded'
      ? `${shortPoints(row.points)} of ${shortPoints(row.possible)} points`
      : 'Not graded.',
    ...circumstancesOf(row, row.status === 'graded'),
  ].join('\n');
}

/** The circumstances that the points depend on beside the tests. @param withPoints says how many there were. */
function circumstancesOf({ labs, late, override }: SubmissionResult, withPoints = false): string[] {
  return [
    ...labs.flatMap(({ lab, status, reason }) => {
      if (status === 'not-graded') return [`${lab}: ${NOT_GRADED}`];
      return reason === undefined ? [] : [`${lab}: ${reason}`];
    }),
    ...labs.flatMap((lab) =>
      lab.ceiling === undefined || !withPoints
        ? []
        : [describeCeiling(lab.ceiling), describeCappedPoints(lab, lab.ceiling)],
    ),
    ...(late === undefined ? [] : [describeLate(late, withPoints)]),
    ...(override === undefined ? [] : [`The total is given by hand: ${override.reason}`]),
  ];
}

function describeLate(
  { days, factor, before }: NonNullable<SubmissionResult['late']>,
  withPoints: boolean,
): string {
  const whole = withPoints ? `${shortPoints(before)} points` : 'the points';
  return `${days} late ${days === 1 ? 'day' : 'days'}: ${shortPoints(factor * 100)} % of ${whole} are left.`;
}
