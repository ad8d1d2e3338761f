import { definePart, defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from './cluster.ts';

const putAndGet = defineTest<Cluster>({
  id: 'dynamo/0/put-and-get',
  title: 'A get returns what was put',
  about: 'With one server and no faults, a client puts a value and then gets it.',
  points: 0,
  servers: 1,
  async run(cluster) {
    await cluster.ready();
    await cluster.put(cluster.at(0), 'a');
    await cluster.readEverywhere(['a']);
  },
});

const replace = defineTest<Cluster>({
  id: 'dynamo/0/replace',
  title: 'A write replaces what its client has read',
  about: "With one server, a client reads another client's value and then replaces it.",
  points: 0,
  servers: 1,
  async run(cluster) {
    await cluster.ready();
    await cluster.put(cluster.at(0), 'a');
    await cluster.put(cluster.at(0), 'a', await cluster.read(cluster.at(0), 'a'));
    await cluster.readEverywhere(['a']);
  },
});

/** See `Lab.firstSteps`. */
export const firstSteps = definePart<Cluster>({
  id: '0',
  title: 'First steps (not graded)',
  tests: [putAndGet, replace],
});
