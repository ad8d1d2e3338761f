import { labrpc } from '@lockstep/test-harness/faults';
import { definePart, defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from './cluster.ts';

const putAndGet = defineTest<Cluster>({
  id: 'kv/0/put-and-get',
  title: 'A get returns what was put',
  about: 'With one server, one client and a reliable network, the client puts a value and then gets it.',
  points: 0,
  servers: 1,
  network: () => labrpc(),
  settings: { isAlone: true },
  run: (cluster) =>
    cluster.run(cluster.client(0), 'a put and a get', async (client) => {
      const clerk = client.makeClerk();
      await clerk.put('a', cluster.token());
      await clerk.get('a');
    }),
});

const versions = defineTest<Cluster>({
  id: 'kv/0/versions',
  title: 'Each write creates a version',
  about:
    'A new key is at version 0, and each write adds 1. A conditional put succeeds if the key is at the ' +
    'given version, and is rejected otherwise. An append adds its value to the end of the existing one.',
  points: 0,
  servers: 1,
  network: () => labrpc(),
  settings: { isAlone: true },
  run: (cluster) =>
    cluster.run(cluster.client(0), 'conditions and appends', async (client) => {
      const clerk = client.makeClerk();
      await clerk.get('b');
      await clerk.putIf('b', cluster.token(), 1);
      await clerk.putIf('b', cluster.token(), 0);
      await clerk.append('b', cluster.token());
      await clerk.putIf('b', cluster.token(), 1);
      await clerk.get('b');
    }),
});

/** See `Lab.firstSteps`. */
export const firstSteps = definePart<Cluster>({
  id: '0',
  title: 'First steps (not graded)',
  tests: [putAndGet, versions],
});
