/*
 * Up to 2024, part B. As in MIT's tests, the controller never fails, the last group never leaves, and there is
 * no Move.
 */
import { about } from '@lockstep/lab-reshard/cluster';
import { gidsOf } from '@lockstep/lab-reshard/config';
import { CONFIGURATIONS, OTHER_CONFIGURATIONS, upTo } from '@lockstep/lab-reshard/names';
import type { Stage } from '@lockstep/lab-reshard/suite/test';
import { QUIET_MS, type Workload } from '@lockstep/lab-reshard/workload';
import { Administrator } from '../administrator.ts';
import type { GoCluster } from '../cluster.ts';
import { namedGroups } from '../config.ts';
import type { Settings } from '../run.ts';
import { broken } from '../words.ts';
import { AppendWorkload } from '../workload.ts';
import type { GoTest } from './test.ts';

/** The part of a test that comes after its setup. */
type Script = (
  stage: Omit<Stage<Administrator>, 'cluster'> & { readonly cluster: GoCluster },
) => Promise<void>;

const [A, B, C] = [100, 101, 102];
const ALL = [A, B, C];
const WITH_C2 = ['admin', 'c1', 'c2'];

/** Starts all servers, lets these groups join, and writes a key of each shard. Then it runs a script. */
function withGroups(members: readonly number[], script: Script): GoTest['run'] {
  return async (cluster) => {
    const { gids = [], clerks }: Settings = cluster.world.settings;
    await cluster.start(CONFIGURATIONS);
    await cluster.start(...gids);
    const admin = new Administrator(cluster);
    const load = new AppendWorkload(cluster, clerks);
    for (const gid of members) await admin.join(gid);
    await load.write();
    await script({ cluster, world: cluster.world, admin, load });
  };
}

/** Lets a random group join or leave, and pauses. */
async function change(admin: Administrator, longestMs: number): Promise<void> {
  const { world } = admin.cluster;
  const members = gidsOf(admin.config);
  const gid = world.draw.pick(ALL.filter((one) => members.some((member) => member !== one)));
  await (members.includes(gid) ? admin.leave(gid) : admin.join(gid));
  await world.sleep(world.draw.integer(0, longestMs));
}

/**
 * Moves all shards between the two groups, while each of their servers is cut off in turn. Unlike a restart, that
 * leaves an old state in memory. So in the end, any leader has installed a snapshot over such a state.
 */
async function missMoves(admin: Administrator, load: Workload): Promise<void> {
  const { cluster } = admin;
  const { world } = cluster;
  for (const me of upTo(4)) {
    const behind = [A, B].flatMap((gid) => cluster.servers(gid)[me] ?? []);
    world.network.partition(
      ...behind.map((node) => [node]),
      world.nodes.filter((node) => !behind.includes(node)),
    );
    await admin.join(me % 2 === 0 ? A : B);
    await admin.leave(me % 2 === 0 ? B : A);
    await load.update();
    world.network.heal();
    await world.sleep(QUIET_MS / 2);
  }
  await load.read();
}

/** Gives advice unless these keys are available. */
async function adviseOnReads(cluster: GoCluster, load: Workload, keys: readonly string[]): Promise<void> {
  await cluster.world.sleep(QUIET_MS);
  await cluster.asAdvice(async () => {
    for (const key of keys) await load.get(cluster.caller('c1'), key, 3 * QUIET_MS);
  });
}

/** The tests of groups that hand shards to each other. */
export const groups: GoTest[] = [
  {
    id: 'static',
    title: 'Static shards',
    about:
      "Two groups join before any key exists. While one of them is down, only the other's keys are available.",
    points: 6,
    clerks: 1,
    gids: [A, B],
    run: withGroups([A, B], async ({ cluster, admin, load }) => {
      await load.read();
      await cluster.checkLogs(A, B);
      await cluster.world.sleep(QUIET_MS);
      await load.checkOutage(admin.config, B);
    }),
  },
  {
    id: 'rejection',
    title: 'The wrong group',
    about:
      'A second controller tells some clerks that one group has all shards. That group must reject the ' +
      "keys that it doesn't own.",
    points: 3,
    clerks: 1,
    gids: [OTHER_CONFIGURATIONS, A, B],
    clients: WITH_C2,
    run: withGroups([A, B], async ({ cluster, admin, load }) => {
      await load.read();
      await new Administrator(cluster, 'c2', OTHER_CONFIGURATIONS).call({
        Method: 'Join',
        Groups: namedGroups([A]),
      });
      await cluster.world.sleep(QUIET_MS / 2);
      const reads = await Promise.all(
        load
          .keysIn(admin.config, B)
          .map((key) => load.begin(cluster.caller('c2', OTHER_CONFIGURATIONS), { op: 'get', key })),
      );
      await cluster.world.sleep(QUIET_MS);
      for (const read of reads.filter((one) => 'result' in one))
        cluster.world.fail(
          broken(
            'only the owner serves/misled',
            { operation: read.operation, gid: A, owner: B },
            about(read),
          ),
        );
    }),
  },
  {
    id: 'join-leave',
    title: 'Join, then leave',
    about:
      'A second group joins, and the first one leaves and is shut down. The data must move with the shards.',
    points: 8,
    clerks: 1,
    gids: [A, B],
    run: withGroups([A], async ({ cluster, admin, load }) => {
      await admin.join(B);
      await load.update();
      await admin.leave(A);
      await load.update();
      await cluster.world.sleep(2 * QUIET_MS);
      await cluster.checkLogs(A, B);
      cluster.stop(A);
      await load.read();
    }),
  },
  {
    id: 'snapshots',
    title: 'Snapshots',
    about:
      'Shards move, the groups trim their logs, and all of them restart. A snapshot must include the ' +
      'configuration and the state of each shard.',
    points: 6,
    gids: ALL,
    hasSnapshots: true,
    run: withGroups([A], async ({ cluster, admin, load }) => {
      await admin.join(B);
      await admin.join(C);
      await admin.leave(A);
      await load.update();
      await admin.leave(B);
      await admin.join(A);
      await cluster.world.sleep(QUIET_MS);
      await load.update();
      await load.snapshotSize(admin.config.shards[0] ?? A, load.keys[0] ?? '');
      await cluster.checkLogs(...ALL);
      await cluster.restartGroups(...ALL);
      await load.read();
    }),
  },
  {
    id: 'missed-changes',
    title: 'Servers miss changes',
    about:
      'One server of each group is down during several changes. It must catch up, because another server fails next.',
    points: 8,
    gids: ALL,
    hasSnapshots: true,
    run: withGroups([A], async ({ cluster, admin, load }) => {
      for (const me of [0, 1]) {
        for (const gid of ALL) cluster.world.crash(cluster.servers(gid)[me] ?? '');
        for (const _ of upTo(3)) await change(admin, 0);
        await cluster.world.sleep(QUIET_MS / 2);
        await load.update();
        await cluster.start(...ALL);
        await load.update();
      }
      await load.read();
    }),
  },
  {
    id: 'there-and-back',
    title: 'Quick changes under load',
    about:
      'Clerks append while shards move back and forth, faster than the groups can follow. Then two groups ' +
      'restart and replay their logs.',
    points: 8,
    gids: ALL,
    run: withGroups([B, A], async ({ cluster, admin, load }) => {
      await load.during(async () => {
        for (const i of upTo(6)) await change(admin, i % 2 === 0 ? 0 : 600);
        await cluster.world.sleep(QUIET_MS);
        await cluster.restartGroups(B, C);
      });
    }),
  },
  {
    id: 'power-failures',
    title: 'Restarts during changes',
    about:
      'Clerks append while groups join and leave. All groups crash while shards are moving, and must ' +
      'finish the moves from their disks.',
    points: 6,
    gids: ALL,
    hasSnapshots: true,
    run: withGroups([A], async ({ cluster, admin, load }) => {
      await load.during(async () => {
        for (const _ of upTo(3)) {
          await change(admin, 300);
          cluster.stop(...ALL);
          await change(admin, 100);
          await cluster.start(...ALL);
          await cluster.world.sleep(QUIET_MS);
        }
      });
    }),
  },
  {
    id: 'interrupted-moves',
    title: 'A restart in the middle of a move',
    about:
      "A move can't finish, because one of its two groups is down. The other one restarts. It must finish " +
      'the move, although its partner has left the latest configuration.',
    points: 3,
    clerks: 1,
    gids: [A, B],
    hasSnapshots: true,
    run: withGroups([A], async ({ cluster, admin, load }) => {
      // Random crashes seldom hit a move. Here the old owner waits in the middle of one, and then the new owner does.
      cluster.stop(B);
      await admin.join(B);
      await cluster.world.sleep(QUIET_MS / 2);
      cluster.stop(A);
      await admin.leave(B);
      await cluster.start(A, B);
      await load.update();
      cluster.stop(A);
      await admin.join(B);
      await admin.leave(A);
      await cluster.world.sleep(QUIET_MS / 2);
      await cluster.restartGroups(A, B);
      await load.update();
    }),
  },
  {
    id: 'unreliable',
    title: 'Lost messages',
    about:
      'Clerks append while groups join and leave, and messages are lost or delayed. Each append must take ' +
      'effect exactly once.',
    points: 7,
    gids: ALL,
    hasSnapshots: true,
    isUnreliable: true,
    run: withGroups([A], async ({ admin, load }) => {
      await load.during(async () => {
        for (const _ of upTo(6)) await change(admin, 900);
      });
    }),
  },
  {
    id: 'retries',
    title: 'Retries at the next owner',
    about:
      'A group applies some appends, but its replies are lost. The shards move, and the clerks retry at ' +
      'the new owner. The table of duplicates must move too.',
    points: 5,
    gids: [A, B],
    clients: WITH_C2,
    hasSnapshots: true,
    run: withGroups([A], async ({ cluster, admin, load }) => {
      await load.withLostReplies(A, cluster.world.draw.sample(load.keys, 3), async () => {
        await admin.join(B);
        await admin.leave(A);
        await cluster.world.sleep(QUIET_MS);
      });
    }),
  },
  {
    id: 'deposed-owner',
    title: 'A leader misses a move',
    about:
      "A leader is cut off from all other servers while its group's shards move away. It must not answer a " +
      'Get from its old data. Then each server misses a move, and the snapshot that it gets must replace its state.',
    points: 3,
    gids: [A, B],
    clients: WITH_C2,
    hasSnapshots: true,
    run: withGroups([A], async ({ cluster, world, admin, load }) => {
      const reader = cluster.caller('c2');
      const key = world.draw.pick(load.keys);
      await load.get(reader, key);
      const minority = [await cluster.leaderOf(A), 'c2'];
      world.network.partition(
        minority,
        world.nodes.filter((node) => !minority.includes(node)),
      );
      await admin.join(B);
      await admin.leave(A);
      await load.put(cluster.caller('c1'), key);
      await load.begin(reader, { op: 'get', key });
      await world.sleep(QUIET_MS / 2);
      world.network.heal();
      await load.read();
      await missMoves(admin, load);
    }),
  },
  {
    id: 'challenge-deletion',
    title: 'Challenge: delete old shards',
    about: 'A group should delete the shards that it has handed over. This is only advice.',
    points: 0,
    gids: [A, B],
    hasSnapshots: true,
    run: withGroups([A], async ({ cluster, admin, load }) => {
      await cluster.asAdvice(() => load.checkDeletion(A, () => admin.join(B)));
    }),
  },
  {
    id: 'challenge-availability',
    title: 'Challenge: serve during a change',
    about:
      'Two groups leave, and one of them is down. The remaining group should serve every shard that it ' +
      'already has. This is only advice.',
    points: 0,
    gids: ALL,
    run: withGroups(ALL, async ({ cluster, admin, load }) => {
      const keys = [B, C].flatMap((gid) => load.keysIn(admin.config, gid).slice(0, 2));
      await cluster.world.sleep(QUIET_MS);
      cluster.stop(A);
      await admin.leave(A, C);
      await adviseOnReads(cluster, load, keys);
    }),
  },
];
