import { labrpc } from '@lockstep/test-harness/faults';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { CART } from '../shared/steps.ts';

/** Tests that no request waits for another server. */
export const alone = defineTest<Cluster>({
  id: 'dynamo/A/alone',
  title: 'Every server answers on its own',
  about:
    'Three servers are isolated from each other. Each server must accept writes to the same key, and ' +
    'return the written values, within half a second (§2.3: always writable). After the partition heals, ' +
    'no confirmed write may be lost.',
  points: 2,
  servers: 3,
  network: () => labrpc({ longDelays: true }),
  async run(cluster) {
    await cluster.ready();
    cluster.split(...cluster.servers.map((server) => [server]));
    for (const server of cluster.servers) {
      await cluster.put(server, CART);
      await cluster.put(server, CART, await cluster.read(server, CART));
    }
    await cluster.settle([CART]);
  },
});
