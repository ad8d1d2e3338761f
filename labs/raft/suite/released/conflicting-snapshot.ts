import type { NodeId } from '@lockstep/api';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { SNAPSHOT_INTERVAL } from '../../src/service.ts';
import { reliable } from '../shared/networks.ts';
import { MISSED, PADDING } from '../shared/snapshots.ts';

/** How far the old leader's log extends past the snapshot that it receives. */
const BEYOND = [0, 3];

export const conflictingSnapshot = defineTest<Cluster>({
  id: 'raft/E/conflicting-snapshot',
  title: 'A snapshot ends at a conflicting entry',
  about:
    'A disconnected leader accepts commands while the others commit forty different ones and take a ' +
    "snapshot. The old leader has an entry at the snapshot's last index, but from a different term. Once " +
    "it installs the snapshot, it must use the snapshot's term for that index. Otherwise it will reject " +
    'every later AppendEntries (Raft §7; Figure 13, receiver rules 6 and 7).',
  points: 0.5,
  replacedBy: 'raft/E/repair-worlds',
  servers: 3,
  network: reliable,
  settings: { snapshots: true },
  situations: { 'a server was sent a snapshot that ends where it had an entry of its own': 'always' },
  async run(cluster) {
    for (const beyond of BEYOND) {
      const first = await cluster.agree(`before ${beyond}`, cluster.size, { retry: true });
      const old = await cluster.checkOneLeader();
      const end = lastBeforeSnapshot(first + MISSED);
      cluster.disconnect(old);
      await startUpTo(cluster, old, end + beyond);
      const installed = installedAt(cluster, old);
      await agreeUpTo(cluster, end + 1);
      cluster.connect(old);
      await cluster.agree(`after ${beyond}`, cluster.size, { retry: true });
      if (installedAt(cluster, old) > installed)
        cluster.reached('a server was sent a snapshot that ends where it had an entry of its own');
    }
  },
});

/** The first index, from `index` on, at which the service takes a snapshot. */
function lastBeforeSnapshot(index: number): number {
  return Math.ceil((index + 1) / SNAPSHOT_INTERVAL) * SNAPSHOT_INTERVAL - 1;
}

function installedAt(cluster: Cluster, node: NodeId): number {
  return cluster.world.driver(node)?.service.installed ?? 0;
}

/** Starts commands on a leader until one gets `index`. */
async function startUpTo(cluster: Cluster, leader: NodeId, index: number): Promise<void> {
  for (;;) {
    const started = await cluster.start(leader, 'x'.repeat(PADDING));
    if (started === undefined || started.index >= index) return;
  }
}

/** Commits commands on two servers up to at least `index`. */
async function agreeUpTo(cluster: Cluster, index: number): Promise<void> {
  await cluster.agree('the others', 2, { retry: true });
  await startUpTo(cluster, await cluster.checkOneLeader(), index - 1);
  await cluster.agree('end', 2, { retry: true });
}
