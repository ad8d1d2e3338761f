import { compose, duplication, labrpc } from '@lockstep/test-harness/faults';
import { definePart, defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../src/cluster.ts';
import { drawLoad, mixedLoad, readAll } from '../src/load.ts';
import { CLIENT_BYTES, SEQUENCE_MS, SETTLE_MS } from '../src/numbers.ts';
import { savedValues } from './edge-values.ts';
import { loneWorlds } from './lone-worlds.ts';
import { locks } from './part-a-locks.ts';
import { duplicating, reliable, unreliable } from './networks.ts';
import { scaleWorlds } from './scale-worlds.ts';

const LOAD_MS = 1000;
const WHY = 'the server was always up';

/** Runs all clients for a while, and then reads every key. */
async function load(cluster: Cluster, seeds: readonly number[], keys: number, width = 1): Promise<void> {
  const begun = [];
  for (const [i, client] of cluster.clients.entries()) {
    const task = mixedLoad(cluster, seeds[i] ?? i, { keys, restMs: 25, width });
    begun.push(await cluster.begin(client, 'a load', task));
  }
  await cluster.sleep(LOAD_MS);
  await cluster.stop();
  await cluster.ended(begun, SETTLE_MS, WHY);
  await cluster.run(cluster.client(0), 'a last look', readAll(keys));
}

const basic = defineTest<Cluster>({
  id: 'kv/A/basic',
  title: 'Every operation once',
  about:
    "One client talks to one server over a reliable network. The client reads keys that don't exist, and " +
    'makes puts, appends and conditional puts. Some of the conditional puts fail. Values may be empty, ' +
    'long or non-ASCII.',
  points: 1,
  servers: 1,
  course: ['TestReliablePut', 'TestBasic2'],
  network: reliable,
  settings: { isAlone: true },
  async run(cluster) {
    await cluster.run(cluster.client(0), 'every operation', async (client) => {
      const clerk = client.makeClerk();
      for (const key of ['k0', '', 'ключ/鍵', '__proto__']) {
        await clerk.get(key);
        await clerk.putIf(key, cluster.token(), 1);
        await clerk.putIf(key, cluster.token(), 0);
        await clerk.append(key, cluster.token());
        await clerk.get(key);
        await clerk.putIf(key, cluster.token(), 1);
        await clerk.putIf(key, cluster.token(), 2);
        await clerk.put(key, '');
        await clerk.append(key, 'x'.repeat(10_000));
        await clerk.get(key);
      }
    });
  },
});

const many = defineTest<Cluster, number[]>({
  id: 'kv/A/many-clients',
  title: 'Ten clients share keys',
  about:
    'Ten clients read, append and race each other with conditional puts. If several puts expect the same ' +
    'version, only one may succeed.',
  points: 1,
  replacedBy: 'kv/A/worlds',
  servers: 1,
  course: ['TestPutConcurrentReliable', 'TestConcurrent2'],
  network: reliable,
  settings: { isAlone: true, clients: 10 },
  plan: (draw) => drawLoad(draw, 10),
  run: (cluster, seeds) => load(cluster, seeds, 3),
});

const lossy = defineTest<Cluster, number[]>({
  id: 'kv/A/unreliable',
  title: 'Messages are lost',
  about:
    "The network drops 10% of requests and replies. A clerk can't tell whether its request or the reply " +
    'was lost, so it retries. Each operation must take effect once, and a retry must return the original ' +
    'result.',
  points: 2,
  servers: 1,
  course: ['TestUnreliableNet', 'TestUnreliable2'],
  network: unreliable,
  settings: { isAlone: true, clients: 5 },
  plan: (draw) => drawLoad(draw, 5),
  run: (cluster, seeds) => load(cluster, seeds, 4),
});

const oneKey = defineTest<Cluster>({
  id: 'kv/A/one-key',
  title: 'Five clients append to one key',
  about:
    'Five clients each append ten times to the same key. Every append must appear once, in the order in ' +
    'which its client made it.',
  points: 2,
  servers: 1,
  course: ['TestUnreliableOneKey2', 'TestUnreliableOneKey3A'],
  network: unreliable,
  settings: { isAlone: true, clients: 5 },
  async run(cluster) {
    const begun = [];
    for (const client of cluster.clients) {
      begun.push(
        await cluster.begin(client, 'ten appends', async (machine) => {
          const clerk = machine.makeClerk();
          for (let i = 0; i < 10; i++) await clerk.append('k0', cluster.token());
        }),
      );
    }
    await cluster.ended(begun, SEQUENCE_MS, WHY);
    await cluster.run(cluster.client(0), 'a last look', readAll(1));
  },
});

const duplicates = defineTest<Cluster, number[]>({
  id: 'kv/A/duplicates',
  title: 'Duplicated and late requests',
  about:
    'Many messages are delivered again up to two seconds later, after other clients have written the ' +
    'key. Each client has four operations in flight, and they arrive out of order.',
  points: 2,
  servers: 1,
  network: duplicating,
  settings: { isAlone: true, clients: 4 },
  plan: (draw) => drawLoad(draw, 4),
  async run(cluster, seeds) {
    await load(cluster, seeds, 4, 4);
    await cluster.sleep(2100);
    await cluster.run(cluster.client(1), 'a very last look', readAll(4));
  },
});

const KEYS = Array.from({ length: 8 }, (_, i) => `k${i}`);
const COPY_MS = 300;

const refused = defineTest<Cluster>({
  id: 'kv/A/refused-puts',
  title: 'A rejected put stays rejected',
  about:
    "A conditional put is rejected because the key hasn't reached the expected version. Other writes " +
    'bring the key to that version, and then a duplicate of the put arrives. The client has already seen ' +
    'the rejection, so the duplicate must not be applied.',
  points: 1,
  replacedBy: 'kv/A/scale-worlds',
  servers: 1,
  network: () => compose(labrpc(), duplication(1, COPY_MS)),
  settings: { isAlone: true, clients: 2 },
  async run(cluster) {
    const [early, others] = [cluster.client(0), cluster.client(1)];
    await cluster.run(early, 'puts that are refused', async (client) => {
      const clerk = client.makeClerk();
      await Promise.all(KEYS.map((key) => clerk.putIf(key, cluster.token(), 2)));
    });
    await cluster.run(others, 'two puts to each key', async (client) => {
      const clerk = client.makeClerk();
      for (let i = 0; i < 2; i++) await Promise.all(KEYS.map((key) => clerk.put(key, cluster.token())));
    });
    await cluster.sleep(COPY_MS);
    await cluster.run(others, 'a last look', readAll(KEYS.length));
  },
});

const plannedRestart = defineTest<Cluster, number[]>({
  id: 'kv/A/planned-restart',
  title: 'State survives a planned restart',
  about:
    'The test asks the server for its state and restarts it with that state, while clients retry lost ' +
    'messages. The server must still recognize duplicates of earlier requests. The saved state must not ' +
    'grow with the number of operations.',
  points: 3,
  servers: 1,
  course: ['TestMemGet2', 'TestMemPut2', 'TestMemAppend2'],
  network: unreliable,
  settings: { isAlone: true, clients: 5 },
  plan: (draw) => [...drawLoad(draw, 5), ...Array.from({ length: 6 }, () => draw.integer(20, 120))],
  async run(cluster, numbers) {
    const server = cluster.at(0);
    const begun = [];
    for (const [i, client] of cluster.clients.entries()) {
      begun.push(
        await cluster.begin(client, 'puts and appends', async (machine) => {
          const clerk = machine.makeClerk();
          for (let n = 0; !machine.isStopping; n++) {
            // Keep the values small, so that the saved state is large only if it remembers requests.
            if (n % 5 === 0) await clerk.put(`k${i}`, cluster.token());
            else await clerk.append(`k${i}`, cluster.token());
          }
        }),
      );
    }
    for (const ms of numbers.slice(5)) {
      await cluster.sleep(ms * 4);
      await cluster.plannedRestart(server);
    }
    await cluster.stop();
    await cluster.ended(begun, SETTLE_MS, WHY);
    await cluster.plannedRestart(server);
    cluster.world.bound('bytes taken over a planned restart', cluster.savedBytes(server), {
      atMost: cluster.clients.length * (CLIENT_BYTES + 200),
      of: 'disk',
    });
    await cluster.run(cluster.client(0), 'a last look', readAll(5));
  },
});

const PAST_CLIENTS = 150;

const pastClients = defineTest<Cluster>({
  id: 'kv/A/past-clients',
  title: 'Many clients come and go',
  about:
    '150 clients each write once and never return. The server may keep at most 200 bytes for each of ' +
    'them.',
  points: 1,
  servers: 1,
  course: ['TestMemPutManyClientsReliable', 'TestMemPutMany2', 'TestMemGetMany2'],
  network: reliable,
  settings: { isAlone: true },
  async run(cluster) {
    await cluster.run(cluster.client(0), 'many clerks', async (client) => {
      for (let i = 0; i < PAST_CLIENTS; i++) {
        const clerk = client.makeClerk();
        await clerk.get('k0');
        await clerk.put('k0', `${'x'.repeat(1000)}${cluster.token()}`);
      }
    });
    await cluster.plannedRestart(cluster.at(0));
    const perClient = (cluster.savedBytes(cluster.at(0)) - 1100) / PAST_CLIENTS;
    cluster.world.bound('bytes kept of a past client', Math.round(perClient), {
      atMost: CLIENT_BYTES,
      of: 'disk',
    });
    await cluster.run(cluster.client(0), 'a last look', readAll(1));
  },
});

/** Part A: a single server, and a lock built on top of it. */
export const partA = definePart<Cluster>({
  id: 'A',
  title: 'One server, exactly once',
  tests: [
    basic,
    many,
    lossy,
    oneKey,
    duplicates,
    refused,
    plannedRestart,
    pastClients,
    savedValues,
    ...locks,
    loneWorlds,
    scaleWorlds.A,
  ],
});
