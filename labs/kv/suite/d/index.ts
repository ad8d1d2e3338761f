import { definePart } from '@lockstep/test-harness/suite';
import type { Test } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import type { KvSettings } from '../../src/settings.ts';
import { quietWorlds } from '../quiet/tests.ts';
import { scaleWorlds } from '../scale/tests.ts';
import { readWorlds } from '../worlds/tests.ts';
import { appliedLate } from './applied-late.ts';
import { clockDrift } from './clock-drift.ts';
import { costs } from './costs.ts';
import { deposedLeader } from './deposed-leader.ts';
import { newLeader } from './new-leader.ts';
import { noLease } from './no-lease.ts';

/** Part D: reads that bypass the log. */
export const partD = definePart<Cluster>({
  id: 'D',
  title: 'Reads without the log',
  tests: [
    ...[
      deposedLeader.minority,
      ...newLeader,
      deposedLeader.asleep,
      clockDrift,
      noLease,
      ...appliedLate,
      ...costs,
      ...readWorlds,
      quietWorlds.index,
      quietWorlds.lease,
    ].map(asking),
    scaleWorlds.index,
    scaleWorlds.lease,
  ],
});

/** Declares that a test needs Raft's optional read methods, which the Raft lab doesn't require. */
function asking(test: Test<Cluster>): Test<Cluster> {
  const isLeased = (test.settings as KvSettings).reads === 'lease';
  return { ...test, asksOfLayers: { raft: ['readIndex', ...(isLeased ? ['leaseReadIndex'] : [])] } };
}
