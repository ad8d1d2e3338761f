import { expect, test } from 'vitest';
import { runSimulation } from '../../src/node/index.ts';
import type { DeviceContext } from '../../src/suite/index.ts';
import { toyRun } from './toy.ts';

/** Has three nodes call a device once in each of two boots. Returns the delay and the random draw of each call. */
async function firstCalls(): Promise<(readonly number[])[]> {
  const calls: (readonly number[])[] = [];
  const roll = (_args: unknown, { draw }: DeviceContext): number => draw.integer(0, 1e9);
  const options = toyRun(
    () => ({}),
    async (world) => {
      await world.sleep(3000);
      for (const node of world.nodes) world.crash(node);
      for (const node of world.nodes) world.restart(node);
      await world.sleep(3000);
    },
    {
      devices: () => ({ die: { hopUs: [1, 1_000_000], handlers: { roll } } }),
      lab: {
        boot: ({ deps, host: { clock } }) => {
          const startMs = clock.now();
          const die = deps['die'] as { roll(args: unknown): Promise<number> };
          void die.roll(undefined).then((value) => calls.push([Math.round(clock.now() - startMs), value]));
          return {};
        },
      },
    },
  );
  await runSimulation(options);
  expect(calls).toHaveLength(6);
  return calls;
}

test('every node and boot draws its own delays and values for its device calls', async () => {
  const calls = await firstCalls();
  expect(new Set(calls.map(([delayMs]) => delayMs)).size).toBe(6);
  expect(new Set(calls.map(([, value]) => value)).size).toBe(6);
});
