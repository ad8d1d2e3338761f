import { describe, expect, it } from 'vitest';
import { Watchdog } from '../../src/child/watchdog.ts';

const LIMIT_MS = 300;
const position = () => ({ node: 'n1', atMs: 7 });

describe('the watchdog', () => {
  const makeWatchdog = (beats: string[] = []) => new Watchdog(LIMIT_MS, { beat: () => beats.push('beat') });

  it('leaves a slice alone if it finishes', () => {
    const beats: string[] = [];
    const watchdog = makeWatchdog(beats);
    let sum = 0;
    const last = (): boolean => (sum += 1) < 0;
    watchdog.run(last, position);
    watchdog.run(last, position);
    expect([sum, beats.length, watchdog.timedOutAt]).toEqual([2, 2, undefined]);
  });

  it('uses one timeout for several short slices', () => {
    let left = 10;
    makeWatchdog().run(() => --left > 0, position);
    expect(left).toBe(0);
  });

  it('yields between slow slices', () => {
    let slices = 0;
    const slow = (): boolean => {
      const endMs = performance.now() + LIMIT_MS / 2;
      while (performance.now() < endMs);
      slices++;
      return true;
    };
    makeWatchdog().run(slow, position);
    expect(slices).toBe(1);
  });

  it('interrupts a slice that never ends, and reports where it was', () => {
    const watchdog = makeWatchdog();
    const loop = (): boolean => {
      for (;;);
    };
    expect(() => watchdog.run(loop, position)).toThrow('timed out');
    expect(watchdog.timedOutAt).toMatchObject({ node: 'n1', atMs: 7 });
  });

  it('detects a slice that got hardly any CPU time', () => {
    const watchdog = makeWatchdog();
    const wait = (): boolean => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0) === 'ok';
    expect(() => watchdog.run(wait, position)).toThrow('timed out');
    expect(watchdog.timedOutAt?.cpuMs).toBeLessThan(LIMIT_MS / 2);
  });
});
