import { junitXml, type JUnitCase } from '@lockstep/test-harness/text';
import type { SubmissionResult } from '../results.ts';
import { outcomeOf } from './ctrf.ts';
import type { ExportInput } from './export-input.ts';
import { explain, reportedTests, type ReportedTest } from './one-row.ts';

/** Formats results as JUnit XML, with one suite per submission and one case per test. */
export function toJUnit({ results }: ExportInput): string {
  const suites = results.submissions.map((row) => {
    const tests = reportedTests(results, row);
    const count = (outcome: string): number =>
      tests.filter((test) => outcomeOf(test, row) === outcome).length;
    const counts = {
      tests: tests.length,
      failures: count('failed'),
      errors: count('other'),
      skipped: count('skipped'),
    };
    return { attributes: { name: row.name, ...counts }, cases: tests.map((test) => caseOf(row, test)) };
  });
  return junitXml(suites);
}

function caseOf(row: SubmissionResult, test: ReportedTest): JUnitCase {
  const attributes = { classname: test.id, name: test.title };
  const outcome = outcomeOf(test, row);
  if (outcome === 'passed') return { attributes };
  const text = explain(row, test);
  if (outcome === 'skipped') return { attributes, outcome: ['skipped', { message: text }] };
  const message = test.result?.failure?.property ?? 'not run';
  return { attributes, outcome: [outcome === 'other' ? 'error' : 'failure', { message }, text] };
}
