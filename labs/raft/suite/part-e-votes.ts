import type { NodeId } from '@lockstep/api';
import { compose, disk, duplication, promptDisk } from '@lockstep/test-harness/faults';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../src/cluster.ts';
import { ELECTION_MS } from '../src/numbers.ts';
import { waitShortly } from '../src/wait-shortly.ts';
import { say } from '../src/words.ts';
import { distant, lateReplies, reliable } from './networks.ts';

/** Long enough for any implementation to have written a command to its own disk. */
const WRITTEN_MS = 200;

const OWN_VOTE_ROUNDS = 3;

const ownVote = defineTest<Cluster>({
  id: 'raft/E/own-vote',
  title: 'A candidate persists its own vote before it asks for others',
  about:
    'Only one server has the latest entry, so only it can be elected. Its disk is slow, and it crashes ' +
    'as soon as it wins. After the restart it must remember that term and its own vote. Persist both ' +
    'before you send any RequestVote (Raft §5.2, Figure 2: persistent state).',
  points: 1,
  servers: 3,
  network: reliable,
  situations: { 'a candidate crashed in the moment in which it was elected': 'always' },
  avoidable: true,
  async run(cluster) {
    for (let round = 0; round < OWN_VOTE_ROUNDS; round++) {
      await cluster.agree(`before ${round}`, cluster.size, { retry: true });
      const longest = await withLongestLog(cluster, `alone ${round}`);
      if (longest !== undefined) await electAndCrash(cluster, longest);
      cluster.network.heal();
    }
    await cluster.agree('last', cluster.size, { retry: true });
  },
});

/** Gives a disconnected leader an extra entry, crashes all servers, and returns that leader. */
async function withLongestLog(cluster: Cluster, operation: string): Promise<NodeId | undefined> {
  const leader = await cluster.checkOneLeader();
  cluster.disconnect(leader);
  const started = await cluster.start(leader, operation);
  await cluster.sleep(WRITTEN_MS);
  cluster.crash(...cluster.servers);
  return started === undefined ? undefined : leader;
}

async function electAndCrash(cluster: Cluster, candidate: NodeId): Promise<void> {
  const { world, network } = cluster;
  const [one, other] = [cluster.after(candidate, 1), cluster.after(candidate, 2)];
  // Otherwise these two could elect each other.
  network.block(one, other);
  network.block(other, one);
  world.useDisk(candidate, disk({ writeMs: [10, 10], survival: 0 }));
  cluster.restart(...cluster.servers);
  const leader = await cluster.waitForLeader();
  if (leader === candidate) cluster.reached('a candidate crashed in the moment in which it was elected');
  cluster.crash(candidate);
  world.useDisk(candidate, promptDisk());
  cluster.restart(candidate);
  await cluster.sleep(ELECTION_MS);
}

/**
 * Vote delays in ms, chosen to fall between a candidate's first and second election timeout. Most implementations use
 * timeouts of 150 to 600 ms. Some use twice that, and wait a second for a reply.
 */
const LATE_MS: readonly (readonly [least: number, most: number])[] = [
  ...Array.from({ length: 8 }, () => [350, 590] as const),
  ...Array.from({ length: 4 }, () => [590, 950] as const),
];
/** The time that an isolated candidate gets to start a new term and receive replies. */
const VOTED_MS = 2 * ELECTION_MS;

const lateVotes = defineTest<Cluster, number[]>({
  id: 'raft/E/late-votes',
  title: "Votes from an earlier term don't count",
  about:
    "A candidate gets both of the other servers' votes, but the replies are delayed, often until its " +
    "next term. Meanwhile the candidate's outgoing messages are blocked, and the others elect a leader, " +
    'often in that same term. If the candidate counts the old votes, there will be two leaders (Raft ' +
    '§5.2).',
  points: 1,
  replacedBy: 'raft/E/cluster-worlds',
  servers: 3,
  network: reliable,
  situations: { 'the voters elected one of themselves while their votes were under way': 'always' },
  plan: (draw) => LATE_MS.map(([least, most]) => draw.integer(least, most)),
  async run(cluster, delaysMs) {
    for (const [round, delayMs] of delaysMs.entries()) {
      await cluster.agree(`before ${round}`, cluster.size, { retry: true });
      await electBesideLateVotes(cluster, cluster.at(round), delayMs);
      cluster.network.heal();
      cluster.network.use(reliable());
    }
    await cluster.agree('last', cluster.size, { retry: true });
  },
});

async function electBesideLateVotes(cluster: Cluster, candidate: NodeId, delayMs: number): Promise<void> {
  const voters = cluster.servers.filter((node) => node !== candidate);
  const before = cluster.termOf(candidate);
  cluster.crash(...cluster.servers);
  cluster.network.use(lateReplies(delayMs, { to: candidate }));
  cluster.restart(candidate);
  const hasBegun = (): boolean => cluster.termOf(candidate) > before;
  // With PreVote, an isolated server doesn't start a new term, so restart the voters after a while anyway.
  await waitShortly(cluster, hasBegun, VOTED_MS);
  cluster.restart(...voters);
  await waitShortly(
    cluster,
    () => hasBegun() && voters.every((node) => isInTermOf(cluster, node, candidate)),
    VOTED_MS,
  );
  for (const voter of voters) cluster.network.block(candidate, voter);
  const from = cluster.world.now;
  await cluster.world.until(() => cluster.claimants().some((node) => voters.includes(node)), {
    withinMs: 5 * ELECTION_MS,
    violation: () => cluster.liveness('leader election', say('one to lead', { nodes: voters }), from),
  });
  cluster.reached('the voters elected one of themselves while their votes were under way');
  await cluster.sleep(delayMs);
}

function isInTermOf(cluster: Cluster, node: NodeId, other: NodeId): boolean {
  return cluster.termOf(node) >= cluster.termOf(other);
}

const RIVAL_ROUNDS = 12;
/** A losing candidate that doesn't step down starts another term within this time. */
const STABLE_MS = ELECTION_MS;

const rivals = defineTest<Cluster>({
  id: 'raft/E/rival-candidates',
  title: 'A candidate that loses steps down',
  about:
    'All servers restart twelve times. Messages take 25 ms, so two servers often become candidates in ' +
    'the same term. The loser must follow the winner as soon as a heartbeat arrives, or it will depose ' +
    'the new leader (Raft §5.2). Voters must also reset their election timers (Figure 2, followers).',
  points: 1,
  replacedBy: 'raft/E/small-cluster-worlds',
  servers: 5,
  network: distant,
  situations: { 'a leader was elected, and nothing disturbed it': 'always' },
  async run(cluster) {
    for (let round = 0; round < RIVAL_ROUNDS; round++) {
      cluster.crash(...cluster.servers);
      cluster.restart(...cluster.servers);
      const leader = await cluster.waitForLeader();
      const term = cluster.termOf(leader);
      await cluster.sleep(STABLE_MS);
      cluster.checkTermLasts(term);
    }
    cluster.reached('a leader was elected, and nothing disturbed it');
    await cluster.agree('last', cluster.size, { retry: true });
  },
});

const COPY_MS = 60;
const COPY_ROUNDS = 5;
/** Clock rates of the candidate and the voter. */
const [HASTY, PATIENT] = [1.6, 0.2];

const copiedRequests = defineTest<Cluster>({
  id: 'raft/E/copied-requests',
  title: 'A vote request arrives twice, and the first reply is lost',
  about:
    'One of three servers is down. One of the remaining servers asks the other for its vote. The reply ' +
    'is lost, and then a duplicate of the request arrives. The voter must vote for the same candidate ' +
    'again (Raft §5.2, Figure 2: votedFor is null or candidateId). The test passes if this works in at ' +
    'least one of five rounds.',
  points: 1,
  servers: 3,
  network: reliable,
  situations: { 'a second answer elected a candidate that had not heard the first': 'always' },
  async run(cluster) {
    const from = cluster.world.now;
    let won = 0;
    for (let round = 0; round < COPY_ROUNDS; round++) {
      await cluster.agree(`before ${round}`, cluster.size, { retry: true });
      if (await wonByItsCopy(cluster, cluster.at(round), cluster.at(round + 1))) won++;
      for (const node of cluster.servers) cluster.world.bendClock(node, { rate: 1 });
      cluster.network.heal();
      cluster.network.use(reliable());
      cluster.restart(...cluster.servers);
    }
    const awaited = 'a voter to grant its vote again to the same candidate, after its first reply was lost';
    if (won === 0) cluster.notLive('leader election', awaited, from);
    cluster.reached('a second answer elected a candidate that had not heard the first');
    await cluster.agree('last', cluster.size, { retry: true });
  },
});

/** Returns true if the candidate wins the same term in which the voter's first reply was lost. */
async function wonByItsCopy(cluster: Cluster, candidate: NodeId, voter: NodeId): Promise<boolean> {
  const before = cluster.termOf(candidate);
  cluster.crash(...cluster.servers);
  cluster.network.use(compose(reliable(), duplication(1, COPY_MS)));
  cluster.network.block(voter, candidate);
  cluster.world.bendClock(candidate, { rate: HASTY });
  cluster.world.bendClock(voter, { rate: PATIENT });
  cluster.restart(candidate, voter);
  const hasBegun = (): boolean => cluster.termOf(candidate) > before;
  await waitShortly(cluster, () => hasBegun() && isInTermOf(cluster, voter, candidate), VOTED_MS);
  // Give the first reply time to be dropped.
  await cluster.sleep(2);
  // With PreVote, the candidate hasn't started a term yet.
  const term = Math.max(cluster.termOf(candidate), before + 1);
  cluster.network.unblock(voter, candidate);
  const leads = (): boolean => cluster.claimants().includes(candidate);
  await waitShortly(cluster, () => leads() || cluster.termOf(candidate) > term, VOTED_MS);
  return leads() && cluster.termOf(candidate) === term;
}

export const votes = [ownVote, lateVotes, copiedRequests, rivals];
