import { compose, labrpc, repetition } from '@lockstep/test-harness/faults';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { drawLoad, readAll } from '../../src/load.ts';
import { readEdgeValues, REFUSED, writeEdgeValues } from '../shared/edge-values.ts';
import { CLIENT_BYTES, SETTLE_MS } from '../shared/limits.ts';
import { reliable, unreliable } from '../shared/networks.ts';
import { ALWAYS_UP } from '../shared/steps.ts';

const plannedRestart = defineTest<Cluster, number[]>({
  id: 'kv/A/planned-restart',
  title: 'State survives a planned restart',
  about:
    'The test asks the server for its state and restarts it with that state, while clients retry lost ' +
    'messages. The server must still recognize duplicates of earlier requests. The saved state must not ' +
    'grow with the number of operations.',
  points: 2,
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
    await cluster.ended(begun, SETTLE_MS, ALWAYS_UP);
    await cluster.plannedRestart(server);
    cluster.world.bound('bytes saved for a planned restart', cluster.savedBytes(server), {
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
    cluster.world.bound('bytes kept per finished client', Math.round(perClient), {
      atMost: CLIENT_BYTES,
      of: 'disk',
    });
    await cluster.run(cluster.client(0), 'a last look', readAll(1));
  },
});

/** The key that one clerk writes once before it goes silent. The server never learns that the clerk got the result. */
const ONLY = 'k4';

/** The delay of each duplicate message in ms. Duplicates arrive after the restart. */
const AGAIN_MS = 80;

/** A single server restarts with its saved state. */
const savedValues = defineTest<Cluster>({
  id: 'kv/A/saved-values',
  title: 'Empty values survive a planned restart',
  about:
    'The server restarts with several edge cases in its state. The state includes empty strings, a key ' +
    'that was read but never written, a rejected put, and a clerk that has made just one write. Then ' +
    "every request arrives again. Each key must keep its version, including version 0, and that clerk's " +
    'write must not be applied again. The rejected put must stay rejected, even though the key has since ' +
    'reached the expected version.',
  points: 1,
  servers: 1,
  network: () => compose(labrpc(), repetition(AGAIN_MS)),
  settings: { isAlone: true, clients: 2 },
  async run(cluster) {
    const token = (): string => cluster.token();
    await cluster.run(cluster.client(0), 'empty values', (client) =>
      writeEdgeValues(client.makeClerk(), token),
    );
    await cluster.run(cluster.client(0), 'the only write of another clerk', async (client) => {
      await client.makeClerk().append(ONLY, token());
    });
    await cluster.plannedRestart(cluster.at(0));
    await cluster.run(cluster.client(1), 'a put', async (client) => {
      await client.makeClerk().put(REFUSED, token());
    });
    await cluster.sleep(AGAIN_MS);
    await cluster.run(cluster.client(1), 'a look at all of them', (client) =>
      readEdgeValues(client.makeClerk(), token),
    );
    await cluster.run(cluster.client(1), 'a last look', readAll(5));
  },
});

/** Tests of the state that a server saves for a planned restart. */
export const savedState = [plannedRestart, pastClients, savedValues];
