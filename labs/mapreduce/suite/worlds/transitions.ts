import type { NodeId } from '@lockstep/api';
import { compose } from '@lockstep/test-harness/faults';
import { drawEach, LinkTrap } from '@lockstep/test-harness/services';
import type { Drawn } from '@lockstep/test-harness/services';
import type { Draw } from '@lockstep/test-harness/suite';
import { COORDINATOR } from '../../src/boot.ts';
import type { Cluster } from '../../src/cluster.ts';
import { drawInputs } from '../../src/text.ts';
import { PER_FAILURE_MS, SLACK_MS, WORKER_TIMEOUT_MS } from '../shared/limits.ts';
import { reliable } from '../shared/networks.ts';

/*
 * Tiny jobs, each with one hard moment. Either machines come back and a fault hits one of the first messages on each
 * link, or the disks keep failing and the deadline starts at the last error.
 */

/** The machines that restart. With `silence`, the workers time out and return without a restart. */
const TRANSITIONS = ['coordinator', 'workers', 'silence'] as const;

const RETURN = {
  transition: [...TRANSITIONS, 'all'],
  phase: ['mapping', 'reducing'],
  disk: ['kept', 'lost'],
  counted: ['requests', 'replies'],
  nth: [1, 2, 3, 4],
  fault: ['lost', 'late', 'late', 'again', 'again'],
  lateMs: [300, 2_500],
  /** If true, the same machines restart once more, soon after the first fault. */
  repeats: [false, false, true],
  workers: [1, 2, 2],
} as const;

const STREAK = { failing: ['append', 'read'], errors: [12, 24, 24], workers: [1, 1, 2] } as const;

/** A whole run. */
export interface TransitionPlan {
  readonly returns: readonly Drawn<typeof RETURN>[];
  readonly streaks: readonly Drawn<typeof STREAK>[];
}

/** The most workers in a job. */
export const WORKERS = 2;
/** The jobs with a random fault. The others lose each of the first messages in turn. */
const RANDOM_JOBS = 6;
/** These calls take long enough for the script to see them run. */
const CALL_MS = 20;
/** How long after a transition a fault may still hit a message. */
const TRAP_MS = 3_000;

/** The situations that a run should reach. */
export const ALL_HIT = 'the first message after each restart or timeout was lost';
export const ALL_FAILED = 'a job met twelve or more disk errors';

/** Draws a run. */
export function drawTransitions(draw: Draw): TransitionPlan {
  const walked = TRANSITIONS.flatMap((transition) =>
    RETURN.counted.flatMap((counted) =>
      ([1, 2] as const).map((nth) => ({ transition, counted, nth, fault: 'lost', repeats: false }) as const),
    ),
  );
  const random = Array.from({ length: RANDOM_JOBS }, () => ({}));
  return {
    returns: [...walked, ...random].map((fixed) => ({ ...drawEach(draw, RETURN), ...fixed })),
    streaks: STREAK.failing.map((failing) => ({ ...drawEach(draw, STREAK), failing })),
  };
}

/** Runs the jobs one after another. */
export async function playTransitions(cluster: Cluster, { returns, streaks }: TransitionPlan): Promise<void> {
  let missed = 0;
  for (const job of returns) if (!(await playReturn(cluster, job)) && job.nth === 1) missed++;
  if (missed === 0 && returns.length > 0) cluster.reached(ALL_HIT);
  for (const job of streaks) await playStreak(cluster, job);
}

/** Starts a job that needs nothing from part C. Returns its workers, and its deadline without failures. */
async function launch(cluster: Cluster, count: number): Promise<{ workers: NodeId[]; jobMs: number }> {
  const workers = cluster.workers.slice(0, count);
  cluster.stop();
  // Messages and writes from the previous job must not affect this one.
  await cluster.sleep(TRAP_MS);
  const { mapMs, reduceMs } = cluster.post({
    app: 'word-count',
    inputs: drawInputs(cluster.draw, { files: 3, lines: 2, vocabulary: 6 }),
    recordMs: CALL_MS,
    keyMs: CALL_MS,
    job: { reduceTasks: 3, backupTasks: false },
  });
  for (const node of [COORDINATOR, ...workers]) cluster.restart(node);
  cluster.watch.forgetRestarts();
  return { workers, jobMs: mapMs + reduceMs + SLACK_MS };
}

/** Returns whether the fault hit a message. */
async function playReturn(cluster: Cluster, job: Drawn<typeof RETURN>): Promise<boolean> {
  const { network, watch } = cluster;
  const { workers, jobMs } = await launch(cluster, job.workers);
  const all = [COORDINATOR, ...workers];
  const nodes = { coordinator: [COORDINATOR], workers, all, silence: [] }[job.transition];
  const restart = (): void => {
    for (const node of nodes) cluster.crash(node, job.disk);
    for (const node of nodes) cluster.restart(node);
  };
  await cluster.poll(() => watch[job.phase].size > 0, jobMs, CALL_MS / 2);
  if (job.transition === 'silence') {
    network.disconnect(COORDINATOR);
    await cluster.sleep(2 * WORKER_TIMEOUT_MS);
    network.heal();
  }
  const trap = new LinkTrap(job, ({ isReply }) => isReply === (job.counted === 'replies'));
  network.use(compose(reliable(), trap.model));
  restart();
  if (job.repeats) {
    await cluster.poll(() => trap.hits.length > 0, TRAP_MS, CALL_MS);
    restart();
  }
  await cluster.poll(() => false, TRAP_MS);
  network.use(reliable());
  // Each machine's return counts as a failure, and so does the fault.
  await cluster.settle(jobMs + (all.length + 1) * PER_FAILURE_MS, { workers });
  return trap.hits.length > 0;
}

/** After each disk error, either the next one must follow or the job must finish, within the same time. */
async function playStreak(cluster: Cluster, job: Drawn<typeof STREAK>): Promise<void> {
  const { local } = cluster.devices;
  const { jobMs } = await launch(cluster, job.workers);
  const withinMs = jobMs + PER_FAILURE_MS;
  local.fail(job.failing, job.errors);
  for (let left = Infinity; local.errorsLeft < left && !cluster.isOver;) {
    left = local.errorsLeft;
    const sinceMs = cluster.world.now;
    await cluster.poll(() => local.errorsLeft < left, withinMs, 100);
    if (local.errorsLeft === left) await cluster.succeedEventually(withinMs, { sinceMs });
  }
  if (local.errorsLeft === 0) cluster.reached(ALL_FAILED);
  local.fail(job.failing, 0);
  await cluster.succeed(withinMs);
}
