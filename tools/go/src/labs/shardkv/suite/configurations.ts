/* Up to 2024, part A. */
import { balanced, gidsOf, movedShards, shardsOf, type Config } from '@lockstep/lab-reshard/config';
import { CONFIGURATIONS, upTo } from '@lockstep/lab-reshard/names';
import { Administrator } from '../administrator.ts';
import type { GoCluster } from '../cluster.ts';
import { namedGroups, showConfig } from '../config.ts';
import { broken, say } from '../words.ts';
import type { GoTest } from './test.ts';

/** Starts the controller, and lets these groups join one by one. */
export async function setUp(cluster: GoCluster, ...gids: readonly number[]): Promise<Administrator> {
  await cluster.start(CONFIGURATIONS);
  const admin = new Administrator(cluster);
  await admin.query();
  for (const gid of gids) await admin.join(gid);
  return admin;
}

/** Queries every configuration again, which must not have changed. */
export async function queryAll(admin: Administrator): Promise<void> {
  for (const number of admin.cluster.run.configs.keys()) await admin.query(number);
}

/** Lets groups join or leave. No shard may move between the other groups. */
async function changeWithFewMoves(admin: Administrator, gids: readonly number[]): Promise<void> {
  const before = admin.config;
  const after = await toggle(admin, gids);
  const isNeedless = (shard: number): boolean =>
    !gids.some((gid) => before.shards[shard] === gid || after.shards[shard] === gid);
  if (movedShards(before, after).some(isNeedless))
    admin.cluster.world.fail(broken('configurations/needless moves', movesBetween(before, after)));
}

/** Lets a group join or leave. It must take as few moves as possible. */
async function changeWithFewestMoves(admin: Administrator, gid: number): Promise<void> {
  const before = admin.config;
  const moves = movesBetween(before, await toggle(admin, [gid]));
  if (moves.moved > moves.fewest)
    admin.cluster.world.fail(broken('configurations/needless moves', moves, { kind: 'budget' }));
}

function toggle(admin: Administrator, gids: readonly number[]): Promise<Config> {
  return gids.some((gid) => gid in admin.config.groups) ? admin.leave(...gids) : admin.join(...gids);
}

function movesBetween(
  before: Config,
  after: Config,
): { moved: number; fewest: number; before: string; after: string } {
  return {
    moved: movedShards(before, after).length,
    fewest: movedShards(before, balanced(before, gidsOf(after))).length,
    before: showConfig(before),
    after: showConfig(after),
  };
}

/** The tests of the controller that runs on Raft. */
export const configurations: GoTest[] = [
  {
    id: 'basic',
    title: 'Join and leave',
    about:
      'Groups join and leave, alone and together. Each change must create a configuration that divides the ' +
      'shards evenly.',
    points: 5,
    async run(cluster) {
      const admin = await setUp(cluster, 1, 2);
      await admin.leave(1);
      if (cluster.run.year.removesLastGroup) await admin.leave(2);
      else {
        await admin.call({ Method: 'Join', Groups: namedGroups([2]) });
        await admin.call({ Method: 'Leave', Gids: [1] });
      }
      await admin.join(3, 4);
      await admin.join(1);
      await admin.leave(1, 3);
    },
  },
  {
    id: 'historical',
    title: 'Old configurations',
    about:
      'The servers restart one by one. Old configurations must never change, so each needs its own map of groups.',
    points: 5,
    async run(cluster) {
      const admin = await setUp(cluster, 1, 2);
      await admin.leave(1);
      for (const node of cluster.servers(CONFIGURATIONS)) {
        cluster.world.crash(node);
        await queryAll(admin);
        await cluster.start(CONFIGURATIONS);
      }
    },
  },
  {
    id: 'move',
    title: 'Move',
    about:
      'Move must create a configuration in which that group owns the shard. Two groups trade shards, and ' +
      'each shard must end up where it was moved.',
    points: 4,
    async run(cluster) {
      const admin = await setUp(cluster, 7, 8);
      const before = admin.config;
      // Each group keeps a shard, because MIT leaves open what happens to a group that loses its last one.
      const moves = [
        ...shardsOf(before, 7)
          .slice(1)
          .map((shard) => ({ shard, gid: 8 })),
        ...shardsOf(before, 8)
          .slice(1)
          .map((shard) => ({ shard, gid: 7 })),
      ];
      for (const { shard, gid } of moves) await admin.move(shard, gid);
      const undone = moves.find(({ shard, gid }) => admin.config.shards[shard] !== gid);
      if (undone !== undefined)
        cluster.world.fail(
          broken('configurations/move undone', { ...undone, found: showConfig(admin.config) }),
        );
    },
  },
  {
    id: 'concurrent',
    title: 'Concurrent changes',
    about:
      'Six clerks add and remove groups at the same time. There are more groups than shards, so some get none.',
    points: 5,
    async run(cluster) {
      const admin = await setUp(cluster);
      const gids = upTo(6).map((i) => 10 * (i + 1));
      await Promise.all(
        gids.map(async (gid) => {
          const own = new Administrator(cluster);
          await own.call({ Method: 'Join', Groups: namedGroups([gid + 1, gid + 2]) });
          await own.call({ Method: 'Join', Groups: namedGroups([gid]) });
          await own.call({ Method: 'Leave', Gids: [gid + 1, gid + 2] });
        }),
      );
      await admin.expect(say('concurrent changes', {}), gids);
    },
  },
  {
    id: 'minimal-transfers',
    title: 'Few moves',
    about:
      'When five groups join ten others and leave again, no shard may move between those ten. In 2024, the same ' +
      'holds for a third group and two others. Other needless moves are advice.',
    points: 4,
    async run(cluster) {
      const admin = await setUp(cluster, 1, 2);
      if (cluster.run.year.checksMovesOfFew) for (const gid of [3, 1]) await changeWithFewMoves(admin, [gid]);
      const [ten, five] = [upTo(10).map((i) => 1 + i), upTo(5).map((i) => 11 + i)];
      await admin.join(...ten.filter((gid) => !(gid in admin.config.groups)));
      for (const gids of [five, five]) await changeWithFewMoves(admin, gids);
      await admin.leave(...ten.slice(2));
      await cluster.asAdvice(async () => {
        for (const gid of [3, 1, 9, 1, 5, 4, 2, 9]) await changeWithFewestMoves(admin, gid);
      });
    },
  },
  {
    id: 'same-on-all-servers',
    title: 'The same on all servers',
    about:
      'A new leader must have the same configurations as the old one. Go iterates over a map in random ' +
      'order, so sort the groups before you rebalance.',
    points: 5,
    async run(cluster) {
      const admin = await setUp(cluster, 1, 2, 3);
      await admin.join(4, 5, 6, 7);
      await admin.leave(2, 5);
      cluster.world.crash(await cluster.leaderOf(CONFIGURATIONS));
      await queryAll(admin);
    },
  },
  {
    id: 'look-ahead',
    title: 'Lost messages and future numbers',
    about:
      "Groups join and leave while messages are lost. A Query for a number that doesn't exist yet must " +
      'return the latest configuration.',
    points: 2,
    isUnreliable: true,
    async run(cluster) {
      const admin = await setUp(cluster, 1);
      for (const gid of [2, 3, 4, 5]) {
        await admin.join(gid);
        await admin.query(admin.config.number + gid - 1);
        await admin.leave(gid - 1);
      }
    },
  },
];
