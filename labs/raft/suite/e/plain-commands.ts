import type { NodeId } from '@lockstep/api';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { ELECTION_MS } from '../../src/numbers.ts';
import { SNAPSHOT_INTERVAL } from '../../src/service.ts';
import { reliable } from '../shared/networks.ts';
import { PLAIN } from '../shared/steps.ts';

const RESTARTS = 2;

export const plainCommands = defineTest<Cluster>({
  id: 'raft/E/plain-commands',
  title: 'Empty and falsy commands',
  about:
    'The cluster commits an empty string, 0, false, null, an empty array and an empty object. Raft must ' +
    'deliver each of them unchanged. All servers then restart with these commands in the log. Later they ' +
    'restart with a snapshot and an empty log. Even an empty log has a last index and a last term (Raft ' +
    '§5.3, §7).',
  points: 0.5,
  servers: 3,
  network: reliable,
  settings: { snapshots: true },
  situations: { 'all servers restarted with a log that was empty behind the snapshot': 'always' },
  avoidable: true,
  async run(cluster) {
    let last = await cluster.agree('first', cluster.size, { retry: true });
    const leader = await cluster.checkOneLeader();
    for (const command of PLAIN) last = (await cluster.startPlain(leader, command))?.index ?? last;
    await untilAllApplied(cluster, last);
    rebootAll(cluster);
    while ((last + 1) % SNAPSHOT_INTERVAL !== 0)
      last = await cluster.agree('more', cluster.size, { retry: true });
    await cluster.sleep(ELECTION_MS / 2);
    for (let i = 0; i < RESTARTS; i++) {
      const isEmpty = cluster.servers.every((node) => isCompacted(cluster, node));
      rebootAll(cluster);
      if (isEmpty) cluster.reached('all servers restarted with a log that was empty behind the snapshot');
      await cluster.agree(`after restart ${i}`, cluster.size, { retry: true });
    }
  },
});

async function untilAllApplied(cluster: Cluster, index: number): Promise<void> {
  for (const node of cluster.servers) await cluster.untilApplied(node, index, { withinMs: 2 * ELECTION_MS });
}

/** True if the service's latest snapshot covers every command that it has applied. */
function isCompacted({ world }: Cluster, node: NodeId): boolean {
  const service = world.driver(node)?.service;
  return service !== undefined && service.snapshotIndex === service.lastApplied;
}

function rebootAll(cluster: Cluster): void {
  cluster.crash(...cluster.servers);
  cluster.restart(...cluster.servers);
}
