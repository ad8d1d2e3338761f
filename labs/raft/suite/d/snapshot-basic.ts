import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { drawRounds, snapshotRounds } from '../../src/snapshot-rounds.ts';
import type { Round } from '../../src/snapshot-rounds.ts';
import { reliable } from '../shared/networks.ts';

export const snapshotBasic = defineTest<Cluster, Round[]>({
  id: 'raft/D/snapshot-basic',
  title: 'Snapshots keep the log short',
  about:
    'Each service gives Raft a snapshot every ten entries. Raft must discard the entries that the ' +
    'snapshot covers. Its own state on disk must stay under 2000 bytes while the cluster commits about ' +
    '300 entries (Raft §7).',
  points: 2,
  servers: 3,
  course: ['TestSnapshotBasic2D', 'TestSnapshotBasic3D'],
  network: reliable,
  settings: { snapshots: true },
  situations: { 'every server has taken snapshots': 'always' },
  plan: drawRounds,
  run: (cluster, rounds) => snapshotRounds(cluster, rounds, 'none'),
});
