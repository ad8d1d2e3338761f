import type { Row, TestInfo } from '@lockstep/test-harness/runner';
import type { Failure } from '@lockstep/test-harness/trace';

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

/** Sorts failures into the order of their tests. */
export function inOrderOf<T extends { readonly failure: Failure }>(
  tests: readonly TestInfo[],
  failures: readonly T[],
): T[] {
  return tests.flatMap(({ id }) => failures.filter(({ failure }) => failure.test.id === id));
}

/** True if the run failed because the code threw `NotImplemented`. */
export function isNotImplemented({ verdict }: Row): boolean {
  return verdict.status === 'fail' && verdict.notImplemented === true;
}

/** The length of a run is unknown if the run killed its process. */
function lengthOf({ traceHash, counters }: Row): number {
  return traceHash === '' ? Infinity : counters.events;
}
