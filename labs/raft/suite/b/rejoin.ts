import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { reliable } from '../shared/networks.ts';

export const rejoin = defineTest<Cluster>({
  id: 'raft/B/rejoin',
  title: 'A partitioned leader rejoins',
  about:
    'A disconnected leader accepts three commands while the others elect a new leader and commit. When ' +
    "the old leader rejoins, its entries conflict with the new leader's log and must be discarded (Raft " +
    '§5.3).',
  points: 2,
  servers: 3,
  course: ['TestRejoin2B', 'TestRejoin3B'],
  network: reliable,
  situations: { 'an old leader returned with entries that conflict': 'always' },
  avoidable: true,
  async run(cluster) {
    await cluster.agree('101', cluster.size, { retry: true });
    const first = await cluster.checkOneLeader();
    cluster.disconnect(first);
    const lost = [];
    for (const operation of ['102', '103', '104']) lost.push(await cluster.start(first, operation));

    const committed = await cluster.agree('103', 2, { retry: true });
    const second = await cluster.checkOneLeader();
    cluster.disconnect(second);

    // Two servers are now connected. Only the second leader's follower can win, because its log is more up to date.
    cluster.connect(first);
    await cluster.agree('104', 2, { retry: true });
    if (lost.some((start) => start?.index === committed)) {
      cluster.reached('an old leader returned with entries that conflict');
    }
    cluster.connect(second);
    await cluster.agree('105', cluster.size, { retry: true });
  },
});
