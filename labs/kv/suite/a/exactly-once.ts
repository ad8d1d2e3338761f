import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { drawLoad, readAll } from '../../src/load.ts';
import { SEQUENCE_MS } from '../shared/limits.ts';
import { duplicating, reliable, unreliable } from '../shared/networks.ts';
import { ALWAYS_UP, runLoad } from '../shared/steps.ts';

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
  run: (cluster, seeds) => runLoad(cluster, seeds, 4),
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
    await cluster.ended(begun, SEQUENCE_MS, ALWAYS_UP);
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
    await runLoad(cluster, seeds, 4, 4);
    await cluster.sleep(2100);
    await cluster.run(cluster.client(1), 'a very last look', readAll(4));
  },
});

/** Tests that one server executes each request once. */
export const exactlyOnce = { basic, lossy, oneKey, duplicates };
