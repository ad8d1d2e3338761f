import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../src/cluster.ts';
import { ELECTION_MS } from '../src/numbers.ts';
import { say } from '../src/words.ts';
import { reliable } from './networks.ts';

const followerFailure = defineTest<Cluster>({
  id: 'raft/B/follower-failure',
  title: 'Progressive failure of followers',
  about:
    'The leader must still commit when one of its two followers is disconnected. When both followers are ' +
    'disconnected, the leader accepts a command but must not commit it, because it has no majority (Raft ' +
    '§5.3).',
  points: 2,
  servers: 3,
  course: ['TestFollowerFailure2B', 'TestFollowerFailure3B'],
  network: reliable,
  situations: { 'a leader without followers took a command': 'always' },
  async run(cluster) {
    await cluster.agree('101', cluster.size, { retry: false });
    const first = await cluster.checkOneLeader();
    cluster.disconnect(cluster.after(first, 1));
    await cluster.agree('102', cluster.size - 1, { retry: false });
    await cluster.sleep(ELECTION_MS);
    const last = await cluster.agree('103', cluster.size - 1, { retry: false });

    const leader = await cluster.checkOneLeader();
    cluster.disconnect(cluster.after(leader, 1), cluster.after(leader, 2));
    const lonely = await cluster.start(leader, '104');
    if (lonely === undefined) {
      return cluster.notLive(
        'leader stability',
        say('to accept a command', { node: leader }),
        cluster.world.now,
      );
    }
    cluster.checkNextIndex(lonely, last + 1);
    cluster.reached('a leader without followers took a command');
    await cluster.sleep(2 * ELECTION_MS);
    cluster.checkNotCommitted(lonely.index);
  },
});

const leaderFailure = defineTest<Cluster>({
  id: 'raft/B/leader-failure',
  title: 'Failure of leaders',
  about:
    'The leader is disconnected, and the other two servers continue. Then the second leader is ' +
    'disconnected too. From then on, nothing may be committed, even if start() accepts a command (Raft ' +
    '§5.3, §5.4).',
  points: 2,
  servers: 3,
  course: ['TestLeaderFailure2B', 'TestLeaderFailure3B'],
  network: reliable,
  situations: { 'cut off leaders were given a command': 'always' },
  async run(cluster) {
    await cluster.agree('101', cluster.size, { retry: false });
    const first = await cluster.checkOneLeader();
    cluster.disconnect(first);
    await cluster.agree('102', cluster.size - 1, { retry: false });
    await cluster.sleep(ELECTION_MS);
    const last = await cluster.agree('103', cluster.size - 1, { retry: false });

    cluster.disconnect(await cluster.checkOneLeader());
    await cluster.startEverywhere('104');
    cluster.reached('cut off leaders were given a command');
    await cluster.sleep(2 * ELECTION_MS);
    cluster.checkNotCommitted(last + 1);
  },
});

const failNoAgree = defineTest<Cluster>({
  id: 'raft/B/fail-no-agree',
  title: 'No agreement without a majority',
  about:
    'Three of four followers are disconnected, so the leader must not commit the command that it ' +
    'accepts. After the followers reconnect, the cluster may keep or discard that command, and must ' +
    'commit the next one. All five servers must then agree again (Raft §5.3).',
  points: 2,
  servers: 5,
  course: ['TestFailNoAgree2B', 'TestFailNoAgree3B'],
  network: reliable,
  situations: { 'a leader in a minority took a command': 'always' },
  async run(cluster) {
    const first = await cluster.agree('10', cluster.size, { retry: false });
    const leader = await cluster.checkOneLeader();
    const followers = [1, 2, 3].map((steps) => cluster.after(leader, steps));
    cluster.disconnect(...followers);
    const stuck = await cluster.start(leader, '20');
    if (stuck === undefined) {
      return cluster.notLive(
        'leader stability',
        say('to accept a command', { node: leader }),
        cluster.world.now,
      );
    }
    cluster.checkNextIndex(stuck, first + 1);
    cluster.reached('a leader in a minority took a command');
    await cluster.sleep(2 * ELECTION_MS);
    cluster.checkNotCommitted(stuck.index);

    // If one of the three becomes leader, it lacks the uncommitted entry and overwrites it.
    cluster.connect(...followers);
    const next = await cluster.startAtLeader('30');
    cluster.checkNextIndex(next, stuck.index, stuck.index + 1);
    await cluster.agree('1000', cluster.size, { retry: true });
  },
});

const rejoin = defineTest<Cluster>({
  id: 'raft/B/rejoin',
  title: 'A partitioned leader rejoins',
  about:
    'A disconnected leader accepts three commands while the others elect a new leader and commit. When ' +
    "the old leader rejoins, its entries conflict with the new leader's log and must be discarded (Raft " +
    '§5.3).',
  points: 3,
  servers: 3,
  course: ['TestRejoin2B', 'TestRejoin3B'],
  network: reliable,
  situations: { 'an old leader returned with entries that conflict': 'always' },
  avoidable: true,
  async run(cluster) {
    await cluster.agree('101', cluster.size, { retry: true });
    const first = await cluster.checkOneLeader();
    cluster.disconnect(first);
    const lost = [];
    for (const operation of ['102', '103', '104']) lost.push(await cluster.start(first, operation));

    const committed = await cluster.agree('103', 2, { retry: true });
    const second = await cluster.checkOneLeader();
    cluster.disconnect(second);

    // Two servers are now connected. Only the second leader's follower can win, because its log is more up to date.
    cluster.connect(first);
    await cluster.agree('104', 2, { retry: true });
    if (lost.some((start) => start?.index === committed)) {
      cluster.reached('an old leader returned with entries that conflict');
    }
    cluster.connect(second);
    await cluster.agree('105', cluster.size, { retry: true });
  },
});

/** The outdated server's clock runs this many times faster than the others. */
const HASTE = 4;
const LOOKS = 2;

const outdatedCandidate = defineTest<Cluster>({
  id: 'raft/B/outdated-candidate',
  title: 'An outdated candidate must not block elections',
  about:
    'A server with an outdated log can send but not receive, and it times out four times as often as the ' +
    'others. Each time, its higher term forces the leader to step down, and the others must elect a new ' +
    'leader. Reset the election timer when you grant a vote, not when you reject one (Raft §5.2, §5.4.1; ' +
    'Figure 2, followers).',
  points: 1,
  servers: 5,
  network: reliable,
  situations: { 'leaders were elected while an outdated server asked for votes': 'always' },
  async run(cluster) {
    const { world, network } = cluster;
    await cluster.agree('101', cluster.size, { retry: true });
    const outdated = cluster.after(await cluster.checkOneLeader(), 1);
    cluster.disconnect(outdated);
    world.bendClock(outdated, { rate: HASTE });
    await cluster.agree('102', cluster.size - 1, { retry: true });
    for (const other of cluster.servers) if (other !== outdated) network.block(other, outdated);
    cluster.connect(outdated);
    for (let look = 0; look < LOOKS; look++) {
      await cluster.sleep(ELECTION_MS);
      await cluster.waitForLeader();
    }
    cluster.reached('leaders were elected while an outdated server asked for votes');
    world.bendClock(outdated, { rate: 1 });
    network.heal();
    await cluster.agree('103', cluster.size, { retry: true });
  },
});

export const partitions = [followerFailure, leaderFailure, failNoAgree, rejoin, outdatedCandidate];
