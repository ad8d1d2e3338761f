import { labrpc, uniformDelay } from '@lockstep/test-harness/faults';
import { drawnNetwork, LINKS } from '@lockstep/test-harness/services';
import type { Drawn } from '@lockstep/test-harness/services';
import type { DrawnWorld } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import {
  boundDifference,
  boundDisks,
  boundJoin,
  boundLeave,
  boundRemovedKeys,
  boundShares,
} from '../shared/costs.ts';
import type { InitialData } from '../shared/costs.ts';
import { keyNames } from '../shared/steps.ts';

/** The choices of a run. */
export const WORLD = {
  ...LINKS,
  /** How many servers are members at first. With 3, every server holds every key; otherwise there are quorums. */
  members: [3, 5, 5, 6],
  /** Bit masks that select the absent servers: one for when keys are written, and one for when they are removed. */
  away: [0, 1, 7, 7, 7],
  awayLater: [0, 0, 1, 2, 4],
  absence: ['down', 'cut'],
  /** The keys are handled in this many batches, each with different servers away. */
  turns: [1, 3],
  /** The index of the server that is down when a new member is announced. 0 means none. */
  absent: [0, 2, 3, 4],
  /** The servers that crash after a membership change. */
  crashes: ['none', 'none', 'none', 'the first', 'all'],
  isOvertaken: [false, true],
  /** If true, a server leaves at the end, if the store supports that. Otherwise all keys are removed. */
  leaves: [false, true],
} as const;

/** See {@link WORLD}. */
export type World = Drawn<typeof WORLD>;

const REWRITE_MS = 60;
const REWRITTEN = 10;

const ALL: InitialData = { keys: keyNames(200), valueBytes: 300 };
const SOME: InitialData = { keys: keyNames(200), valueBytes: 400 };
const QUORUM = { copies: 3, quorum: 2 } as const;
/** The servers of the largest cluster. */
export const SERVERS = ['n1', 'n2', 'n3', 'n4', 'n5', 'n6'];

/** Runs `work` on every key, through the servers that aren't away. */
async function withoutSome(
  cluster: Cluster,
  { absence, turns }: World,
  away: number,
  work: (server: string, key: string) => Promise<void>,
  { keys }: InitialData,
): Promise<void> {
  const { servers } = cluster;
  // If every server holds every key, at least one must stay reachable. Otherwise at least two must, to form a sloppy
  // quorum (Dynamo §4.6).
  const bits = servers.length > 3 ? away : away & 3;
  for (let turn = 0; turn < turns; turn++) {
    const isAway = (server: string): boolean =>
      ((bits >> ((servers.indexOf(server) + turn) % servers.length)) & 1) === 1;
    const present = servers.filter((server) => !isAway(server));
    for (const server of servers) cluster.restart(server);
    await cluster.ready();
    if (absence === 'cut') cluster.split(present);
    else cluster.crash(...servers.filter(isAway));
    const some = keys.filter((_, i) => i % turns === turn);
    await Promise.all(some.map((key, i) => work(present[i % present.length] ?? '', key)));
  }
  await cluster.quietInStages();
  await cluster.readEverywhere(keys.slice(0, 20));
}

/** The number of clients that replace or remove each other's versions of one key. The last one removes it. */
const CLIENTS = 150;
const WORN = 'worn';

/**
 * Writes one key many times. The judges check that contexts grow only with the number of servers. With quorums, the
 * writes also go through servers that don't hold the key and have to hand it off.
 */
async function wear(cluster: Cluster): Promise<void> {
  const { servers } = cluster;
  for (let client = 0; client < CLIENTS; client++) {
    const server = cluster.at(servers.length > 3 ? client : 0);
    const read = await cluster.read(server, WORN);
    await (client % 5 === 4 ? cluster.remove(server, WORN, read) : cluster.put(server, WORN, read));
  }
}

/** Rewrites some keys, one at a time, on servers that remain members during a change. */
async function rewrite(cluster: Cluster, { keys }: InitialData): Promise<void> {
  const staying = cluster.servers.slice(1, 5);
  for (const [i, key] of keys.slice(0, REWRITTEN).entries()) {
    const server = staying[i % staying.length] ?? '';
    await cluster.put(server, key, await cluster.read(server, key));
    await cluster.world.sleep(REWRITE_MS);
  }
}

/** Checks that without faults, a read on any server sees the last write or removal (Dynamo §4.5). */
async function checkOverlap(cluster: Cluster): Promise<void> {
  cluster.network.use(uniformDelay(0, 20));
  for (const [i, server] of cluster.servers.entries()) {
    const key = `k${i % 2}`;
    const read = await cluster.read(server, key);
    await (i < 4 ? cluster.put(server, key, read) : cluster.remove(server, key, read));
    await cluster.readEverywhere([key]);
  }
}

/** Returns the servers, network and settings that the seed chose. */
export function worldOf(world: World): DrawnWorld {
  return {
    servers: world.members === 3 ? 3 : SERVERS.length,
    network: () => drawnNetwork(world),
    settings:
      world.members === 3
        ? { valueBytes: ALL.valueBytes }
        : { ...QUORUM, valueBytes: SOME.valueBytes, members: SERVERS.slice(0, world.members) },
  };
}

/** Writes the keys, changes the members or removes the keys, and checks the costs after each phase. */
export async function play(cluster: Cluster, world: World): Promise<void> {
  const initialData = world.members === 3 ? ALL : SOME;
  const all = cluster.servers;
  await cluster.ready();
  cluster.servers = all.slice(0, world.members);
  if (world.members > 3) cluster.network.use(labrpc());
  await withoutSome(cluster, world, world.away, (server, key) => cluster.put(server, key), initialData);
  cluster.servers = all;
  if (world.members === 3) await boundDifference(cluster, initialData);
  else {
    if (world.members === 5) {
      if (world.absent > 0) cluster.crash(cluster.at(world.absent));
      const writing = cluster.world.spawn(() => rewrite(cluster, initialData));
      await boundJoin(cluster, initialData, { crashes: world.crashes, writes: REWRITTEN });
      await writing;
    } else boundDisks(cluster, initialData);
    boundShares(cluster);
  }
  await wear(cluster);
  if (world.members > 3) await checkOverlap(cluster);
  if (world.members > 3 && world.leaves) {
    const writing = cluster.world.spawn(() => rewrite(cluster, initialData));
    await boundLeave(cluster, initialData, world);
    return writing;
  }
  const remove = async (server: string, key: string): Promise<void> =>
    cluster.remove(server, key, await cluster.read(server, key));
  await withoutSome(cluster, world, world.awayLater, remove, initialData);
  await boundRemovedKeys(cluster, initialData);
}
