/* The general tests up to 2024, which combine the faults of the others. The seed picks the shards and the order. */
import type { NodeId } from '@lockstep/api';
import { gidsOf, shardsOf } from '@lockstep/lab-reshard/config';
import { CONFIGURATIONS, groupOf, upTo } from '@lockstep/lab-reshard/names';
import { askDeposedLeader, cutOffLeader, healSoon, MOMENT_MS } from '@lockstep/lab-reshard/suite/faults';
import { restartFromSnapshots, stayingKey, takeSnapshots } from '@lockstep/lab-reshard/suite/faults';
import { withoutLeaders, writeBehindMove, type MoveContext } from '@lockstep/lab-reshard/suite/faults';
import { Administrator } from '../administrator.ts';
import { describeAdministration, type Administration } from '../client.ts';
import { namedGroups, showConfig } from '../config.ts';
import { broken, say } from '../words.ts';
import { AppendWorkload } from '../workload.ts';
import { queryAll, setUp } from './configurations.ts';
import type { GoTest } from './test.ts';

/** Moves the shard while three clerks get no replies, and its new owner can't reach the old one. Both restart. */
async function moveWithRetries(scene: MoveContext<Administrator>, from: number, to: number): Promise<void> {
  const { cluster, world, admin, load, shard, key } = scene;
  const sibling = cluster.keys(1)[shard] ?? '';
  const keys = [key, sibling, await stayingKey(scene, to)];
  const writers = keys.map((one) => [cluster.caller('c2'), one] as const);
  // The shard will bring the new owner an older request of the last clerk.
  for (const [clerk] of writers) await cluster.end(await load.beginWrite(clerk, 'append', sibling));
  for (const node of cluster.servers(from, to)) world.network.block(node, 'c2');
  const writes = await Promise.all(
    writers.map(([clerk, one]) => load.beginWrite(clerk, one === sibling ? 'put' : 'append', one)),
  );
  await world.sleep(MOMENT_MS);
  await load.update(keys);
  await takeSnapshots(scene);
  const links = cluster.servers(to).flatMap((a) => cluster.servers(from).map((b) => [a, b] as const));
  for (const link of links) world.network.block(...link);
  await writeBehindMove(scene, from, () => admin.move(shard, to));
  await load.beginWrite(cluster.caller('c1'), 'append', key);
  await world.sleep(2 * MOMENT_MS);
  await restartFromSnapshots(scene);
  for (const link of links) world.network.unblock(...link);
  await load.update(keys);
  world.network.heal();
  for (const write of writes) await cluster.end(write);
  await load.read(keys);
}

/** Delays a move's RPCs, and restarts both groups. Their next leaders' RPCs arrive only after the shard is back. */
async function moveWithLateLeaders(
  scene: MoveContext<Administrator>,
  from: number,
  to: number,
): Promise<void> {
  const { world, admin, load, shard, key } = scene;
  const { cluster } = admin;
  await takeSnapshots(scene);
  await askDeposedLeader(scene, from);
  const reader = await load.reader(key);
  let fetch: string | undefined;
  // The new owner may fetch the shard, but not acknowledge it. The old owner may not send it.
  const isDelayed = (node: NodeId, method: string): boolean =>
    groupOf(node) === from || method !== (fetch ??= method);
  cluster.run.delays = isDelayed;
  world.note(say('delayed handovers', {}));
  await admin.move(shard, to);
  await world.sleep(MOMENT_MS);
  await restartFromSnapshots(scene);
  await withoutLeaders(scene, async (leaders) => {
    cluster.run.delays = (node, method) => leaders.includes(node) && isDelayed(node, method);
    await load.update([key]);
    await admin.move(shard, from);
    await world.sleep(MOMENT_MS);
    await load.update([key]);
  });
  cluster.run.delays = undefined;
  await world.sleep(MOMENT_MS);
  await load.get(reader, key);
}

/** The general test of the groups up to 2024. */
export const handoverWorlds: GoTest = {
  id: 'handover-worlds',
  title: 'Retries, late RPCs and restarts',
  about:
    'In the middle of a Move, both groups restart from snapshots. The seed decides whether clerks keep retrying ' +
    "meanwhile, or a deposed leader's RPCs arrive a configuration late. Some shards are empty.",
  points: 4,
  gids: [100, 101],
  clients: ['admin', 'c1', 'c2'],
  hasSnapshots: true,
  overwrites: true,
  async run(cluster) {
    const { world } = cluster;
    const [gids, load] = [[100, 101], new AppendWorkload(cluster, 1)];
    await cluster.start(...gids);
    const admin = await setUp(cluster, ...gids);
    const shard = world.draw.integer(0, load.keys.length - 1);
    const scene = { cluster, world, admin, load, gids, shard, key: load.keys[shard] ?? '' };
    await load.write([scene.key]);
    const [from = 0, to = 0] = admin.config.shards[shard] === gids[0] ? gids : gids.toReversed();
    await world.draw.pick([moveWithRetries, moveWithLateLeaders])(scene, from, to);
    await admin.leave(world.draw.pick(gids));
    await load.update();
  },
};

/** A change takes effect, but its reply is lost. Another clerk undoes it before the retry. */
async function undoBeforeRetry(
  admin: Administrator,
  request: Administration,
  undo: () => Promise<unknown>,
): Promise<void> {
  const { cluster } = admin;
  const { world } = cluster;
  const [other, before] = [new Administrator(cluster, 'c2'), admin.config];
  await other.query();
  for (const node of cluster.servers(CONFIGURATIONS)) world.network.block(node, 'c2');
  const change = await other.begin(request);
  await world.sleep(2 * MOMENT_MS);
  world.network.disconnect('c2');
  admin.config = await admin.query();
  const hasTakenEffect = admin.config.number > before.number;
  if (hasTakenEffect) await undo();
  if (world.draw.chance(0.5)) await cluster.restartGroups(CONFIGURATIONS);
  world.network.heal();
  await cluster.end(change);
  const [undone, after] = [admin.config, (admin.config = await admin.query())];
  const found = showConfig(after);
  // A slow clerk may not have found the leader in time.
  if (!hasTakenEffect) await undo();
  else if (found !== showConfig({ ...undone, number: after.number }))
    world.fail(broken('configurations/repeated', { operation: describeAdministration(request), found }));
}

/** The general test of the controller up to 2024. */
export const changeWorlds: GoTest = {
  id: 'change-worlds',
  title: 'Retries, restarts and a deposed leader',
  about:
    'A retry of Join, Leave or Move must not take effect twice, and a deposed leader must not answer. ' +
    'Join and Leave must balance the shards, also after a Move, and with more groups than shards.',
  points: 3,
  clients: ['admin', 'c2'],
  async run(cluster) {
    const { world } = cluster;
    const admin = await setUp(cluster, 1, 2);
    await undoBeforeRetry(admin, { Method: 'Join', Groups: namedGroups([3]) }, () => admin.leave(3));
    await undoBeforeRetry(admin, { Method: 'Leave', Gids: [2] }, () => admin.join(2));
    const [Shard = 0, ...others] = world.draw.sample(shardsOf(admin.config, 1), 4);
    await undoBeforeRetry(admin, { Method: 'Move', Shard, Gid: 2 }, () => admin.move(Shard, 1));
    const [reader, writer] = [new Administrator(cluster, 'c2'), new Administrator(cluster, 'c2')];
    await Promise.all([reader.query(), writer.query()]);
    await cutOffLeader(cluster, CONFIGURATIONS);
    for (const shard of others) await admin.move(shard, 2);
    await Promise.all([
      reader.query(),
      writer.call({ Method: 'Join', Groups: namedGroups([4]) }),
      healSoon(cluster),
    ]);
    await admin.expect('Join(4)', [1, 2, 4]);
    await admin.join(...upTo(10).map((i) => 5 + i));
    for (const count of [1, 3, 6]) await admin.leave(...world.draw.sample(gidsOf(admin.config), count));
    await cluster.restartGroups(CONFIGURATIONS);
    await queryAll(admin);
  },
};
