import { shortPoints, sum, toJson } from '@lockstep/runs';
import { pluralize } from '@lockstep/sentences';
import { visibleLines } from '@lockstep/test-harness/trace';
import type { ManualResult, SubmissionResult } from '../../formats/results.ts';
import type { ExportedFile, Exporter, ExportInput } from '../../publish/export/export-input.ts';
import { isHeld, whyNoScore } from '../../publish/export/held.ts';
import {
  explain,
  onlyRow,
  remarksOn,
  reportedItems,
  reportedTests,
  type ReportedTest,
} from '../../publish/export/one-row.ts';
import { localCommand } from '../../publish/export/local-commands.ts';
import { circumstancesOf, summaryOf } from '../../publish/export/summary.ts';

/*
 * Writes `results.json` for a Gradescope autograder. Hidden tests become visible after the due date, because
 * Gradescope doesn't show the total while any test is hidden. The total is set explicitly, because it includes late
 * penalties and overrides.
 */

/** The format `gradescope`. */
export const gradescope: Exporter = {
  about: 'results.json for a Gradescope autograder (one submission)',
  write: toGradescope,
  isFeedback: true,
};

/** Formats one submission's results for Gradescope. A held grade has only a message for the student. */
function toGradescope(input: ExportInput): ExportedFile {
  const row = onlyRow(input, 'A Gradescope autograder');
  const why = whyNoScore(row);
  if (why === undefined) return { content: withScore(input, row), notes: [] };
  const content = toJson({
    output: visibleLines([NO_SCORE, ...problemsWithUpload(row)].join('\n')),
    output_format: 'text',
    visibility: 'visible',
    stdout_visibility: 'hidden',
  });
  return { content, notes: isHeld(row) ? [] : [why] };
}

const NO_SCORE = 'This submission has no score yet. The course staff will review it.';

/** A student can mend these by submitting again. The other doubts may name classmates or hidden tests. */
function problemsWithUpload({ holds = [], labs }: SubmissionResult): Set<string> {
  const problems = [
    ...labs.flatMap(({ status, reason = [] }) =>
      status === 'missing' || status === 'refused' ? reason : [],
    ),
    ...holds.flatMap(({ reason, text }) =>
      reason === 'unreadable' || reason === 'unclear-files' ? text : [],
    ),
  ];
  return new Set(problems.map(String));
}

function withScore({ results, times }: ExportInput, row: SubmissionResult): string {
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
        `Graded with ${String(pluralize(results.seeds, 'seed'))} per test.`,
        ...row.labs.flatMap(remarksOn),
      ].join('\n'),
    ),
    output_format: 'text',
    visibility: 'visible',
    stdout_visibility: 'hidden',
    tests: [
      ...tests.map((test, i) => testOf(row, test, shortPoints(upTo(i + 1) - upTo(i)))),
      ...reportedItems(row).map(itemOf),
    ],
  });
}

function itemOf({ id, points, possible }: ManualResult): object {
  return { name: id, score: shortPoints(points), max_score: shortPoints(possible), visibility: 'visible' };
}

function testOf(row: SubmissionResult, test: ReportedTest, maximum: number): object {
  const local = localCommand(row, test);
  const output = explain(row, test) + (local === undefined ? '' : `\n${local.purpose}: ${local.command}`);
  return {
    name: `${test.id}: ${String(test.title)}`,
    score: shortPoints(test.points - test.possible) === 0 ? maximum : shortPoints(test.points),
    max_score: maximum,
    status: test.result?.status === 'pass' ? 'passed' : 'failed',
    ...(output === '' ? {} : { output: visibleLines(output), output_format: 'text' }),
    visibility: test.isHidden ? 'after_due_date' : 'visible',
  };
}
