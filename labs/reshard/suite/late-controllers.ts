/* Part C: late controllers, combined with the faults of the groups. The seed picks the shards and the order. */
import { toggled } from '../src/config.ts';
import { Controller } from '../src/controller.ts';
import { say } from '../src/words.ts';
import { Workload } from '../src/workload.ts';
import { askDeposedLeader, MOMENT_MS, restartFromSnapshots, withoutLeaders } from './shared/faults.ts';
import { writeBehindMove, type MoveContext } from './shared/faults.ts';
import { reboot, type ShardTest } from './shared/test.ts';

const LATE = ['ctl1', 'ctl2', 'ctl3'];

/**
 * Stops a controller before each of a move's first three calls to groups. They resume once the shard has moved, or has
 * come back.
 */
async function moveWithLateControllers(context: MoveContext<Controller>, comesBack: boolean): Promise<void> {
  const { cluster, world, admin, load, shard, key } = context;
  const [first, before] = [await Controller.on(cluster, 'ctl1'), await admin.query()];
  const [next, owner = 0] = [toggled(before, 2, [shard]), before.shards[shard]];
  const [late, readers] = [[first], [await load.reader(key)]];
  await first.allow(0);
  await first.stopAtMove(await first.propose(next), 0);
  const recover = async (moves: number): Promise<void> => {
    const controller = new Controller(cluster, LATE[late.length]);
    late.push(controller);
    await controller.allow(0);
    await controller.stopAtMove(await controller.begin({ method: 'recover' }), moves);
  };
  await writeBehindMove(context, owner, () => recover(comesBack ? 2 : 1));
  await restartFromSnapshots(context, world.draw.chance(0.5) ? [owner] : context.gids);
  // If a thawed shard has accepted the write, its clerk may only have got an unknown outcome.
  await load.begin(cluster.caller('c1'), { op: 'get', key });
  await world.sleep(MOMENT_MS);
  await recover(comesBack ? 1 : 2);
  const successor = await Controller.on(cluster, 'admin');
  await successor.expect('recover', next);
  readers.push(await load.reader(key));
  if (comesBack) {
    const reader = await load.reader(key);
    await withoutLeaders(context, async () => {
      await successor.changeTo(toggled(next, 2, [shard]));
      await load.update([key]);
    });
    await load.get(reader, key);
  }
  await load.update([key]);
  await restartFromSnapshots(context);
  for (const controller of world.draw.sample(late, late.length)) {
    world.note(say('resumes', { node: controller.caller.node }));
    await controller.allow(Infinity);
    await world.sleep(MOMENT_MS);
  }
  for (const node of LATE) await reboot(cluster, node);
  await load.update([key]);
  for (const clerk of readers) await load.get(clerk, key);
}

export const moveWorlds: ShardTest = {
  id: 'move-worlds',
  title: 'Late controllers, snapshots and restarts',
  about:
    'Controllers stop before each step of a move, and resume after it. Meanwhile, the groups restart from ' +
    "snapshots, and lose their leaders. A snapshot must include each shard's state, and the last change that it " +
    'took part in. Some shards are empty.',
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
