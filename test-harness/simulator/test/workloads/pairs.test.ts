import type { KvClerk, KvEntry } from '@lockstep/api';
import { expect, test } from 'vitest';
import { runSimulation } from '../../src/node/index.ts';
import { ClientMachine, overlapPairs, singleOperations } from '../../src/services/index.ts';
import { toyRun } from '../world/toy.ts';

/** Runs the pairs on a store whose operations take `ms`. Returns which of them overlapped on a key. */
async function meet(ms: number, acceptsPutIf = true) {
  const overlaps = new Set<string>();
  let hasMet = false;
  const run = toyRun(
    () => ({}),
    async (world) => {
      const entries = new Map<string, KvEntry>();
      const running = new Set<{ name: string; key: string }>();
      const operate = async (name: string, key: string, writes: (old: KvEntry) => boolean) => {
        for (const other of running) if (other.key === key) overlaps.add(`${other.name} ${name}`);
        const self = { name, key };
        running.add(self);
        if (ms > 0) await world.sleep(ms);
        running.delete(self);
        const old = entries.get(key) ?? { value: '', version: 0 };
        if (writes(old)) entries.set(key, { ...old, version: old.version + 1 });
        return old;
      };
      const clerk: KvClerk = {
        get: (key) => operate('get', key, () => false),
        put: async (key) => (await operate('put', key, () => true)).version + 1,
        append: async (key) => (await operate('append', key, () => true)).version + 1,
        putIf: async (key, _, version) => {
          const fits = (old: KvEntry) => acceptsPutIf && old.version === version;
          return fits(await operate('putIf', key, fits)) ? version + 1 : undefined;
        },
      };
      class Machine extends ClientMachine {
        makeClerk = () => clerk;
      }
      const machine = new Machine({
        now: () => world.now,
        sleep: (time: number) => world.sleep(time),
      } as never);
      const contenders = singleOperations(() => 'x');
      hasMet = await overlapPairs<KvClerk, Machine>({
        contenders,
        keys: () => contenders.map(({ name }) => ({ key: name, other: name })),
        uniform: () => world.draw.uniform(),
        run: (_, task) => task(machine),
      });
    },
  );
  expect((await runSimulation(run)).verdict).toEqual({ status: 'pass' });
  return { hasMet, overlaps: overlaps.size };
}

test('all sixteen ordered pairs of four operations overlap on a key', async () => {
  expect(await meet(10)).toEqual({ hasMet: true, overlaps: 16 });
});

test("the situation isn't reached if operations end before the second one starts", async () => {
  expect((await meet(0)).hasMet).toBe(false);
});

test("the situation isn't reached if a conditional write never succeeds", async () => {
  expect((await meet(10, false)).hasMet).toBe(false);
});
