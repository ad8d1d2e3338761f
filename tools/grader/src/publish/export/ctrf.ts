import { toJson } from '@lockstep/runs';
import { visibleLines } from '@lockstep/test-harness/trace';
import type { SubmissionResult } from '../../formats/results.ts';
import type { ExportInput } from './export-input.ts';
import { isHeld } from './held.ts';
import { explain, reportedTests, type ReportedTest } from './one-row.ts';

/** Formats results in the Common Test Report Format, with one suite per submission and lab. */
export function toCtrf({ results, times }: ExportInput): string {
  const tests = results.submissions.flatMap((row) =>
    reportedTests(results, row).map((test) => testOf(row, test)),
  );
  const count = (status: string): number => tests.filter((test) => test.status === status).length;
  const start = times === undefined ? 0 : Date.parse(times.startedAt);
  return toJson({
    reportFormat: 'CTRF',
    specVersion: '0.0.0',
    generatedBy: 'lockstep',
    results: {
      tool: { name: 'lockstep' },
      summary: {
        tests: tests.length,
        passed: count('passed'),
        failed: count('failed'),
        skipped: count('skipped'),
        pending: 0,
        other: count('other'),
        start,
        stop: start + (times?.wallMs ?? 0),
      },
      tests,
    },
  });
}

/** Maps a test's result to the status that report formats use. */
export function outcomeOf(
  { result }: ReportedTest,
  row: SubmissionResult,
): 'passed' | 'failed' | 'skipped' | 'other' {
  if (isHeld(row)) return 'other';
  if (result === undefined) return 'failed';
  return result.status === 'suite-fault' ? 'skipped' : result.status === 'pass' ? 'passed' : 'failed';
}

interface CtrfTest {
  readonly name: string;
  readonly status: ReturnType<typeof outcomeOf>;
  readonly duration: number;
  readonly suite: readonly string[];
  readonly message?: string;
  readonly extra: Readonly<Record<string, number>>;
}

function testOf(row: SubmissionResult, test: ReportedTest): CtrfTest {
  const message = explain(row, test);
  return {
    name: `${test.id}: ${String(test.title)}`,
    status: outcomeOf(test, row),
    duration: 0,
    suite: [row.name, test.lab, `part ${test.part}`],
    ...(message === '' ? {} : { message: visibleLines(message) }),
    extra: { ...(isHeld(row) ? {} : { points: test.points }), possible: test.possible },
  };
}
