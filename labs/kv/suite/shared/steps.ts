import type { NodeId } from '@lockstep/api';
import type { Task } from '../../src/client.ts';
import type { StartedTask, Cluster } from '../../src/cluster.ts';
import { mixedLoad, readAll } from '../../src/load.ts';
import { broken } from '../../src/words.ts';
import { ELECTION_MS } from './choices.ts';
import { LEADER_MS, SETTLE_MS } from './limits.ts';

const LOAD_MS = 1000;
/** Why an operation on a single server must finish. */
export const ALWAYS_UP = 'the server was always up';

/** Runs all clients for a while, and then reads every key. */
export async function runLoad(
  cluster: Cluster,
  seeds: readonly number[],
  keys: number,
  width = 1,
): Promise<void> {
  const begun = [];
  for (const [i, client] of cluster.clients.entries()) {
    const task = mixedLoad(cluster, seeds[i] ?? i, { keys, restMs: 25, width });
    begun.push(await cluster.begin(client, 'a load', task));
  }
  await cluster.sleep(LOAD_MS);
  await cluster.stop();
  await cluster.ended(begun, SETTLE_MS, ALWAYS_UP);
  await cluster.run(cluster.client(0), 'a last look', readAll(keys));
}

/** How many appends a {@link startConcurrentOperations} makes. */
export const CONCURRENT_APPENDS = 40;

/** Starts many concurrent operations on one client. */
export async function startConcurrentOperations(
  cluster: Cluster,
  client: NodeId,
  key: string,
  isReading: boolean,
): Promise<StartedTask> {
  return cluster.begin(client, 'a crowd', async (machine) => {
    const clerk = machine.makeClerk();
    const writes = Array.from({ length: CONCURRENT_APPENDS }, () => clerk.append(key, cluster.token()));
    const reads = isReading ? [clerk.get(key), clerk.get('k0')] : [];
    await Promise.all([...writes, ...reads]);
  });
}

/** Appends to `k0` with a new clerk. */
export function appendOnce(cluster: Cluster): Task {
  return async (client) => {
    await client.makeClerk().append('k0', cluster.token());
  };
}

/**
 * Checks that a leader that can reach only one of its four followers doesn't answer, while the majority serves
 * requests.
 */
export async function askMinority(cluster: Cluster): Promise<void> {
  const { world, network } = cluster;
  const [inside, outside] = [cluster.client(0), cluster.client(1)];
  await cluster.run(outside, 'a first append', appendOnce(cluster));
  const leader = await cluster.waitForLeader();
  const place = cluster.servers.indexOf(leader);
  const few = [leader, cluster.at(place + 1)];
  const many = cluster.servers.filter((server) => !few.includes(server));
  cluster.cut(few, many);
  cluster.cut([inside], many);
  cluster.cut([outside], few);
  const stuck = await startConcurrentOperations(cluster, inside, 'k2', true);
  const before = stuck.driver.returned;
  // The majority has to elect a leader first, and needs every vote although messages are lost.
  await cluster.run(outside, 'an append in the majority', appendOnce(cluster), LEADER_MS + SETTLE_MS);
  await cluster.sleep(2 * ELECTION_MS);
  if (stuck.driver.returned > before) {
    world.fail(broken('answers need a majority/cut off', { servers: few, client: inside }));
  }
  await cluster.run(outside, 'another one', appendOnce(cluster));
  network.heal();
  await cluster.ended([stuck], SETTLE_MS, 'the network had healed');
  await cluster.run(outside, 'a last look', readAll(3));
}
