import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { TimeLimit, type Usage } from '../../src/process/time-limit.ts';

const LIMIT_MS = 1000;

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/** Returns how many times the limit passes on the wall clock before it's reached, rounded, and at most 100. */
function reachedAfter(usageAt: (ms: number) => Usage | undefined): number {
  const began = Date.now();
  let tookMs = 100 * LIMIT_MS;
  const reached = (): void => void (tookMs = Math.min(tookMs, Date.now() - began));
  const limit = new TimeLimit(LIMIT_MS, () => usageAt(Date.now() - began), reached);
  vi.advanceTimersByTime(tookMs);
  limit.cancel();
  return Math.round(tookMs / LIMIT_MS);
}

describe("a child's time limit", () => {
  it('lasts twenty times as long if the child gets a twentieth of a processor', () => {
    expect(reachedAfter((ms) => ({ cpuMs: ms, isHeldUp: true }))).toBe(1);
    expect(reachedAfter((ms) => ({ cpuMs: ms / 20, isHeldUp: true }))).toBe(20);
  });

  it("isn't reached while the child waits for a processor", () => {
    expect(reachedAfter(() => ({ cpuMs: 5, isHeldUp: true }))).toBe(100);
  });

  it('is in wall time if the child sleeps, or if the system reports nothing', () => {
    expect(reachedAfter(() => ({ cpuMs: 5, isHeldUp: false }))).toBe(1);
    expect(reachedAfter(() => undefined)).toBe(1);
  });
});
