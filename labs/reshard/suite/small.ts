/* Tests of one idea each, so that a handout's step can end with one. MIT's lab has no counterparts. */
import { toggled } from '../src/config.ts';
import { Controller, MAX_CALLS } from '../src/controller.ts';
import { upTo } from '../src/names.ts';
import { Workload } from '../src/workload.ts';
import { expectDeletion } from './shared/deletion.ts';
import {
  askDeposedLeader,
  beginDuringOutage,
  MOMENT_MS,
  stayingKey,
  writeBehindMove,
} from './shared/faults.ts';
import { checkLogs } from './shared/limits.ts';
import { EMPTY_SHARDS, reboot, withStore, type ShardTest, type Stage } from './shared/test.ts';

const CONTROLLERS = ['admin', 'c1', 'ctl1', 'ctl2'];
/** Enough writes for a log that is never trimmed to exceed its limit. */
const ROUNDS_OF_WRITES = 12;

/** Picks a shard, and returns it with its key. */
function drawShard({ world, load }: Stage): { shard: number; key: string } {
  const shard = world.draw.integer(0, load.keys.length - 1);
  return { shard, key: load.keys[shard] ?? '' };
}

export const firstConfiguration: ShardTest = {
  id: 'first-configuration',
  title: 'The first configuration',
  about: 'A controller stores configuration 1, in which group 1 has all shards. Its query must return it.',
  async run(cluster) {
    await Controller.first(cluster);
  },
};

export const firstGet: ShardTest = {
  id: 'first-get',
  title: 'The first get',
  about: 'A clerk reads a key that nobody has written. It must get the empty string at version 0.',
  gids: [1],
  async run(cluster) {
    await Controller.first(cluster);
    const load = new Workload(cluster);
    await load.read(load.keys.slice(0, 1));
  },
};

export const versions: ShardTest = {
  id: 'versions',
  title: 'Versioned writes',
  about:
    'Clerks write and read the keys of one group, and nothing fails. A write with an old version must change ' +
    'nothing.',
  gids: [1],
  run: withStore(async (stage) => {
    const { cluster, load } = stage;
    const { key } = drawShard(stage);
    await load.update();
    const clerk = await load.reader(key);
    await cluster.end(await load.begin(clerk, { op: 'put-if', key, value: 'too late', version: 1 }));
    await load.read();
  }),
};

export const deposedLeader: ShardTest = {
  id: 'deposed-leader',
  title: 'A deposed leader',
  about:
    "A group's leader is cut off, and its successor commits a write. The old leader must not answer from its " +
    'old data, or report a write that another entry has replaced.',
  gids: [1],
  clients: ['admin', 'c1', 'c2'],
  run: withStore((stage) => askDeposedLeader({ ...stage, ...drawShard(stage), gids: [1] }, 1)),
};

export const logSize: ShardTest = {
  id: 'log-size',
  title: 'Snapshots keep the log short',
  about:
    'One group takes many writes, and must trim its log. Then it restarts from its snapshots. Some shards are empty.',
  gids: [1],
  hasSnapshots: true,
  run: withStore(async ({ cluster, load }) => {
    for (const _ of upTo(ROUNDS_OF_WRITES)) await load.write(load.keys.slice(EMPTY_SHARDS));
    await checkLogs(cluster, [1]);
    await cluster.restartGroups(1);
    await load.read();
  }, EMPTY_SHARDS),
};

export const oneShard: ShardTest = {
  id: 'one-shard',
  title: 'One shard moves',
  about:
    'One shard moves to group 2, which is down at first, so changeTo must wait. Then group 1 goes down. A new ' +
    'clerk must find the data at group 2.',
  gids: [1, 2],
  run: withStore(async (stage) => {
    const { cluster, admin, load } = stage;
    const { shard, key } = drawShard(stage);
    const next = toggled(await admin.query(), 2, [shard]);
    await cluster.end(await beginDuringOutage(stage, next, 2, MOMENT_MS));
    await admin.expect('changeTo', next);
    cluster.stop(1);
    await load.put(await load.reader(key), key);
  }),
};

export const oldOwner: ShardTest = {
  id: 'old-owner',
  title: 'A clerk asks the old owner',
  about:
    'A shard moves, and its key is written at the new owner. A clerk that last used the old owner must get the ' +
    'new value.',
  gids: [1, 2],
  run: withStore(async (stage) => {
    const { admin, load } = stage;
    const { shard, key } = drawShard(stage);
    const [reader, writer] = [await load.reader(key), await load.reader(key)];
    await admin.changeTo(toggled(await admin.query(), 2, [shard]));
    await load.put(await load.reader(key), key);
    await load.get(reader, key);
    await load.put(writer, key);
    await load.reader(key);
  }),
};

export const writesDuringMove: ShardTest = {
  id: 'writes-during-move',
  title: 'Writes during a move',
  about:
    'The controller is paused before each of its calls, while a clerk writes to the moving shard. The write may ' +
    "wait, but it must not be lost. A shard that doesn't move must be served throughout.",
  gids: [1, 2],
  run: withStore(async (stage) => {
    const { cluster, world, admin, load } = stage;
    const { shard, key } = drawShard(stage);
    const scene = { ...stage, shard, key, gids: [1, 2] };
    const staying = await stayingKey(scene, 1);
    const next = toggled(await admin.query(), 2, [shard]);
    const change = await admin.stopAfter(0, next);
    const writes = [];
    while (writes.length < MAX_CALLS && (await admin.delayed(change)) !== undefined) {
      const write = await load.beginWrite(cluster.caller('c1'), 'put', key);
      writes.push(write);
      await cluster.allowTime(MOMENT_MS, () => 'result' in write);
      await load.update([staying]);
      await admin.allow(1);
    }
    await admin.allow(Infinity);
    for (const pending of [change, ...writes]) await cluster.end<unknown>(pending);
    await admin.expect('changeTo', next);
    await writeBehindMove(scene, 2, () => admin.changeTo(toggled(next, 2, [shard])));
    await world.sleep(MOMENT_MS);
    await load.reader(key);
  }),
};

export const nothingToRecover: ShardTest = {
  id: 'nothing-to-recover',
  title: 'Nothing to recover',
  about:
    'A new controller takes over while no change is under way. It must change nothing, and must then be able to ' +
    'make a change of its own.',
  gids: [1, 2],
  clients: CONTROLLERS,
  run: withStore(async (stage) => {
    const { cluster, admin, load } = stage;
    const { shard, key } = drawShard(stage);
    let config = await admin.query();
    for (const node of ['ctl1', 'ctl2']) {
      const successor = await Controller.on(cluster, node);
      await successor.expect('recover', config);
      await load.update([key]);
      config = await successor.changeTo(toggled(config, 2, [shard]));
      await load.update([key]);
    }
  }),
};

export const recoveryCrashes: ShardTest = {
  id: 'recovery-crashes',
  title: 'The successor crashes too',
  about:
    'A controller crashes during a move. Its successors crash too, each one call later than the last. The change ' +
    'must still be completed, and the old owner must delete the shard.',
  gids: [1, 2],
  hasSnapshots: true,
  clients: CONTROLLERS,
  run: withStore(async (stage) => {
    const { cluster, load } = stage;
    const { shard, key } = drawShard(stage);
    await expectDeletion(stage, shard, async () => {
      const old = await Controller.on(cluster, 'ctl1');
      const next = toggled(await old.query(), 2, [shard]);
      await old.allow(0);
      await old.stopAtMove(await old.propose(next), 0);
      for (const calls of upTo(MAX_CALLS)) {
        await reboot(cluster, 'ctl1');
        const successor = new Controller(cluster, 'ctl1');
        await successor.allow(calls);
        if ((await successor.delayed(await successor.begin({ method: 'recover' }))) === undefined) break;
        const write = await load.beginWrite(cluster.caller('c1'), 'put', key);
        await cluster.allowTime(MOMENT_MS, () => 'result' in write);
      }
      await reboot(cluster, 'ctl1');
      await (await Controller.on(cluster, 'ctl2')).expect('recover', next);
    });
    await load.update([key]);
    await load.read();
  }),
};

export const numberTaken: ShardTest = {
  id: 'number-taken',
  title: 'The number is already taken',
  about:
    'A controller proposes a configuration, but a rival has just completed another one with that number. It ' +
    'must return without moving a shard.',
  gids: [1, 2, 3],
  clients: CONTROLLERS,
  run: withStore(async (stage) => {
    const { cluster, load } = stage;
    const [won = 0, lost = 0] = stage.world.draw.sample([...load.keys.keys()], 2);
    const loser = await Controller.on(cluster, 'ctl1');
    const before = await loser.query();
    const winner = await Controller.on(cluster, 'ctl2');
    const config = await winner.changeTo(toggled(before, 2, [won]));
    await cluster.end(await loser.propose(toggled(before, 3, [lost])));
    await loser.expect('changeTo', config);
    await load.update();
  }),
};

export const departedGroup: ShardTest = {
  id: 'departed-group',
  title: 'The group has already left',
  about:
    'A controller is delayed while a group leaves. A successor completes the change, and the group is shut down for ' +
    'good. The first controller must still return.',
  gids: [1, 2],
  clients: CONTROLLERS,
  run: withStore(async ({ cluster, admin, load }) => {
    await admin.join(2);
    const old = await Controller.on(cluster, 'ctl1');
    const next = await old.toggled(2);
    await old.allow(0);
    const change = await old.propose(next);
    await old.stopAtMove(change, 0);
    await (await Controller.on(cluster, 'ctl2')).expect('recover', next);
    await cluster.destroy(2);
    await old.allow(Infinity);
    await cluster.end(change);
    await load.update();
  }),
};
