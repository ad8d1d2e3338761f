import type { Host } from '@lockstep/api';
import { expect, test } from 'vitest';
import { JobCoordinator } from '../src/coordinator.ts';
import { MemoryStore } from './memory-store.ts';

/** A host whose clock doesn't advance. */
const host = {
  id: 'c',
  clock: {
    now: () => 0,
    sleep: () => new Promise<void>(() => undefined),
    after: () => ({ cancel: () => undefined }),
  },
  random: { uniform: () => 0, integer: () => 7 },
  log: { debug: () => undefined, info: () => undefined, warn: () => undefined },
  serve: () => undefined,
} as unknown as Host;

test('a late message from an earlier boot does not lock the worker out permanently', async () => {
  const shared = new MemoryStore(64, { in: 'a line\n' });
  const job = { id: 'job', inputs: ['in'], output: 'out', reduceTasks: 1 };
  const coordinator = new JobCoordinator(host, job, { shared });
  void coordinator.start();
  await new Promise((resolve) => setImmediate(resolve));
  const ask = async (incarnation: string, turn: number): Promise<string> =>
    (await coordinator.next({ incarnation, turn }, 'n1')).assignment.kind;

  expect(await ask('second boot', 1)).toBe('map');
  expect(await ask('first boot', 9)).toBe('recall');
  // The worker looks like a dead boot, so it picks a new name and gets its task again.
  expect(await ask('second boot', 2)).toBe('rename');
  expect(await ask('second boot, renamed', 2)).toBe('recall');
  expect(await ask('second boot, renamed', 3)).toBe('map');
});
