import type { NodeId } from '@lockstep/api';
import type { Task } from '../../src/client.ts';
import type { StartedTask, Cluster } from '../../src/cluster.ts';
import { again, readAll } from '../../src/load.ts';
import { LEADER_MS, SETTLE_MS } from './limits.ts';

/** Each round uses its own key. */
const keyOf = (round: number): string => `k${round}`;
/** How many leaders a test replaces. */
export const ROUNDS = 3;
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
  readonly begun: readonly StartedTask[];
  /** The number of reads that the old leader has answered. */
  answered(): number;
  /** The number of puts that the other servers have answered. */
  written(): number;
}

/** Sets up a scene. From now on reads go to the leader, and puts wait for a new one. */
async function beginScene(cluster: Cluster, round: number): Promise<Scene> {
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

/** The situation before the fault. */
export const READ = 'the leader answered reads under its lease';
/** The situation after the fault. */
export const REPLACED = 'another leader took writes while the old one was cut off';

/** Waits until a new leader has taken writes for a while, then heals everything and stops the clients. */
async function endScene(cluster: Cluster, { begun, written }: Scene): Promise<void> {
  for (let waited = 0; waited < LEADER_MS && written() === 0; waited += 10) await cluster.sleep(10);
  if (written() > 0) cluster.reached(REPLACED);
  await cluster.sleep(LEASE_MS / 3);
  await cluster.stop();
  cluster.network.heal();
  cluster.restart(...cluster.servers);
  await cluster.ended(begun, SETTLE_MS, 'the network had healed');
}

/** Two clients, and leases with a small drift bound. */
export const LEASE_SETTINGS = { clients: 2, reads: 'lease', clockDriftBound: 0.01 } as const;

/**
 * Partitions a leader with a slow clock from followers with fast clocks. Each clock is off by the fraction `drift`.
 */
export async function driftApart(cluster: Cluster, pauses: readonly number[], drift: number): Promise<void> {
  for (const [round, ms] of pauses.entries()) {
    const scene = await beginScene(cluster, round);
    for (const server of cluster.servers) {
      cluster.world.bendClock(server, { rate: server === scene.leader ? 1 - drift : 1 + drift });
    }
    // Wait until the lease is based on heartbeats that were sent after the clocks changed.
    await cluster.sleep(LEASE_MS / 3 + ms);
    if (scene.answered() > 0) cluster.reached(READ);
    cluster.cut([scene.leader], scene.others);
    await endScene(cluster, scene);
  }
  await cluster.run(cluster.client(0), 'a last look', readAll(ROUNDS));
}
