import { definePart, defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../src/cluster.ts';
import { PER_FAILURE_MS, SLACK_MS } from '../src/numbers.ts';
import type { Input } from '../src/sequential.ts';
import { drawInputs } from '../src/text.ts';
import { say } from '../src/words.ts';
import { reliable } from './networks.ts';
import { shapes } from './part-a-shapes.ts';

const wordCount = defineTest<Cluster, Input[]>({
  id: 'mapreduce/A/word-count',
  title: 'Word count',
  about:
    'Three workers count the words in eight files. Each output file must match a sequential run byte for ' +
    'byte, with its keys in order (paper §2.1, §4.2).',
  points: 3,
  servers: 3,
  course: ['wc', 'TestWc'],
  network: reliable,
  situations: { 'several workers have mapped': 'always' },
  avoidable: true,
  plan: (draw) => drawInputs(draw, { files: 8, lines: 30 }),
  async run(cluster, inputs) {
    const { mapMs } = cluster.post({ app: 'word-count', inputs, recordMs: 1 });
    await cluster.succeed(mapMs + SLACK_MS);
    if (cluster.watch.mostMapping > 1) cluster.reached('several workers have mapped');
  },
});

const indexer = defineTest<Cluster, Input[]>({
  id: 'mapreduce/A/indexer',
  title: 'Indexer',
  about:
    'Two workers build an index of which words occur in which files. For this, map must receive the name ' +
    'of the input file (paper §2.3).',
  points: 2,
  servers: 2,
  course: ['indexer', 'TestIndexer'],
  network: reliable,
  situations: { 'the index was built': 'always' },
  plan: (draw) => drawInputs(draw, { files: 8, lines: 20, vocabulary: 150 }),
  async run(cluster, inputs) {
    const { mapMs } = cluster.post({ app: 'indexer', inputs, recordMs: 1 });
    await cluster.succeed(mapMs + SLACK_MS);
    cluster.reached('the index was built');
  },
});

const mapParallelism = defineTest<Cluster, Input[]>({
  id: 'mapreduce/A/map-parallelism',
  title: 'Map tasks run in parallel',
  about:
    'Two workers run eight map tasks of one second each. They must work in parallel, so that the phase ' +
    'takes about half as long as with one worker (paper §3.1).',
  points: 3,
  servers: 2,
  course: ['map parallelism', 'TestMapParallel'],
  network: reliable,
  situations: { 'both workers were mapping at the same time': 'always' },
  plan: (draw) => drawInputs(draw, { files: 8, lines: 10 }),
  async run(cluster, inputs) {
    const { mapMs } = cluster.post({
      app: 'word-count',
      inputs,
      recordMs: 100,
      job: { splitBytes: 100_000 },
    });
    const tookMs = await cluster.succeed(mapMs + SLACK_MS);
    cluster.world.bound('map tasks of two workers, ms', tookMs, { atMost: mapMs / 2 + 1_500 });
    if (cluster.watch.mostMapping === 2) cluster.reached('both workers were mapping at the same time');
  },
});

const reduceParallelism = defineTest<Cluster, Input[]>({
  id: 'mapreduce/A/reduce-parallelism',
  title: 'Reduce tasks run in parallel',
  about: 'Two workers run eight reduce tasks, and must work in parallel (paper §3.1).',
  points: 3,
  servers: 2,
  course: ['reduce parallelism', 'TestReduceParallel'],
  network: reliable,
  situations: { 'both workers were reducing at the same time': 'always' },
  plan: (draw) => drawInputs(draw, { files: 4, lines: 40, vocabulary: 100 }),
  async run(cluster, inputs) {
    const { reduceMs } = cluster.post({ app: 'word-count', inputs, keyMs: 100, job: { reduceTasks: 8 } });
    const tookMs = await cluster.succeed(reduceMs + SLACK_MS);
    // Partitions differ in size, and one may be twice the average.
    cluster.world.bound('reduce tasks of two workers, ms', tookMs, { atMost: 0.75 * reduceMs + 1_500 });
    if (cluster.watch.mostReducing === 2) cluster.reached('both workers were reducing at the same time');
  },
});

const jobCount = defineTest<Cluster, Input[]>({
  id: 'mapreduce/A/job-count',
  title: 'Nothing is done twice',
  about:
    'Four workers run tasks that take 3 to 5 seconds. Nothing fails and nothing is unusually slow, so ' +
    'every record must be mapped once and every key reduced once. Workers must not flood the coordinator ' +
    'while they wait (paper §3.6: backup tasks are only for stragglers).',
  points: 4,
  servers: 4,
  course: ['job count', 'TestJobCount'],
  network: reliable,
  situations: { 'every record was mapped': 'always' },
  plan: (draw) =>
    Array.from({ length: 8 }, (_, file): Input => {
      const lines = Array.from({ length: draw.integer(30, 50) }, (__, line) => `${file}.${line} some words`);
      return { path: `in/${file}`, text: `${lines.join('\n')}\n` };
    }),
  async run(cluster, inputs) {
    const { records, mapMs } = cluster.post({
      app: 'word-count',
      inputs,
      recordMs: 100,
      job: { splitBytes: 100_000 },
    });
    const tookMs = await cluster.succeed(mapMs + SLACK_MS);
    const { calls } = cluster.world.counters();
    checkNotAgain(cluster, cluster.watch.mapCalls - records);
    cluster.world.bound('reduce calls beyond one for each key', cluster.watch.reduceCalls - 2, { atMost: 0 });
    // Allow for 12 tasks, 8 x 4 fetches, and ten heartbeats per second from each worker.
    cluster.world.bound('calls', calls, { atMost: 100 + 4 * 10 * (tookMs / 1000), of: 'calls' });
    cluster.reached('every record was mapped');
  },
});

/** Fails with the first task that ran twice, if there is one. */
function checkNotAgain({ world, watch: { again } }: Cluster, count: number): void {
  if (again === undefined) return world.bound('map calls beyond one for each record', count, { atMost: 0 });
  const { path, first, second } = again;
  const times = { firstMs: Math.round(first.atMs), secondMs: Math.round(second.atMs) };
  const values = { path, first: first.node, second: second.node, ...times, count };
  const why = say('map calls beyond one for each record/again', values);
  world.bound('map calls beyond one for each record', Math.max(1, count), {
    atMost: 0,
    why,
    events: [first, second],
  });
}

const earlyExit = defineTest<Cluster, Input[]>({
  id: 'mapreduce/A/early-exit',
  title: 'No worker exits early',
  about:
    'Some reduce tasks take much longer than others. Idle workers must stay until the job is over, and ' +
    "the job isn't over until the last output is committed. Then all workers must exit promptly.",
  points: 2,
  servers: 4,
  course: ['early exit', 'TestEarlyExit'],
  network: reliable,
  situations: { 'a worker was idle while another one reduced': 'always' },
  avoidable: true,
  plan: (draw) => drawInputs(draw, { files: 3, lines: 20 }),
  async run(cluster, inputs) {
    const { reduceMs } = cluster.post({
      app: 'word-count',
      inputs,
      keyMs: 300,
      job: { reduceTasks: 2, backupTasks: false },
    });
    await cluster.when('a reduce task', () => cluster.watch.mostReducing > 0);
    await cluster.sleep(300);
    if (cluster.watch.reducing.size < 4 && !cluster.isOver) {
      cluster.reached('a worker was idle while another one reduced');
    }
    await cluster.succeed(reduceMs + SLACK_MS);
  },
});

interface Crashes {
  readonly inputs: Input[];
  /** For each crash: the worker, the time since the previous crash, and the downtime. */
  readonly crashes: readonly { readonly place: number; readonly waitMs: number; readonly downMs: number }[];
}

const crash = defineTest<Cluster, Crashes>({
  id: 'mapreduce/A/crash',
  title: 'Workers crash and restart',
  about:
    'Workers repeatedly crash in the middle of their tasks and restart a little later. Their tasks must ' +
    'run again, on the same worker or another one (paper §3.3).',
  points: 5,
  general: true,
  servers: 3,
  course: ['crash', 'TestCrashWorker'],
  network: reliable,
  situations: {
    'a worker crashed inside of map': 'always',
    'a worker crashed inside of reduce': { atLeast: 1, of: 5 },
  },
  avoidable: true,
  plan: (draw) => ({
    inputs: drawInputs(draw, { files: 6, lines: 30 }),
    crashes: Array.from({ length: 8 }, () => ({
      place: draw.integer(0, 2),
      waitMs: draw.integer(50, 600),
      downMs: draw.integer(20, 500),
    })),
  }),
  async run(cluster, { inputs, crashes }) {
    const { mapMs, reduceMs } = cluster.post({ app: 'indexer', inputs, recordMs: 20, keyMs: 50 });
    for (const { place, waitMs, downMs } of crashes) {
      await cluster.sleep(waitMs);
      const busy = [...cluster.watch.mapping, ...cluster.watch.reducing];
      const node = busy[place % Math.max(1, busy.length)] ?? cluster.worker(place);
      if (cluster.watch.mapping.has(node)) cluster.reached('a worker crashed inside of map');
      if (cluster.watch.reducing.has(node)) cluster.reached('a worker crashed inside of reduce');
      cluster.crash(node);
      await cluster.sleep(downMs);
      cluster.restart(node);
    }
    await cluster.succeed(mapMs + reduceMs + SLACK_MS + crashes.length * PER_FAILURE_MS);
  },
});

export const partA = definePart<Cluster>({
  id: 'A',
  title: 'Running a job',
  tests: [wordCount, indexer, mapParallelism, reduceParallelism, jobCount, earlyExit, crash, ...shapes],
});
