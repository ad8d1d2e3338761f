/* A small lab, and runs of it. */
import type { Plan, StoredRun } from '../src/progress.ts';

/** The ids of the tests. Their names begin with their steps. */
export const [T1, T2A, T2B, T3, T5, T6] = ['x/0/1', 'x/A/2a', 'x/A/2b', 'x/A/3', 'x/B/5', 'x/B/6'] as const;

/** Later steps don't build on step 3, and step 4 has no tests. */
export const PLAN: Plan = {
  steps: [
    { id: '1', part: '0', tests: [T1], isRequired: true },
    { id: '2', part: 'A', tests: [T2A, T2B], isRequired: true },
    { id: '3', part: 'A', tests: [T3] },
    { id: '4', part: 'B', tests: [] },
    { id: '5', part: 'B', tests: [T5], isRequired: true },
    { id: '6', part: 'B', tests: [T6], isRequired: true },
  ],
  parts: [
    { id: '0', tests: [{ id: T1, points: 0 }] },
    {
      id: 'A',
      tests: [
        { id: T2A, points: 1 },
        { id: T2B, points: 0 },
        { id: T3, points: 4 },
      ],
    },
    {
      id: 'B',
      tests: [
        { id: T5, points: 2 },
        { id: T6, points: 3 },
      ],
    },
  ],
};

/** Returns runs of these tests that pass five seeds, unless `change` says otherwise. */
export function ran(code: string, tests: readonly string[], change: Partial<StoredRun> = {}): StoredRun[] {
  return tests.map((test) => ({ test, code, at: 0, status: 'pass', seeds: 5, seed: '1', ...change }));
}
