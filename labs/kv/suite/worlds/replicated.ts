import type { NodeId } from '@lockstep/api';
import {
  bareMajority,
  drawEach,
  drawMajorityRound,
  drawnNetwork,
  LINKS,
} from '@lockstep/test-harness/services';
import type { Drawn, MajorityRound } from '@lockstep/test-harness/services';
import { OVERLAP } from '@lockstep/test-harness/suite';
import type { Draw, DrawnWorld } from '@lockstep/test-harness/suite';
import type { StartedTask, Cluster } from '../../src/cluster.ts';
import { drawLoad } from '../../src/load.ts';
import type { KvSettings } from '../../src/settings.ts';
import { LOG_BYTES } from '../shared/choices.ts';
import { CLIENTS, DrawnClients } from './drawn-clients.ts';
import { checkRepaired } from './repaired.ts';
import { drawTurn, prepare, takeTurn } from './turns.ts';
import type { Turn } from './turns.ts';

const WORLD = {
  ...LINKS,
  ...CLIENTS,
  againMs: [0, 40, 1500, 1500],
  servers: [3, 3, 3, 4, 5],
  /** The largest error of any clock rate. */
  drift: [0.01, 0.4, 0.4, 0.4],
  /** The number of clerks that servers with snapshots must remember. 0 means all. */
  remembered: [0, 2, 4],
  /** How long all servers are down while clients keep retrying. */
  outageMs: [0, 0, 0, 10_000],
} as const;

/** Makes clients read soon after each write, because a lease that lasts too long causes stale reads only briefly. */
const QUICK_WORLD = { ...WORLD, keys: [2, 2, 3], hasReaders: [true] } as const;

/** Longer than a client machine takes to boot. */
const BOOT_MS = 5;

/** The settings that depend on the part of the lab. */
export interface Ask {
  readonly isCompacted?: true;
  readonly reads?: KvSettings['reads'];
}

/** A whole run. */
export interface Plan {
  readonly isCompacted: boolean;
  readonly reads?: KvSettings['reads'];
  readonly world: Drawn<typeof WORLD>;
  readonly turns: readonly Turn[];
  readonly rounds: readonly MajorityRound[];
  readonly seeds: readonly number[];
}

/** Draws the cluster, its clients and its faults. */
export function drawPlan(draw: Draw, { turns, rounds, isCompacted, reads }: Length & Ask): Plan {
  return {
    isCompacted: isCompacted === true || (reads !== undefined && draw.pick([false, true])),
    ...(reads === undefined ? {} : { reads }),
    world: drawEach(draw, reads === 'lease' ? QUICK_WORLD : WORLD),
    turns: Array.from({ length: turns }, () => drawTurn(draw, reads)),
    rounds: Array.from({ length: rounds }, () => drawMajorityRound(draw)),
    seeds: drawLoad(draw, 5),
  };
}

/** Returns the servers, network and settings that a plan chose. */
export function worldOf({ world, isCompacted, reads = 'log' }: Plan): DrawnWorld {
  const { servers, clients, remembered } = world;
  return {
    servers,
    network: () => drawnNetwork(world),
    settings: {
      clients,
      isDrawn: true,
      reads,
      ...(isCompacted ? { maxLogBytes: LOG_BYTES } : {}),
      ...(isCompacted && remembered > 0 ? { maxClerks: remembered } : {}),
      ...(reads === 'lease' ? { clockDriftBound: world.drift } : {}),
    },
  };
}

/** Starts the load of every client, or of `only` one. */
export async function beginLoads(
  cluster: Cluster,
  clients: DrawnClients,
  seeds: readonly number[],
  only?: number,
): Promise<StartedTask[]> {
  const started: StartedTask[] = [];
  for (const [i, client] of cluster.clients.entries())
    if (only === undefined || i === only)
      started.push(await cluster.begin(client, 'a load', clients.load(seeds[i] ?? i, i)));
  return started;
}

/** Stops the clients. Their last operations must end in a quiet period. */
export async function endLoads(
  cluster: Cluster,
  started: readonly StartedTask[],
  without: readonly NodeId[] = [],
): Promise<void> {
  await cluster.stop();
  await cluster.recover(started, { without });
}

/** Deposes leaders, runs on bare majorities, and then checks the repaired cluster. */
export async function play(cluster: Cluster, plan: Plan): Promise<void> {
  const { world, turns, rounds, seeds } = plan;
  const clients = new DrawnClients(cluster, world);
  let started = await beginLoads(cluster, clients, seeds);
  const led = new Set<NodeId>();
  /** Each client crashes at most once, because unfinished writes slow down the linearizability check. */
  const crashed = new Set<NodeId>();
  for (const turn of turns) {
    const roles = await prepare(cluster, turn, world, led);
    const victim = cluster.clients[turn.victim];
    if (victim !== undefined && !crashed.has(victim)) {
      crashed.add(victim);
      cluster.crash(victim);
      cluster.restart(victim);
      await cluster.sleep(BOOT_MS);
      started = [...started, ...(await beginLoads(cluster, clients, seeds, turn.victim))];
    }
    started = [...started, ...(await takeTurn(cluster, clients, turn, roles))];
  }
  if (world.outageMs > 0) {
    cluster.crash(...cluster.servers);
    await cluster.sleep(world.outageMs);
  }
  await endLoads(cluster, started);
  const replicas = { servers: cluster.servers, leader: () => cluster.leader() };
  started = [];
  for (const round of rounds) {
    cluster.network.use(drawnNetwork(world));
    started = [...started, ...(await beginLoads(cluster, clients, seeds))];
    const { isOverlap } = await bareMajority(cluster.world, replicas, round);
    if (isOverlap) cluster.reached(OVERLAP);
    if (round.heals) await endLoads(cluster, started);
  }
  await endLoads(cluster, started, cluster.drawAbsent());
  await checkRepaired(cluster, clients);
}

/** How long clients work in {@link playLoads}. */
const LOAD_MS = 1_500;

/** Runs the clients over the plan's links, without any other fault. */
export async function playLoads(cluster: Cluster, { world, seeds }: Plan): Promise<void> {
  const clients = new DrawnClients(cluster, world);
  const started = await beginLoads(cluster, clients, seeds);
  await cluster.sleep(LOAD_MS);
  await endLoads(cluster, started);
  await cluster.run(cluster.client(0), 'a look', clients.readKeys);
}

/** A test's length and points. */
export interface Length {
  readonly turns: number;
  readonly rounds: number;
  readonly points?: number;
  readonly course?: readonly string[];
}
