import type { LabInfo, Row, TestInfo } from '@lockstep/test-harness/runner';
import { isNotImplemented } from '../report/pick-failure.ts';

/** The point at which the terminal's report stops. */
export interface UnimplementedPart {
  /** The first part that isn't implemented yet. */
  readonly part: string;
  /** The tests of all later parts. */
  readonly later: readonly TestInfo[];
}

/**
 * Finds the first part that isn't implemented yet: the code throws `NotImplemented` in it, and passes none of its
 * tests. Returns `undefined` if there's no such part, or if it's the last one.
 */
export function firstUnimplementedPart(
  { parts }: Pick<LabInfo, 'parts'>,
  rows: readonly Row[],
): UnimplementedPart | undefined {
  const at = parts.findIndex(({ tests }) => {
    const byTest = tests.map(({ id }) => rows.filter(({ test }) => test === id));
    const passes = (own: readonly Row[]): boolean =>
      own.length > 0 && own.every(({ verdict }) => verdict.status === 'pass');
    return byTest.flat().some(isNotImplemented) && !byTest.some(passes);
  });
  const part = parts[at];
  const later = parts.slice(at + 1).flatMap(({ tests }) => tests);
  return part === undefined || later.length === 0 ? undefined : { part: part.id, later };
}
