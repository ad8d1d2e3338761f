import type { NodeId } from '@lockstep/api';
import { drawEach, LINKS } from '@lockstep/test-harness/services';
import type { Drawn } from '@lockstep/test-harness/services';
import type { Draw } from '@lockstep/test-harness/suite';
import { COORDINATOR } from '../../src/boot.ts';
import type { Cluster } from '../../src/cluster.ts';
import { APART_MS, PER_FAILURE_MS, SLACK_MS } from '../shared/limits.ts';
import { reliable } from '../shared/networks.ts';
import { drawJob, makeJob, PACE, paceOf } from './drawn-jobs.ts';
import type { DrawnJob } from './drawn-jobs.ts';

const WORLD = {
  ...LINKS,
  workers: [1, 2, 3, 3, 4, 7],
  ...PACE,
  /** The duration of each call from the first worker to the shared file system. */
  storeMs: [0, 0, 5, 60],
  backupTasks: [false, true],
  /** How much later than the workers the coordinator boots. */
  lateMs: [0, 0, 0, 12_000],
  /**
   * The number of faults. After these faults, `leaving` is the number of workers that stop permanently in the middle
   * of a task.
   */
  blows: [0, 1, 1, 2, 3, 5],
  leaving: [0, 1, 1, 6],
  leavingMs: [50, 150, 400],
  leavingBy: ['crash', 'pause', 'cut', 'apart', 'apart'],
  /** If true, the coordinator restarts when the first output is half written. */
  reboots: [false, true],
  /** When all machines lose power. */
  powerFails: ['one committed', 'in the end', 'in the end'],
} as const;

/** A fault that hits machines in the middle of a step. */
const FAILURE = {
  /** How far the job has progressed by then. */
  since: ['now', 'now', 'all mapped', 'half written', 'one committed'],
  /**
   * The fault happens `afterMs` after the nth event that reaches a machine in the middle of a step. That machine is a
   * worker or the coordinator.
   */
  at: ['worker', 'worker', 'coordinator'],
  overlap: [1, 1, 2, 3, 5, 9, 33],
  afterMs: [0, 0.2, 1, 5, 40, 300],
  /** Which machines fail. The value `it` selects the machine that was interrupted in the middle of a step. */
  struck: ['it', 'it', 'it', 'another', 'coordinator', 'workers', 'all'],
  fault: ['crash', 'lost disk', 'pause', 'cut', 'apart', 'slow', 'unheard', 'unheard'],
  /** Downtimes both shorter and longer than the worker timeout. */
  downMs: [0, 30, 400, 1_500, 2_500],
  /** If true, the victim recovers after its downtime. Otherwise it waits for the final repair. */
  returns: [true, true, false],
} as const;

type Failure = Drawn<typeof FAILURE>;

export interface FaultsPlan {
  readonly world: Drawn<typeof WORLD>;
  readonly job: DrawnJob;
  readonly blows: readonly Failure[];
  /** If true, the progress report's number of workers isn't checked. */
  readonly isPartB?: true;
}

export function drawFaultsPlan(draw: Draw, blows: number): FaultsPlan {
  return {
    world: drawEach(draw, WORLD),
    job: drawJob(draw),
    blows: Array.from({ length: blows }, () => drawEach(draw, FAILURE)),
  };
}

/** The applications with their own `partition` and `compare`, and their counterparts without. */
const PLAIN_APPS: Partial<Record<DrawnJob['app'], DrawnJob['app']>> = {
  ordered: 'word-count',
  'odd-with-all': 'odd',
};

/** Removes everything that the handout introduces in part C. A combiner may stay, because using it is optional. */
export function withOnlyPartB({ job, ...plan }: FaultsPlan): FaultsPlan {
  return { ...plan, job: { ...job, app: PLAIN_APPS[job.app] ?? job.app, isPoisoned: false }, isPartB: true };
}

/** Gives the job its own `partition` and `compare`, or bad records. */
export function withPartC(draw: Draw, { job, ...plan }: FaultsPlan): FaultsPlan {
  const refinement = { app: ['ordered', 'odd-with-all'], isPoisoned: [false, true] } as const;
  return { ...plan, job: { ...job, ...drawEach(draw, refinement) } };
}

/** How long the script waits for a phase of the job, and how long for an event that can trigger the fault, in ms. */
const PATIENCE_MS = 2_000;
const STEP_MS = 200;
/** The polling interval. */
const POLL_MS = 4;

/** The slowdown of the application on a slow machine. */
const SLOWNESS = 20;

async function untilSince(
  cluster: Cluster,
  since: Failure['since'],
  mapTasks: number,
  patienceMs = PATIENCE_MS,
): Promise<void> {
  const latest = cluster.world.now + patienceMs;
  const isThere = (): boolean => {
    if (since === 'all mapped') return cluster.progress?.map.done === mapTasks;
    if (since === 'half written') return cluster.devices.shared.list('out-1/tmp-').length > 0;
    return since === 'now' || cluster.watch.committed.size > 0;
  };
  while (!isThere() && !cluster.isOver && cluster.world.now < latest) await cluster.sleep(POLL_MS);
}

function struckBy(cluster: Cluster, { struck }: Failure, it: NodeId): readonly NodeId[] {
  const { workers } = cluster;
  if (struck === 'it') return [it];
  if (struck === 'another') return [cluster.worker(workers.indexOf(it) + 1)];
  if (struck === 'coordinator') return [COORDINATOR];
  return struck === 'workers' ? workers : [COORDINATOR, ...workers];
}

function cause(cluster: Cluster, node: NodeId, fault: Failure['fault']): void {
  const { world, network, workers } = cluster;
  if (fault === 'crash') cluster.crash(node);
  if (fault === 'lost disk') cluster.crash(node, 'lost');
  if (fault === 'pause') world.pause(node);
  if (fault === 'cut') network.disconnect(node);
  if (fault === 'unheard') network.block(node, COORDINATOR);
  if (fault === 'apart') {
    for (const other of workers) {
      network.block(node, other);
      network.block(other, node);
    }
  }
  const driver = world.driver(node);
  if (fault === 'slow' && driver?.role === 'worker') driver.setPace(SLOWNESS);
}

function repair(cluster: Cluster, nodes: readonly NodeId[]): void {
  const { world, network } = cluster;
  network.heal();
  for (const node of nodes) {
    world.resume(node);
    cluster.restart(node);
    const driver = world.driver(node);
    if (driver?.role === 'worker') driver.setPace(1);
  }
}

export const FAULT_DURING_JOB = 'a machine was struck while the job ran';

async function strike(cluster: Cluster, failure: Failure, mapTasks: number): Promise<void> {
  await untilSince(cluster, failure.since, mapTasks);
  const at = failure.at === 'worker' ? cluster.workers : [COORDINATOR];
  const it = await cluster.world.overlap(at, { count: failure.overlap, withinMs: STEP_MS });
  await cluster.sleep(failure.afterMs);
  if (!cluster.isOver) cluster.reached(FAULT_DURING_JOB);
  const nodes = struckBy(cluster, failure, it ?? cluster.worker(0));
  for (const node of nodes) cause(cluster, node, failure.fault);
  await cluster.sleep(failure.downMs);
  // Crash the worker, so that it never reports the work that it did while its messages were lost.
  if (failure.fault === 'unheard') for (const node of nodes) cluster.crash(node);
  if (failure.returns) repair(cluster, nodes);
}

/** Returns all workers, the busy ones first. */
function atWorkFirst({ watch, workers }: Cluster): readonly NodeId[] {
  const isAtWork = (node: NodeId): boolean => watch.mapping.has(node) || watch.reducing.has(node);
  return [...workers.filter(isAtWork), ...workers.filter((node) => !isAtWork(node))];
}

/** Makes workers leave for good, but keeps at least one. With `apart`, only one leaves. */
function leave(cluster: Cluster, { leaving, leavingBy }: FaultsPlan['world']): readonly NodeId[] {
  const { length: machines } = cluster.workers;
  if (leavingBy === 'apart' && machines < 3) return [];
  const most = leavingBy === 'apart' ? 1 : machines - 1;
  const gone = atWorkFirst(cluster).slice(0, Math.min(leaving, most));
  if (gone.length > 0 && !cluster.isOver) cluster.reached(FAULT_DURING_JOB);
  for (const node of gone) cause(cluster, node, leavingBy);
  return gone;
}

/**
 * Crashes and restarts all machines, and checks that committed outputs aren't recomputed (paper §3.3, master
 * failure).
 */
async function failPower(cluster: Cluster, withinMs: number): Promise<void> {
  const machines = [COORDINATOR, ...cluster.workers];
  const keys = cluster.committedKeys();
  const before = cluster.reduceCallsOn(keys);
  for (const node of machines) cluster.crash(node);
  repair(cluster, machines);
  await cluster.settle(withinMs);
  const again = cluster.reduceCallsOn(keys) - before;
  cluster.world.bound('reduce calls for committed keys', again, { atMost: 0 });
}

export async function playFaults(cluster: Cluster, plan: FaultsPlan): Promise<void> {
  await disturbJob(cluster, plan);
  if (plan.world.powerFails === 'in the end') await failPower(cluster, SLACK_MS);
}

/** Injects the plan's faults while the job runs, and waits until it's over. */
export async function disturbJob(
  cluster: Cluster,
  { world, job, blows, isPartB }: FaultsPlan,
): Promise<void> {
  const { devices, draw } = cluster;
  const drawn = makeJob(draw, job);
  const { backupTasks, powerFails } = world;
  cluster.addNeighbours();
  devices.shared.slow(cluster.worker(0), world.storeMs);
  const pace = paceOf(drawn, job, world);
  const { mapTasks, mapMs, reduceMs } = cluster.post({
    ...drawn,
    ...pace,
    job: { ...drawn.job, backupTasks },
  });
  if (world.lateMs > 0) {
    cluster.crash(COORDINATOR);
    await cluster.sleep(world.lateMs);
    cluster.restart(COORDINATOR);
  }
  for (const failure of blows.slice(0, world.blows)) await strike(cluster, failure, mapTasks);
  cluster.network.use(reliable());
  devices.shared.slow(cluster.worker(0), 0);
  repair(cluster, [COORDINATOR, ...cluster.workers]);
  // A task with a bad record or key runs three times.
  const workMs = (mapMs + reduceMs) * (job.isPoisoned ? 3 : 1);
  // A call that started on a slow machine stays slow until it returns.
  const isSlow = blows.slice(0, world.blows).some(({ fault }) => fault === 'slow');
  const callMs = isSlow ? SLOWNESS * Math.max(pace.recordMs, pace.keyMs) : 0;
  const failures = world.blows + (world.reboots ? 1 : 0);
  const withinMs = workMs + callMs + SLACK_MS + failures * PER_FAILURE_MS;
  if (powerFails === 'one committed') {
    await untilSince(cluster, powerFails, mapTasks, withinMs);
    return failPower(cluster, withinMs + PER_FAILURE_MS);
  }
  if (world.reboots) {
    await untilSince(cluster, 'half written', mapTasks, withinMs);
    cluster.crash(COORDINATOR);
    cluster.restart(COORDINATOR);
  }
  // For a partition, wait until the map phase is over, so that the other workers need this worker's output.
  if (world.leavingBy === 'apart') await untilSince(cluster, 'all mapped', mapTasks, withinMs);
  else await cluster.sleep(world.leavingMs);
  const gone = leave(cluster, world);
  const isApart = world.leavingBy === 'apart' && gone.length > 0;
  const apartMs = 2 * workMs + callMs + APART_MS;
  // A worker that can't reach the other workers can still reach the coordinator.
  if (isApart) await cluster.settle(apartMs);
  else await cluster.settle(withinMs + gone.length * PER_FAILURE_MS, { without: gone });
  if (gone.length > 0 && !isApart) {
    await cluster.sleep(PER_FAILURE_MS);
    const atMost = cluster.workers.length - gone.length;
    if (isPartB !== true)
      cluster.world.bound('workers after a crash', cluster.progress?.workers ?? 0, { atMost });
  }
}
