import type { Row } from '@lockstep/test-harness/runner';
import type { z } from 'zod';
import type { ceilingSchema } from './schemas.ts';
import type { ScoredFailure, TestScore } from './score.ts';

/*
 * Only a few tests catch a rare safety bug, so an unsafe implementation can keep nearly all of its points. With
 * `safetyCeiling`, one violation in any run caps the lab's points.
 */

/** The cap on a lab's points, and the violation that triggered it. */
export type Ceiling = z.infer<typeof ceilingSchema>;

/** Judges report misuse of a lab's API, such as a malformed reply, under this property. It isn't a safety property. */
const API_MISUSE = 'contract';

/** True if a failure triggers the safety ceiling. */
export function isUnsafe({ kind, property }: Pick<ScoredFailure, 'kind' | 'property'>): boolean {
  return kind === 'safety' && property !== API_MISUSE;
}

/**
 * Returns the ceiling that these runs trigger, if any. It cites a public test where possible, because students can
 * rerun those.
 *
 * @param rows all runs, not just the failure that each test reports.
 */
export function findCeiling(
  {
    safetyCeiling: percent,
    hidden,
  }: { readonly safetyCeiling?: number; readonly hidden: ReadonlySet<string> },
  scores: readonly Pick<TestScore, 'id' | 'status'>[],
  rows: readonly Pick<Row, 'test' | 'verdict'>[],
): Omit<Ceiling, 'before'> | undefined {
  if (percent === undefined) return undefined;
  const counted = new Set(scores.flatMap(({ id, status }) => (status === 'suite-fault' ? [] : id)));
  const ceilings = rows.flatMap(({ test, verdict }) =>
    verdict.status === 'fail' && isUnsafe(verdict) && counted.has(test)
      ? { percent, test, property: verdict.property }
      : [],
  );
  return ceilings.find(({ test }) => !hidden.has(test)) ?? ceilings[0];
}

/** Explains a ceiling to the student. */
export function describeCeiling({ percent, test, property }: Ceiling): string {
  if (property === DATA_RACE)
    return `The code has a data race in ${test}, so the lab is capped at ${percent} %.`;
  return `The code violated a safety property (${property}) in ${test}, so the lab is capped at ${percent} %.`;
}

/** The property that a run of the build for data races fails with. */
export const DATA_RACE = 'data race';
