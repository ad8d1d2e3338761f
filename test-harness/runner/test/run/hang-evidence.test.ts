import { describe, expect, test } from 'vitest';
import { isLikely, isProven } from '../../src/run/hang-evidence.ts';

const SLICE_MS = 500;

describe('a slice that hit the wall-time limit', () => {
  test('proves nothing if it got CPU time for less than half of the limit', () => {
    expect([isLikely({ cpuMs: 249 }, SLICE_MS), isProven({ cpuMs: 249 }, SLICE_MS)]).toEqual([false, false]);
  });

  test('is only a likely hang if a slow slice could use as much CPU time', () => {
    expect([isLikely({ cpuMs: 250 }, SLICE_MS), isProven({ cpuMs: 250 }, SLICE_MS)]).toEqual([true, false]);
  });

  test('is a proven hang if it used up the limit in CPU time', () => {
    expect(isProven({ cpuMs: SLICE_MS }, SLICE_MS)).toBe(true);
  });

  test('needs five times the CPU time to prove a hang if the run is recorded', () => {
    const proofs = [2499, 2500].map((cpuMs) => isProven({ cpuMs }, SLICE_MS, true));
    expect(proofs).toEqual([false, true]);
  });

  test('proves nothing while the heap is filling, since the code may be about to run out of memory', () => {
    const bitten = { cpuMs: 5000, isFilling: true };
    expect([isLikely(bitten, SLICE_MS), isProven(bitten, SLICE_MS)]).toEqual([false, false]);
  });
});
