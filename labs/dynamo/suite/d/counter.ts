import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { boundData } from '../shared/costs.ts';
import { isolateAll } from '../shared/steps.ts';

/** Tests the `add` update. */
export const counter = defineTest<Cluster>({
  id: 'dynamo/D/counter',
  title: 'A counter survives a partition',
  about:
    'Three servers update a counter, first while connected and then while isolated. One of them crashes ' +
    'along the way. After the partition heals, every update must count exactly once.',
  points: 4,
  servers: 3,
  async run(cluster) {
    await cluster.ready();
    for (const [i, server] of cluster.servers.entries())
      await cluster.update(server, 'visits', { kind: 'add', amount: i + 1 });
    await cluster.settleData(['visits']);
    isolateAll(cluster);
    for (const amount of [10, -3]) {
      for (const server of cluster.servers) await cluster.update(server, 'visits', { kind: 'add', amount });
      cluster.crash(cluster.at(0));
      cluster.restart(cluster.at(0));
      await cluster.ready();
    }
    await cluster.settleData(['visits']);
  },
});

/** Tests that a counter doesn't keep each addition. */
export const counterSize = defineTest<Cluster>({
  id: 'dynamo/D/counter-size',
  title: "A counter doesn't grow with its additions",
  about:
    'Two servers take turns adding to a counter, a hundred times in all. It must stay small on both disks.',
  points: 1,
  servers: 2,
  async run(cluster) {
    await cluster.ready();
    await boundData(cluster, 'visits', () => ({ kind: 'add', amount: 1 }));
    await cluster.readDataEverywhere(['visits']);
  },
});
