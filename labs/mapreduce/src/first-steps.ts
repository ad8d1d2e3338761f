import { labrpc } from '@lockstep/test-harness/faults';
import { definePart, defineTest } from '@lockstep/test-harness/suite';
import type { Cluster, Expected } from './cluster.ts';
import { broken } from './words.ts';

/** Posts a job with a three-line file, one map task and one reduce task. */
function postSmallJob(cluster: Cluster): Expected {
  const inputs = [{ path: 'in/0', text: 'to be\nor not\nto be\n' }];
  return cluster.post({ app: 'indexer', inputs, job: { reduceTasks: 1 } });
}

const mapped = defineTest<Cluster>({
  id: 'mapreduce/0/map',
  title: 'A worker maps',
  about:
    'One file, one worker: it asks the coordinator for the map task, and calls map with each line (§3.1).',
  points: 0,
  servers: 1,
  network: () => labrpc(),
  async run(cluster) {
    const { records } = postSmallJob(cluster);
    await cluster.world.until(() => cluster.watch.mapCalls >= records, {
      withinMs: 3_000,
      violation: () => {
        const values = { count: cluster.watch.mapCalls, total: records };
        return broken('job completion/lines', values, { kind: 'liveness' });
      },
    });
  },
});

const reduced = defineTest<Cluster>({
  id: 'mapreduce/0/reduce',
  title: 'A worker does a whole job',
  about:
    'The same worker keeps the pairs that map emits, calls reduce with each key and its values, and gives the output ' +
    'its name by a rename. The coordinator says that the job has succeeded, and the worker that it is finished.',
  points: 0,
  servers: 1,
  network: () => labrpc(),
  async run(cluster) {
    postSmallJob(cluster);
    await cluster.succeed(3_000);
  },
});

/** See `Lab.firstSteps`. */
export const firstSteps = definePart<Cluster>({
  id: '0',
  title: 'First steps, which count nothing',
  tests: [mapped, reduced],
});
