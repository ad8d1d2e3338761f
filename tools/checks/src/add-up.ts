import { existsSync, readFileSync } from 'node:fs';
import type { Counts } from '../../nx-plugin/src/executors/test/counts.ts';
import { filesIn } from './files.ts';

/**
 * Adds up the packages' counts in a folder. A failed check counts as one failure, and so does a test run that failed
 * without a failing test.
 */
export function addUp(folder: string, areTestsOk: boolean, checks: readonly boolean[]): Counts {
  const files = existsSync(folder) ? filesIn(folder) : [];
  const counts = files.map((file) => JSON.parse(readFileSync(file, 'utf8')) as Counts);
  const sum = (key: keyof Counts): number => counts.reduce((total, one) => total + one[key], 0);
  const failedTests = Math.max(sum('failed'), areTestsOk ? 0 : 1);
  return { passed: sum('passed'), failed: failedTests + checks.filter((isOk) => !isOk).length };
}
