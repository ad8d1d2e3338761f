import { disk, promptDisk } from '@lockstep/test-harness/faults';
import type { DiskModel } from '@lockstep/test-harness/faults';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../src/cluster.ts';
import { ELECTION_MS } from '../src/numbers.ts';
import { SNAPSHOT_INTERVAL } from '../src/service.ts';
import { drawVoters, voteRounds } from '../src/vote-rounds.ts';
import { HASTY, reboot } from './faults.ts';
import { committedAt, goOnWithout, leaderWithOneFollower } from './part-e-durability.ts';
import { reliable } from './networks.ts';

/** Reads are slow enough for requests to arrive before the server has loaded its state. */
const unhurried = (): DiskModel => disk({ readMs: [300, 300] });

const slowBoot = defineTest<Cluster, number[]>({
  id: 'raft/E/slow-boot',
  title: 'Requests arrive before the state is loaded',
  about:
    "Two of three servers can't reach each other. The third server votes for one of them, crashes and " +
    'restarts. While it is slowly reading its disk, the other candidate asks for its vote in the same ' +
    'term. Later, a follower receives an entry during a slow restart. The leader commits that entry and ' +
    'then fails. A server must not vote or acknowledge entries until it has loaded its state (Raft §5.2, ' +
    '§5.3; Figure 2: persistent state).',
  points: 0.5,
  servers: 3,
  network: reliable,
  situations: {
    'a voter was asked for its vote while it read its disk': 'always',
    'a follower was sent an entry while it read its disk': 'always',
  },
  avoidable: true,
  plan: drawVoters,
  async run(cluster, voters) {
    await voteRounds(cluster, voters, {
      rounds: 2,
      whileDown: (voter) => cluster.world.useDisk(voter, unhurried()),
      restore: (voter) => cluster.world.useDisk(voter, promptDisk()),
      situation: 'a voter was asked for its vote while it read its disk',
    });
    const { leader, near, far } = await leaderWithOneFollower(cluster);
    cluster.crash(near);
    cluster.world.useDisk(near, unhurried());
    cluster.restart(near);
    await committedAt(cluster, leader);
    cluster.reached('a follower was sent an entry while it read its disk');
    await cluster.sleep(ELECTION_MS);
    // The third server lacks the entry. It requests a vote while the restarted follower is still reading its disk.
    cluster.crash(leader, near);
    cluster.restart(near);
    reboot(cluster, HASTY, far);
    await cluster.sleep(ELECTION_MS / 2);
    // If this server was elected without the entry, this command overwrites the entry.
    await cluster.start(far, 'in its place');
    reboot(cluster, 1, far);
    await goOnWithout(cluster, leader, [near, far]);
  },
});

/** Commands that careless code mistakes for a missing command. */
export const PLAIN: readonly unknown[] = ['', 0, false, null, [], {}];
const RESTARTS = 2;

const plainCommands = defineTest<Cluster>({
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
      rebootAll(cluster);
      cluster.reached('all servers restarted with a log that was empty behind the snapshot');
      await cluster.agree(`after restart ${i}`, cluster.size, { retry: true });
    }
  },
});

async function untilAllApplied(cluster: Cluster, index: number): Promise<void> {
  for (const node of cluster.servers) await cluster.untilApplied(node, index, { withinMs: 2 * ELECTION_MS });
}

function rebootAll(cluster: Cluster): void {
  cluster.crash(...cluster.servers);
  cluster.restart(...cluster.servers);
}

export const boots = [slowBoot, plainCommands];
