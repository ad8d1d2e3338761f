import type { NodeId } from '@lockstep/api';
import { disk } from '@lockstep/test-harness/faults';
import type { DiskModel } from '@lockstep/test-harness/faults';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { IDLE_CALLS, IDLE_WRITES, MORE_IDLE_CALLS } from '../shared/limits.ts';
import { reliable } from '../shared/networks.ts';
import { idleSecond } from '../shared/steps.ts';

const TERMS = 15;
const leisurely = (): DiskModel => disk({ writeMs: [30, 50] });
/** With this disk, a leader is elected while the slow server is still writing its own vote. */
const slow = (): DiskModel => disk({ writeMs: [400, 500] });

export const idleCosts = defineTest<Cluster>({
  id: 'raft/E/idle-costs',
  title: 'Former leaders stay quiet',
  about:
    'The leader is disconnected and replaced fifteen times, so some servers lead more than once. All ' +
    'five disks are slow, and on one of them a write takes longer than an election. Then the cluster is ' +
    'idle for a second. In that second, the cluster may make up to 120 RPCs (30 per follower, as in part ' +
    'B) and hardly any disk writes. The test also counts the RPCs in an idle second before the failures, ' +
    'and that count must not grow by more than ten. Cancel your timers when a leader or candidate steps ' +
    'down (Raft §5.2).',
  points: 0.5,
  replacedBy: 'raft/E/outage-worlds',
  servers: 5,
  network: reliable,
  disk: leisurely,
  situations: { 'servers that had led before led again': 'always' },
  async run(cluster) {
    cluster.world.useDisk(cluster.at(0), slow());
    await cluster.agree('first', cluster.size, { retry: true });
    const atFirst = await idleSecond(cluster);
    const led = new Set<NodeId>();
    let again = 0;
    for (let i = 0; i < TERMS; i++) {
      const leader = await cluster.checkOneLeader();
      if (led.has(leader)) again++;
      led.add(leader);
      cluster.disconnect(leader);
      await cluster.agree(`without ${leader}`, cluster.size - 1, { retry: true });
      cluster.connect(leader);
      await cluster.agree(`with ${leader}`, cluster.size, { retry: true });
    }
    if (again > 0) cluster.reached('servers that had led before led again');
    const inTheEnd = await idleSecond(cluster);
    const { bound } = cluster.world;
    bound('calls in an idle second', inTheEnd.calls, { atMost: IDLE_CALLS * (cluster.size - 1) });
    bound('more calls in an idle second than at first', inTheEnd.calls - atFirst.calls, {
      atMost: MORE_IDLE_CALLS,
    });
    bound('disk writes in an idle second', inTheEnd.diskWrites, { atMost: IDLE_WRITES });
  },
});
