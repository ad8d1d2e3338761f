import { labrpc } from '@lockstep/test-harness/faults';
import { definePart, defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from './cluster.ts';
import type { ExpectedResult } from './job-options.ts';
import { untilTask } from './until-task.ts';
import { broken } from './words.ts';

/** How long a worker has to map the three lines. */
const MAPPED_MS = 3_000;

/** Posts a job with a three-line file, one map task and one reduce task. */
function postSmallJob(cluster: Cluster): ExpectedResult {
  const inputs = [{ path: 'in/0', text: 'to be\nor not\nto be\n' }];
  return cluster.post({ app: 'indexer', inputs, job: { reduceTasks: 1 } });
}

const mapped = defineTest<Cluster>({
  id: 'mapreduce/0/map',
  title: 'A worker runs a map task',
  about:
    'With one file and one worker, the worker asks the coordinator for the map task and calls map for ' +
    'each line (§3.1).',
  points: 0,
  servers: 1,
  network: () => labrpc(),
  async run(cluster) {
    const { records } = postSmallJob(cluster);
    await untilTask(cluster, () => cluster.watch.mapCalls >= records, {
      withinMs: MAPPED_MS,
      violation: () => {
        const values = { count: cluster.watch.mapCalls, total: records, waited: MAPPED_MS };
        return broken('job completion/lines', values, { kind: 'liveness' });
      },
    });
  },
});

const reduced = defineTest<Cluster>({
  id: 'mapreduce/0/reduce',
  title: 'A worker runs a whole job',
  about:
    'The same worker stores the pairs that map emits, calls reduce for each key and its values, and ' +
    'commits the output with a rename. The coordinator then reports success, and the worker reports that ' +
    'it has finished.',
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
  title: 'First steps (not graded)',
  tests: [mapped, reduced],
});
