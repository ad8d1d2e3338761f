/* The general tests, which combine the faults of the others. The seed picks the shards, the groups and the order. */
import type { NodeId } from '@lockstep/api';
import { Administrator } from '../administrator.ts';
import { describeRequest, type Request } from '../client.ts';
import { gidsOf, groupsOf, shardsOf, showConfig, toggled } from '../config.ts';
import { Controller } from '../controller.ts';
import { CONFIGURATIONS, groupOf, keysOf, upTo } from '../names.ts';
import { broken, say } from '../words.ts';
import { Workload } from '../workload.ts';
import { queryAll, setUp } from './configurations.ts';
import { reboot } from './controllers.ts';
import { askDeposedLeader, cutOffLeader, healSoon, MOMENT_MS, restartFromSnapshots } from './faults.ts';
import { stayingKey, takeSnapshots, withoutLeaders, writeBehindMove, type Scene } from './faults.ts';
import type { ShardTest } from './test.ts';

const LATE = ['ctl1', 'ctl2', 'ctl3'];

/** Stops a controller before each of a move's three steps. They resume once the shard has moved, or has come back. */
async function moveWithLateControllers(scene: Scene<Controller>, comesBack: boolean): Promise<void> {
  const { cluster, world, admin, load, shard, key } = scene;
  const [first, before] = [await Controller.on(cluster, 'ctl1'), await admin.query()];
  const [next, owner = 0] = [toggled(before, 2, [shard]), before.Shards[shard]];
  const [late, readers] = [[first], [await load.reader(key)]];
  await first.allow(0);
  await first.stopAtMove(await first.propose(next), 0);
  const recover = async (moves: number): Promise<void> => {
    const controller = new Controller(cluster, LATE[late.length]);
    late.push(controller);
    await controller.allow(0);
    await controller.stopAtMove(await controller.begin({ Method: 'InitController' }), moves);
  };
  await writeBehindMove(scene, owner, () => recover(comesBack ? 2 : 1));
  await restartFromSnapshots(scene, world.draw.chance(0.5) ? [owner] : scene.gids);
  // If a thawed shard has accepted the write, its clerk may only have got ErrMaybe.
  await load.begin(cluster.caller('c1'), { op: 'get', key });
  await world.sleep(MOMENT_MS);
  await recover(comesBack ? 1 : 2);
  const successor = await Controller.on(cluster, 'admin');
  await successor.expect('InitController', next);
  readers.push(await load.reader(key));
  if (comesBack) {
    const reader = await load.reader(key);
    await withoutLeaders(scene, async () => {
      await successor.changeTo(toggled(next, 2, [shard]));
      await load.update([key]);
    });
    await load.get(reader, key);
  }
  await load.update([key]);
  await restartFromSnapshots(scene);
  for (const controller of world.draw.sample(late, late.length)) {
    world.note(say('resumes', { node: controller.caller.node }));
    await controller.allow(Infinity);
    await world.sleep(MOMENT_MS);
  }
  for (const node of LATE) await reboot(cluster, node);
  await load.update([key]);
  for (const clerk of readers) await load.get(clerk, key);
}

/** The general test from 2025. */
export const controllerWorlds: ShardTest = {
  id: 'move-worlds',
  title: 'Late controllers, snapshots and restarts',
  about:
    'Controllers stop before each step of a move, and resume after it. Meanwhile, the groups restart from ' +
    "snapshots, and lose their leaders. A snapshot must include each shard's state and Num. Some shards are empty.",
  points: 4,
  gids: [1, 2],
  clients: ['admin', 'c1', 'c2', ...LATE],
  hasSnapshots: true,
  async run(cluster) {
    const { world } = cluster;
    const [admin, load] = [await Controller.first(cluster), new Workload(cluster, 1)];
    const [shard = 0, ...empty] = world.draw.sample([...load.keys.keys()], 4);
    const scene = { cluster, world, admin, load, gids: [1, 2], shard, key: load.keys[shard] ?? '' };
    await cluster.start(1, 2);
    await load.write([scene.key]);
    await admin.changeTo(toggled(await admin.query(), 2, empty));
    await askDeposedLeader(scene, 2);
    for (const comesBack of world.draw.sample([false, true], 2))
      await moveWithLateControllers(scene, comesBack);
    await load.update();
  },
};

/** Moves the shard while three clerks get no replies, and its new owner can't reach the old one. Both restart. */
async function moveWithRetries(scene: Scene<Administrator>, from: number, to: number): Promise<void> {
  const { cluster, world, admin, load, shard, key } = scene;
  const sibling = keysOf(cluster.run.year, 1)[shard] ?? '';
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
async function moveWithLateLeaders(scene: Scene<Administrator>, from: number, to: number): Promise<void> {
  const { cluster, world, admin, load, shard, key } = scene;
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
export const handoverWorlds: ShardTest = {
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
    const [gids, load] = [[100, 101], new Workload(cluster, 1)];
    await cluster.start(...gids);
    const admin = await setUp(cluster, ...gids);
    const shard = world.draw.integer(0, load.keys.length - 1);
    const scene = { cluster, world, admin, load, gids, shard, key: load.keys[shard] ?? '' };
    await load.write([scene.key]);
    const [from = 0, to = 0] = admin.config.Shards[shard] === gids[0] ? gids : gids.toReversed();
    await world.draw.pick([moveWithRetries, moveWithLateLeaders])(scene, from, to);
    await admin.leave(world.draw.pick(gids));
    await load.update();
  },
};

/** A change takes effect, but its reply is lost. Another clerk undoes it before the retry. */
async function undoBeforeRetry(
  admin: Administrator,
  request: Request,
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
  const hasTakenEffect = admin.config.Num > before.Num;
  if (hasTakenEffect) await undo();
  if (world.draw.chance(0.5)) await cluster.restart(CONFIGURATIONS);
  world.network.heal();
  await cluster.end(change);
  const [undone, after] = [admin.config, (admin.config = await admin.query())];
  const found = showConfig(after);
  // A slow clerk may not have found the leader in time.
  if (!hasTakenEffect) await undo();
  else if (found !== showConfig({ ...undone, Num: after.Num }))
    world.fail(broken('configurations/repeated', { operation: describeRequest(request), found }));
}

/** The general test of the controller up to 2024. */
export const changeWorlds: ShardTest = {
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
    await undoBeforeRetry(admin, { Method: 'Join', Groups: groupsOf([3]) }, () => admin.leave(3));
    await undoBeforeRetry(admin, { Method: 'Leave', Gids: [2] }, () => admin.join(2));
    const [Shard = 0, ...others] = world.draw.sample(shardsOf(admin.config, 1), 4);
    await undoBeforeRetry(admin, { Method: 'Move', Shard, Gid: 2 }, () => admin.move(Shard, 1));
    const [reader, writer] = [new Administrator(cluster, 'c2'), new Administrator(cluster, 'c2')];
    await Promise.all([reader.query(), writer.query()]);
    await cutOffLeader(cluster, CONFIGURATIONS);
    for (const shard of others) await admin.move(shard, 2);
    await Promise.all([
      reader.query(),
      writer.call({ Method: 'Join', Groups: groupsOf([4]) }),
      healSoon(cluster),
    ]);
    await admin.expect('Join(4)', [1, 2, 4]);
    await admin.join(...upTo(10).map((i) => 5 + i));
    for (const count of [1, 3, 6]) await admin.leave(...world.draw.sample(gidsOf(admin.config), count));
    await cluster.restart(CONFIGURATIONS);
    await queryAll(admin);
  },
};
