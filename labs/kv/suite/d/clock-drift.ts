import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { DRIFT_BOUND, driftApart, LEASE_SETTINGS, READ, REPLACED, ROUNDS } from '../shared/leases.ts';
import { reliable } from '../shared/networks.ts';

/** Tests that a lease allows for the drift bound. */
export const clockDrift = defineTest<Cluster, number[]>({
  id: 'kv/D/clock-drift',
  title: 'Clocks drift apart within the bound',
  about:
    "The leader's clock runs slow and the others run fast, by as much as clockDriftBound allows. Then " +
    'the leader is partitioned. Its lease must expire before a new leader can be elected (Raft ' +
    'dissertation §6.4.1).',
  points: 0.5,
  servers: 5,
  network: reliable,
  settings: { ...LEASE_SETTINGS, clockDriftBound: DRIFT_BOUND },
  situations: { [READ]: 'always', [REPLACED]: 'always' },
  plan: (draw) => Array.from({ length: ROUNDS }, () => draw.integer(0, 100)),
  run: (cluster, pauses) => driftApart(cluster, pauses, DRIFT_BOUND),
});
