/* The faults that tests combine with a move. */
import type { NodeId } from '@lockstep/api';
import type { Cluster, Pending } from '../../src/cluster.ts';
import { shardsOf, type Config } from '../../src/config.ts';
import { broken } from '../../src/words.ts';
import type { Stage } from './test.ts';

/** The test's source of the current configuration. */
type Querier = { query(): Promise<Config> };

/** A store in which one shard moves between two groups. `key` is in that shard. */
export type MoveContext<Admin = Querier> = Stage<Admin> &
  Readonly<{ gids: number[]; shard: number; key: string }>;

/** Enough for a clerk or a controller to find a leader, and for a leader to notice a configuration. */
export const MOMENT_MS = 300;

/** Returns a key that stays in a group. Each `set` has another. */
export async function stayingKey(
  { cluster, admin, shard }: MoveContext,
  gid: number,
  set = 0,
): Promise<string> {
  const staying = shardsOf(await admin.query(), gid).find((one) => one !== shard);
  return cluster.keys(set)[staying ?? shard] ?? '';
}

/** Gives these groups a reason to take a snapshot. */
export async function takeSnapshots(context: MoveContext, gids = context.gids): Promise<void> {
  await Promise.all(
    gids.map(async (gid) => context.load.provokeSnapshot(gid, await stayingKey(context, gid, 2))),
  );
}

/** Restarts these groups from new snapshots, and lets them get back to work. */
export async function restartFromSnapshots(context: MoveContext, gids = context.gids): Promise<void> {
  await takeSnapshots(context, gids);
  // The followers take theirs after the next heartbeat.
  await context.world.sleep(MOMENT_MS / 2);
  await context.cluster.restartGroups(...gids);
  for (const gid of gids) await context.cluster.leaderOf(gid);
  await context.world.sleep(MOMENT_MS);
}

/** Begins a change that needs group `down`, and keeps that group stopped for `ms`. The change must wait for it. */
export async function beginDuringOutage(
  { cluster, admin }: Stage,
  config: Config,
  down: number,
  ms: number,
): Promise<Pending> {
  cluster.stop(down);
  const change = await admin.begin({ method: 'changeTo', config, isTimed: true });
  await cluster.world.sleep(ms);
  if ('result' in change)
    cluster.world.fail(broken('configurations/too early', { operation: change.operation, gid: down }));
  await cluster.start(down);
  return change;
}

/** Cuts a group's leader off from all machines but `c2`, and returns it. */
export async function cutOffLeader(cluster: Cluster, gid: number): Promise<NodeId> {
  const [leader, { nodes, network }] = [await cluster.leaderOf(gid), cluster.world];
  for (const node of nodes.filter((one) => one !== leader && one !== 'c2')) {
    network.block(leader, node);
    network.block(node, leader);
  }
  return leader;
}

/** Heals the network while a deposed leader's handlers are still waiting, so that other entries replace theirs. */
export async function healSoon({ world }: Cluster): Promise<void> {
  await world.sleep(MOMENT_MS / 10);
  world.network.heal();
}

/** Sends a read and a write to a leader whose successor has already committed others. */
export async function askDeposedLeader(context: MoveContext, gid: number): Promise<void> {
  const { cluster, load } = context;
  const key = await stayingKey(context, gid);
  const [reader, writer] = [await load.reader(key, 'c2'), await load.reader(key, 'c2')];
  await cutOffLeader(cluster, gid);
  await load.update([key]);
  await Promise.all([load.get(reader, key), load.put(writer, key), healSoon(cluster)]);
  await load.read([key]);
}

/** The leaders miss what a script does. A snapshot must replace their old state, because they may then lead again. */
export async function withoutLeaders(
  context: MoveContext,
  script: (leaders: NodeId[]) => Promise<void>,
): Promise<void> {
  const { cluster, world, gids } = context;
  const leaders = await Promise.all(gids.map((gid) => cutOffLeader(cluster, gid)));
  await script(leaders);
  await takeSnapshots(context);
  world.network.heal();
  await world.sleep(MOMENT_MS);
  for (const leader of leaders) world.timeOut(leader);
  await world.sleep(MOMENT_MS / 3);
}

/** Keeps a group from committing as a move begins. A write finds the shard there, but commits after it has left. */
export async function writeBehindMove(
  context: MoveContext,
  gid: number,
  move: () => Promise<unknown>,
): Promise<void> {
  const { cluster, world, load, key } = context;
  const [clerk, leader] = [await load.reader(key), await cluster.leaderOf(gid)];
  const followers = cluster.servers(gid).filter((node) => node !== leader);
  for (const node of followers) world.network.block(node, leader);
  const write = async (): Promise<void> => {
    await world.sleep(MOMENT_MS);
    await load.beginWrite(clerk, 'append', key);
    await world.sleep(MOMENT_MS / 10);
    for (const node of followers) world.network.unblock(node, leader);
  };
  await Promise.all([move(), write()]);
}

/**
 * Loses a message of a write to the first of these shards, which are all in one group. Before the retry, the same
 * clerk begins a write to another key in each of them.
 */
export async function overtakeWrite(
  { cluster, world, load }: Stage,
  gid: number,
  shards: readonly number[],
  lost: 'request' | 'reply',
): Promise<void> {
  const [early = ''] = shards.map((shard) => load.keys[shard]);
  const later = shards.flatMap((shard) => cluster.keys(1)[shard] ?? []);
  const clerk = await load.reader(early, 'c2');
  for (const node of cluster.servers(gid)) {
    if (lost === 'request') world.network.block('c2', node);
    else world.network.block(node, 'c2');
  }
  const overtake = async (): Promise<void> => {
    await world.sleep(MOMENT_MS / 10);
    world.network.heal();
    await Promise.all(later.map((key) => load.put(clerk, key)));
  };
  await Promise.all([load.put(clerk, early), overtake()]);
  await load.read([early, ...later]);
}
