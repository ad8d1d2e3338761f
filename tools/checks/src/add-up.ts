import type { Counts } from '@lockstep/nx-plugin/executors/test/counts';
import { existsSync, readFileSync } from 'node:fs';
import { filesIn } from './files.ts';

/**
 * Adds up the packages' counts in a folder. A failed check counts as one failure, and so does a test run that failed
 * without a failing test. If no tests were asked for, `areTestsOk` is undefined, and the checks that passed count.
 */
export function addUp(
  folder: string,
  areTestsOk: boolean | undefined,
  checks: readonly boolean[],
): Required<Counts> {
  const files = existsSync(folder) ? filesIn(folder) : [];
  const counts = files.map((file) => JSON.parse(readFileSync(file, 'utf8')) as Counts);
  const sum = (key: 'passed' | 'failed'): number => counts.reduce((total, one) => total + one[key], 0);
  const failedTests = Math.max(sum('failed'), areTestsOk === false ? 1 : 0);
  const passedChecks = checks.filter((isOk) => isOk).length;
  return {
    passed: areTestsOk === undefined ? passedChecks : sum('passed'),
    failed: failedTests + checks.length - passedChecks,
    skipped: counts.flatMap(({ skipped = [] }) => skipped),
    files: counts.flatMap((one) => one.files ?? []),
  };
}
