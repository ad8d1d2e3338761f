/* Part A: one controller, which never fails. */
import { movedShards, shardsOf } from '../src/config.ts';
import { Controller } from '../src/controller.ts';
import { upTo } from '../src/names.ts';
import { broken } from '../src/words.ts';
import { overtakeWrite } from './shared/faults.ts';
import { GET_MS } from './shared/limits.ts';
import { withStore, type ShardTest, type Stage } from './shared/test.ts';

/** MIT demands 100 Gets in 4 s, but looks at the clock only after about every twentieth. */
const GETS = 80;

async function comeAndGo({ admin, load }: Stage): Promise<void> {
  await load.during(
    async () => {
      for (const gid of [2, 3]) await admin.join(gid);
      for (const gid of [2, 3]) await admin.leave(gid);
    },
    load.keys.slice(5, 9),
  );
}

async function moveAfterLostReplies({ cluster, admin, load }: Stage): Promise<void> {
  await cluster.start(2);
  await cluster.leaderOf(2);
  const next = await admin.toggled(2);
  await load.withLostReplies(
    1,
    load.keysIn(next, 2).slice(0, 3),
    async () => void (await admin.changeTo(next)),
  );
}

export const initQuery: ShardTest = {
  id: 'init-query',
  title: 'Another controller reads the configuration',
  about:
    "One controller stores the first configuration in the store, which runs on cfg0. Another controller's query " +
    'must return it.',
  async run(cluster) {
    const first = await Controller.first(cluster);
    await new Controller(cluster, 'c1').expect('initialize', await first.query());
  },
};

export const oneGroup: ShardTest = {
  id: 'one-group',
  title: 'One group',
  about: 'Group 1 starts with all shards. Its keys must stay available after its leader crashes.',
  gids: [1],
  run: withStore(async ({ cluster, load }) => {
    await load.update();
    await cluster.checkClerk?.(load);
    cluster.world.crash(await cluster.leaderOf(1));
    await load.read();
  }),
};

export const join: ShardTest = {
  id: 'join',
  title: 'A group joins',
  about:
    "Half of the shards move to a second group. While either group is down, only the other's keys are available.",
  gids: [1, 2],
  run: withStore(async ({ admin, load }) => {
    const config = await admin.join(2);
    await load.update();
    for (const gid of [1, 2]) await load.checkOutage(config, gid);
  }),
};

export const deletion: ShardTest = {
  id: 'delete',
  title: 'Moved shards are deleted',
  about: "After half of a group's shards have moved away, its next snapshot must be smaller.",
  gids: [1, 2],
  hasSnapshots: true,
  run: withStore(async ({ admin, load }) => {
    await load.checkDeletion(1, () => admin.join(2));
  }),
};

export const rejoin: ShardTest = {
  id: 'rejoin',
  title: 'A group leaves and returns',
  about: 'Group 1 leaves and is shut down. Then it restarts and joins again, and must get the current data.',
  gids: [1, 2],
  run: withStore(async ({ cluster, admin, load }) => {
    await admin.join(2);
    await admin.changeTo(await admin.toggled(1));
    cluster.stop(1);
    await load.update();
    const config = await admin.join(1);
    await load.read();
    await load.checkOutage(config, 2);
  }),
};

export const manyGroups: ShardTest = {
  id: 'many-groups',
  title: 'Many groups and lost messages',
  about:
    'Groups join and leave while messages are lost. Every change must succeed, even if a write to the store ' +
    'throws OutcomeUnknown.',
  gids: [1, 2, 3, 4],
  isUnreliable: true,
  run: withStore(async ({ admin, load }) => {
    for (const gid of [2, 3, 4]) await admin.join(gid);
    await load.read();
    for (const gid of [2, 3, 4]) await admin.leave(gid);
    await load.read();
  }),
};

export const restart: ShardTest = {
  id: 'restart',
  title: 'All groups restart',
  about:
    'While one group is down, the others must serve their shards. Then all groups restart and replay their logs.',
  gids: [1, 2, 3],
  run: withStore(async ({ cluster, admin, load }) => {
    await admin.join(2);
    const config = await admin.join(3);
    await load.update();
    await load.checkOutage(config, 2);
    await cluster.restartGroups(1, 2, 3);
    await load.read();
  }),
};

export const snapshotRestart: ShardTest = {
  id: 'snapshot-restart',
  title: 'Restart from snapshots',
  about:
    'Both groups restart from snapshots that they took after a move. A snapshot must include which ' +
    'shards the group owns.',
  gids: [1, 2],
  hasSnapshots: true,
  run: withStore(async ({ cluster, admin, load }) => {
    const config = await admin.join(2);
    for (const gid of [1, 2]) await load.snapshotSize(gid, load.keysIn(config, gid)[0] ?? '');
    await cluster.restartGroups(1, 2);
    await load.update();
    await admin.leave(2);
    await load.read();
  }),
};

export const unaffected: ShardTest = {
  id: 'unaffected',
  title: 'Shards that stay',
  about:
    "A group joins, leaves, and joins again with empty disks. Meanwhile, a get on a shard that doesn't " +
    'move must take at most 50 ms on average.',
  gids: [1, 2],
  isTimed: true,
  run: withStore(async ({ cluster, world, admin, load }) => {
    const reader = cluster.caller('c1');
    const moving = movedShards(await admin.query(), await admin.toggled(2));
    const keys = load.keys.filter((_, shard) => !moving.includes(shard));
    await load.get(reader, world.draw.pick(keys));
    const read = async (): Promise<void> => {
      let totalMs = 0;
      for (const _ of upTo(GETS)) {
        const fromMs = world.now;
        await load.get(reader, world.draw.pick(keys));
        totalMs += world.now - fromMs;
        await world.sleep(10);
      }
      const ms = Math.floor(totalMs / GETS);
      if (ms > GET_MS) world.fail(broken('speed/Get', { ms, limit: GET_MS }, { kind: 'budget' }));
    };
    const change = async (): Promise<void> => {
      await admin.join(2);
      await admin.leave(2);
      await admin.join(2);
    };
    await Promise.all([read(), change()]);
    // A change may be too quick to slow the Gets down, so the last one waits for a Get at each of its calls.
    const last = await admin.stopAfter(0, await admin.toggled(2));
    for (let calls = 0; calls < GETS && (await admin.delayed(last)) !== undefined; calls++) {
      await load.get(reader, world.draw.pick(keys));
      await admin.allow(1);
    }
    await admin.allow(Infinity);
    await cluster.end(last);
    await load.read();
  }),
};

export const clerks: ShardTest = {
  id: 'clerks',
  title: 'Clerks during changes',
  about:
    'Clerks compete for a few keys while groups join and leave. A group that has left never answers ' +
    'again, so a clerk must look for a newer configuration.',
  gids: [1, 2, 3],
  run: withStore(comeAndGo),
};

export const clerksUnreliable: ShardTest = {
  id: 'clerks-unreliable',
  title: 'Clerks, changes and lost messages',
  about: 'Clerks compete for a few keys while groups join and leave, and messages are lost or delayed.',
  gids: [1, 2, 3],
  isUnreliable: true,
  run: withStore(comeAndGo),
};

/** A write takes effect, but its reply is lost and its shard moves. Each language describes this in its own terms. */
export const lostReply: Omit<ShardTest, 'title' | 'about'> = {
  id: 'lost-reply',
  gids: [1, 2],
  clients: ['admin', 'c1', 'c2'],
  run: withStore(moveAfterLostReplies),
};

/** Adds a clerk with several writes in flight. MIT's clerks are sequential, so Go doesn't run this. */
export const lostAndOvertaken: ShardTest = {
  ...lostReply,
  title: 'Retried writes',
  about:
    "A write's reply is lost, and its shard moves. Then a clerk begins more writes while an earlier one waits " +
    'for its retry. Each write must report its own result.',
  run: withStore(async (stage) => {
    await moveAfterLostReplies(stage);
    const shards = shardsOf(await stage.admin.query(), 2);
    for (const lost of ['request', 'reply', 'request', 'reply'] as const)
      await overtakeWrite(stage, 2, stage.world.draw.sample(shards, 2), lost);
  }),
};
