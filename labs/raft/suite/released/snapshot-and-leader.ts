import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { ELECTION_MS } from '../../src/numbers.ts';
import { SNAPSHOT_INTERVAL } from '../../src/service.ts';
import { say } from '../../src/words.ts';
import { reliable } from '../shared/networks.ts';
import { sendSnapshot } from '../shared/snapshots.ts';

const LATER_MS = 4000;

export const snapshotAndLeader = defineTest<Cluster>({
  id: 'raft/E/snapshot-and-leader',
  title: "Snapshots don't disrupt the leader",
  about:
    'A server misses forty entries and receives a snapshot. Receiving it must not cause the server to ' +
    'start an election. Then the leader crashes, a new one is elected, and the old InstallSnapshot ' +
    "arrives again. The message's term is out of date, so the receiver must reject it, even if the " +
    'receiver is now the leader (Raft §7; Figure 13, receiver rule 1).',
  points: 1,
  replacedBy: 'raft/E/large-snapshot-worlds',
  servers: 3,
  network: reliable,
  settings: { snapshots: true },
  situations: { 'a snapshot of an earlier term came to a server that had a later leader': 'always' },
  avoidable: true,
  async run(cluster) {
    for (let i = 0; i < SNAPSHOT_INTERVAL + 2; i++)
      await cluster.agree(`${i}`, cluster.size, { retry: true });
    for (let round = 0; round < 3; round++) await successorRound(cluster, round);
  },
});

async function successorRound(cluster: Cluster, round: number): Promise<void> {
  const { world } = cluster;
  const behind = cluster.after(await cluster.checkOneLeader(), 1);
  const from = await sendSnapshot(cluster, behind, LATER_MS);
  const [old] = cluster.claimants();
  const term = Math.max(...cluster.servers.map((node) => cluster.termOf(node)));
  await cluster.sleep(ELECTION_MS);
  cluster.checkTermLasts(term, say('only a snapshot', {}));

  cluster.crash(...cluster.servers.filter((node) => node !== behind));
  // The lagging server is still running, so it will probably time out first.
  await cluster.sleep(200);
  cluster.restart(...cluster.servers.filter((node) => node !== behind && node !== old));
  const leader = await cluster.waitForLeader();
  cluster.restart(...cluster.servers);
  await cluster.sleep(ELECTION_MS);
  const later = cluster.termOf(leader);
  const isInTime = world.now < from + LATER_MS;
  await cluster.sleep(Math.max(0, from + LATER_MS + 100 - world.now));
  if (isInTime) cluster.reached('a snapshot of an earlier term came to a server that had a later leader');
  await cluster.sleep(ELECTION_MS);
  cluster.checkTermLasts(later, say('only an old message', {}));
  await cluster.agree(`after ${round}`, cluster.size, { retry: true });
}
