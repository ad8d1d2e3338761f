import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { duplicating, reliable } from '../shared/networks.ts';

const DUPLICATE_ROUNDS = 12;

export const duplicates = defineTest<Cluster, number[]>({
  id: 'raft/E/duplicates',
  title: 'Duplicated and late messages',
  about:
    'Requests and replies are delivered again up to 1.5 seconds later. By then the leader may have ' +
    'changed and the log may have grown. A stale AppendEntries must not truncate the log, a stale reply ' +
    'must not undo progress, and the commit index must never decrease (Raft §5.3; §5.5: RPCs are ' +
    'idempotent).',
  points: 0.5,
  replacedBy: 'raft/E/worlds',
  general: true,
  servers: 5,
  network: duplicating,
  situations: { 'commands were agreed on while messages came twice': 'always' },
  plan: (draw) => Array.from({ length: DUPLICATE_ROUNDS }, () => draw.integer(0, 5)),
  async run(cluster, disturbances) {
    for (const [round, disturbance] of disturbances.entries()) {
      for (let n = 0; n < 4; n++) await cluster.startEverywhere(`${round}.${n}`);
      await cluster.agree(`round ${round}`, 3, { retry: true });
      const [leader = cluster.at(0)] = cluster.claimants();
      if (disturbance === 0) cluster.disconnect(leader);
      if (disturbance === 1) {
        cluster.crash(leader);
        await cluster.sleep(20);
      }
      if (disturbance === 2) cluster.disconnect(cluster.after(leader, 1));
      await cluster.agree(`disturbed ${round}`, 3, { retry: true });
      cluster.restart(...cluster.servers);
    }
    cluster.reached('commands were agreed on while messages came twice');
    cluster.network.use(reliable());
    await cluster.agree('last', cluster.size, { retry: true });
  },
});
