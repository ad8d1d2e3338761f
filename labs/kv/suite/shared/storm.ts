import { crashAtWork } from '@lockstep/test-harness/services';
import type { Draw } from '@lockstep/test-harness/suite';
import type { StartedTask, Cluster } from '../../src/cluster.ts';
import { drawLoad, mixedLoad, readAll } from '../../src/load.ts';
import type { LoadOptions } from '../../src/load.ts';
import { ELECTION_MS, LOG_BYTES } from './choices.ts';
import { LOG_FACTOR, SETTLE_MS } from './limits.ts';

/** The faults to cause while clients work; see {@link storm}. */
export interface StormOptions extends LoadOptions {
  readonly clients: number;
  readonly servers: number;
  /** Repartition the servers at random for as long as the load runs. */
  readonly isPartitioned?: boolean;
  /** Crash all servers at a random event in each round. */
  readonly isCrashing?: boolean;
  /** Check the size of Raft's log. */
  readonly isCompacted?: boolean;
  /** End the last round with a quiet period. The course's tests keep their network and disks to the end. */
  readonly endsQuietly?: boolean;
}

/** The random choices of a storm. */
export interface StormPlan {
  readonly seeds: readonly number[];
  readonly rounds: readonly Round[];
}

interface Round {
  /** The partitions in order: a bit mask of the servers on the left side, and a duration. */
  readonly partitions: readonly { readonly left: number; readonly ms: number }[];
  /** The power fails once one server has made this many sends and writes. */
  readonly effects: number;
}

const ROUNDS = 2;
const PARTITIONS = 4;
/** The length of a round without partitions. */
const ROUND_MS = 900;

/** Draws the plan of a storm. */
export function drawStorm(draw: Draw, { clients, servers }: StormOptions): StormPlan {
  return {
    seeds: drawLoad(draw, clients),
    rounds: Array.from({ length: ROUNDS }, () => ({
      partitions: Array.from({ length: PARTITIONS }, () => ({
        left: draw.integer(0, (1 << servers) - 1),
        ms: draw.integer(150, 900),
      })),
      effects: draw.integer(1, 12),
    })),
  };
}

/**
 * The script for most of the course's tests of a replicated store: clients work, servers fail, everything heals, and
 * pending operations finish. Partitions last as long as the load, and the power fails in the middle of it.
 */
export async function storm(
  cluster: Cluster,
  { seeds, rounds }: StormPlan,
  options: StormOptions,
): Promise<void> {
  for (const round of rounds) {
    const started = await beginLoad(cluster, seeds, options);
    if (options.isPartitioned === true) await partitions(cluster, round);
    else await cluster.sleep(ROUND_MS);
    if (options.isCrashing === true) await powerFailure(cluster, round);
    await cluster.stop();
    if (options.endsQuietly === true && round === rounds.at(-1))
      await cluster.recover(started, { without: cluster.drawAbsent() });
    else await cluster.ended(started, SETTLE_MS, 'all faults had been healed');
    if (options.isCompacted === true) boundLog(cluster);
  }
  await cluster.run(cluster.client(0), 'a last look', readAll(options.keys));
  if (cluster.clients.every((client) => (cluster.returnedOf(client) ?? 0) > 0)) {
    cluster.reached('every client got answers');
  }
}

/** Starts a load on every client. */
export async function beginLoad(
  cluster: Cluster,
  seeds: readonly number[],
  options: LoadOptions,
): Promise<StartedTask[]> {
  const started: StartedTask[] = [];
  for (const [i, client] of cluster.clients.entries()) {
    started.push(await cluster.begin(client, 'a load', mixedLoad(cluster, seeds[i] ?? i, options)));
  }
  return started;
}

async function partitions(cluster: Cluster, { partitions: all }: Round): Promise<void> {
  for (const { left, ms } of all) {
    cluster.splitServers((_, place) => ((left >> place) & 1) === 1);
    await cluster.sleep(ms);
  }
  cluster.network.heal();
}

/**
 * Crashes all servers in the middle of one server's work, or after a second if that server is too idle. They restart
 * a second later.
 */
async function powerFailure(cluster: Cluster, { effects }: Round): Promise<void> {
  const { world } = cluster;
  const first = cluster.leader() ?? cluster.at(effects);
  await crashAtWork(world, first, effects, ELECTION_MS);
  cluster.crash(...cluster.servers);
  await cluster.sleep(ELECTION_MS);
  cluster.restart(...cluster.servers);
}

/** Checks that Raft's log stays below a multiple of the size at which the service must compact it. */
export function boundLog(cluster: Cluster): void {
  const largest = Math.max(...cluster.servers.map((server) => cluster.logBytes(server)));
  cluster.world.bound('bytes of Raft state on disk', largest, {
    atMost: LOG_FACTOR * LOG_BYTES,
    of: 'disk',
  });
}
