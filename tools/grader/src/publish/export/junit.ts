import { junitXml, type JUnitCase } from '@lockstep/test-harness/text';
import type { SubmissionResult } from '../../formats/results.ts';
import { outcomeOf } from './ctrf.ts';
import type { ExportInput } from './export-input.ts';
import { explain, reportedTests, type ReportedTest } from './one-row.ts';

/** Formats results as JUnit XML, with one suite per submission and one case per test. */
export function toJUnit({ results }: ExportInput): string {
  const suites = results.submissions.map((row) => ({
    attributes: { name: row.name },
    cases: reportedTests(results, row).map((test) => caseOf(row, test)),
  }));
  return junitXml(suites);
}

function caseOf(row: SubmissionResult, test: ReportedTest): JUnitCase {
  const attributes = { classname: test.id, name: String(test.title) };
  const outcome = outcomeOf(test, row);
  if (outcome === 'passed') return { attributes };
  const text = explain(row, test);
  if (outcome === 'skipped') return { attributes, outcome: ['skipped', { message: text }] };
  const message = outcome === 'other' ? 'not graded' : (test.result?.failure?.property ?? 'not run');
  return { attributes, outcome: [outcome === 'other' ? 'error' : 'failure', { message }, text] };
}
