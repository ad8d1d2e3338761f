import { slowDisk } from '@lockstep/test-harness/faults';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { mixedLoad, readAll } from '../../src/load.ts';
import { LOG_BYTES } from '../shared/choices.ts';
import { SETTLE_MS } from '../shared/limits.ts';
import { duplicating, reliable, unreliable } from '../shared/networks.ts';
import { beginLoad } from '../shared/storm.ts';
import { drawFaults, LOAD, underLoad } from './under-load.ts';
import type { FaultPlan } from './under-load.ts';

const duplicates = defineTest<Cluster, FaultPlan>({
  id: 'kv/B/duplicates',
  title: 'Duplicated and late requests while leaders change',
  about:
    'A third of the messages are delivered again up to two seconds later, when the receiver may have ' +
    'restarted or stepped down. A request that was applied under one leader must not be applied again ' +
    'under the next.',
  points: 2,
  replacedBy: 'kv/B/scale-worlds',
  servers: 3,
  network: duplicating,
  settings: { clients: 4 },
  plan: (draw) => drawFaults(draw, 4, 4, 100, 700),
  run: (cluster, plan) =>
    underLoad(cluster, plan, async ({ ms }, server) => {
      cluster.network.disconnect(server);
      await cluster.sleep(ms);
      cluster.network.connect(server);
    }),
});

const pauses = defineTest<Cluster, FaultPlan>({
  id: 'kv/B/paused-leaders',
  title: 'Leaders are paused',
  about:
    'A server, usually the leader, is paused for up to two seconds. It wakes up to a backlog of messages ' +
    'and may still think that it is the leader.',
  points: 2,
  replacedBy: 'kv/B/worlds',
  servers: 5,
  network: reliable,
  settings: { clients: 4 },
  plan: (draw) => drawFaults(draw, 4, 5, 200, 2000),
  run: (cluster, plan) =>
    underLoad(cluster, plan, async ({ ms }, server) => {
      cluster.world.pause(server);
      await cluster.sleep(ms);
      cluster.world.resume(server);
    }),
});

const oneWay = defineTest<Cluster, FaultPlan>({
  id: 'kv/B/one-way-cuts',
  title: 'One-way partitions between servers',
  about:
    "One server, usually the leader, can receive messages from the other servers but can't send any, or " +
    'vice versa. Clients can reach every server.',
  points: 2,
  replacedBy: 'kv/B/worlds',
  servers: 5,
  network: unreliable,
  settings: { clients: 4 },
  plan: (draw) => drawFaults(draw, 4, 5, 200, 1500),
  run: (cluster, plan) =>
    underLoad(cluster, plan, async ({ place, ms }, server) => {
      for (const other of cluster.servers) {
        if (other === server) continue;
        if (place % 2 === 0) cluster.network.block(server, other);
        else cluster.network.block(other, server);
      }
      await cluster.sleep(ms);
      cluster.network.heal();
    }),
});

const rolling = defineTest<Cluster, FaultPlan>({
  id: 'kv/B/rolling-restarts',
  title: 'Rolling restarts',
  about:
    'Servers with slow disks crash in the middle of their work and restart. They crash one at a time, so ' +
    'a majority is always up. Servers take snapshots throughout.',
  points: 2,
  replacedBy: 'kv/B/scale-worlds',
  servers: 5,
  network: unreliable,
  disk: slowDisk,
  settings: { clients: 4, maxLogBytes: LOG_BYTES },
  plan: (draw) => drawFaults(draw, 4, 8, 20, 500),
  run: (cluster, plan) =>
    underLoad(cluster, plan, async ({ place, ms }, server) => {
      cluster.world.crashAfterEffects(server, 1 + place);
      await cluster.sleep(ms);
      cluster.crash(server);
      cluster.restart(server);
      await cluster.sleep(ms);
    }),
});

const clientCrashes = defineTest<Cluster, FaultPlan>({
  id: 'kv/B/client-crashes',
  title: 'Clients crash with operations in flight',
  about:
    'A client machine crashes with operations in flight, and comes back as a new client. Each of those ' +
    'operations may still take effect later, but never more than once. Other clients must not be blocked.',
  points: 2,
  replacedBy: 'kv/B/scale-worlds',
  servers: 3,
  network: unreliable,
  settings: { clients: 4 },
  plan: (draw) => drawFaults(draw, 4, 10, 5, 120),
  async run(cluster, { seeds, faults }) {
    let begun = await beginLoad(cluster, seeds, LOAD);
    await cluster.waitForLeader();
    for (const { place, ms, pauseMs } of faults) {
      const client = cluster.client(place);
      cluster.crash(client);
      await cluster.sleep(ms);
      cluster.restart(client);
      await cluster.sleep(pauseMs);
      begun = [...begun, ...(await beginAgain(cluster, client, seeds))];
    }
    await cluster.stop();
    await cluster.ended(begun, SETTLE_MS, 'no server ever failed');
    await cluster.run(cluster.client(0), 'a last look', readAll(LOAD.keys));
  },
});

async function beginAgain(cluster: Cluster, client: string, seeds: readonly number[]) {
  const seed = (seeds[0] ?? 0) + Math.round(cluster.world.now);
  return [await cluster.begin(client, 'a load', mixedLoad(cluster, seed, LOAD))];
}

/** Fault tests that go beyond the course. */
export const faults = [duplicates, pauses, oneWay, rolling, clientCrashes];
