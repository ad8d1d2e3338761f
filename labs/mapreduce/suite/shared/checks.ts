import type { NodeId } from '@lockstep/api';
import type { Cluster } from '../../src/cluster.ts';
import type { JobOptions } from '../../src/job-options.ts';
import type { Input } from '../../src/sequential.ts';
import { drawInputs } from '../../src/text.ts';
import { broken } from '../../src/words.ts';
import { COMBINED_PERCENT, EXIT_MS } from './limits.ts';

/**
 * Checks that the coordinator reports a failed job and its cause, and that the workers exit. A job with a
 * missing input has no `thrown` text.
 */
export async function checkFailure(cluster: Cluster, withinMs: number, thrown = 'bad'): Promise<void> {
  await cluster.finish(withinMs);
  const { progress } = cluster;
  if (progress?.state !== 'failed' || !(progress.failure ?? '').includes(thrown)) {
    const said = { state: progress?.state ?? 'undefined', failure: progress?.failure ?? '' };
    cluster.world.fail(broken(thrown === '' ? 'job failure/no input' : 'job failure/unsaid', said));
  }
  await cluster.exit();
}

/** Restarts a worker after the job has ended. It must learn that in a quiet period, and exit. */
export async function checkLateWorker(cluster: Cluster): Promise<void> {
  const late = cluster.draw.pick(cluster.workers);
  cluster.crash(late);
  const without = cluster.workers.filter((node) => node !== late && !cluster.world.isUp(node));
  await cluster.quiet({ without, withinMs: EXIT_MS });
}

/**
 * Checks how often the application is called on a record that always fails (paper §4.6). Each retry also repeats the
 * earlier records of the same task.
 */
export function checkTries(
  { world, watch }: Cluster,
  tries: number,
  isBad: (record: string) => boolean = () => true,
): void {
  const calls = [...watch.mapped, ...watch.reduced].filter(([record]) => isBad(record));
  const most = Math.max(...calls.map(([, count]) => count));
  world.bound('calls on a bad record', most, { atLeast: tries, atMost: tries });
}

/**
 * Checks that only the map tasks on the stuck machine got a backup, and only one each (paper §3.6).
 *
 * That needn't hold if a worker takes several tasks. One of them may be stuck before its first call, and a worker may
 * have room for a backup before any task has shown how long a task takes.
 */
export function checkMapBackups({ world, watch, progress }: Cluster, stuck: NodeId | undefined): void {
  const needed = stuck === undefined ? 0 : (watch.mappers.get(stuck) ?? 0);
  const more = watch.hasHeldSeveralTasks ? 0 : (progress?.map.backups ?? 0) - needed;
  world.bound('unnecessary backup tasks', Math.max(0, more), { atMost: 0 });
}

/** Runs a job and returns the bytes sent. */
async function bytesOf(cluster: Cluster, options: JobOptions): Promise<number> {
  const before = cluster.world.counters().bytes;
  // Use long splits, so that data outweighs control messages.
  cluster.post({ ...options, job: { splitBytes: 100_000, reduceTasks: 2 } });
  await cluster.succeed(30_000);
  return cluster.world.counters().bytes - before;
}

/** This much text outweighs the control messages, even if each worker asks for several tasks. */
const LONG_TEXT = { files: 4, lines: 1_000, vocabulary: 12 };

/** With calls this long, a map task of that text lasts until the other workers have asked for theirs. */
const SHARED_RECORD_MS = 0.5;

/** Runs a job with many repeated words twice, and checks that the combiner saves bytes. */
export async function checkCombiner(
  cluster: Cluster,
  inputs: readonly Input[],
  app: 'sum' | 'word-count',
): Promise<void> {
  const compare = async (work: Omit<JobOptions, 'app'>): Promise<{ percent: number; mappers: number }> => {
    const plain = await bytesOf(cluster, { ...work, app });
    const mappers = cluster.watch.mappers.size;
    cluster.renew();
    const combined = await bytesOf(cluster, { ...work, app: `combined-${app}` });
    return { percent: Math.round((100 * combined) / plain), mappers };
  };
  let result = await compare({ inputs, recordMs: 0 });
  // The first worker to ask may do the whole job, and needn't send any pairs to itself. Idle workers still send
  // requests, which no combiner can shrink.
  if (result.percent > COMBINED_PERCENT && result.mappers < cluster.workers.length) {
    cluster.renew();
    result = await compare({ inputs: drawInputs(cluster.draw, LONG_TEXT), recordMs: SHARED_RECORD_MS });
  }
  const { percent } = result;
  cluster.world.bound('percent of the traffic without a combiner', percent, { atMost: COMBINED_PERCENT });
}
