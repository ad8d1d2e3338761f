import { once } from 'node:events';
import { connect, createServer } from 'node:net';
import type { AddressInfo } from 'node:net';
import * as fc from 'fast-check';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { ProcessClock } from '../src/clock.ts';
import { BootLifetime } from '../src/boot-lifetime.ts';
import { TimerHeap } from '../src/timer-heap.ts';

describe('the timer heap', () => {
  it("returns the timers that weren't cancelled, by due time and then by creation order", async () => {
    const timers = fc.array(fc.record({ dueMs: fc.nat({ max: 20 }), isCancelled: fc.boolean() }), {
      maxLength: 400,
    });
    await fc.assert(
      fc.property(timers, (made) => {
        const heap = new TimerHeap();
        const all = made.map(({ dueMs }, sequence) => ({ dueMs, sequence, isCancelled: false }));
        for (const timer of all) heap.push(timer);
        for (const [index, timer] of all.entries()) {
          if (made[index]?.isCancelled !== true) continue;
          timer.isCancelled = true;
          heap.noteCancelled();
        }
        const expected = all
          .filter(({ isCancelled }) => !isCancelled)
          .toSorted((a, b) => a.dueMs - b.dueMs || a.sequence - b.sequence);
        const taken = Array.from({ length: expected.length }, () => heap.pop());
        expect(taken).toEqual(expected);
        expect(heap.pop()).toBeUndefined();
      }),
    );
  });

  it('drops cancelled timers', () => {
    const heap = new TimerHeap();
    for (let n = 0; n < 10_000; n++) {
      const timer = { dueMs: n, sequence: n, isCancelled: false };
      heap.push(timer);
      timer.isCancelled = true;
      heap.noteCancelled();
    }
    expect(heap.size).toBeLessThan(200);
  });
});

describe('the clock of a process', () => {
  let clock: ProcessClock;
  beforeEach(() => (clock = new ProcessClock(new BootLifetime())));
  afterEach(() => clock.stop());

  it('runs timers in order of their due times, even if it wakes up late', async () => {
    const order: number[] = [];
    const delays = [37, 12, 22, 2, 27, 7, 32];
    // Set all timers at one instant. On a busy machine, more than 5 ms can pass between two of them.
    const setAtMs = clock.now();
    const now = vi.spyOn(clock, 'now').mockReturnValue(setAtMs);
    const all = delays.map(
      (ms) => new Promise<void>((resolve) => clock.after(ms, () => resolve(void order.push(ms)))),
    );
    now.mockRestore();
    const start = performance.now();
    while (performance.now() - start < 45);
    await Promise.all(all);
    expect(order).toEqual([2, 7, 12, 22, 27, 32, 37]);
  });

  it('delivers the messages that arrived during a pause before it fires a late timer', async () => {
    const order: string[] = [];
    const server = createServer((socket) => socket.on('data', () => setImmediate(() => order.push('news'))));
    server.listen(0, '127.0.0.1');
    await once(server, 'listening');
    const socket = connect((server.address() as AddressInfo).port, '127.0.0.1');
    await Promise.all([once(server, 'connection'), once(socket, 'connect')]);
    socket.write('x');
    const timer = clock.sleep(1).then(() => order.push('timer'));
    const standsStillUntil = clock.now() + 100;
    while (clock.now() < standsStillUntil);
    await timer;
    expect(order).toEqual(['news', 'timer']);
    socket.destroy();
    server.close();
  });

  it("can wait longer than Node's timers allow", async () => {
    let hasRun = false;
    for (const ms of [2 ** 31, 1e15, Infinity]) clock.after(ms, () => (hasRun = true));
    await clock.sleep(20);
    expect(hasRun).toBe(false);
  });

  it("treats a negative delay as zero, so it doesn't overtake an earlier timer", async () => {
    const order: number[] = [];
    for (const ms of [60_000, 0, -60_000]) clock.after(ms, () => order.push(ms));
    await clock.sleep(0);
    expect(order).toEqual([0, -60_000]);
  });

  it('rejects an invalid delay or callback', () => {
    expect(() => clock.after(NaN, () => undefined)).toThrow(TypeError);
    expect(() => clock.after(1, 'x' as unknown as () => void)).toThrow(TypeError);
  });
});
