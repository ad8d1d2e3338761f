import { disk, promptDisk } from '@lockstep/test-harness/faults';
import type { DiskModel } from '@lockstep/test-harness/faults';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { ELECTION_MS } from '../../src/numbers.ts';
import { drawVoters, voteRounds } from '../../src/vote-rounds.ts';
import { HASTY, reboot } from '../shared/faults.ts';
import { reliable } from '../shared/networks.ts';
import { committedAt, commitWithout, leaderWithOneFollower } from '../shared/steps.ts';

/** Reads are slow enough for requests to arrive before the server has loaded its state. */
const unhurried = (): DiskModel => disk({ readMs: [300, 300] });

export const slowBoot = defineTest<Cluster, number[]>({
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
    const index = await committedAt(cluster, leader);
    if (index !== undefined) cluster.reached('a follower was sent an entry while it read its disk');
    await cluster.sleep(ELECTION_MS);
    // The third server lacks the entry. It requests a vote while the restarted follower is still reading its disk.
    cluster.crash(leader, near);
    cluster.restart(near);
    reboot(cluster, HASTY, far);
    await cluster.sleep(ELECTION_MS / 2);
    // If this server was elected without the entry, this command overwrites the entry.
    await cluster.start(far, 'in its place');
    reboot(cluster, 1, far);
    await commitWithout(cluster, leader, [near, far]);
  },
});
