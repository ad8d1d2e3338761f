import { slowDisk } from '@lockstep/test-harness/faults';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { keyNames } from '../shared/steps.ts';

/** Tests durability without replication. */
export const restart = defineTest<Cluster>({
  id: 'dynamo/A/restart',
  title: 'Confirmed writes survive a restart',
  about:
    'A single server has a slow disk. Two clients write one key at once, and later a client removes it. ' +
    'The server crashes right after its replies. It must remember both the writes and the removal.',
  points: 1,
  servers: 1,
  disk: slowDisk,
  async run(cluster) {
    const server = cluster.at(0);
    const readAfterCrash = async (key: string): Promise<void> => {
      cluster.crash(server);
      cluster.restart(server);
      await cluster.ready();
      await cluster.readEverywhere([key]);
    };
    await cluster.ready();
    for (const key of keyNames(4)) {
      await Promise.all([cluster.put(server, key), cluster.put(server, key)]);
      await readAfterCrash(key);
      await cluster.remove(server, key, await cluster.read(server, key));
      await readAfterCrash(key);
    }
  },
});
