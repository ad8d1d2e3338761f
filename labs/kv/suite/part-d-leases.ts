import type { NodeId } from '@lockstep/api';
import { compose, slowDirection } from '@lockstep/test-harness/faults';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Task } from '../src/client.ts';
import type { Begun, Cluster } from '../src/cluster.ts';
import { again, readAll } from '../src/load.ts';
import { ELECTION_MS, LEADER_MS, SETTLE_MS } from '../src/numbers.ts';
import { reliable } from './networks.ts';

/** Each round uses its own key. */
const keyOf = (round: number): string => `k${round}`;
const ROUNDS = 3;
/** Uses many concurrent operations, so that some clerk asks the right server at the right moment. */
const MANY = { width: 5, restMs: 20 };
/** Longer than any lease. A lease is shorter than an election timeout, and several of those fit into 5 s. */
const LEASE_MS = 1200;

/** The clock error that leases have to allow for. It is large, so that mistakes show. */
export const DRIFT_BOUND = 0.2;

const reading = (key: string): Task => again((clerk) => clerk.get(key), MANY);
/** Uses puts, which keep values short. The version shows which value is newer. */
const putting = (cluster: Cluster, key: string): Task =>
  again((clerk) => clerk.put(key, cluster.token()), MANY);

/** A leader and two clients. One client reaches only the leader, and the other reaches only the followers. */
interface Scene {
  readonly leader: NodeId;
  readonly others: readonly NodeId[];
  readonly begun: readonly Begun[];
  /** The number of reads that the old leader has answered. */
  answered(): number;
  /** The number of puts that the other servers have answered. */
  written(): number;
}

/** Sets up a scene. From now on reads go to the leader, and puts wait for a new one. */
async function set(cluster: Cluster, round: number): Promise<Scene> {
  const key = keyOf(round);
  const [reader, writer] = [cluster.client(0), cluster.client(1)];
  await cluster.run(writer, 'a put', async (client) => {
    await client.makeClerk().put(key, cluster.token());
  });
  const leader = await cluster.waitForLeader();
  const others = cluster.servers.filter((server) => server !== leader);
  cluster.cut([reader], others);
  cluster.cut([writer], [leader]);
  const reads = await cluster.begin(reader, 'reads at the leader', reading(key));
  const writes = await cluster.begin(writer, 'puts elsewhere', putting(cluster, key));
  const [read, wrote] = [reads.driver.returned, writes.driver.returned];
  return {
    leader,
    others,
    begun: [reads, writes],
    answered: () => reads.driver.returned - read,
    written: () => writes.driver.returned - wrote,
  };
}

const READ = 'the leader answered reads under its lease';
const REPLACED = 'another leader took writes while the old one was cut off';

/** Waits until a new leader has taken writes for a while, then heals everything and stops the clients. */
async function end(cluster: Cluster, { begun, written }: Scene): Promise<void> {
  for (let waited = 0; waited < LEADER_MS && written() === 0; waited += 10) await cluster.sleep(10);
  if (written() > 0) cluster.reached(REPLACED);
  await cluster.sleep(LEASE_MS / 3);
  await cluster.stop();
  cluster.network.heal();
  cluster.restart(...cluster.servers);
  await cluster.ended(begun, SETTLE_MS, 'the network had healed');
}

/** Waits until one of these servers is the leader, or `withinMs` have passed. */
async function leads(cluster: Cluster, among: readonly NodeId[], withinMs: number): Promise<void> {
  for (let waited = 0; waited < withinMs && cluster.leader(among) === undefined; waited += 5) {
    await cluster.sleep(5);
  }
}

/** The clock rate of a candidate that starts elections while the leader's lease is still valid. */
const EAGER = 4;

const settings = { clients: 2, reads: 'lease', clockDriftBound: 0.01 } as const;

const refused = defineTest<Cluster, number[]>({
  id: 'kv/D/vote-in-a-lease',
  title: 'An election starts during a lease',
  about:
    'One of three servers loses contact with the leader and starts an election. The third server can ' +
    "reach both the leader and the candidate. It has acknowledged the leader's heartbeats, so it must " +
    "not vote until the leader's lease has expired (Raft dissertation §4.2.3, §6.4.1).",
  points: 2,
  replacedBy: 'kv/D/index-scale-worlds',
  servers: 3,
  network: reliable,
  settings,
  situations: { [READ]: 'always', [REPLACED]: 'always' },
  plan: (draw) => Array.from({ length: ROUNDS }, () => draw.integer(0, 1)),
  async run(cluster, places) {
    for (const [round, place] of places.entries()) {
      const scene = await set(cluster, round);
      const [leader, candidate] = [scene.leader, scene.others[place] ?? ''];
      cluster.cut([leader], [candidate]);
      await leads(cluster, scene.others, LEASE_MS);
      if (scene.answered() > 0) cluster.reached(READ);
      // If there is a new leader already, the old one must not find out.
      cluster.cut([leader], scene.others);
      await end(cluster, scene);
    }
    await cluster.run(cluster.client(0), 'a last look', readAll(ROUNDS));
  },
});

const restarted = defineTest<Cluster, { place: number; ms: number }[]>({
  id: 'kv/D/restart-in-a-lease',
  title: 'A voter restarts during a lease',
  about:
    'Like kv/D/vote-in-a-lease, but the third server crashes and restarts immediately. After the ' +
    "restart, it doesn't remember that it helped the leader renew its lease. So it must wait a full " +
    'lease period before it votes (Raft dissertation §6.4.1).',
  points: 2,
  replacedBy: 'kv/D/lease-scale-worlds',
  servers: 3,
  network: reliable,
  settings,
  situations: { [READ]: 'always', [REPLACED]: 'always' },
  plan: (draw) =>
    Array.from({ length: ROUNDS }, () => ({ place: draw.integer(0, 1), ms: draw.integer(0, 200) })),
  async run(cluster, rounds) {
    for (const [round, { place, ms }] of rounds.entries()) {
      const scene = await set(cluster, round);
      const [leader, candidate] = [scene.leader, scene.others[place] ?? ''];
      const voter = scene.others.find((server) => server !== candidate) ?? '';
      cluster.cut([leader], [candidate]);
      // The candidate starts elections so often that one of them falls within the lease.
      cluster.world.bendClock(candidate, { rate: EAGER });
      await cluster.sleep(ELECTION_MS + ms);
      if (scene.answered() > 0) cluster.reached(READ);
      cluster.cut([leader], scene.others);
      cluster.crash(voter);
      cluster.restart(voter);
      await cluster.sleep(LEASE_MS / 8);
      cluster.world.bendClock(candidate, { rate: 1 });
      await end(cluster, scene);
    }
    await cluster.run(cluster.client(0), 'a last look', readAll(ROUNDS));
  },
});

/**
 * Partitions a leader with a slow clock from followers with fast clocks. Each clock is off by the fraction `drift`.
 */
export async function driftApart(cluster: Cluster, pauses: readonly number[], drift: number): Promise<void> {
  for (const [round, ms] of pauses.entries()) {
    const scene = await set(cluster, round);
    for (const server of cluster.servers) {
      cluster.world.bendClock(server, { rate: server === scene.leader ? 1 - drift : 1 + drift });
    }
    // Wait until the lease is based on heartbeats that were sent after the clocks changed.
    await cluster.sleep(LEASE_MS / 3 + ms);
    if (scene.answered() > 0) cluster.reached(READ);
    cluster.cut([scene.leader], scene.others);
    await end(cluster, scene);
  }
  await cluster.run(cluster.client(0), 'a last look', readAll(ROUNDS));
}

const drift = defineTest<Cluster, number[]>({
  id: 'kv/D/clock-drift',
  title: 'Clocks drift apart within the bound',
  about:
    "The leader's clock runs slow and the others run fast, by as much as clockDriftBound allows. Then " +
    'the leader is partitioned. Its lease must expire before a new leader can be elected (Raft ' +
    'dissertation §6.4.1).',
  points: 2,
  servers: 5,
  network: reliable,
  settings: { ...settings, clockDriftBound: DRIFT_BOUND },
  situations: { [READ]: 'always', [REPLACED]: 'always' },
  plan: (draw) => Array.from({ length: ROUNDS }, () => draw.integer(0, 100)),
  run: (cluster, pauses) => driftApart(cluster, pauses, DRIFT_BOUND),
});

/** The delay of the followers' replies. It is shorter than any election timeout. */
const SLOW_MS = 200;

const slowAnswers = defineTest<Cluster, number[]>({
  id: 'kv/D/slow-answers',
  title: "Slow replies don't extend a lease",
  about:
    "The followers' messages reach the leader 200 ms late. Then the leader's own messages are dropped, " +
    "while older replies still arrive. A follower's promise not to vote starts when it receives the " +
    "leader's request. So the lease must start when the leader sends the request, not when the reply " +
    'arrives (Raft dissertation §6.4.1).',
  points: 1,
  replacedBy: 'kv/D/lease-scale-worlds',
  servers: 3,
  network: reliable,
  settings,
  situations: { [READ]: 'always', [REPLACED]: 'always' },
  plan: (draw) => Array.from({ length: ROUNDS }, () => draw.integer(0, 100)),
  async run(cluster, pauses) {
    for (const [round, ms] of pauses.entries()) {
      const scene = await set(cluster, round);
      const { leader, others } = scene;
      cluster.network.use(compose(reliable(), ...others.map((one) => slowDirection(one, leader, SLOW_MS))));
      await cluster.sleep(LEASE_MS / 2 + ms);
      if (scene.answered() > 0) cluster.reached(READ);
      for (const one of others) cluster.network.block(leader, one);
      await end(cluster, scene);
      cluster.network.use(reliable());
    }
    await cluster.run(cluster.client(0), 'a last look', readAll(ROUNDS));
  },
});

const minority = defineTest<Cluster, number[]>({
  id: 'kv/D/lease-minority',
  title: "A minority can't renew a lease",
  about:
    'The leader can reach only one of its four followers, and that follower keeps replying. A lease ' +
    'needs a majority, so it must expire before the other three elect a new leader (Raft dissertation ' +
    '§6.4.1).',
  points: 1,
  replacedBy: 'kv/D/lease-scale-worlds',
  servers: 5,
  network: reliable,
  settings,
  situations: { [READ]: 'always', [REPLACED]: 'always' },
  plan: (draw) => Array.from({ length: ROUNDS }, () => draw.integer(0, 3)),
  async run(cluster, places) {
    for (const [round, place] of places.entries()) {
      const scene = await set(cluster, round);
      const companion = scene.others[place] ?? '';
      await cluster.sleep(LEASE_MS / 4);
      if (scene.answered() > 0) cluster.reached(READ);
      cluster.cut(
        [scene.leader, companion],
        scene.others.filter((one) => one !== companion),
      );
      await end(cluster, scene);
    }
    await cluster.run(cluster.client(0), 'a last look', readAll(ROUNDS));
  },
});

/** Tests of leases. */
export const leases = [refused, restarted, drift, slowAnswers, minority];
