import { markup } from '@lockstep/test-harness/text';
import type { SuiteReport, TestReport } from './suite-report.ts';

/** Formats the report as JUnit XML, with one test suite per part and one test case per test and seed. */
export function toJUnit(report: SuiteReport): string {
  const parts = [...new Set(report.tests.map(({ part }) => part))];
  const suites = parts.map((part) => {
    const tests = report.tests.filter((test) => test.part === part);
    const cases = tests.flatMap(casesOf);
    const counts = `tests="${cases.length}" failures="${cases.filter(({ isFailure }) => isFailure).length}"`;
    const name = markup(`${report.lab} part ${part} on ${report.implementation.name}`);
    return `  <testsuite name="${name}" ${counts}>\n${cases.map(({ xml }) => xml).join('\n')}\n  </testsuite>`;
  });
  return `<?xml version="1.0" encoding="UTF-8"?>\n<testsuites>\n${suites.join('\n')}\n</testsuites>\n`;
}

interface Case {
  readonly xml: string;
  readonly isFailure: boolean;
}

function casesOf(test: TestReport): Case[] {
  return test.runs.map(({ seed, verdict, void: isVoid, simulatedMs }) => {
    const open = `    <testcase classname="${markup(test.id)}" name="${markup(`${test.title}, seed ${seed}`)}"`;
    // JUnit expects wall time, but virtual time is the same on every machine.
    const head = `${open} time="${(simulatedMs / 1000).toFixed(3)}"`;
    if (verdict.status === 'fail') {
      const { kind, property, message, stack } = verdict;
      const attributes = `type="${markup(`${kind}: ${property}`)}" message="${markup(message)}"`;
      const xml = `${head}>\n      <failure ${attributes}>${markup(stack ?? '')}</failure>\n    </testcase>`;
      return { xml, isFailure: true };
    }
    if (isVoid) {
      const message = markup(`void: never reached ${test.missing.join(', ')}`);
      return { xml: `${head}>\n      <skipped message="${message}"/>\n    </testcase>`, isFailure: false };
    }
    return { xml: `${head}/>`, isFailure: false };
  });
}
