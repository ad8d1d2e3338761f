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

/** Reads take so long that others ask a server for something while it does not know its own state. */
const unhurried = (): DiskModel => disk({ readMs: [300, 300] });

const slowBoot = defineTest<Cluster, number[]>({
  id: 'raft/E/slow-boot',
  title: 'A server that does not know its state yet',
  about:
    'Two of three servers cannot hear each other; the third votes for one of them, crashes, and takes its time to ' +
    'read its disk, while the other one asks for its vote in the same term. Then a follower is sent a command while ' +
    'it boots so slowly, and the leader that has committed it with its help is cut off. Until its state is there, a ' +
    'server can neither vote nor acknowledge anything (Raft §5.2, §5.3; Figure 2: persistent state).',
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
    // The other one knows nothing of all this, and asks for a vote while the follower reads its disk once more.
    cluster.crash(leader, near);
    cluster.restart(near);
    reboot(cluster, HASTY, far);
    await cluster.sleep(ELECTION_MS / 2);
    // One that leads without the command gives its place to another.
    await cluster.start(far, 'in its place');
    reboot(cluster, 1, far);
    await goOnWithout(cluster, leader, [near, far]);
  },
});

/** Commands that a careless test takes for none; each is started once. */
export const PLAIN: readonly unknown[] = ['', 0, false, null, [], {}];
const RESTARTS = 2;

const plainCommands = defineTest<Cluster>({
  id: 'raft/E/plain-commands',
  title: 'Empty commands are commands',
  about:
    'An empty string, 0, false, null, an empty array and an empty object are agreed on; then all servers restart, ' +
    'first with these commands in their logs, then with nothing but a snapshot, which ends where the log does. Raft ' +
    'does not look into commands: the service gets each of them back, and a log that is empty behind its snapshot ' +
    'has a last index and a last term (Raft §5.3, §7).',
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
