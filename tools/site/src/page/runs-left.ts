import { seedsLeft } from '@lockstep/runs/points/situations';
import type { TestRun } from './testing.ts';

/** How many more runs a test needs. As in the grader, another seed replaces a void run, unless it's the chosen seed. */
export function runsLeft({ parts, outcomes, seeds, seed }: TestRun, test: string): number {
  const { avoidable = [] } = parts.flatMap(({ tests }) => tests).find(({ id }) => id === test) ?? {};
  const made = outcomes.get(test) ?? [];
  const voided = made.filter(({ unreached }) => unreached.some((one) => !avoidable.includes(one)));
  const hasFailed = made.some(({ verdict }) => verdict.status === 'fail');
  return seedsLeft(seeds, made.length, seed === undefined && !hasFailed ? voided.length : 0);
}
