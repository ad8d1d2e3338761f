import { DEFAULT_WORKER_TIMEOUT_MS } from '@lockstep/api';
import type { NodeId } from '@lockstep/api';
import { compose } from '@lockstep/test-harness/faults';
import { cut, drawnNetwork } from '@lockstep/test-harness/services';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Draw, Test } from '@lockstep/test-harness/suite';
import { COORDINATOR } from '../src/boot.ts';
import type { Cluster, Expected } from '../src/cluster.ts';
import { BLOCK_BYTES } from '../src/file-stores.ts';
import * as N from '../src/numbers.ts';
import { broken } from '../src/words.ts';
import { distances, reliable } from './networks.ts';
import { drawRounds, drawSearchedRounds, MOST_WORKERS, stepMsOf, WAITING_TIMEOUTS } from './scale-rounds.ts';
import type { Round } from './scale-rounds.ts';

const REDUCE_TASKS = 3;

/** Every file has one record with each of these keys. The default partition gives each reduce task one of them. */
const KEYS = ['a', 'e', 'g'];

/** The record and the key whose calls take long. */
const LONG_RECORD = '0 a 1';
const LONG_KEY = 'a';

/**
 * This record's key sorts before the slow key in the same reduce task. The output is therefore half written while the
 * slow call runs.
 */
const WIDE_RECORD = `0 C 0 ${'x'.repeat(BLOCK_BYTES)}\n`;

/** The time of the other map calls. It's long enough for every worker to get a task. */
const RECORD_MS = 40;

/** A round in progress, with its time limits. */
interface Running extends Round {
  readonly cluster: Cluster;
  readonly nodes: readonly NodeId[];
  readonly expected: Expected;
  /** The total time of the application's calls, and of the calls to slow stores and over slow links. */
  readonly workMs: number;
  /** The time limit for the job without failures, and the extra time for each failure. */
  readonly jobMs: number;
  readonly failureMs: number;
}

function start(cluster: Cluster, round: Round): Running {
  const { kind, conditions, faults, style } = round;
  const { workerTimeoutMs, mapMs, reduceMs } = conditions;
  const { shared, local } = cluster.devices;
  const nodes = cluster.workers.slice(0, round.workers);
  for (const node of [COORDINATOR, ...nodes]) shared.slow(node, conditions.sharedMs);
  local.slow(conditions.diskReadMs, conditions.diskWriteMs);
  local.fail(style.failing, faults.diskErrors);
  useNetwork(cluster, round, kind === 'faults');
  const inputs = Array.from({ length: nodes.length + 1 }, (_, file) => ({
    path: `in/${file}`,
    text: KEYS.map((key) => `${file} ${key} ${file + 1}\n`).join('') + (file === 1 ? WIDE_RECORD : ''),
  }));
  const expected = cluster.launch(
    {
      app: 'scaled',
      inputs,
      recordMs: RECORD_MS,
      longCalls: [
        [LONG_RECORD, mapMs],
        [LONG_KEY, reduceMs],
      ],
      blockBytes: { shared: BLOCK_BYTES, local: 4 * BLOCK_BYTES },
      job: {
        reduceTasks: REDUCE_TASKS,
        backupTasks: kind === 'faults' && style.backupTasks,
        ...(workerTimeoutMs === DEFAULT_WORKER_TIMEOUT_MS ? {} : { workerTimeoutMs }),
      },
    },
    nodes,
    { ...conditions, ...faults },
  );
  // Allow twenty calls for each task, and five for each piece of map output.
  const steps = 20 * (inputs.length + REDUCE_TASKS) + 5 * inputs.length * REDUCE_TASKS;
  const workMs = expected.mapMs + mapMs + reduceMs + steps * stepMsOf(conditions);
  const jobMs = workMs + N.stretch(N.SLACK_MS, workerTimeoutMs);
  return {
    ...round,
    cluster,
    nodes,
    expected,
    workMs,
    jobMs,
    failureMs: N.stretch(N.PER_FAILURE_MS, workerTimeoutMs),
  };
}

function useNetwork({ network }: Cluster, { conditions, style }: Round, isFaulty: boolean): void {
  const { loses, againMs } = style;
  const base = isFaulty
    ? drawnNetwork({ loses, againMs, reorders: false, strays: 0, bytesPerMs: 0 })
    : reliable();
  network.use(compose(base, distances(conditions.coordinatorLinkMs, conditions.workerLinkMs)));
}

/** Waits until a long call that started at `sinceMs` or later is running, and returns its worker. */
async function untilLongCall(running: Running, sinceMs = 0): Promise<NodeId | undefined> {
  const { cluster, conditions, jobMs, failureMs } = running;
  const name = conditions.mapMs === 0 ? `reduce ${LONG_KEY}` : `map in/0 ${LONG_RECORD}`;
  const caller = (): NodeId | undefined => {
    const call = cluster.watch.unfinished.get(name);
    return call !== undefined && call.atMs >= sinceMs ? call.node : undefined;
  };
  await cluster.poll(() => caller() !== undefined, jobMs + failureMs, conditions.workerTimeoutMs);
  return cluster.isOver ? undefined : caller();
}

function takeAway({ cluster, style }: Running, nodes: readonly NodeId[]): void {
  for (const node of nodes) {
    if (style.away === 'crash') cluster.crash(node);
    else if (style.away === 'cut') cluster.network.disconnect(node);
    else cluster.world.pause(node);
  }
}

function bringBack({ cluster }: Running, nodes: readonly NodeId[]): void {
  for (const node of nodes) {
    cluster.network.connect(node);
    cluster.world.resume(node);
    cluster.restart(node);
  }
}

async function keepAway(running: Running, nodes: readonly NodeId[], ms: number): Promise<void> {
  if (ms === 0) return;
  takeAway(running, nodes);
  await running.cluster.sleep(ms);
  bringBack(running, nodes);
}

/** Restarts machines each time the long map or reduce call starts over. By default, only the call's worker restarts. */
async function interrupt(running: Running, times: number, victims?: readonly NodeId[]): Promise<void> {
  const { cluster } = running;
  for (let i = 0, sinceMs = 0; i < times; i++, sinceMs = cluster.world.now) {
    const caller = await untilLongCall(running, sinceMs);
    if (caller === undefined) return;
    for (const node of victims ?? [caller]) cluster.crash(node);
    for (const node of victims ?? [caller]) cluster.restart(node);
  }
}

/** No work may be repeated because of slow calls or a short pause. */
async function playCalm(running: Running): Promise<void> {
  const { cluster, nodes, conditions, expected, style, jobMs } = running;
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
  cluster.world.bound('reduce calls beyond one for each key', watch.reduceCalls - watch.reduced.size, {
    atMost: 0,
  });
}

/** However long or frequent the faults were, the job must finish soon after the last one. */
async function playFaults(running: Running): Promise<void> {
  const { cluster, nodes, faults, style, workMs, jobMs, failureMs } = running;
  if (style.since !== 'start') await untilLongCall(running);
  await keepAway(running, [COORDINATOR], faults.coordinatorAwayMs);
  await keepAway(running, nodes, faults.allWorkersAwayMs);
  await interrupt(
    running,
    faults.coordinatorRestarts,
    style.away === 'crash' ? [COORDINATOR, ...nodes] : [COORDINATOR],
  );
  await interrupt(running, faults.workerRestarts);
  useNetwork(cluster, running, false);
  const withinMs = jobMs + workMs + (nodes.length + 2) * failureMs + faults.diskErrors * (workMs + failureMs);
  const absent = faults.oneWorkerAwayMs > 0 ? await untilLongCall(running) : undefined;
  if (absent === undefined) return cluster.succeedEventually(withinMs);
  const backAt = cluster.world.now + faults.oneWorkerAwayMs;
  takeAway(running, [absent]);
  await cluster.succeedEventually(withinMs);
  await cluster.sleep(Math.max(0, backAt - cluster.world.now));
  if (cluster.isFinished(absent))
    cluster.world.fail(broken('completion/untold', { node: absent }, { node: absent }));
  bringBack(running, [absent]);
}

/** The workers that are left must repeat the lost map tasks, and no others (paper §3.3). */
async function playLost(running: Running): Promise<void> {
  const { cluster, nodes, expected, workMs, jobMs, failureMs } = running;
  const { draw, watch } = cluster;
  const caller = await untilLongCall(running);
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

/** Extra time to find the worker that the others can't reach, and to work around it. */
const APART_MS = 30_000;

/** How long a coordinator may keep avoiding the only remaining worker. */
const AVOIDED_MS = 120_000;

/**
 * Cuts one worker off from the others. The job must still finish, because either side could complete it alone. In a
 * `needed` round, the other workers fail permanently once the coordinator has begun to avoid the isolated one.
 */
async function playApart({ cluster, kind, nodes, conditions, workMs, failureMs }: Running): Promise<void> {
  const { workerTimeoutMs } = conditions;
  const victim = cluster.draw.pick(nodes);
  const others = nodes.filter((node) => node !== victim);
  cut(cluster.network, [victim], others);
  const withinMs = 4 * workMs + N.stretch(APART_MS, workerTimeoutMs);
  if (kind === 'apart') return cluster.succeedEventually(withinMs);
  const isReducing = (): boolean => cluster.watch.unfinished.has(`reduce ${LONG_KEY}`);
  await cluster.poll(isReducing, withinMs, workerTimeoutMs);
  for (const node of others) cluster.crash(node, 'lost');
  await cluster.succeedEventually(
    workMs + others.length * failureMs + N.stretch(AVOIDED_MS, workerTimeoutMs),
  );
}

/** Workers without a task must stay within the handout's limit for a job without failures. */
async function playWaiting(running: Running): Promise<void> {
  const { cluster, nodes, conditions, jobMs } = running;
  const { world } = cluster;
  await untilLongCall(running);
  const { calls } = world.counters();
  // Shorten the measurement by one timeout, because the script may take that long to notice the slow call.
  const ms = (WAITING_TIMEOUTS - 1) * conditions.workerTimeoutMs;
  await cluster.sleep(ms);
  world.bound('calls while workers wait for one task', world.counters().calls - calls, {
    atMost: 100 + (10 * nodes.length * ms) / 1_000,
    of: 'calls',
  });
  await cluster.succeedEventually(jobMs);
}

const PLAYS = {
  calm: playCalm,
  faults: playFaults,
  lost: playLost,
  apart: playApart,
  needed: playApart,
  waiting: playWaiting,
} as const;

/** Returns how many RPCs a round may have made after `ms`. */
function mostCalls({ kind, nodes, conditions, faults, expected }: Running, ms: number): number {
  const pieces = expected.mapTasks * REDUCE_TASKS;
  const oneJob = 10 * (expected.mapTasks + REDUCE_TASKS) + 3 * pieces;
  const steady = 200 + N.steadyCalls(nodes.length, ms, conditions.workerTimeoutMs);
  if (kind === 'calm') return steady + oneJob;
  const repeats = 4 + faults.workerRestarts + faults.coordinatorRestarts + faults.diskErrors;
  // While a worker is unreachable, allow for regular retries of every fetch from it.
  const isWorkerAway =
    kind !== 'faults' || faults.allWorkersAwayMs + faults.oneWorkerAwayMs + faults.diskErrors > 0;
  const retries = isWorkerAway ? N.steadyCalls(pieces, ms, conditions.workerTimeoutMs) : 0;
  return steady + repeats * oneJob + retries;
}

async function playRound(cluster: Cluster, round: Round): Promise<void> {
  const { world } = cluster;
  const { now } = world;
  const { calls } = world.counters();
  const running = start(cluster, round);
  const { kind, conditions, style, nodes, workMs, failureMs } = running;
  await PLAYS[kind](running);
  const stepMs = stepMsOf(conditions);
  // After a failure, a worker may still be finishing an obsolete task, so allow extra time for it to exit.
  const busyMs = kind === 'calm' ? 10 * stepMs : workMs + failureMs;
  await cluster.exit(nodes, N.stretch(N.EXIT_MS, conditions.workerTimeoutMs) + busyMs);
  const atMost = mostCalls(running, world.now - now);
  cluster.world.bound('calls', world.counters().calls - calls, { atMost, of: 'calls' });
  cluster.stop();
  cluster.network.heal();
  // Messages and writes from this job must not affect the next job.
  await cluster.sleep(style.againMs + 2 * stepMs + 100);
}

function scaleTest(id: string, plan: (draw: Draw) => Round[], points = 0): Test<Cluster> {
  return defineTest<Cluster, Round[]>({
    id,
    title: 'Long jobs, slow machines and many workers',
    about:
      'The seed picks the worker timeout, the number of workers, and the speed of tasks, file systems and ' +
      'links. A task must not run twice just because it is slow. In some jobs, machines are unreachable ' +
      'for minutes, restart many times or get disk errors. Each job must finish soon after its last fault ' +
      '(paper §3.3).',
    points,
    general: true,
    settings: { countsEveryJob: true },
    servers: MOST_WORKERS,
    network: reliable,
    budget: N.SCALE_BUDGET,
    timeLimitMs: N.SCALE_TIME_LIMIT_MS,
    situations: { 'all jobs were done': 'always' },
    plan,
    world: (rounds: Round[]) => ({ servers: Math.max(1, ...rounds.map(({ workers }) => workers)) }),
    async run(cluster, rounds) {
      for (const round of rounds) await playRound(cluster, round);
      cluster.reached('all jobs were done');
    },
  });
}

/** Runs small jobs with extreme durations, delays, options and numbers of faults. */
export const scaleWorlds = scaleTest('mapreduce/B/scale-worlds', drawRounds, 8);

/** See `Lab.searched`. */
export const searchedScaleWorlds = scaleTest('mapreduce/search/scale-worlds', drawSearchedRounds);
