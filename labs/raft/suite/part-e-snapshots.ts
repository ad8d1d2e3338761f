import type { NodeId } from '@lockstep/api';
import { compose, disk, duplication, labrpc, promptDisk } from '@lockstep/test-harness/faults';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../src/cluster.ts';
import { ELECTION_MS } from '../src/numbers.ts';
import { SNAPSHOT_INTERVAL } from '../src/service.ts';
import { drawRounds, snapshotRounds } from '../src/snapshot-rounds.ts';
import { say } from '../src/words.ts';
import { echoing, reliable } from './networks.ts';

const settings = { snapshots: true };

const lateSnapshots = defineTest<Cluster, ReturnType<typeof drawRounds>>({
  id: 'raft/E/late-snapshots',
  title: 'Duplicated and late snapshots',
  about:
    'Disconnected servers fall behind and receive snapshots. The network delivers half of all messages ' +
    'again, up to three seconds later. An old snapshot must not roll the service back. A repeated ' +
    'snapshot must change nothing, whether it comes from the leader or from the service (Raft §7, Figure ' +
    '13).',
  points: 0.5,
  servers: 3,
  network: () => compose(labrpc({ longDelays: true }), duplication(0.5, 3000)),
  settings: { ...settings, repeatsSnapshots: true },
  situations: {
    'every server has taken snapshots': 'always',
    'a server that had fallen behind was sent a snapshot': 'always',
  },
  plan: (draw) => drawRounds(draw),
  async run(cluster, rounds) {
    await snapshotRounds(cluster, rounds.slice(-12), 'disconnect');
  },
});

/** More entries than a server can keep within the bound on Raft's state. */
const MISSED = 40;
const PADDING = 60;
const ECHO_MS = 2000;
/** Too few entries for the server to take its own snapshot. */
const FEW = 3;
const INSTALLED_MS = 5 * ELECTION_MS;

const NEWER = 'a snapshot came again when the server had newer ones';
const LONGER = 'a snapshot came again when the server had none later, and a log behind it';

const oldSnapshot = defineTest<Cluster>({
  id: 'raft/E/old-snapshot',
  title: 'An old snapshot arrives again',
  about:
    'A server misses forty entries and receives a snapshot. The cluster then commits more entries, ' +
    'sometimes enough for new snapshots. Two seconds later, the same InstallSnapshot arrives again. The ' +
    'duplicate must have no effect. In particular, it must not erase entries that only this server and ' +
    'the leader have (Raft §7; Figure 13, receiver rules 5 to 8).',
  points: 1,
  servers: 3,
  network: reliable,
  settings,
  situations: { [NEWER]: 'always', [LONGER]: 'always' },
  avoidable: true,
  async run(cluster) {
    for (let i = 0; i < SNAPSHOT_INTERVAL + 2; i++)
      await cluster.agree(`${i}`, cluster.size, { retry: true });
    for (let round = 0; round < 4; round++) await echoRound(cluster, round);
  },
});

async function echoRound(cluster: Cluster, round: number): Promise<void> {
  const { world } = cluster;
  const behind = cluster.after(await cluster.checkOneLeader(), 1 + (round % 2));
  const snapshot = (): number => world.driver(behind)?.service.snapshotIndex ?? 0;
  const from = await sendSnapshot(cluster, behind, ECHO_MS);
  const installed = snapshot();
  const leader = await cluster.checkOneLeader();
  const third = cluster.servers.find((server) => server !== leader && server !== behind) ?? '';
  // In every other round, only the leader and the lagging server get the new entries.
  const isNeeded = round % 2 === 1;
  if (isNeeded) cluster.crash(third);
  const present = isNeeded ? cluster.size - 1 : cluster.size;
  await agreeOnMany(cluster, round < 2 ? SNAPSHOT_INTERVAL + 5 : FEW, present);
  if (world.now < from + ECHO_MS) cluster.reached(snapshot() > installed ? NEWER : LONGER);
  await cluster.sleep(ECHO_MS);
  if (isNeeded) {
    cluster.crash(leader);
    cluster.restart(third);
    await cluster.agree(`after ${round}`, present, { retry: true });
    cluster.restart(leader);
  }
  await cluster.agree(`all of ${round}`, cluster.size, { retry: true });
}

/**
 * Makes a server fall behind and receive a snapshot, which is delivered again `echoMs` later. Returns the earliest
 * time at which the snapshot could have been sent.
 */
async function sendSnapshot(cluster: Cluster, behind: NodeId, echoMs: number): Promise<number> {
  const { world, network } = cluster;
  cluster.crash(behind);
  await agreeOnMany(cluster, MISSED, cluster.size - 1);
  network.use(echoing(behind, echoMs));
  cluster.restart(behind);
  const from = world.now;
  await world.until(() => (world.driver(behind)?.service.installed ?? 0) > 0, {
    withinMs: INSTALLED_MS,
    violation: () =>
      cluster.liveness('agreement', say('to be sent a snapshot', { node: behind }), from, [behind]),
  });
  network.use(reliable());
  return from;
}

/** Starts a series of commands and waits until `expected` servers have applied them. */
async function agreeOnMany(cluster: Cluster, commands: number, expected: number): Promise<void> {
  for (let i = 0; i < commands - 1; i++) {
    const [leader = cluster.at(0)] = cluster.claimants();
    await cluster.start(leader, 'x'.repeat(PADDING));
    await cluster.sleep(1);
  }
  await cluster.agree('end', expected, { retry: true });
}

const LATER_MS = 4000;

const undisturbed = defineTest<Cluster>({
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
  settings,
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

interface Outage {
  /** How long after its next snapshot each server loses power. */
  readonly afterMs: readonly number[];
}

const OUTAGES = 8;
const LONGEST_MS = 25;

const snapshotCrash = defineTest<Cluster, Outage[]>({
  id: 'raft/E/snapshot-crash',
  title: 'A crash while a snapshot is being written',
  about:
    'In each of eight rounds, every server crashes within 25 ms of taking a snapshot. A disk write takes ' +
    '5 to 10 ms. Whichever writes survive, the snapshot and the log must be consistent, and no committed ' +
    'entry may be lost (Raft §7).',
  points: 0.5,
  replacedBy: 'raft/E/worlds',
  servers: 3,
  network: reliable,
  settings,
  situations: { 'servers crashed right after they had taken snapshots': 'always' },
  avoidable: true,
  plan: (draw) =>
    Array.from({ length: OUTAGES }, () => ({
      afterMs: Array.from({ length: 3 }, () => draw.integer(0, LONGEST_MS)),
    })),
  async run(cluster, outages) {
    for (const [round, { afterMs }] of outages.entries()) {
      await cluster.agree(`before ${round}`, cluster.size, { retry: true });
      let crashed = 0;
      const victims = cluster.servers.map((node, i) => async () => {
        if (await crashAfterSnapshot(cluster, node, afterMs[i] ?? 0)) crashed++;
      });
      await cluster.together([...victims, () => keepCommanding(cluster, round)]);
      if (crashed === cluster.size) cluster.reached('servers crashed right after they had taken snapshots');
      for (const node of cluster.servers) cluster.world.useDisk(node, promptDisk());
      cluster.restart(...cluster.servers);
    }
    await cluster.agree('last', cluster.size, { retry: true });
  },
});

/**
 * How long the script submits commands while it waits for the moment to crash. Every server takes a snapshot within
 * this time.
 */
const COMMANDING_MS = 3 * ELECTION_MS;

async function crashAfterSnapshot(cluster: Cluster, node: NodeId, afterMs: number): Promise<boolean> {
  const { world } = cluster;
  const snapshotIndex = (): number => world.driver(node)?.service.snapshotIndex ?? 0;
  world.useDisk(node, disk({ writeMs: [5, 10], survival: 0.5 }));
  const [before, until] = [snapshotIndex(), world.now + COMMANDING_MS];
  while (snapshotIndex() === before && world.now < until) await cluster.sleep(1);
  const isTaken = snapshotIndex() > before;
  await cluster.sleep(afterMs);
  cluster.crash(node);
  return isTaken;
}

async function keepCommanding(cluster: Cluster, round: number): Promise<void> {
  const until = cluster.world.now + COMMANDING_MS;
  while (cluster.world.now < until && cluster.connected.length > 0) {
    for (const leader of cluster.claimants()) await cluster.start(leader, `under way ${round}`);
    await cluster.sleep(4);
  }
}

export const snapshots = [lateSnapshots, oldSnapshot, undisturbed, snapshotCrash];
