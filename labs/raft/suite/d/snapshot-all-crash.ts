import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { unreliable } from '../shared/networks.ts';

const ALL_CRASH_ROUNDS = 5;

export const snapshotAllCrash = defineTest<Cluster, number[]>({
  id: 'raft/D/snapshot-all-crash',
  title: 'Snapshots survive a crash of all servers',
  about:
    'In each of five rounds, the cluster commits 5 to 14 entries, and then all three servers crash and ' +
    'restart. The snapshot and the log on disk must be consistent. The next command must come after ' +
    'every committed entry (Raft §7).',
  points: 2,
  servers: 3,
  course: ['TestSnapshotAllCrash2D', 'TestSnapshotAllCrash3D'],
  network: unreliable,
  settings: { snapshots: true },
  situations: { 'all servers restarted from snapshots': 'always' },
  plan: (draw) => Array.from({ length: ALL_CRASH_ROUNDS }, () => draw.integer(5, 14)),
  async run(cluster, rounds) {
    await cluster.agree('first', cluster.size, { retry: true });
    for (const entries of rounds) {
      for (let i = 0; i < entries; i++) await cluster.agree(`${i}`, cluster.size, { retry: true });
      // The leader completeness judge checks that the next command gets a higher index.
      await cluster.agree('before', cluster.size, { retry: true });
      cluster.crash(...cluster.servers);
      cluster.restart(...cluster.servers);
      await cluster.agree('after', cluster.size, { retry: true });
    }
    if (cluster.servers.every((node) => (cluster.world.driver(node)?.service.snapshotIndex ?? 0) > 0)) {
      cluster.reached('all servers restarted from snapshots');
    }
  },
});
