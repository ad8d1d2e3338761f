import { defineTest, formatMs } from '@lockstep/test-harness/suite';
import type { Draw, Sentence } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import type { ExpectedResult } from '../../src/job-options.ts';
import type { Input } from '../../src/sequential.ts';
import { drawInputs } from '../../src/text.ts';
import { say } from '../../src/words.ts';
import { BACKUP_PERCENT, PER_FAILURE_MS, SLACK_MS, STUCK_ALONE_MS } from '../shared/limits.ts';
import { reliable } from '../shared/networks.ts';

interface Straggler {
  readonly inputs: Input[];
  readonly place: number;
}

const LINES = 12;
const RECORD_MS = 40;
const SLOWNESS = 10;

/** The time of one map task on the slow machine, if it makes one call after another. */
const SLOW_TASK_MS = LINES * RECORD_MS * SLOWNESS;

const drawStraggler = (draw: Draw): Straggler => ({
  inputs: drawInputs(draw, { files: 8, lines: LINES }),
  place: draw.integer(0, 3),
});

/** Runs a job in which one machine is ten times slower, and returns how long it took. */
async function withStraggler(
  cluster: Cluster,
  { inputs, place }: Straggler,
  backupTasks: boolean,
  stretch: number,
): Promise<{ tookMs: number; expected: ExpectedResult }> {
  const expected = cluster.post({
    app: 'combined-word-count',
    inputs,
    recordMs: RECORD_MS * stretch,
    keyMs: 20 * stretch,
    pace: { [cluster.worker(place)]: SLOWNESS },
    job: { backupTasks, splitBytes: 100_000 },
  });
  const tookMs = await cluster.succeed(SLOWNESS * (expected.mapMs + expected.reduceMs) + SLACK_MS);
  return { tookMs, expected };
}

/** One job, run without backup tasks and then with them. */
interface Comparison {
  readonly withoutMs: number;
  readonly percent: number;
  readonly mapTasks: number;
  readonly why: Sentence;
}

/** @param stretch multiplies the time of each call of map and reduce. */
async function compare(cluster: Cluster, straggler: Straggler, stretch: number): Promise<Comparison> {
  const without = await withStraggler(cluster, straggler, false, stretch);
  cluster.world.bound('unrequested backup tasks', backupsOf(cluster), { atMost: 0 });
  const renewedMs = cluster.world.now;
  cluster.renew();
  const withThem = await withStraggler(cluster, straggler, true, stretch);
  const percent = Math.round((100 * withThem.tookMs) / without.tookMs);
  const { progress } = cluster;
  const why = say('two jobs', {
    without: formatMs(without.tookMs),
    at: formatMs(renewedMs),
    took: formatMs(withThem.tookMs),
    slow: cluster.worker(straggler.place),
    maps: progress?.map.backups ?? 0,
    reduces: progress?.reduce.backups ?? 0,
  });
  return { withoutMs: without.tookMs, percent, mapTasks: withThem.expected.mapTasks, why };
}

export const backups = defineTest<Cluster, Straggler>({
  id: 'mapreduce/C/backup-tasks',
  title: 'Backup tasks',
  about:
    'One of four machines is ten times slower than the others. The same job runs first without backup ' +
    'tasks and then with them. The second run may take at most two thirds as long, and may repeat only a ' +
    'few tasks (paper §3.6; in §5.4, a job takes 44% longer without backup tasks).',
  points: 3,
  servers: 4,
  network: reliable,
  situations: { 'a backup task was begun': 'always' },
  plan: drawStraggler,
  async run(cluster, straggler) {
    let comparison = await compare(cluster, straggler, 1);
    // A task whose calls overlap may end before a backup is allowed to start. Longer calls make it a straggler again.
    if (comparison.percent > BACKUP_PERCENT && comparison.withoutMs < SLOW_TASK_MS) {
      cluster.renew();
      comparison = await compare(cluster, straggler, Math.ceil((2 * SLOW_TASK_MS) / comparison.withoutMs));
    }
    const { percent, mapTasks, why } = comparison;
    cluster.world.bound('percent of the time without backup tasks', percent, {
      atMost: BACKUP_PERCENT,
      why,
    });
    cluster.world.bound('extra task attempts', cluster.attempts - mapTasks - 4, { atMost: 5 });
    if (backupsOf(cluster) > 0) cluster.reached('a backup task was begun');
  },
});

function backupsOf({ progress }: Cluster): number {
  return (progress?.map.backups ?? 0) + (progress?.reduce.backups ?? 0);
}

export const stuckRecord = defineTest<Cluster, Straggler>({
  id: 'mapreduce/C/stuck-record',
  title: 'A task gets stuck on one machine',
  about:
    'During the reduce phase, the application gets stuck on one machine, which keeps sending heartbeats. ' +
    'A backup task must finish the job, and the stuck worker must be told to give up its task (paper ' +
    '§3.6).',
  points: 2,
  servers: 3,
  network: reliable,
  situations: { 'the job was done while a task was stuck': 'always' },
  avoidable: true,
  plan: drawStraggler,
  async run(cluster, { inputs, place }) {
    const { mapMs, reduceMs, mapTasks } = cluster.post({
      app: 'word-count',
      inputs,
      recordMs: 5,
      keyMs: 40,
    });
    await cluster.mapsDone(mapTasks);
    const node = cluster.worker(place);
    await cluster.setPace(node, 10_000);
    await cluster.succeed(mapMs + 2 * reduceMs + SLACK_MS + 2 * PER_FAILURE_MS);
    if (cluster.watch.reducing.has(node)) cluster.reached('the job was done while a task was stuck');
  },
});

export const stuckAlone = defineTest<Cluster>({
  id: 'mapreduce/C/stuck-alone',
  title: "A phase's only task gets stuck",
  about:
    'The only map task gets stuck, so there is no finished task to compare it with. It must still get a ' +
    'backup, and the progress must count that backup (paper §3.6).',
  points: 0,
  servers: 2,
  network: reliable,
  situations: { 'the job was done while a task was stuck': 'always' },
  async run(cluster) {
    const inputs = [{ path: 'in/0', text: 'to be or not to be\n' }];
    const pace = Object.fromEntries(cluster.workers.map((node) => [node, 10_000]));
    const { mapMs } = cluster.post({
      app: 'word-count',
      inputs,
      recordMs: 100,
      pace,
      job: { reduceTasks: 1 },
    });
    await cluster.mappersStarted(1);
    // Only the call that has begun stays slow.
    for (const node of cluster.workers) await cluster.setPace(node, 1);
    await cluster.succeed(mapMs + SLACK_MS + STUCK_ALONE_MS);
    cluster.world.bound('map backups', cluster.progress?.map.backups ?? 0, { atLeast: 1, atMost: 1 });
    cluster.reached('the job was done while a task was stuck');
  },
});
