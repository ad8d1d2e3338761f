import { compose, duplication } from '@lockstep/test-harness/faults';
import { crashAtWork, drawEach, type Drawn } from '@lockstep/test-harness/services';
import { defineGeneralTest } from '@lockstep/test-harness/suite';
import { COORDINATOR } from '../../src/boot.ts';
import type { Cluster } from '../../src/cluster.ts';
import { recordsOf } from '../../src/sequential.ts';
import { drawInputs } from '../../src/text.ts';
import { checkLateWorker } from '../shared/checks.ts';
import { PER_FAILURE_MS, SLACK_MS } from '../shared/limits.ts';
import { reliable } from '../shared/networks.ts';

const JOB = {
  reduceTasks: [3, 5, 13],
  /** The coordinator restarts whenever one of these shares of the outputs exists. */
  committed: [
    [0.1, 0.5],
    [0.3, 0.6],
  ],
  restartsWorkers: [false, true],
} as const;

const GAP = 'the coordinator restarted while an earlier output was missing';
const JOBS = 4;
/** How often a worker crashes in the map phase of each job. */
const CRASHES = 3;
/** Calls of the application differ so much that any task may be the last to finish. */
const CALL_MS = [1, 1, 1, 1, 5, 60, 500];
const STORE_MS = 3;
const AGAIN_MS = 1_500;

/** Lets tasks and reads finish in any order, and restarts machines in the middle of that. */
export const orderWorlds = defineGeneralTest<Cluster, Drawn<typeof JOB>[]>({
  id: 'mapreduce/B/order-worlds',
  title: 'Work finishes in any order',
  about:
    'Tasks and concurrent reads finish in any order. A worker crashes, which may leave half of an append on its ' +
    "disk. The coordinator restarts while some of the outputs exist, not necessarily the first ones. Each machine's " +
    '`host.clock` drifts, has its own origin, and starts there again at each boot (paper §3.3).',
  points: 1,
  servers: 3,
  network: reliable,
  resetsClocks: true,
  situations: { [GAP]: { atLeast: 3, of: 5 } },
  avoidable: true,
  timeLimitMs: 600_000,
  settings: { countsEveryJob: true },
  plan: (draw) => Array.from({ length: JOBS }, () => drawEach(draw, JOB)),
  async run(cluster, jobs) {
    const { shared, local } = cluster.devices;
    shared.jitterMs = local.jitterMs = STORE_MS;
    local.slow(0, STORE_MS);
    local.tearsAppends = true;
    for (const node of cluster.world.nodes)
      cluster.world.bendClock(node, { rate: cluster.draw.pick([0.95, 1, 1.05]) });
    // Nothing fails in the first job, so no task may run twice.
    const { records, withinMs } = await launch(cluster, 3);
    await cluster.succeed(withinMs);
    cluster.boundExtraMapCalls(records);
    cluster.network.use(compose(reliable(), duplication(0.1, AGAIN_MS)));
    for (const job of jobs) await playJob(cluster, job);
    await checkLateWorker(cluster);
  },
});

/** Starts a job, and returns its number of records and its deadline without failures. */
async function launch(cluster: Cluster, reduceTasks: number): Promise<{ records: number; withinMs: number }> {
  cluster.stop();
  // Duplicates from the previous job must not affect this one.
  await cluster.sleep(2 * AGAIN_MS);
  const inputs = drawInputs(cluster.draw, { files: 5, lines: 4 });
  const words = new Set(inputs.flatMap(recordsOf).flatMap((line) => line.split(' ').slice(1)));
  const longCalls = [...words].map((word) => [word, cluster.draw.pick(CALL_MS)] as const);
  const { records, mapMs } = cluster.post({
    app: 'word-count',
    inputs,
    recordMs: STORE_MS,
    longCalls,
    // Small blocks leave outputs half written.
    blockBytes: { shared: 32, local: 256 },
    job: { reduceTasks, backupTasks: false },
  });
  for (const node of cluster.world.nodes) cluster.restart(node);
  cluster.watch.forgetRestarts();
  return { records, withinMs: longCalls.reduce((sum, [, ms]) => sum + ms, mapMs + SLACK_MS) };
}

async function playJob(cluster: Cluster, job: Drawn<typeof JOB>): Promise<void> {
  const { draw, world, watch } = cluster;
  const { withinMs } = await launch(cluster, job.reduceTasks);
  const deadlineMs = 2 * withinMs + (CRASHES + world.nodes.length) * PER_FAILURE_MS;
  for (let crashes = 0; crashes < CRASHES; crashes++) {
    await cluster.poll(() => watch.mapping.size > 0, 1_000, STORE_MS);
    const [worker = cluster.worker(0)] = watch.mapping;
    await crashAtWork(world, worker, draw.integer(1, 5), 30);
    cluster.crash(worker);
    await cluster.sleep(2 * STORE_MS);
    cluster.restart(worker);
  }
  for (const share of job.committed) {
    await cluster.poll(() => watch.committed.size >= Math.ceil(share * job.reduceTasks), deadlineMs, 20);
    if ([...watch.committed].some((path) => Number(path.slice(-5)) >= watch.committed.size))
      cluster.reached(GAP);
    const restarted = job.restartsWorkers ? world.nodes : [COORDINATOR];
    for (const node of restarted) cluster.crash(node);
    for (const node of restarted) cluster.restart(node);
  }
  await cluster.succeed(deadlineMs);
}
