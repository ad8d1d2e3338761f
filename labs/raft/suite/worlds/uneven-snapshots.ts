import { msg } from '@lockstep/sentences';
import type { NodeId } from '@lockstep/api';
import type { NetworkModel } from '@lockstep/test-harness/faults';
import { defineGeneralTest, type Draw } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { ELECTION_MS } from '../../src/numbers.ts';
import { SNAPSHOT_INTERVAL } from '../../src/service.ts';
import { waitShortly } from '../../src/wait-shortly.ts';
import { reliable } from '../shared/networks.ts';
import { agreeOnMany, MISSED } from '../shared/snapshots.ts';

/* In the other tests, all services take their snapshots at about the same time. Here one of them is late. */

const AHEAD = "a follower had a later snapshot than its leader's";
const BUSY = 'a follower fell behind while its service was taking a snapshot';

/** A request with such a command is larger than a heartbeat. */
const MEDIUM = 500;
/** A request with such a command is larger than any without one. */
const LARGE = 10_000;
/** A lost message makes its call fail this soon, so that the leader tries again before an election. */
const FAIL_US = 30_000;
const APART_MS = 5;

interface Round {
  /** Whose service is late. */
  readonly late: 'leader' | 'follower';
  /** The follower's position after the leader. */
  readonly place: number;
  /** The number of entries between the start of the fault and the next snapshot, and after that snapshot. */
  readonly before: number;
  readonly after: number;
  /** Whether the follower restarts at the end of the round. */
  readonly restarts: boolean;
}

function drawRounds(draw: Draw): Round[] {
  return draw.sample(['leader', 'leader', 'follower', 'follower'] as const, 4).map((late) => ({
    late,
    place: draw.integer(1, 2),
    before: late === 'leader' ? draw.integer(2, 5) : 1,
    after: draw.integer(0, 3),
    restarts: draw.chance(0.5),
  }));
}

export const unevenSnapshotWorlds = defineGeneralTest<Cluster, Round[]>({
  id: 'raft/E/uneven-snapshot-worlds',
  title: 'Servers take their snapshots at different times',
  about:
    "In each round, one server's service is slow. If it's the leader's, a follower gets entries that begin " +
    "inside its snapshot, and may acknowledge them only if it stores the new ones. If it's a follower's, " +
    'InstallSnapshot arrives while the service is taking its own snapshot. The follower must still apply ' +
    'everything in order, without a deadlock (Raft §7; Figure 13).',
  points: 0.5,
  servers: 3,
  network: reliable,
  settings: { snapshots: true },
  situations: { [AHEAD]: 'always', [BUSY]: 'always' },
  avoidable: true,
  plan: drawRounds,
  async run(cluster, rounds) {
    for (const round of rounds) {
      const snapshotAt = await approachSnapshot(cluster, round.before);
      const leader = await cluster.checkOneLeader();
      const [follower, third] = [cluster.after(leader, round.place), cluster.after(leader, 3 - round.place)];
      const play = round.late === 'leader' ? lateLeader : lateFollower;
      await play(cluster, { ...round, leader, follower, third, snapshotAt });
      await cluster.quiet();
      await cluster.agree('all', cluster.size, { retry: true });
      if (round.restarts) cluster.crash(follower);
      cluster.restart(follower);
    }
    await cluster.quietInStages();
    await cluster.agree('last', cluster.size, { retry: true });
  },
});

interface Scene extends Round, Readonly<Record<'leader' | 'follower' | 'third', NodeId>> {
  readonly snapshotAt: number;
}

/** Commits commands until the next snapshot is `distance` entries away, and returns that snapshot's index. */
async function approachSnapshot(cluster: Cluster, distance: number): Promise<number> {
  for (let i = 0; ; i++) {
    const index = distance + (await cluster.agree(`${i}`, cluster.size, { retry: true }));
    if ((index + 1) % SNAPSHOT_INTERVAL === 0 || i === 2 * SNAPSHOT_INTERVAL) return index;
  }
}

/** Starts the round's commands. Returns true if the follower takes its snapshot. */
async function passSnapshot(cluster: Cluster, scene: Scene): Promise<boolean> {
  const { leader, follower, before, after, snapshotAt } = scene;
  for (let i = 0; i < before + after; i++) {
    await cluster.start(leader, `around ${i}`.padEnd(MEDIUM, '.'));
    // A follower whose replies are lost can't ask for a request that was overtaken.
    await cluster.sleep(APART_MS);
  }
  const isTaken = (): boolean => (cluster.world.driver(follower)?.service.snapshotIndex ?? 0) >= snapshotAt;
  return waitShortly(cluster, isTaken, 2 * ELECTION_MS);
}

/** The leader gets no acknowledgements from the follower, so it sends entries again that the follower has compacted. */
async function lateLeader(cluster: Cluster, scene: Scene): Promise<void> {
  const [{ world, network }, { leader, follower, third }] = [cluster, scene];
  world.driver(leader)?.service.stall();
  network.use(oneAnswer(follower));
  if (await passSnapshot(cluster, scene)) cluster.reached(AHEAD);
  // Only the follower's single answer can commit this command, so it must survive the leader.
  cluster.crash(third);
  await cluster.start(leader, 'x'.repeat(LARGE));
  await hurry(cluster, leader, ELECTION_MS);
  cluster.crash(leader);
  network.use(reliable());
  cluster.restart(third);
  await cluster.agree('without the leader', cluster.size - 1, { retry: true });
  cluster.restart(leader);
}

async function lateFollower(cluster: Cluster, scene: Scene): Promise<void> {
  const [{ world, network }, { follower }] = [cluster, scene];
  world.driver(follower)?.service.stall();
  const isBusy = await passSnapshot(cluster, scene);
  network.use(isolating(follower));
  await agreeOnMany(cluster, MISSED, cluster.size - 1);
  if (isBusy) cluster.reached(BUSY);
  network.use(reliable());
  await hurry(cluster, follower, 2 * ELECTION_MS);
}

/** Ends a service's stall after some time, and lets it catch up. */
async function hurry(cluster: Cluster, node: NodeId, afterMs: number): Promise<void> {
  await cluster.sleep(afterMs);
  if (cluster.world.driver(node) === undefined) return;
  await cluster.world.invoke(node, 'the service goes on', (driver) => driver.service.hurry());
  await cluster.sleep(ELECTION_MS / 10);
}

/**
 * Drops a server's replies to entries until it gets a large request. After that, drops all requests to it and from it.
 * Heartbeats get their replies, because some leaders wait for one before they retry.
 */
function oneAnswer(node: NodeId): NetworkModel {
  const [prompt, cut] = [reliable(), isolating(node)];
  let isAsked = false;
  let toDrop = 0;
  return {
    ...prompt,
    name: `${node} answers only once`,
    effects: [msg`${node} can answer only heartbeats, and the first request that exceeds ${LARGE} bytes`],
    request(fate, draw) {
      (isAsked ? cut : prompt).request(fate, draw);
      isAsked ||= draw.to === node && draw.bytes > LARGE;
      if (draw.to === node && draw.bytes > MEDIUM) toDrop++;
    },
    reply(fate, draw) {
      prompt.reply(fate, draw);
      if (draw.from !== node || isAsked || toDrop === 0) return;
      toDrop--;
      Object.assign(fate, { lost: true, failAfterUs: FAIL_US });
    },
  };
}

/** Unlike after a disconnect, the calls fail quickly. */
function isolating(node: NodeId): NetworkModel {
  const prompt = reliable();
  return {
    ...prompt,
    name: `requests between ${node} and the others get lost`,
    effects: [msg`no requests pass between the group of ${node} and the other servers`],
    request(fate, draw) {
      prompt.request(fate, draw);
      if (draw.from === node || draw.to === node) Object.assign(fate, { lost: true, failAfterUs: FAIL_US });
    },
  };
}
