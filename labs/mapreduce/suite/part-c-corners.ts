import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../src/cluster.ts';
import { SLACK_MS } from '../src/numbers.ts';
import type { Input } from '../src/sequential.ts';
import { drawInputs } from '../src/text.ts';
import { reliable } from './networks.ts';

/**
 * With this many reduce tasks, the default partition function doesn't send the empty key to task 0. The second job's
 * custom partition function does.
 */
const REDUCE_TASKS = 3;

const emptyValues = defineTest<Cluster, Input[]>({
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

const failedAttempts = defineTest<Cluster, Input[]>({
  id: 'mapreduce/C/failed-attempts',
  title: 'A failed call leaves nothing behind',
  about:
    'Map throws on the first record of each split, and reduce throws on the empty key. Both emit output ' +
    'and update counters before they throw. Each bad record or key must be skipped after two failures. ' +
    'Nothing from a failed attempt may appear in the output or the counters (paper §4.6, §4.9).',
  points: 1,
  servers: 2,
  network: reliable,
  situations: { 'bad records were skipped': 'always' },
  plan: (draw) =>
    drawInputs(draw, { files: 4, lines: 16 }).map(({ path, text }, file) => ({
      path,
      text: `${file} some poison here\n${text}`,
    })),
  async run(cluster, inputs) {
    cluster.post({
      app: 'poisoned-corners',
      inputs,
      isBad: (record) => record === '' || record.includes('poison'),
      job: { skipBadRecords: true, splitBytes: 100_000 },
    });
    await cluster.succeed(SLACK_MS + 10_000);
    const skipped = inputs.length + 1;
    const { progress } = cluster;
    cluster.world.bound('records and keys skipped', progress?.skipped ?? 0, {
      atLeast: skipped,
      atMost: skipped,
    });
    cluster.reached('bad records were skipped');
  },
});

export const corners = [emptyValues, failedAttempts];
