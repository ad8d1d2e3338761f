import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { SNAPSHOT_INTERVAL } from '../../src/service.ts';
import { unreliable } from '../shared/networks.ts';

export const snapshotInit = defineTest<Cluster>({
  id: 'raft/D/snapshot-init',
  title: "The next write doesn't erase the snapshot",
  about:
    'All servers restart from a snapshot, commit one entry, and restart again. Committing the entry ' +
    "makes Raft write to disk. This write will erase the snapshot if Raft didn't restore all of it, or " +
    "doesn't include it in the saved state (Raft §7).",
  points: 2,
  servers: 3,
  course: ['TestSnapshotInit2D', 'TestSnapshotInit3D'],
  network: unreliable,
  settings: { snapshots: true },
  situations: { 'a server restarted twice from the same snapshot': 'always' },
  async run(cluster) {
    await cluster.agree('first', cluster.size, { retry: true });
    for (let i = 0; i <= SNAPSHOT_INTERVAL; i++) await cluster.agree(`${i}`, cluster.size, { retry: true });
    cluster.crash(...cluster.servers);
    cluster.restart(...cluster.servers);
    // One entry, so that every server writes to its disk.
    await cluster.agree('between', cluster.size, { retry: true });
    const restored = cluster.servers.map((node) => cluster.world.driver(node)?.service.snapshotIndex);
    cluster.crash(...cluster.servers);
    cluster.restart(...cluster.servers);
    await cluster.agree('last', cluster.size, { retry: true });
    if (restored.every((index) => index !== undefined && index > 0)) {
      cluster.reached('a server restarted twice from the same snapshot');
    }
  },
});
