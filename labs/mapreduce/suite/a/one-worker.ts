/* Jobs for a single worker, each of which needs one more idea than the one before. */
import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import type { Input } from '../../src/sequential.ts';
import { drawInputs } from '../../src/text.ts';
import { SLACK_MS } from '../shared/limits.ts';
import { reliable } from '../shared/networks.ts';

const ONE_WORKER = {
  points: 0,
  servers: 1,
  network: reliable,
  situations: { 'the job was done': 'always' },
} as const;

/** The outputs for these files fit in one block. */
const VERSES: readonly Input[] = [
  { path: 'in/0', text: 'to be\nor not to be\nthat is\nthe question\n' },
  { path: 'in/1', text: 'to sleep\nperchance to dream\n' },
];

export const manySplits = defineTest<Cluster>({
  ...ONE_WORKER,
  id: 'mapreduce/A/many-splits',
  title: 'One worker maps several splits',
  about: 'Two small files have five splits in all, and each split needs a map task (paper §3.1).',
  async run(cluster) {
    cluster.post({ app: 'indexer', inputs: VERSES, job: { splitBytes: 16, reduceTasks: 1 } });
    await cluster.succeed(SLACK_MS);
    cluster.reached('the job was done');
  },
});

export const manyOutputs = defineTest<Cluster>({
  ...ONE_WORKER,
  id: 'mapreduce/A/many-outputs',
  title: 'One worker writes several outputs',
  about: 'A job has six reduce tasks. One output is longer than a block, and another is empty (paper §3.1).',
  async run(cluster) {
    // Each output line names this file, so a few keys fill a block.
    const path = `in/${'a-long-name-'.repeat(8)}0`;
    const inputs = [{ path, text: 'to be\nor not to be\nthat is\nthe question\n' }];
    cluster.post({ app: 'indexer', inputs, job: { reduceTasks: 6 } });
    await cluster.succeed(SLACK_MS);
    cluster.reached('the job was done');
  },
});

export const reportedCounters = defineTest<Cluster>({
  ...ONE_WORKER,
  id: 'mapreduce/A/reported-counters',
  title: "A worker reports its tasks' counters",
  about:
    "Map counts the lines, and reduce counts the words. The job's counters must be their sums (paper §4.9).",
  async run(cluster) {
    cluster.post({ app: 'word-count', inputs: VERSES, job: { reduceTasks: 2 } });
    await cluster.succeed(SLACK_MS);
    cluster.reached('the job was done');
  },
});

export const taskStates = defineTest<Cluster>({
  ...ONE_WORKER,
  id: 'mapreduce/A/task-states',
  title: 'The coordinator knows the state of each task',
  about:
    "While the only worker is in the second of two map tasks, the coordinator's progress must show one " +
    'task as done, one as running, and two attempts (paper §3.2).',
  async run(cluster) {
    const inputs = ['to be\n', 'or not\n'].map((text, i) => ({ path: `in/${i}`, text }));
    const { mapMs } = cluster.post({ app: 'indexer', inputs, recordMs: 800, job: { reduceTasks: 1 } });
    await cluster.when('the second map task', () => cluster.watch.mapped.size === 2, 20);
    await cluster.sleep(600);
    const { done = 0, running = 0, attempts = 0 } = cluster.progress?.map ?? {};
    // A worker may run both tasks at once.
    const open = cluster.watch.unfinished.size;
    cluster.world.bound('map tasks that are done', done, { atLeast: 2 - open, atMost: 2 - open });
    cluster.world.bound('running map tasks', running, { atLeast: open, atMost: open });
    cluster.world.bound('map attempts', attempts, { atLeast: 2, atMost: 2 });
    await cluster.succeed(mapMs + SLACK_MS);
    cluster.reached('the job was done');
  },
});

const MEMORY_BYTES = 512;

export const littleMemory = defineTest<Cluster, Input[]>({
  ...ONE_WORKER,
  id: 'mapreduce/A/little-memory',
  title: "The pairs don't fit in memory",
  about:
    'One map task emits many times more data than its worker may buffer, so the worker must write to its ' +
    'local disk several times (paper §3.1).',
  plan: (draw) => drawInputs(draw, { files: 1, lines: 150 }),
  async run(cluster, inputs) {
    const job = { splitBytes: 100_000, reduceTasks: 2 };
    cluster.post({ app: 'word-count', inputs, memoryBytes: MEMORY_BYTES, job });
    await cluster.succeed(SLACK_MS);
    cluster.boundMemory(MEMORY_BYTES);
    cluster.reached('the job was done');
  },
});
