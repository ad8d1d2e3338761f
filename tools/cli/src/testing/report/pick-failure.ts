import type { Row, TestInfo } from '@lockstep/test-harness/runner';
import type { TestReport } from './suite-report.ts';

/**
 * Returns each test's failing run with the fewest events, which is the quickest to read. The earlier seed wins a tie.
 * Skips a test whose first failing seed throws `NotImplemented`.
 */
export function shortestFailures(tests: readonly TestInfo[], rows: readonly Row[]): Row[] {
  return tests.flatMap(({ id }) => {
    const own = rows.filter((row) => row.test === id && row.verdict.status === 'fail');
    // Rows arrive in the order in which child processes finish. If there are several seeds, they are numbers.
    own.sort((a, b) => Number(a.seed) - Number(b.seed));
    if (own[0] === undefined || isNotImplemented(own[0])) return [];
    const least = Math.min(...own.map(lengthOf));
    return own.find((row) => lengthOf(row) === least) ?? [];
  });
}

/**
 * Moves the failure of a scripted test to the front, because its story is shorter than that of random faults. A later
 * part qualifies only if most of its tests pass. Otherwise the student may not have written it yet.
 */
export function scriptedFirst(
  failing: readonly Row[],
  tests: readonly TestInfo[],
  results: readonly Pick<TestReport, 'id' | 'part' | 'status'>[],
): Row[] {
  const partOf = (row: Row | undefined): string | undefined =>
    results.find(({ id }) => id === row?.test)?.part;
  const isWritten = (part: string | undefined): boolean => {
    const own = results.filter((result) => result.part === part);
    return (
      part === partOf(failing[0]) || 2 * own.filter(({ status }) => status === 'pass').length > own.length
    );
  };
  const isScripted = ({ test, plan = null, faults }: Row): boolean =>
    (plan === null || (Array.isArray(plan) ? plan : Object.keys(faults)).length === 0) &&
    tests.find(({ id }) => id === test)?.general !== true;
  const first = failing.find((row) => isScripted(row) && isWritten(partOf(row)));
  return first === undefined ? [...failing] : [first, ...failing.filter((row) => row !== first)];
}

/** True if the run failed because the code threw `NotImplemented`. */
export function isNotImplemented({ verdict }: Pick<Row, 'verdict'>): boolean {
  return verdict.status === 'fail' && verdict.notImplemented === true;
}

/** The length of a run is unknown if the run killed its process. */
export function lengthOf({ traceHash, counters }: Row): number {
  return traceHash === '' ? Infinity : counters.events;
}
