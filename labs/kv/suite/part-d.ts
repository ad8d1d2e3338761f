import { definePart, defineTest } from '@lockstep/test-harness/suite';
import type { Test } from '@lockstep/test-harness/suite';
import type { Cluster } from '../src/cluster.ts';
import type { KvSettings } from '../src/settings.ts';
import { drawFaults, underLoad } from './part-b-faults.ts';
import type { FaultPlan } from './part-b-faults.ts';
import { askMinority } from './part-b-leadership.ts';
import { appliedLate } from './part-d-applied.ts';
import { costs } from './part-d-costs.ts';
import { byIndex } from './part-d-index.ts';
import { DRIFT_BOUND, leases } from './part-d-leases.ts';
import { reliable, unreliable } from './networks.ts';
import { scaleWorlds } from './scale-worlds.ts';
import { stormTest } from './storms.ts';
import { readWorlds } from './worlds.ts';

const storm = stormTest({
  id: 'kv/D/index',
  title: 'Reads with readIndex during power failures, partitions and message loss',
  points: 1,
  replacedBy: 'kv/D/index-worlds',
  isCrashing: true,
  isPartitioned: true,
  isUnreliable: true,
  reads: { reads: 'index' },
});

const minority = defineTest<Cluster>({
  id: 'kv/D/index-minority',
  title: "A leader in a minority can't confirm reads",
  about:
    "The leader and one of its four followers are cut off from the rest. It can't confirm its leadership " +
    'with a majority, so it must not answer any reads. The other servers have a new leader by then.',
  points: 1,
  servers: 5,
  network: unreliable,
  settings: { clients: 2, reads: 'index' },
  run: askMinority,
});

/** Gives every clock its own offset, and its own rate within the bound. */
function bendClocks(cluster: Cluster): void {
  for (const server of cluster.servers) {
    const rate = 1 + DRIFT_BOUND * (2 * cluster.draw.uniform() - 1);
    cluster.world.bendClock(server, { rate, skewMs: cluster.draw.integer(0, 10_000) });
  }
}

const faults = defineTest<Cluster, FaultPlan>({
  id: 'kv/D/lease-faults',
  title: 'Leases while leaders pause, crash or are partitioned',
  about:
    'All clocks drift within the bound. Leaders crash, are cut off from the other servers, or are ' +
    'paused. A paused leader wakes up thinking that it still holds a lease. No read may be stale.',
  points: 2,
  replacedBy: 'kv/D/lease-worlds',
  servers: 5,
  network: reliable,
  settings: { clients: 4, reads: 'lease', clockDriftBound: DRIFT_BOUND },
  plan: (draw) => drawFaults(draw, 4, 6, 100, 900),
  async run(cluster, plan) {
    bendClocks(cluster);
    await underLoad(cluster, plan, async ({ place, ms }, server) => {
      const others = cluster.servers.filter((other) => other !== server);
      if (place === 0) cluster.crash(server);
      else if (place < 3) cluster.world.pause(server);
      else cluster.cut([server], others);
      await cluster.sleep(ms);
      cluster.restart(server);
      cluster.world.resume(server);
      cluster.network.heal();
    });
  },
});

const late = [
  appliedLate('kv/D/index-applied-late', 'Reads with readIndex while entries are applied late', {
    reads: 'index',
  }),
  appliedLate('kv/D/lease-applied-late', 'Reads under a lease while entries are applied late', {
    reads: 'lease',
    clockDriftBound: DRIFT_BOUND,
  }),
];

/** Part D: reads that bypass the log. */
export const partD = definePart<Cluster>({
  id: 'D',
  title: 'Reads without the log',
  tests: [
    ...[storm, minority, ...byIndex, ...leases, faults, ...late, ...costs, ...readWorlds].map(asking),
    scaleWorlds.index,
    scaleWorlds.lease,
  ],
});

/** Declares that a test needs Raft's optional read methods, which the Raft lab doesn't require. */
function asking(test: Test<Cluster>): Test<Cluster> {
  const isLeased = (test.settings as KvSettings).reads === 'lease';
  return { ...test, asksOfLayers: { raft: ['readIndex', ...(isLeased ? ['leaseReadIndex'] : [])] } };
}
