import { compose, duplication, labrpc } from '@lockstep/test-harness/faults';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { drawLoad, readAll } from '../../src/load.ts';
import { reliable } from '../shared/networks.ts';
import { runLoad } from '../shared/steps.ts';

const manyClients = defineTest<Cluster, number[]>({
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
  run: (cluster, seeds) => runLoad(cluster, seeds, 3),
});

const KEYS = Array.from({ length: 8 }, (_, i) => `k${i}`);
const COPY_MS = 300;

const refusedPuts = defineTest<Cluster>({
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

/** The replaced tests of part A. */
export const oneServer = { manyClients, refusedPuts };
