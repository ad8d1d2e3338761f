import type { NodeId } from '@lockstep/api';
import { cut } from '@lockstep/test-harness/services';
import { COORDINATOR } from '../../../src/boot.ts';
import { scaleTimeLimit } from '../../../src/numbers.ts';
import { broken } from '../../../src/words.ts';
import { AVOIDED_MS, JOB_CALLS, LONG_APART_MS, WORKER_CALLS } from '../../shared/limits.ts';
import { WAITING_TIMEOUTS } from '../plan.ts';
import { KEYS, LONG_KEY, LONG_RECORD, useNetwork } from '../stage.ts';
import type { Stage } from '../stage.ts';

/** The situation of a run in which no job ended before its restarts, losses and disk errors had all happened. */
export const NONE_SKIPPED = 'every planned fault happened while its job ran';

/** Waits until a long call that started at `sinceMs` or later is running, and returns its worker. */
async function untilLongCall(stage: Stage, sinceMs = 0): Promise<NodeId | undefined> {
  const { cluster, conditions, jobMs, failureMs } = stage;
  const name = conditions.mapMs === 0 ? `reduce ${LONG_KEY}` : `map in/0 ${LONG_RECORD}`;
  const caller = (): NodeId | undefined => {
    const call = cluster.watch.unfinished.get(name);
    return call !== undefined && call.atMs >= sinceMs ? call.node : undefined;
  };
  await cluster.poll(() => caller() !== undefined, jobMs + failureMs, conditions.workerTimeoutMs);
  const node = cluster.isOver ? undefined : caller();
  if (node === undefined) stage.hasSkippedFault = true;
  return node;
}

function takeAway({ cluster, style }: Stage, nodes: readonly NodeId[]): void {
  for (const node of nodes) {
    if (style.away === 'crash') cluster.crash(node);
    else if (style.away === 'cut') cluster.network.disconnect(node);
    else cluster.world.pause(node);
  }
}

function bringBack({ cluster }: Stage, nodes: readonly NodeId[]): void {
  for (const node of nodes) {
    cluster.network.connect(node);
    cluster.world.resume(node);
    cluster.restart(node);
  }
}

async function keepAway(stage: Stage, nodes: readonly NodeId[], ms: number): Promise<void> {
  if (ms === 0) return;
  takeAway(stage, nodes);
  await stage.cluster.sleep(ms);
  bringBack(stage, nodes);
}

/** Restarts machines each time the long map or reduce call starts over. By default, only the call's worker restarts. */
async function interrupt(stage: Stage, times: number, victims?: readonly NodeId[]): Promise<void> {
  const { cluster } = stage;
  for (let i = 0, sinceMs = 0; i < times; i++, sinceMs = cluster.world.now) {
    const caller = await untilLongCall(stage, sinceMs);
    if (caller === undefined) return;
    for (const node of victims ?? [caller]) cluster.crash(node);
    for (const node of victims ?? [caller]) cluster.restart(node);
  }
}

/** No work may be repeated because of slow calls or a short pause. */
export async function playCalm(stage: Stage): Promise<void> {
  const { cluster, nodes, conditions, expected, style, jobMs } = stage;
  const { world, watch } = cluster;
  const { now } = world;
  if (style.since === 'reduce') await cluster.poll(() => watch.mapped.size === expected.records, jobMs);
  else await cluster.poll(() => watch.mapped.size > 0, jobMs);
  const paused = cluster.draw.pick([COORDINATOR, ...nodes]);
  world.pause(paused);
  await cluster.sleep(Math.floor(conditions.workerTimeoutMs / 3));
  world.resume(paused);
  await cluster.succeedEventually(jobMs + conditions.workerTimeoutMs, { sinceMs: now });
  cluster.boundExtraMapCalls(expected.records);
  cluster.world.bound('repeated reduce calls', watch.reduceCalls - watch.reduced.size, {
    atMost: 0,
  });
}

/** However long or frequent the faults were, the job must finish soon after the last one. */
export async function playFaults(stage: Stage): Promise<void> {
  const { cluster, nodes, faults, style, workMs, jobMs, failureMs } = stage;
  if (style.since !== 'start') await untilLongCall(stage);
  await keepAway(stage, [COORDINATOR], faults.coordinatorAwayMs);
  await keepAway(stage, nodes, faults.allWorkersAwayMs);
  await interrupt(
    stage,
    faults.coordinatorRestarts,
    style.away === 'crash' ? [COORDINATOR, ...nodes] : [COORDINATOR],
  );
  await interrupt(stage, faults.workerRestarts);
  useNetwork(cluster, stage, false);
  const withinMs = jobMs + workMs + (nodes.length + 2) * failureMs + faults.diskErrors * (workMs + failureMs);
  const absent = faults.oneWorkerAwayMs > 0 ? await untilLongCall(stage) : undefined;
  if (absent === undefined) return cluster.succeedEventually(withinMs);
  const backAt = cluster.world.now + faults.oneWorkerAwayMs;
  takeAway(stage, [absent]);
  await cluster.succeedEventually(withinMs);
  await cluster.sleep(Math.max(0, backAt - cluster.world.now));
  if (cluster.isFinished(absent))
    cluster.world.fail(broken('completion/untold', { node: absent }, { node: absent }));
  bringBack(stage, [absent]);
}

/** The workers that are left must repeat the lost map tasks, and no others (paper §3.3). */
export async function playLost(stage: Stage): Promise<void> {
  const { cluster, nodes, expected, workMs, jobMs, failureMs } = stage;
  const { draw, watch } = cluster;
  const caller = await untilLongCall(stage);
  const others = draw.sample(
    nodes.filter((node) => node !== caller),
    nodes.length - 1,
  );
  const count = draw.pick([1, draw.integer(0, nodes.length), nodes.length]);
  const lost = [...(caller === undefined ? [] : [caller]), ...others].slice(
    0,
    Math.min(count, nodes.length - 1),
  );
  const again = lost.reduce((sum, node) => sum + (watch.mappers.get(node) ?? 0), 0);
  for (const node of lost) cluster.crash(node, 'lost');
  await cluster.succeedEventually(jobMs + workMs + lost.length * failureMs);
  const atMost = Math.ceil(1.2 * (expected.records + again)) + KEYS.length;
  cluster.world.bound('map calls after the loss of a machine', watch.mapCalls, { atMost });
}

/**
 * Cuts one worker off from the others. The job must still finish, because either side could complete it alone. In a
 * `needed` step, the other workers fail permanently once the coordinator has begun to avoid the isolated one.
 */
export async function playApart({
  cluster,
  kind,
  nodes,
  conditions,
  workMs,
  failureMs,
}: Stage): Promise<void> {
  const { workerTimeoutMs } = conditions;
  const victim = cluster.draw.pick(nodes);
  const others = nodes.filter((node) => node !== victim);
  cut(cluster.network, [victim], others);
  const withinMs = 4 * workMs + scaleTimeLimit(LONG_APART_MS, workerTimeoutMs);
  if (kind === 'apart') return cluster.succeedEventually(withinMs);
  const isReducing = (): boolean => cluster.watch.unfinished.has(`reduce ${LONG_KEY}`);
  await cluster.poll(isReducing, withinMs, workerTimeoutMs);
  for (const node of others) cluster.crash(node, 'lost');
  await cluster.succeedEventually(
    workMs + others.length * failureMs + scaleTimeLimit(AVOIDED_MS, workerTimeoutMs),
  );
}

/** Workers without a task must stay within the handout's limit for a job without failures. */
export async function playWaiting(stage: Stage): Promise<void> {
  const { cluster, nodes, conditions, jobMs } = stage;
  const { world } = cluster;
  await untilLongCall(stage);
  const { calls } = world.counters();
  // Shorten the measurement by one timeout, because the script may take that long to notice the slow call.
  const ms = (WAITING_TIMEOUTS - 1) * conditions.workerTimeoutMs;
  await cluster.sleep(ms);
  world.bound('calls while workers wait for one task', world.counters().calls - calls, {
    atMost: JOB_CALLS + (WORKER_CALLS * nodes.length * ms) / 1_000,
    of: 'calls',
  });
  await cluster.succeedEventually(jobMs);
}
