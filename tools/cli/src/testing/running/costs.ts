import type { Costs } from '@lockstep/runs';
import { writeCachedJson, readCachedJson } from '@lockstep/test-harness/programs';
import type { Row } from '@lockstep/test-harness/runner';

/** Returns how long each of a lab's tests took last time on this machine. Empty if unknown. */
export function readCosts(labId: string): Costs {
  return new Map(
    Object.entries(readCachedJson(`costs-${labId}`, (data) => data as Record<string, number>) ?? {}),
  );
}

/** Saves how long the completed runs took. */
export function saveCosts(labId: string, rows: readonly Row[]): void {
  const costs = new Map(readCosts(labId));
  const passed = rows.filter(({ verdict }) => verdict.status === 'pass');
  for (const { test, counters } of passed) costs.set(test, Math.max(1, counters.events));
  writeCachedJson(`costs-${labId}`, Object.fromEntries(costs));
}
