import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import type { Input } from '../../src/sequential.ts';
import { drawInputs } from '../../src/text.ts';
import { reliable } from '../shared/networks.ts';

/**
 * A small memory limit. The contract treats the limit as approximate, and doesn't say how a worker must count its
 * overhead.
 */
const SMALL_MEMORY_BYTES = 1_024;

export const smallMemory = defineTest<Cluster, Input[]>({
  id: 'mapreduce/C/small-memory',
  title: 'More intermediate data than memory',
  about:
    'A worker may keep one kilobyte of intermediate data in memory, but one split produces much more. ' +
    'The worker must spill sorted runs to disk before its buffer grows to several times that limit. ' +
    'Reduce must merge the runs block by block, and a key may span several runs and blocks.',
  points: 2,
  replacedBy: 'mapreduce/C/scale-jobs',
  servers: 2,
  network: reliable,
  situations: { 'the job was done': 'always' },
  plan: (draw) => drawInputs(draw, { files: 2, lines: 150, vocabulary: 120 }),
  async run(cluster, inputs) {
    cluster.post({
      app: 'indexer',
      inputs,
      memoryBytes: SMALL_MEMORY_BYTES,
      job: { splitBytes: 100_000, reduceTasks: 3 },
    });
    await cluster.succeed(60_000);
    cluster.boundMemory(SMALL_MEMORY_BYTES);
    cluster.reached('the job was done');
  },
});

export const manyValues = defineTest<Cluster, Input[]>({
  id: 'mapreduce/C/many-values',
  title: 'A key with very many values',
  about:
    'The input has long lines made of only three words. Each key gets thousands of values from each map ' +
    'task, spread over many blocks. No value may be lost at the end of a block or a run (paper §3.1, ' +
    'steps 4 and 5).',
  points: 1,
  replacedBy: 'mapreduce/C/scale-jobs',
  servers: 2,
  network: reliable,
  situations: { 'the job was done': 'always' },
  plan: (draw) =>
    Array.from({ length: 2 }, (_, file) => ({
      path: `in/${file}`,
      text: Array.from({ length: 60 }, (__, line) => {
        const words = Array.from({ length: 150 }, () => draw.pick(['a', 'bc', 'def']));
        return `${line} ${words.join(' ')}\n`;
      }).join(''),
    })),
  async run(cluster, inputs) {
    cluster.post({ app: 'word-count', inputs, job: { splitBytes: 100_000, reduceTasks: 2 } });
    await cluster.succeed(60_000);
    cluster.reached('the job was done');
  },
});

/**
 * With this many reduce tasks, the default partition function doesn't send the empty key to task 0. The second job's
 * custom partition function does.
 */
const REDUCE_TASKS = 3;

export const emptyValues = defineTest<Cluster, Input[]>({
  id: 'mapreduce/C/empty-values',
  title: 'Empty records, keys and values',
  about:
    'Map emits the empty string as a key. Its values include the empty string, 0, false, null and an ' +
    'empty list. Some records are empty too. All of them must be treated like any other data, even after ' +
    'they are written to disk and read back (paper §2.2). A second job does the same with a combiner, a ' +
    'partition function and a custom order.',
  points: 1,
  replacedBy: 'mapreduce/C/jobs',
  servers: 2,
  network: reliable,
  situations: { 'both jobs were done': 'always' },
  plan: (draw) =>
    drawInputs(draw, { files: 3, lines: 80 }).map(({ path, text }) => ({
      path,
      text: `\n${text.replace('\n', '\n\n')}`,
    })),
  async run(cluster, inputs) {
    cluster.post({ app: 'corners', inputs, memoryBytes: 1_024 });
    await cluster.succeed(20_000);
    cluster.renew();
    // Use long splits, so that the empty key has enough values in each to trigger the combiner.
    cluster.post({ app: 'ordered-corners', inputs, job: { splitBytes: 100_000, reduceTasks: REDUCE_TASKS } });
    await cluster.succeed(20_000);
    cluster.reached('both jobs were done');
  },
});
