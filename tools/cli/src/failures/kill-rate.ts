import type { Row } from '@lockstep/test-harness/runner';
import type { Bug } from '@lockstep/test-harness/load';

/**
 * Runs these tests with these seeds on the buggy reference. With `bail`, the first failure cancels the remaining
 * runs. A cancelled run has no row.
 */
export type RunTests = (
  tests: readonly string[],
  seeds: readonly string[],
  options?: { readonly bail: boolean },
) => Promise<readonly Row[]>;

/** The results for one bug. */
export interface Trial {
  readonly bug: Bug;
  /** The seeds on which every test ran, so that tests can be compared. */
  readonly matrixSeeds: readonly string[];
  /** The runs on `matrixSeeds`. */
  readonly matrixRuns: readonly Row[];
  /** All seeds, including `matrixSeeds`. On the extra seeds, tests ran only until one failed. */
  readonly seeds: readonly string[];
  /** The seeds on which a test reported one of the properties listed in the bug's file. */
  readonly caught: ReadonlySet<string>;
  /** All failing runs. */
  readonly failures: readonly Row[];
}

/** Reports whether a run violated one of the properties listed in the bug's file. */
export function isStated(bug: Bug, { verdict }: Pick<Row, 'verdict'>): boolean {
  return verdict.status === 'fail' && bug.breaks.includes(verdict.property);
}

/** Runs the tests seed by seed until one fails for any reason. */
export async function findBug(
  bug: Bug,
  tests: readonly string[],
  seeds: readonly string[],
  run: RunTests,
): Promise<Trial> {
  const runs: Row[] = [];
  for (const [index, seed] of seeds.entries()) {
    runs.push(...(await run(tests, [seed], { bail: true })));
    const failures = runs.filter(({ verdict }) => verdict.status === 'fail');
    if (failures.length === 0) continue;
    const tried = seeds.slice(0, index + 1);
    return { bug, matrixSeeds: tried, matrixRuns: runs, seeds: tried, caught: new Set([seed]), failures };
  }
  return { bug, matrixSeeds: seeds, matrixRuns: runs, seeds, caught: new Set(), failures: [] };
}

/**
 * Runs all tests on the `matrix` seeds. On each extra `rate` seed, it stops at the first test that catches the bug,
 * because grading needs only one. The tests that have caught the bug most often run first, and cheaper tests win
 * ties. An extra seed therefore usually costs one run. The order doesn't affect the result.
 */
export async function tryBug(
  bug: Bug,
  tests: readonly string[],
  { matrix, rate }: { readonly matrix: readonly string[]; readonly rate: readonly string[] },
  run: RunTests,
): Promise<Trial> {
  const first = await run(tests, matrix);
  const failures = first.filter(({ verdict }) => verdict.status === 'fail');
  const caught = new Set(failures.filter((row) => isStated(bug, row)).map(({ seed }) => seed));
  let open = rate.filter((seed) => !matrix.includes(seed));
  const seeds = [...matrix, ...open];
  for (const test of likeliestFirst(bug, tests, first)) {
    if (open.length === 0) break;
    const rows = await run([test], open);
    const failing = rows.filter(({ verdict }) => verdict.status === 'fail');
    failures.push(...failing);
    for (const row of failing) if (isStated(bug, row)) caught.add(row.seed);
    open = open.filter((seed) => !caught.has(seed));
  }
  return { bug, matrixSeeds: matrix, matrixRuns: first, seeds, caught, failures };
}

function likeliestFirst(bug: Bug, tests: readonly string[], rows: readonly Row[]): string[] {
  const score = new Map(
    tests.map((test) => {
      const own = rows.filter((row) => row.test === test);
      const kills = own.filter((row) => isStated(bug, row)).length;
      const events = own.reduce((sum, { counters }) => sum + counters.events, 0);
      return [test, { kills, events }] as const;
    }),
  );
  const of = (test: string): { kills: number; events: number } => score.get(test) ?? { kills: 0, events: 0 };
  return tests.toSorted((a, b) => of(b).kills - of(a).kills || of(a).events - of(b).events);
}
