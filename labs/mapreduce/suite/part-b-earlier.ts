import { labrpc } from '@lockstep/test-harness/faults';
import { defineTest } from '@lockstep/test-harness/suite';
import { COORDINATOR } from '../src/boot.ts';
import type { Cluster } from '../src/cluster.ts';
import { PER_FAILURE_MS, SLACK_MS } from '../src/numbers.ts';
import type { Input } from '../src/sequential.ts';
import { drawInputs } from '../src/text.ts';
import { comingAgain, reliable, slowLink } from './networks.ts';

/* Tests of what earlier attempts leave behind: files with the same names, old requests, and readers. */

const allCrash = defineTest<Cluster, Input[]>({
  id: 'mapreduce/B/all-crash',
  title: 'All machines crash, including the coordinator',
  about:
    'While an output is half written, the coordinator and all workers crash and restart with their disks ' +
    "intact. The restarted coordinator doesn't remember which attempt numbers it has already used. Its " +
    'tasks must not pick up files left over from before the crash (paper §3.3: each task writes to ' +
    'private temporary files).',
  points: 1,
  servers: 3,
  network: reliable,
  situations: { 'an output was half written': 'always' },
  plan: (draw) => drawInputs(draw, { files: 4, lines: 30, vocabulary: 150 }),
  async run(cluster, inputs) {
    const { mapMs, reduceMs } = cluster.post({
      app: 'indexer',
      inputs,
      keyMs: 5,
      recordMs: 1,
      job: { reduceTasks: 2, backupTasks: false },
    });
    const isHalf = (): boolean => cluster.devices.shared.list('out-1/tmp-').length > 0;
    await cluster.when('a temporary file', isHalf, 0.1);
    if (isHalf() && !cluster.isOver) cluster.reached('an output was half written');
    const machines = [COORDINATOR, ...cluster.workers];
    for (const node of machines) cluster.crash(node);
    for (const node of machines) cluster.restart(node);
    await cluster.succeed(2 * (mapMs + reduceMs) + SLACK_MS + machines.length * PER_FAILURE_MS);
  },
});

/** The duration of each call from the coordinator to the shared file system, in ms. */
const SLOW_CALL_MS = 150;

const slowStart = defineTest<Cluster, Input[]>({
  id: 'mapreduce/B/slow-start',
  title: 'Workers ask before the coordinator is ready',
  about:
    'The shared file system is slow for the coordinator, both at the start and after a restart. Workers ' +
    'ask for tasks before the coordinator has listed the inputs and the committed outputs. The ' +
    'coordinator must not assign any tasks until it has finished listing them.',
  points: 1,
  servers: 3,
  network: () => labrpc(),
  situations: { 'an output was committed before the coordinator crashed': 'always' },
  avoidable: true,
  plan: (draw) => drawInputs(draw, { files: 3, lines: 20 }),
  async run(cluster, inputs) {
    cluster.devices.shared.slow(COORDINATOR, SLOW_CALL_MS);
    const { mapMs, reduceMs } = cluster.post({
      app: 'word-count',
      inputs,
      recordMs: 5,
      keyMs: 40,
      job: { reduceTasks: 6, backupTasks: false },
    });
    await cluster.committed(2);
    if (!cluster.isOver) cluster.reached('an output was committed before the coordinator crashed');
    const keys = cluster.committedKeys();
    const before = cluster.reduceCallsOn(keys);
    cluster.crash(COORDINATOR);
    cluster.restart(COORDINATOR);
    await cluster.succeed(2 * (mapMs + reduceMs) + SLACK_MS + 2 * PER_FAILURE_MS);
    cluster.devices.shared.slow(COORDINATOR, 0);
    const again = cluster.reduceCallsOn(keys) - before;
    cluster.world.bound('reduce calls on keys whose output was committed', again, { atMost: 0 });
  },
});

/** The delay of each block of map output, in ms. Reading all of them takes a few seconds. */
const SLOW_BLOCK_MS = 80;

/** By this time the reader has started, but is far from done. */
const READING_MS = 300;

const redone = defineTest<Cluster, Input[]>({
  id: 'mapreduce/B/redone-while-read',
  title: 'Map output is recomputed while it is being read',
  about:
    'A worker is reading map output over a slow link. Meanwhile the coordinator restarts and loses ' +
    'contact with that worker. The other worker reruns all map tasks, which produce different output ' +
    'because map is not deterministic. The first worker must not mix the output of two attempts at the ' +
    'same map task (paper §3.3).',
  points: 1,
  servers: 2,
  network: () => labrpc(),
  situations: { 'all maps were done again before the reader was done': 'always' },
  avoidable: true,
  plan: (draw) => drawInputs(draw, { files: 6, lines: 60, vocabulary: 200 }),
  async run(cluster, inputs) {
    const [reader, other] = [cluster.worker(0), cluster.worker(1)];
    const { mapTasks, reduceMs } = cluster.post({
      app: 'tagged',
      inputs,
      keyMs: 2,
      // Slow down the other worker, so that the reader commits first.
      pace: { [other]: 100 },
      job: { reduceTasks: 2, splitBytes: 100_000, backupTasks: false },
    });
    cluster.network.use(slowLink(other, reader, SLOW_BLOCK_MS));
    await cluster.mapsDone(mapTasks);
    await cluster.sleep(READING_MS);
    cluster.network.block(COORDINATOR, reader);
    cluster.network.block(reader, COORDINATOR);
    cluster.crash(COORDINATOR);
    cluster.restart(COORDINATOR);
    await cluster.mapsDone(mapTasks);
    if (!cluster.watch.reducing.has(reader) && cluster.watch.committed.size === 0)
      cluster.reached('all maps were done again before the reader was done');
    await cluster.sleep(10_000);
    cluster.network.heal();
    await cluster.setPace(other, 1);
    await cluster.succeed(2 * reduceMs + SLACK_MS + 2 * PER_FAILURE_MS);
  },
});

/** Longer than one map task, and shorter than two. */
const AGAIN_MS = 400;

const oldQuestions = defineTest<Cluster, Input[]>({
  id: 'mapreduce/B/old-questions',
  title: 'Old requests for work arrive again',
  about:
    'Every message is delivered again 400 ms later, when its sender is already on the next task. No ' +
    'worker is waiting for the reply to such a duplicate. The coordinator must not assign a task in ' +
    "response to it, or take away the worker's current task.",
  points: 1,
  servers: 3,
  network: () => comingAgain(AGAIN_MS),
  situations: { 'the job was done': 'always' },
  plan: (draw) =>
    Array.from({ length: 9 }, (_, file) => ({
      path: `in/${file}`,
      text: Array.from(
        { length: 10 },
        (__, i) => `${file * 10 + i} some ${draw.pick(['old', 'new'])} words\n`,
      ).join(''),
    })),
  async run(cluster, inputs) {
    const { mapMs, reduceMs, records } = cluster.post({
      app: 'word-count',
      inputs,
      recordMs: 30,
      job: { splitBytes: 100_000, backupTasks: false },
    });
    await cluster.succeed(mapMs + reduceMs + SLACK_MS);
    cluster.boundMapCalls(records, 1.1);
    cluster.reached('the job was done');
  },
});

export const earlier = [allCrash, slowStart, redone, oldQuestions];
