import { count, describeCeiling, describeDeduction, shortPoints, sum, toJson } from '@lockstep/runs';
import { visibleLines } from '@lockstep/test-harness/trace';
import { describeCappedPoints } from '../points/apply-ceiling.ts';
import { describeDaysLeft } from '../time/term-needs.ts';
import type { SubmissionResult } from '../formats/results.ts';
import type { ExportInput } from './export-input.ts';
import { explain, onlyRow, remarksOn, reportedTests, type ReportedTest } from './one-row.ts';
import { homeCommand } from './home-commands.ts';

/*
 * Writes `results.json` for a Gradescope autograder. Hidden tests become visible after the due date, because
 * Gradescope doesn't show the total while any test is hidden. The total is set explicitly, because it includes late
 * penalties and overrides.
 */

/** Formats one submission's results for Gradescope. */
export function toGradescope(input: ExportInput): string {
  const { results, times } = input;
  const row = onlyRow(input, 'A Gradescope autograder');
  // Report "not graded" only if no lab was graded. If time ran out partway, the finished labs still count.
  if (row.status === 'not-graded' && row.labs.every(({ status }) => status === 'not-graded'))
    return toJson({ score: 0, output: NOT_GRADED });
  const ms = times?.submissions.find(({ name }) => name === row.name)?.wallMs;
  const tests = reportedTests(results, row);
  // While tests are hidden, printing the total would reveal their points.
  const isConcealed = tests.some(({ isHidden }) => isHidden);
  const summary = isConcealed ? circumstancesOf(row) : [summaryOf(row)];
  // Rounding the running total makes the rounded maxima add up.
  const upTo = (end: number): number => shortPoints(sum(tests.slice(0, end).map(({ possible }) => possible)));
  return toJson({
    score: shortPoints(row.points),
    ...(ms === undefined ? {} : { execution_time: Math.round(ms / 1000) }),
    output: visibleLines(
      [
        ...summary,
        `Graded with ${count(results.seeds, 'seed')} per test.`,
        ...row.labs.flatMap(remarksOn),
      ].join('\n'),
    ),
    output_format: 'text',
    visibility: 'visible',
    stdout_visibility: 'hidden',
    tests: tests.map((test, i) => testOf(row, test, shortPoints(upTo(i + 1) - upTo(i)))),
  });
}

function testOf(row: SubmissionResult, test: ReportedTest, maximum: number): object {
  const home = homeCommand(row, test);
  const output = explain(row, test) + (home === undefined ? '' : `\n${home.purpose}: ${home.command}`);
  return {
    name: `${test.id}: ${test.title}`,
    score: shortPoints(test.points - test.possible) === 0 ? maximum : shortPoints(test.points),
    max_score: maximum,
    status: test.result?.status === 'pass' ? 'passed' : 'failed',
    ...(output === '' ? {} : { output: visibleLines(output), output_format: 'text' }),
    visibility: test.isHidden ? 'after_due_date' : 'visible',
  };
}

/** Students don't see the actual reason, because it may name hidden tests. */
const NOT_GRADED = "This couldn't be graded, and it's not your fault. Please contact the course staff.";

/** Summarizes a row for the student: the total, any penalties and overrides, and the reason if a lab didn't run. */
export function summaryOf(row: SubmissionResult): string {
  return [
    row.status === 'graded'
      ? `${shortPoints(row.points)} of ${shortPoints(row.possible)} points`
      : 'Not graded.',
    ...circumstancesOf(row, row.status === 'graded'),
  ].join('\n');
}

/** Lists everything besides the tests that affects the total. Omits numbers of points unless `withPoints` is set. */
function circumstancesOf(row: SubmissionResult, withPoints = false): string[] {
  const { labs, late, override, members } = row;
  return [
    ...labs.flatMap(({ lab, status, reason }) => {
      if (status === 'not-graded') return [`${lab}: ${NOT_GRADED}`];
      return reason === undefined ? [] : [`${lab}: ${reason}`];
    }),
    ...labs.flatMap(({ deductions = [] }) => (withPoints ? deductions.map(describeDeduction) : [])),
    ...labs.flatMap((lab) =>
      lab.ceiling === undefined || !withPoints
        ? []
        : [describeCeiling(lab.ceiling), describeCappedPoints(lab, lab.ceiling)],
    ),
    ...labs.flatMap(({ lab, override: own }) =>
      own === undefined ? [] : [`Your teacher set the points for ${lab}: ${own.reason}`],
    ),
    ...(late === undefined ? [] : [describeLate(late, withPoints)]),
    ...(late?.termDays === undefined || members !== undefined
      ? []
      : [
          row.termLateDays?.unit
            ? `This used ${late.termDays} of your late hours for the term, which leaves ${late.termDaysLeft ?? 0}.`
            : `This used ${late.termDays} of your late days for the term, which leaves ${late.termDaysLeft ?? 0}.`,
        ]),
    ...describeDaysLeft(row),
    ...(members === undefined
      ? []
      : ["These are your group's points. Your own may differ; see the gradebook."]),
    ...(override === undefined ? [] : [`Your teacher set the total: ${override.reason}`]),
  ];
}

function describeLate(
  { days, hours, factor, before }: NonNullable<SubmissionResult['late']>,
  withPoints: boolean,
): string {
  const whole = withPoints ? `${shortPoints(before)} points` : 'the points';
  const late = hours === undefined ? count(days, 'late day') : count(hours, 'late hour');
  return `${late}: you keep ${shortPoints(factor * 100)} % of ${whole}.`;
}
