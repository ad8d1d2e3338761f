import type { NodeId } from '@lockstep/api';
import { disk, promptDisk } from '@lockstep/test-harness/faults';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { ELECTION_MS } from '../../src/numbers.ts';
import { reliable } from '../shared/networks.ts';

interface Outage {
  /** How long after its next snapshot each server loses power. */
  readonly afterMs: readonly number[];
}

const OUTAGES = 8;
const LONGEST_MS = 25;

export const snapshotCrash = defineTest<Cluster, Outage[]>({
  id: 'raft/E/snapshot-crash',
  title: 'A crash while a snapshot is being written',
  about:
    'In each of eight rounds, every server crashes within 25 ms of taking a snapshot. A disk write takes ' +
    '5 to 10 ms. Whichever writes survive, the snapshot and the log must be consistent, and no committed ' +
    'entry may be lost (Raft §7).',
  points: 0.5,
  replacedBy: 'raft/E/worlds',
  servers: 3,
  network: reliable,
  settings: { snapshots: true },
  situations: { 'servers crashed right after they had taken snapshots': 'always' },
  avoidable: true,
  plan: (draw) =>
    Array.from({ length: OUTAGES }, () => ({
      afterMs: Array.from({ length: 3 }, () => draw.integer(0, LONGEST_MS)),
    })),
  async run(cluster, outages) {
    for (const [round, { afterMs }] of outages.entries()) {
      await cluster.agree(`before ${round}`, cluster.size, { retry: true });
      let crashed = 0;
      const victims = cluster.servers.map((node, i) => async () => {
        if (await crashAfterSnapshot(cluster, node, afterMs[i] ?? 0)) crashed++;
      });
      await cluster.together([...victims, () => keepCommanding(cluster, round)]);
      if (crashed === cluster.size) cluster.reached('servers crashed right after they had taken snapshots');
      for (const node of cluster.servers) cluster.world.useDisk(node, promptDisk());
      cluster.restart(...cluster.servers);
    }
    await cluster.agree('last', cluster.size, { retry: true });
  },
});

/**
 * How long the script submits commands while it waits for the moment to crash. Every server takes a snapshot within
 * this time.
 */
const COMMANDING_MS = 3 * ELECTION_MS;

async function crashAfterSnapshot(cluster: Cluster, node: NodeId, afterMs: number): Promise<boolean> {
  const { world } = cluster;
  const snapshotIndex = (): number => world.driver(node)?.service.snapshotIndex ?? 0;
  world.useDisk(node, disk({ writeMs: [5, 10], survival: 0.5 }));
  const [before, until] = [snapshotIndex(), world.now + COMMANDING_MS];
  while (snapshotIndex() === before && world.now < until) await cluster.sleep(1);
  const isTaken = snapshotIndex() > before;
  await cluster.sleep(afterMs);
  cluster.crash(node);
  return isTaken;
}

async function keepCommanding(cluster: Cluster, round: number): Promise<void> {
  const until = cluster.world.now + COMMANDING_MS;
  while (cluster.world.now < until && cluster.connected.length > 0) {
    for (const leader of cluster.claimants()) await cluster.start(leader, `under way ${round}`);
    await cluster.sleep(4);
  }
}
