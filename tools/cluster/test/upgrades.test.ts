import type { Host } from '@lockstep/api';
import { expect, test } from 'vitest';
import { openSweeps } from '../src/size/sweeps.ts';
import { watchUpgrades } from '../src/upgrades.ts';
import { through } from './support/memory-clerk.ts';

/** Starts a front end of n1 and n2, of which only `answering` know sweeps. Returns whether it sends one. */
async function sendsSweep(disk: Map<string, unknown>, answering: readonly string[]): Promise<boolean> {
  const host = {
    scope: () => host,
    clock: { sleep: () => new Promise(() => undefined) },
    disk: {
      read: async (name: string) => disk.get(name),
      write: async (batch: object) => Object.entries(batch).forEach((entry) => disk.set(...entry)),
    },
    peer: (id: string) => ({
      knowsSweepsAndBatches: async () =>
        answering.includes(id) || Promise.reject(new Error('unknown method')),
    }),
  } as unknown as Host;
  let isSent = false;
  const sweep = openSweeps(
    through({ dropEmptyKeys: () => (isSent = true) }),
    watchUpgrades(host, ['n1', 'n2']),
  );
  await new Promise(setImmediate);
  await sweep();
  return isSent;
}

test('sweeps wait until every server can apply them, and then go on while servers are down', async () => {
  const disk = new Map<string, unknown>();
  expect(await sendsSweep(disk, ['n1'])).toBe(false);
  expect(await sendsSweep(disk, ['n1', 'n2'])).toBe(true);
  expect(await sendsSweep(disk, [])).toBe(true);
});
