import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { powerFailures } from '../shared/power-failures.ts';
import type { Outage } from '../shared/power-failures.ts';

export const overlappingWrites = defineTest<Cluster, Outage[]>({
  id: 'raft/C/overlapping-writes',
  title: 'A later write survives without an earlier one',
  about:
    'Commands arrive faster than the disks can write, and then some or all servers lose power. If several ' +
    'writes are in flight, any of them may be lost. After the restart, the log must have no gaps (Raft §5.5).',
  points: 1,
  ...powerFailures,
});
