import { expect, it } from 'vitest';
import { disk, promptDisk } from '../../src/faults/index.ts';
import { runSimulation } from '../../src/node/index.ts';
import { toyRun } from './toy.ts';

it("finishes the current write, then does the queued ones at the new disk's speed", async () => {
  const ends: string[] = [];
  const options = toyRun(
    (host) => {
      if (host.id !== 'n1') return {};
      const began = host.clock.now();
      for (const name of ['a', 'b', 'c'])
        void host.disk
          .write({ [name]: 1 })
          .then(() => ends.push(`${name} ${Math.round(host.clock.now() - began)}`));
      return {};
    },
    async (world) => {
      await world.sleep(50);
      world.useDisk('n1', promptDisk());
      await world.sleep(1000);
      expect(ends).toEqual(['a 100', 'b 100', 'c 100']);
    },
    { disk: () => disk({ writeMs: [100, 100] }) },
  );
  expect((await runSimulation(options)).verdict).toEqual({ status: 'pass' });
});
