import type { NodeId } from '@lockstep/api';
import { disk, promptDisk } from '@lockstep/test-harness/faults';
import type { DiskModel } from '@lockstep/test-harness/faults';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../src/cluster.ts';
import { ELECTION_MS } from '../src/numbers.ts';
import { SNAPSHOT_INTERVAL } from '../src/service.ts';
import { drawVoters, voteRounds } from '../src/vote-rounds.ts';
import { reliable } from './networks.ts';

/*
 * These tests catch replies that are sent before their writes are durable. A write takes 10 ms, which leaves room for
 * a crash on every seed. Unconfirmed writes never survive.
 */

const WRITE_MS = 10;
export const slow = (): DiskModel => disk({ writeMs: [WRITE_MS, WRITE_MS], survival: 0 });

/** The polling interval, which is much shorter than a write. */
const WATCH_MS = 0.2;
const COMMIT_MS = 2_000;

interface Pair {
  readonly leader: NodeId;
  readonly near: NodeId;
  readonly far: NodeId;
}

/** Sets up a leader that reaches only one of its two followers. */
export async function leaderWithOneFollower(cluster: Cluster): Promise<Pair> {
  await cluster.agree('first', cluster.size, { retry: true });
  const leader = await cluster.checkOneLeader();
  const [near, far] = [cluster.after(leader, 1), cluster.after(leader, 2)];
  cluster.disconnect(far);
  await cluster.sleep(50);
  return { leader, near, far };
}

/**
 * Starts a command on the leader and waits until some server applies it. Returns `undefined` if the leader has
 * stepped down.
 */
export async function committedAt(cluster: Cluster, leader: NodeId): Promise<number | undefined> {
  const started = await cluster.start(leader, 'precious');
  if (started === undefined) return undefined;
  const from = cluster.world.now;
  await cluster.world.until(() => cluster.appliedBy(started.index).length > 0, {
    withinMs: COMMIT_MS,
    everyMs: WATCH_MS,
    violation: () => cluster.liveness('agreement', 'a leader and one follower to commit a command', from),
  });
  return started.index;
}

/** The two remaining servers elect a leader and commit a command. Then the third rejoins. */
export async function goOnWithout(
  cluster: Cluster,
  absent: NodeId,
  present: readonly NodeId[],
): Promise<void> {
  for (const node of present) {
    cluster.world.useDisk(node, promptDisk());
    cluster.restart(node);
  }
  await cluster.agree('after the crash', 2, { retry: true });
  cluster.world.useDisk(absent, promptDisk());
  cluster.restart(absent);
  await cluster.agree('last', cluster.size, { retry: true });
}

const followerAck = defineTest<Cluster>({
  id: 'raft/E/follower-ack',
  title: 'A follower persists entries before it acknowledges them',
  about:
    'The leader commits a command with the help of one follower, which has a slow disk. That follower ' +
    'crashes as soon as the command commits. It then forms a majority with a server that never saw the ' +
    'command. The command survives only if the follower persisted it before replying (Raft §5.5; Figure ' +
    '2: updated on stable storage before responding to RPCs).',
  points: 1,
  servers: 3,
  network: reliable,
  situations: { 'a follower crashed right after its acknowledgement had committed an entry': 'always' },
  avoidable: true,
  async run(cluster) {
    const { leader, near, far } = await leaderWithOneFollower(cluster);
    cluster.world.useDisk(near, slow());
    if ((await committedAt(cluster, leader)) !== undefined) {
      cluster.reached('a follower crashed right after its acknowledgement had committed an entry');
    }
    cluster.crash(near);
    cluster.disconnect(leader);
    await goOnWithout(cluster, leader, [near, far]);
  },
});

const ownEntry = defineTest<Cluster>({
  id: 'raft/E/own-entry',
  title: 'The leader counts its own copy only once it is durable',
  about:
    'A leader with a slow disk commits a command with the help of one follower, and crashes immediately. ' +
    'It then forms a majority with a server that never saw the command. So the leader may count itself ' +
    'toward the majority only after the entry is on its own disk (Raft §5.3; dissertation §10.2.1). Two ' +
    'more rounds add a second command, so that two disk writes overlap. In one of those rounds, the ' +
    'service also takes a snapshot.',
  points: 1,
  servers: 3,
  network: reliable,
  settings: { snapshots: true },
  situations: { 'a leader crashed right after it had committed an entry': 'always' },
  avoidable: true,
  async run(cluster) {
    for (const other of ['none', 'before', 'after'] as const) {
      const { leader, near, far } = await leaderWithOneFollower(cluster);
      if (other === 'before') await upToSnapshot(cluster, leader);
      cluster.world.useDisk(leader, slow());
      if ((await committedBeside(cluster, leader, other)) !== undefined) {
        cluster.reached('a leader crashed right after it had committed an entry');
      }
      cluster.crash(leader);
      cluster.disconnect(near);
      await goOnWithout(cluster, near, [leader, far]);
    }
  },
});

/** Commits commands until the next one triggers a snapshot. */
async function upToSnapshot(cluster: Cluster, leader: NodeId): Promise<void> {
  for (let i = 0; i < SNAPSHOT_INTERVAL; i++) {
    const index = await committedAt(cluster, leader);
    if (index === undefined || (index + 2) % SNAPSHOT_INTERVAL === 0) return;
  }
}

/**
 * Like {@link committedAt}, but with a second command. The second command's disk write is timed in one of two ways.
 * It finishes just before the follower's reply arrives, or it starts during the first command's write.
 */
async function committedBeside(
  cluster: Cluster,
  leader: NodeId,
  other: 'none' | 'before' | 'after',
): Promise<number | undefined> {
  const otherOne = (): Promise<unknown> => cluster.start(leader, 'under way');
  if (other === 'before') {
    await otherOne();
    await cluster.sleep(WRITE_MS - 0.3);
  }
  let committed: number | undefined;
  const ended = cluster.world.spawn(async () => {
    committed = await committedAt(cluster, leader);
  });
  if (other === 'after') {
    await cluster.sleep(WRITE_MS / 2);
    await otherOne();
  }
  await ended;
  return committed;
}

const voteReply = defineTest<Cluster, number[]>({
  id: 'raft/E/vote-reply',
  title: 'A voter persists its vote before it replies',
  about:
    "Two of three servers can't reach each other. The third server has a slow disk. It votes for one of " +
    'the other two, and crashes as soon as that candidate wins. After the restart, the other candidate ' +
    "asks for its vote in the same term. If the first vote wasn't on disk, the term gets two leaders " +
    '(Raft §5.2, §5.5).',
  points: 1,
  servers: 3,
  network: reliable,
  situations: { 'a voter crashed in the moment in which its vote had elected a leader': 'always' },
  avoidable: true,
  plan: drawVoters,
  run: (cluster, voters) =>
    voteRounds(cluster, voters, {
      prepare: (voter) => cluster.world.useDisk(voter, slow()),
      restore: (voter) => cluster.world.useDisk(voter, promptDisk()),
      situation: 'a voter crashed in the moment in which its vote had elected a leader',
    }),
});

const TRUNCATION_ROUNDS = 3;

const truncation = defineTest<Cluster>({
  id: 'raft/E/truncation',
  title: 'Truncated entries stay truncated',
  about:
    'A leader and one follower are cut off while they hold three uncommitted entries. The old leader ' +
    'rejoins, and a new leader overwrites those entries with one of its own. The old leader helps to ' +
    'commit that entry and then crashes. If it reloads the old entries from disk, it will vote for the ' +
    'outdated follower, and the committed entry will be lost (Raft §5.3, §5.4.1).',
  points: 1,
  servers: 5,
  network: reliable,
  situations: {
    'an overwritten server and the one that shares its old entries were left to elect': 'always',
  },
  avoidable: true,
  async run(cluster) {
    for (let round = 0; round < TRUNCATION_ROUNDS; round++) await truncationRound(cluster, round);
    await cluster.agree('last', cluster.size, { retry: true });
  },
});

async function truncationRound(cluster: Cluster, round: number): Promise<void> {
  await cluster.agree(`first ${round}`, cluster.size, { retry: true });
  const old = await cluster.checkOneLeader();
  const partner = cluster.after(old, 1);
  const others = [2, 3, 4].map((steps) => cluster.after(old, steps));
  cluster.network.partition([old, partner], others);
  for (const operation of ['x', 'y', 'z']) await cluster.start(old, `${operation} ${round}`);
  await cluster.sleep(150);
  // The partner keeps the old entries and stays down until the end.
  cluster.crash(partner);
  await cluster.sleep(2 * ELECTION_MS);
  const successor = others.find((node) => cluster.world.driver(node)?.status.isLeader === true);
  const idle = others.find((node) => node !== successor);
  if (successor === undefined || idle === undefined) return healAll(cluster);

  // Commit one entry on the new leader, one of its followers and the old leader.
  cluster.network.heal();
  cluster.disconnect(idle);
  await cluster.agree(`replaces x ${round}`, 3, { retry: true });
  const rest = others.filter((node) => node !== idle);
  cluster.crash(old, ...rest);
  cluster.restart(old, partner);
  cluster.connect(idle);
  cluster.reached('an overwritten server and the one that shares its old entries were left to elect');
  await cluster.agree(`goes on ${round}`, 3, { retry: true });
  healAll(cluster);
}

function healAll(cluster: Cluster): void {
  cluster.network.heal();
  cluster.restart(...cluster.servers);
}

/** A slow disk that may lose any subset of the unconfirmed writes in a crash. */
const disorderly = (): DiskModel => disk({ writeMs: [5, 15], survival: 0.5, order: 'reordered' });

interface Outage {
  /** Pauses between commands in ms. They are shorter than a write. */
  readonly pausesMs: readonly number[];
  /** The servers that crash together. */
  readonly places: readonly number[];
}

const OUTAGES = 12;

const lostWrites = defineTest<Cluster, Outage[]>({
  id: 'raft/E/lost-writes',
  title: 'A crash loses some unconfirmed writes',
  about:
    'Commands and snapshots arrive faster than the disks can write, and then some or all servers lose ' +
    'power. Each unconfirmed write may or may not survive. A later write can survive even if an earlier ' +
    'one is lost. After the restart, the log must have no gaps and must match the snapshot (Raft §5.5, ' +
    '§7).',
  points: 0.5,
  servers: 3,
  network: reliable,
  disk: disorderly,
  settings: { snapshots: true },
  situations: { 'servers lost power while commands were under way': 'always' },
  plan: (draw) =>
    Array.from({ length: OUTAGES }, () => ({
      pausesMs: Array.from({ length: draw.integer(3, 9) }, () => draw.integer(0, 6)),
      places: draw.sample([0, 1, 2], draw.integer(1, 3)),
    })),
  async run(cluster, outages) {
    for (const [round, { pausesMs, places }] of outages.entries()) {
      await cluster.agree(`before ${round}`, cluster.size, { retry: true });
      for (const pauseMs of pausesMs) {
        await cluster.startEverywhere(`under way ${round}`);
        await cluster.sleep(pauseMs);
      }
      cluster.crash(...places.map((place) => cluster.at(place)));
      cluster.reached('servers lost power while commands were under way');
      cluster.restart(...cluster.servers);
    }
    await cluster.agree('last', cluster.size, { retry: true });
  },
});

export const durability = [followerAck, ownEntry, voteReply, truncation, lostWrites];
