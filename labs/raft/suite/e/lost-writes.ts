import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { powerFailures } from '../shared/power-failures.ts';
import type { Outage } from '../shared/power-failures.ts';

export const lostWrites = defineTest<Cluster, Outage[]>({
  id: 'raft/E/lost-writes',
  title: 'A crash loses some unconfirmed writes',
  about:
    'Commands and snapshots arrive faster than the disks can write, and then some or all servers lose ' +
    'power. Each unconfirmed write may or may not survive. A later write can survive even if an earlier ' +
    'one is lost. After the restart, the log must have no gaps and must match the snapshot (Raft §5.5, ' +
    '§7).',
  points: 0.5,
  settings: { snapshots: true },
  ...powerFailures,
});
