import type { Host } from '@lockstep/api';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { createPaxos } from '../src/index.ts';

beforeAll(() => void vi.useFakeTimers());
afterAll(() => void vi.useRealTimers());

/** A host with only a clock and this disk. */
function hostOn(stored: Map<string, unknown>): Host {
  const after = (ms: number, run: () => void) => {
    const timer = setTimeout(run, ms);
    return { cancel: () => clearTimeout(timer) };
  };
  const nothing = (): undefined => undefined;
  return {
    id: 'n1',
    clock: {
      now: () => Date.now(),
      after,
      sleep: (ms: number) => new Promise((wake) => setTimeout(wake, ms)),
    },
    random: { uniform: () => 0.5, integer: () => 0 },
    log: { debug: nothing, info: nothing, warn: nothing },
    serve: nothing,
    disk: {
      read: (name: string) => Promise.resolve(stored.get(name)),
      entries: (prefix: string) => Promise.resolve([...stored].filter(([name]) => name.startsWith(prefix))),
      write: (batch: Record<string, unknown>) => {
        for (const [name, value] of Object.entries(batch)) stored.set(name, value);
        return Promise.resolve();
      },
    },
  } as unknown as Host;
}

test('a restarted server remembers what was chosen without asking', async () => {
  const stored = new Map<string, unknown>();
  const first = await createPaxos(hostOn(stored), [], () => undefined, {});
  await vi.advanceTimersByTimeAsync(2_000);
  for (const command of ['a', 'b', 'c']) {
    expect(first.start(command)).toBeDefined();
    await vi.advanceTimersByTimeAsync(10);
  }
  const again = await createPaxos(hostOn(new Map(stored)), [], () => undefined, {});
  // The last value was chosen after the last batch was written.
  expect(again.inspect?.().commitIndex).toBe(2);
});
