/* From 2025, part A: one controller, which never fails. */
import { movedShards } from '../config.ts';
import { Controller } from '../controller.ts';
import { upTo } from '../names.ts';
import { broken } from '../words.ts';
import { Workload } from '../workload.ts';
import type { Script, ShardTest, Stage } from './test.ts';

/** MIT demands 100 Gets in 4 s, but looks at the clock only after about every twentieth. */
const GETS = 80;
const GET_MS = 50;

/** Starts the store with group 1, and writes a key of each shard. Then it runs a script. */
export function withStore(script: Script<Controller>): ShardTest['run'] {
  return async (cluster) => {
    const admin = await Controller.first(cluster);
    const load = new Workload(cluster);
    await cluster.start(1);
    await load.write();
    await script({ cluster, world: cluster.world, admin, load });
  };
}

async function comeAndGo({ cluster, admin, load }: Stage<Controller>): Promise<void> {
  await load.during(
    async () => {
      for (const gid of [2, 3]) await admin.join(gid);
      for (const gid of [2, 3]) await admin.leave(gid);
    },
    load.keys.slice(5, 9),
  );
  cluster.run.checksRejections = true;
}

/** In 2026, MIT's tester asks the clerk which server to shut down. */
async function checkGetClerk({ cluster, world, load }: Stage<Controller>): Promise<void> {
  if (!cluster.run.year.hasProcesses) return;
  const [key = ''] = load.keys;
  const clerk = await load.reader(key);
  await load.put(clerk, key);
  const leader = await cluster.end(
    await cluster.begin(clerk.node, 'GetClerk(1)', (client) => client.cachedLeader(clerk)),
  );
  if (leader === null) return world.fail(broken('contract/GetClerk', {}));
  if (!(leader in cluster.servers(1))) world.fail(broken('contract/Leader', { leader }));
}

/** The tests of moving shards. */
export const moves: ShardTest[] = [
  {
    id: 'init-query',
    title: 'InitConfig and Query',
    about:
      'One controller stores the first configuration in the kvsrv, which runs on cfg0. Another ' +
      "controller's Query must return it.",
    points: 3,
    async run(cluster) {
      const first = await Controller.first(cluster);
      await new Controller(cluster, 'c1').expect('InitConfig', await first.query());
    },
  },
  {
    id: 'one-group',
    title: 'One group',
    about: 'Group 1 starts with all shards. Its keys must stay available after its leader crashes.',
    points: 5,
    gids: [1],
    run: withStore(async (stage) => {
      const { cluster, load } = stage;
      await load.update();
      await checkGetClerk(stage);
      cluster.world.crash(await cluster.leaderOf(1));
      await load.read();
    }),
  },
  {
    id: 'join',
    title: 'A group joins',
    about:
      "Half of the shards move to a second group. While either group is down, only the other's keys are available.",
    points: 7,
    gids: [1, 2],
    run: withStore(async ({ admin, load }) => {
      const config = await admin.join(2);
      await load.update();
      for (const gid of [1, 2]) await load.checkOutage(config, gid);
    }),
  },
  {
    id: 'delete',
    title: 'Moved shards are deleted',
    about: "After half of a group's shards have moved away, its next snapshot must be smaller.",
    points: 4,
    gids: [1, 2],
    hasSnapshots: true,
    run: withStore(async ({ admin, load }) => {
      await load.checkDeletion(1, () => admin.join(2));
    }),
  },
  {
    id: 'rejoin',
    title: 'A group leaves and returns',
    about:
      'Group 1 leaves and is shut down. Then it restarts and joins again, and must get the current data.',
    points: 6,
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
  },
  {
    id: 'many-groups',
    title: 'Many groups and lost messages',
    about:
      'Groups join and leave while messages are lost. Every ChangeConfigTo must succeed, even if a Put to ' +
      'the kvsrv returns ErrMaybe.',
    points: 7,
    gids: [1, 2, 3, 4],
    isUnreliable: true,
    run: withStore(async ({ admin, load }) => {
      for (const gid of [2, 3, 4]) await admin.join(gid);
      await load.read();
      for (const gid of [2, 3, 4]) await admin.leave(gid);
      await load.read();
    }),
  },
  {
    id: 'restart',
    title: 'All groups restart',
    about:
      'While one group is down, the others must serve their shards. Then all groups restart and replay their logs.',
    points: 5,
    gids: [1, 2, 3],
    run: withStore(async ({ cluster, admin, load }) => {
      await admin.join(2);
      const config = await admin.join(3);
      await load.update();
      await load.checkOutage(config, 2);
      await cluster.restart(1, 2, 3);
      await load.read();
    }),
  },
  {
    id: 'snapshot-restart',
    title: 'Restart from snapshots',
    about:
      'Both groups restart from snapshots that they took after a move. A snapshot must include which ' +
      'shards the group owns.',
    points: 3,
    gids: [1, 2],
    hasSnapshots: true,
    run: withStore(async ({ cluster, admin, load }) => {
      const config = await admin.join(2);
      for (const gid of [1, 2]) await load.snapshotSize(gid, load.keysIn(config, gid)[0] ?? '');
      await cluster.restart(1, 2);
      await load.update();
      await admin.leave(2);
      await load.read();
    }),
  },
  {
    id: 'unaffected',
    title: 'Shards that stay',
    about:
      "A group joins, leaves, and joins again with empty disks. Meanwhile, a Get on a shard that doesn't " +
      'move may take 50 ms on average.',
    points: 4,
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
  },
  {
    id: 'clerks',
    title: 'Clerks during changes',
    about:
      'Clerks compete for a few keys while groups join and leave. A group that has left never answers ' +
      'again, so a clerk must look for a newer configuration.',
    points: 7,
    gids: [1, 2, 3],
    run: withStore(comeAndGo),
  },
  {
    id: 'clerks-unreliable',
    title: 'Clerks, changes and lost messages',
    about: 'Clerks compete for a few keys while groups join and leave, and messages are lost or delayed.',
    points: 6,
    gids: [1, 2, 3],
    isUnreliable: true,
    run: withStore(comeAndGo),
  },
  {
    id: 'lost-reply',
    title: 'A Put just before its shard moves',
    about:
      'A Put takes effect, but its reply is lost and its shard moves. The new owner rejects the retry, so ' +
      'the clerk must return ErrMaybe instead of ErrVersion.',
    points: 3,
    gids: [1, 2],
    clients: ['admin', 'c1', 'c2'],
    run: withStore(async ({ cluster, admin, load }) => {
      await cluster.start(2);
      await cluster.leaderOf(2);
      const next = await admin.toggled(2);
      await load.withLostReplies(
        1,
        load.keysIn(next, 2).slice(0, 3),
        async () => void (await admin.changeTo(next)),
      );
    }),
  },
];
