import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { cutApart } from '../shared/steps.ts';

/** Tests the `add` update. */
export const counter = defineTest<Cluster>({
  id: 'dynamo/D/counter',
  title: 'A counter survives a partition',
  about:
    'Three servers update a counter, first while connected and then while isolated. One of them crashes ' +
    'along the way. After the partition heals, every update must count exactly once.',
  points: 5,
  servers: 3,
  async run(cluster) {
    await cluster.ready();
    for (const [i, server] of cluster.servers.entries())
      await cluster.update(server, 'visits', { kind: 'add', amount: i + 1 });
    await cluster.settleData(['visits']);
    cutApart(cluster);
    for (const amount of [10, -3]) {
      for (const server of cluster.servers) await cluster.update(server, 'visits', { kind: 'add', amount });
      cluster.crash(cluster.at(0));
      cluster.restart(cluster.at(0));
      await cluster.ready();
    }
    await cluster.settleData(['visits']);
  },
});
