import type { NodeId } from '@lockstep/api';
import { compose, disk, promptDisk, slowDirection } from '@lockstep/test-harness/faults';
import type { DiskModel } from '@lockstep/test-harness/faults';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../src/cluster.ts';
import { SNAPSHOT_INTERVAL } from '../src/service.ts';
import { awaitLead, HASTY, isolate, PATIENT, reboot, recover } from './faults.ts';
import { ELECTION_MS } from '../src/numbers.ts';
import { waitShortly } from '../src/wait-shortly.ts';
import { reliable } from './networks.ts';

/*
 * These tests catch code that uses two disk writes where it needs one atomic write. A server crashes after its first
 * effect, then after its second, and so on. Every write submitted before the crash survives. So for any two writes,
 * one of the crashes falls between them.
 */

/** A write that was submitted before a crash survives it. */
const retentive = (): DiskModel => disk({ survival: 1 });

/** Each case sets how many sends and writes a voter makes before it crashes, and why it moves to a new term. */
const DEPARTURES = [
  { effects: 1, by: 'message' },
  { effects: 2, by: 'message' },
  { effects: 1, by: 'timeout' },
] as const;
type Departure = (typeof DEPARTURES)[number];
/** The delay of the rival's requests. The others elect a leader and restart in the meantime. */
const LATE_MS = 2 * ELECTION_MS;
const SETTLED_MS = 5;

const voteAndTerm = defineTest<Cluster>({
  id: 'raft/E/vote-and-term',
  title: 'Term and vote are written atomically',
  about:
    'Two of five servers vote for a leader and then move on to a higher term. Both crash while they are ' +
    "saving the new term. Then a rival candidate's delayed vote request from the old term arrives. A " +
    'voter may have cleared its vote on disk without saving the new term. If so, it votes twice, and the ' +
    'old term gets two leaders (Raft §5.2, Figure 2: persistent state).',
  points: 0.5,
  servers: 5,
  network: reliable,
  situations: { 'two voters crashed when they left their term, and were asked again': 'always' },
  async run(cluster) {
    for (const [round, departure] of DEPARTURES.entries()) {
      await cluster.agree(`before ${round}`, cluster.size, { retry: true });
      await rivalRound(cluster, round, departure);
      recover(cluster);
    }
    await cluster.agree('last', cluster.size, { retry: true });
  },
});

async function rivalRound(cluster: Cluster, round: number, { effects, by }: Departure): Promise<void> {
  const { world, network } = cluster;
  const [outdated, rival, favourite, ...voters] = [0, 1, 2, 3, 4].map((place) =>
    cluster.at(place + round),
  ) as [NodeId, NodeId, NodeId, ...NodeId[]];
  // The isolated server keeps raising its term while its log falls behind.
  isolate(cluster, outdated);
  world.bendClock(outdated, { rate: 2 });
  await cluster.agree(`missed ${round}`, cluster.size - 1, { retry: true });
  const before = Math.max(
    ...cluster.servers.filter((node) => node !== outdated).map((node) => cluster.termOf(node)),
  );

  if (by === 'timeout') cluster.crash(outdated);

  // The rival becomes a candidate once, in the next term, and its requests are delayed.
  cluster.crash(...cluster.servers.filter((node) => node !== outdated));
  isolate(cluster, rival);
  for (const voter of voters) {
    network.unblock(rival, voter);
    network.unblock(voter, rival);
  }
  network.use(compose(reliable(), ...voters.map((voter) => slowDirection(rival, voter, LATE_MS))));
  const from = world.now;
  cluster.restart(rival);
  await cluster.sleep(1);
  world.bendClock(rival, { rate: PATIENT });
  await waitShortly(cluster, () => cluster.termOf(rival) > before, ELECTION_MS);

  // The favourite is elected in the same term.
  for (const voter of voters) world.bendClock(voter, { rate: PATIENT });
  world.bendClock(favourite, { rate: HASTY });
  cluster.restart(favourite, ...voters);
  // Voting has reset their election timers. If they should time out next, restore their clocks to normal speed.
  if (by === 'timeout') {
    await cluster.sleep(1);
    for (const voter of voters) world.bendClock(voter, { rate: 1 });
  }
  await waitShortly(cluster, () => cluster.claimants().includes(favourite), ELECTION_MS);
  cluster.crash(favourite);
  // Let the messages that it has already sent be answered first.
  await cluster.sleep(SETTLED_MS);

  // Each voter either learns the outdated server's term or starts a new term itself. It crashes during that change.
  if (by === 'message')
    await waitShortly(cluster, () => cluster.termOf(outdated) > cluster.termOf(rival), ELECTION_MS);
  for (const voter of voters) {
    world.useDisk(voter, retentive());
    world.crashAfterEffects(voter, effects);
    if (by === 'message') network.unblock(outdated, voter);
  }
  await waitShortly(cluster, () => voters.every((voter) => !world.isUp(voter)), ELECTION_MS);
  cluster.crash(outdated, ...voters);
  for (const voter of voters) {
    world.useDisk(voter, promptDisk());
    world.bendClock(voter, { rate: PATIENT });
  }
  cluster.restart(...voters);
  cluster.reached('two voters crashed when they left their term, and were asked again');
  await cluster.sleep(from + LATE_MS + ELECTION_MS - world.now);
}

/** A follower needs at most this many sends and writes to replace its entries and reply. */
const REPLACING_EFFECTS = [1, 2, 3, 4, 5];
/** A follower receives a message from its leader within this time. */
const HEARD_MS = 150;
const STORED_MS = 30;

const logInPieces = defineTest<Cluster>({
  id: 'raft/E/log-in-pieces',
  title: 'Conflicting entries are replaced atomically',
  about:
    'A leader and one follower are cut off while they hold three uncommitted entries. A new leader ' +
    "overwrites those entries with a single entry, which it can't commit without the old leader's " +
    'acknowledgement. The old leader crashes while it updates its log, and each round picks a different ' +
    'crash point. On its disk, the new entry must not be followed by any of the old entries. Otherwise ' +
    'it will vote for the outdated follower, and the committed entry will be lost (Raft §5.3, §5.4.1).',
  points: 0.5,
  servers: 5,
  network: reliable,
  situations: { 'a server crashed again and again while the end of its log was replaced': 'always' },
  async run(cluster) {
    const { world, network } = cluster;
    await cluster.agree('first', cluster.size, { retry: true });
    const old = await cluster.checkOneLeader();
    const [partner, successor, other, idle] = [1, 2, 3, 4].map((steps) => cluster.after(old, steps)) as [
      NodeId,
      NodeId,
      NodeId,
      NodeId,
    ];
    network.partition([old, partner], [successor, other, idle]);
    for (const operation of ['x', 'y', 'z']) await cluster.start(old, operation);
    await cluster.sleep(STORED_MS);
    cluster.crash(old, partner);
    reboot(cluster, PATIENT, other, idle);
    reboot(cluster, HASTY, successor);
    await awaitLead(cluster, successor);

    cluster.disconnect(idle);
    const replacing = await cluster.start(successor, 'replaces x');
    network.heal();
    cluster.disconnect(idle);
    world.bendClock(old, { rate: PATIENT });
    world.useDisk(old, retentive());
    for (const effects of REPLACING_EFFECTS) {
      cluster.restart(old);
      world.crashAfterEffects(old, effects);
      await waitShortly(cluster, () => !world.isUp(old), HEARD_MS);
      cluster.crash(old);
    }
    cluster.reached('a server crashed again and again while the end of its log was replaced');
    cluster.restart(old);
    if (replacing !== undefined)
      await cluster.untilApplied(old, replacing.index, { withinMs: 2 * ELECTION_MS });

    // The partner times out first. Its log ends with the commands x, y and z.
    cluster.crash(old, successor, other);
    cluster.connect(idle);
    reboot(cluster, HASTY, partner);
    reboot(cluster, PATIENT, old);
    await cluster.sleep(ELECTION_MS);
    world.bendClock(partner, { rate: 1 });
    reboot(cluster, 1, old, idle);
    await cluster.agree('goes on', 3, { retry: true });
    recover(cluster);
    await cluster.agree('last', cluster.size, { retry: true });
  },
});

/**
 * The crash points, counted in sends and writes. They cover all of a follower's work on the entry that triggers a
 * snapshot.
 */
const SNAPSHOT_EFFECTS = [1, 2, 3, 4, 5, 6];
/** More entries than a server can keep within the bound on Raft's state. */
const MISSED = 40;
const PADDING = 60;

const snapshotInPieces = defineTest<Cluster>({
  id: 'raft/E/snapshot-in-pieces',
  title: 'A snapshot replaces the log atomically',
  about:
    'A follower crashes while it takes a snapshot, and each round picks a different crash point. Then it ' +
    "misses forty entries, and the test crashes it in the same way while it installs the leader's " +
    'snapshot. After every crash, its disk must hold either the old log or the new snapshot, not a mix ' +
    'of both (Raft §7).',
  points: 0.5,
  servers: 3,
  network: reliable,
  settings: { snapshots: true },
  situations: {
    'a server crashed at each step of taking a snapshot': 'always',
    'a server crashed at each step of being sent a snapshot': 'always',
  },
  async run(cluster) {
    const { world } = cluster;
    await cluster.agree('first', cluster.size, { retry: true });
    const victim = cluster.after(await cluster.checkOneLeader(), 1);
    for (const effects of SNAPSHOT_EFFECTS) {
      await commitUpToSnapshot(cluster, victim);
      world.useDisk(victim, retentive());
      world.crashAfterEffects(victim, effects);
      await cluster.agree('behind it', 2, { retry: true });
      await waitShortly(cluster, () => !world.isUp(victim), HEARD_MS);
      cluster.crash(victim);
      cluster.restart(victim);
      await cluster.agree(`after ${effects}`, cluster.size, { retry: true });
    }
    cluster.reached('a server crashed at each step of taking a snapshot');

    cluster.crash(victim);
    const leader = await cluster.checkOneLeader();
    for (let i = 0; i < MISSED; i++) await cluster.start(leader, 'x'.repeat(PADDING));
    await cluster.agree('missed', 2, { retry: true });
    for (const effects of SNAPSHOT_EFFECTS) {
      cluster.restart(victim);
      world.crashAfterEffects(victim, effects);
      await waitShortly(cluster, () => !world.isUp(victim), HEARD_MS);
      cluster.crash(victim);
    }
    cluster.reached('a server crashed at each step of being sent a snapshot');
    cluster.restart(victim);
    await cluster.agree('last', cluster.size, { retry: true });
  },
});

/** Commits commands until the next one triggers a snapshot, and waits for the servers to go idle. */
async function commitUpToSnapshot(cluster: Cluster, follower: NodeId): Promise<void> {
  for (;;) {
    const leader = await cluster.waitForLeader();
    const started = await cluster.start(leader, 'x');
    if (started === undefined || (started.index + 2) % SNAPSHOT_INTERVAL !== 0) continue;
    await cluster.untilApplied(follower, started.index, { withinMs: 2 * ELECTION_MS });
    await cluster.sleep(STORED_MS);
    return;
  }
}

export const writes = [voteAndTerm, logInPieces, snapshotInPieces];
