import { markup } from '@lockstep/test-harness/text';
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
    const counts = [
      `tests="${tests.length}"`,
      `failures="${count('failed')}"`,
      `errors="${count('other')}"`,
      `skipped="${count('skipped')}"`,
    ].join(' ');
    const cases = tests.map((test) => caseOf(row, test)).join('\n');
    return `  <testsuite name="${markup(row.name)}" ${counts}>\n${cases}\n  </testsuite>`;
  });
  return `<?xml version="1.0" encoding="UTF-8"?>\n<testsuites>\n${suites.join('\n')}\n</testsuites>\n`;
}

function caseOf(row: SubmissionResult, test: ReportedTest): string {
  const head = `    <testcase classname="${markup(test.id)}" name="${markup(test.title)}"`;
  const text = markup(explain(row, test));
  const outcome = outcomeOf(test, row);
  if (outcome === 'passed') return `${head}/>`;
  if (outcome === 'skipped') return `${head}>\n      <skipped message="${text}"/>\n    </testcase>`;
  const { property = 'not run' } = test.result?.failure ?? {};
  const tag = outcome === 'other' ? 'error' : 'failure';
  return `${head}>\n      <${tag} message="${markup(property)}">${text}</${tag}>\n    </testcase>`;
}
