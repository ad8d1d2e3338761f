import { RELEASES } from '@lockstep/runs/released';
import type { LabInfo } from '@lockstep/test-harness/runner';
import type { LabResult, Results } from '../formats/results.ts';
import { Shelf } from '../formats/shelf.ts';

/** The part of a lab's plan that determines its seeds. */
interface LabSeeds {
  readonly lab: LabInfo;
  seedAt(test: string, index: number): string;
}

/** How many submissions to check. One is usually enough. */
const SAMPLE = 5;

/**
 * True if the stored runs of these results used different seeds from the current plans. The first three releases
 * didn't write `secretCheck`, so this is the only way to detect a different secret.
 */
export function hasOtherSeeds(
  runsFolder: string,
  { submissions }: Results,
  plans: readonly LabSeeds[],
): boolean {
  const matches = plans.flatMap((plan) =>
    submissions
      .flatMap(({ labs }) => labs)
      .filter(({ lab, status, below }) => lab === plan.lab.id && status === 'graded' && below === undefined)
      .slice(0, SAMPLE)
      .flatMap((result) => firstSeedsFound(runsFolder, result, plan)),
  );
  return matches.length > 0 && !matches.includes(true);
}

/** For each test that has stored runs, reports whether one of those runs used the plan's first seed. */
function firstSeedsFound(folder: string, { lab, hash = '', tests }: LabResult, plan: LabSeeds): boolean[] {
  return RELEASES.flatMap((release) => {
    const identity = release[lab]?.runs?.identity;
    if (identity === undefined) return [];
    const below = plan.lab.layers.map((id) => [id, release[id]?.runs?.reference ?? ''] as const);
    const shelf = new Shelf(folder, { lab, identity, implementation: hash, below });
    return tests.filter(({ id }) => shelf.hasTest(id)).map(({ id }) => shelf.hasRun(id, plan.seedAt(id, 0)));
  });
}
