import type { Cluster } from '@lockstep/lab-raft/cluster';
import { disk } from '@lockstep/test-harness/faults';
import { defineTest } from '@lockstep/test-harness/suite';
import { reliable } from '../shared/networks.ts';

const ROUNDS = 6;
/** A write takes much longer than an election's round trips, and a crash loses it. */
const SLOW = { writeMs: [10, 10], survival: 0 } as const;

/** Needs no commands, so it passes before a new leader can recover any. */
export const restarts = defineTest<Cluster>({
  id: 'restarts',
  title: 'A restarted server remembers its ballot or epoch',
  about:
    'As soon as a server becomes the leader, all servers crash and restart. In each round, one of the disks ' +
    'is slow. No ballot or epoch may be used twice, so a server must store its own before it leads.',
  points: 1,
  servers: 3,
  network: reliable,
  async run(cluster) {
    for (let round = 0; round < ROUNDS; round++) {
      for (const node of cluster.servers)
        cluster.world.useDisk(node, disk(node === cluster.at(round) ? SLOW : {}));
      await cluster.waitForLeader();
      cluster.crash(...cluster.servers);
      cluster.restart(...cluster.servers);
    }
    await cluster.checkOneLeader();
  },
});
