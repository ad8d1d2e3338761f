import { slowDisk } from '@lockstep/test-harness/faults';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';

/** Tests crashes in the middle of a write. */
export const shownIsDurable = defineTest<Cluster>({
  id: 'dynamo/A/shown-is-durable',
  title: 'A version is durable before anyone sees it',
  about:
    'A server crashes while writing a version that a client or another server may already have seen. If ' +
    'the server reuses that version number after the restart, a client could overwrite a value that it ' +
    'never saw.',
  points: 4,
  servers: 2,
  disk: slowDisk,
  async run(cluster) {
    const [first, second] = [cluster.at(0), cluster.at(1)];
    await cluster.ready();
    for (let round = 0; round < 12; round++) {
      const key = `k${round}`;
      await cluster.put(first, key);
      const writing = cluster.put(first, key);
      await cluster.world.sleep(1);
      const looking = cluster.read(first, key);
      await cluster.world.sleep(round % 4);
      cluster.crash(first);
      cluster.restart(first);
      await Promise.all([writing, cluster.ready()]);
      const look = (await looking) ?? (await cluster.read(second, key));
      await cluster.put(first, key);
      await cluster.put(second, key, look);
    }
    await cluster.settle(Array.from({ length: 12 }, (_, round) => `k${round}`));
  },
});
