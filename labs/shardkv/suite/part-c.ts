import { definePart, defineTest } from '@lockstep/test-harness/suite';
import type { Begun, Cluster } from '../src/cluster.ts';
import { ALL_SHARDS, keyOf, ONE_OF_EACH } from '../src/keys.ts';
import { AT_ONCE, DELETION_MS, ELECTION_MS, PROMPT_MS, QUIET_MS, SETTLE_MS } from '../src/numbers.ts';
import { expectServed, othersThan, shardsOf } from '../src/served.ts';
import { appendToAll, beginLoads, drawSeeds, readAll, readAndAppend } from '../src/tasks.ts';
import { Watch } from '../src/watch.ts';
import { reliable, unreliable } from './networks.ts';
import { forgottenRequests } from './part-c-memory.ts';
import { atRest } from './part-c-rest.ts';
import { scaleWorlds } from './scale-worlds.ts';

/** The keys of these tests, and the size of each value in bytes. */
const LARGE_KEYS: readonly string[] = ONE_OF_EACH;
const LARGE = 600;
/** The disk space that nine servers may use on top of the data, for Raft's state, sessions and configurations. */
const BESIDE_DATA = 9 * 1500;
/** The disk limit for a server that once had twelve shards with 7,200 bytes, and now has none. */
const OF_THE_PAST = 3000;

const deletion = defineTest<Cluster>({
  id: 'shardkv/C/deletion',
  title: 'The old owner deletes shards after a handover',
  about:
    'Shards with a total of 7,200 bytes move from group to group. Soon after each move, only the new ' +
    "owner's servers may have a shard on disk.",
  points: 2,
  servers: 3,
  course: ['TestChallenge1Delete', 'TestDeleteBasic5A'],
  network: reliable,
  settings: { maxLogBytes: AT_ONCE },
  async run(cluster) {
    const client = cluster.client(0);
    const data = 3 * LARGE_KEYS.length * LARGE;
    await cluster.join(1);
    await cluster.run(client, 'large values', appendToAll(cluster, LARGE_KEYS, LARGE));
    for (let round = 0; round < 2; round++) {
      for (const change of [
        () => cluster.join(2),
        () => cluster.join(3),
        () => cluster.leave(1, 2),
        () => cluster.join(1),
        () => cluster.leave(3),
      ]) {
        await change();
        await cluster.run(client, 'a look', readAll(LARGE_KEYS));
        await cluster.sleep(DELETION_MS / 2);
      }
    }
    await cluster.sleep(DELETION_MS / 2);
    cluster.world.bound('bytes on the disks of all groups', cluster.groupBytes(), {
      atLeast: data,
      atMost: data + BESIDE_DATA,
      of: 'disk',
    });
    await cluster.run(client, 'a last look', readAll(LARGE_KEYS));
  },
});

const nothingLeft = defineTest<Cluster>({
  id: 'shardkv/C/nothing-left',
  replacedBy: 'shardkv/C/scale-worlds',
  title: 'A group without shards keeps nothing',
  about:
    'A group that owns all shards leaves. Meanwhile one of its servers is down, and the next owner ' +
    'restarts. Afterwards, the old owner must use little disk space, no matter how much data or how many ' +
    'clients it had.',
  points: 2,
  servers: 3,
  network: unreliable,
  settings: { groups: 2, clients: 2, maxLogBytes: AT_ONCE },
  async run(cluster) {
    const client = cluster.client(0);
    await cluster.join(1);
    for (const id of [1, 2]) {
      const [old, next] = [cluster.group(id).servers, cluster.group(3 - id).servers];
      await cluster.run(client, 'large values', appendToAll(cluster, LARGE_KEYS, LARGE));
      await cluster.run(cluster.client(1), 'many clients', async (machine) => {
        for (let i = 0; i < 2; i++) {
          await Promise.all(
            ALL_SHARDS.map((shard) => machine.makeClerk().append(keyOf(shard, 2), cluster.token())),
          );
        }
      });
      const absent = old.slice(0, 1);
      cluster.crash(...absent);
      await cluster.join(3 - id);
      await cluster.leave(id);
      await cluster.sleep(ELECTION_MS / 10);
      cluster.crash(...next);
      cluster.restart(...next);
      await cluster.run(client, 'a look', readAll(LARGE_KEYS));
      cluster.restart(...absent);
      await cluster.sleep(DELETION_MS);
      const largest = Math.max(...old.map((server) => cluster.world.diskBytes(server)));
      cluster.world.bound('bytes on the disk of a server that has no shard', largest, {
        atMost: OF_THE_PAST,
        of: 'disk',
      });
    }
  },
});

const unaffected = defineTest<Cluster>({
  id: 'shardkv/C/unaffected',
  title: "Shards that don't move stay available",
  about:
    "A group crashes and then leaves, so its shards can't be transferred. The group that is waiting for " +
    'them must keep serving its own shards, even after a restart. Once the first group is back, the ' +
    'transfers must complete.',
  points: 3,
  servers: 3,
  course: ['TestChallenge2Unaffected', 'TestJoinLeave5B', 'TestProgressShutdown5A'],
  network: unreliable,
  settings: { groups: 2, clients: 2, maxLogBytes: 100 },
  async run(cluster) {
    const [client, dead, alive] = [cluster.client(0), cluster.group(1).servers, cluster.group(2).servers];
    await cluster.join(1, 2);
    await cluster.run(client, 'an append to each shard', appendToAll(cluster));
    const kept = await shardsOf(cluster, 2);
    cluster.crash(...dead);
    await cluster.leave(1);
    await cluster.sleep(QUIET_MS / 2);
    const why = "these shards hadn't moved, and only the previous owner of other shards was down";
    const keys = kept.map((shard) => keyOf(shard));
    const open: Begun[] = [...(await expectServed(cluster, kept, { why }))];
    await cluster.run(client, 'looks and appends to what did not move', readAndAppend(cluster, keys));
    cluster.crash(...alive);
    cluster.restart(...alive);
    await cluster.run(client, 'looks and appends to what did not move', readAndAppend(cluster, keys));
    open.push(...(await expectServed(cluster, kept, { why, client: cluster.client(1) })));
    cluster.restart(...dead);
    await cluster.ended(open, "the shards' previous owner was back");
    await cluster.run(client, 'looks and appends', readAndAppend(cluster));
  },
});

const partial = defineTest<Cluster>({
  id: 'shardkv/C/partial',
  title: 'Shards are served as soon as they arrive',
  about:
    'Two groups leave at once, and one of them is down. The new owner must serve reads and writes for ' +
    "the live group's shards, even though the remaining shards can't be transferred. This must still " +
    'hold after a restart.',
  points: 2,
  servers: 3,
  course: ['TestChallenge2Partial'],
  network: unreliable,
  settings: { clients: 2, maxLogBytes: 100 },
  async run(cluster) {
    const [client, dead, newOwner] = [cluster.client(0), cluster.group(1).servers, cluster.group(2).servers];
    await cluster.join(1, 2, 3);
    await cluster.run(client, 'an append to each shard', appendToAll(cluster));
    const lost = await shardsOf(cluster, 1);
    cluster.crash(...dead);
    await cluster.leave(1, 3);
    const served = othersThan(lost);
    const why = 'only the shards coming from group 1 were held up, because that group was down';
    const keys = served.map((shard) => keyOf(shard));
    const open = await expectServed(cluster, served, { why });
    await cluster.run(client, 'looks and appends to what has arrived', readAndAppend(cluster, keys));
    cluster.crash(...newOwner);
    cluster.restart(...newOwner);
    await cluster.run(client, 'looks and appends to what has arrived', readAndAppend(cluster, keys));
    cluster.restart(...dead);
    await cluster.ended(open, 'group 1 was back');
    await cluster.run(client, 'looks and appends', readAndAppend(cluster));
  },
});

const deadNewOwner = defineTest<Cluster>({
  id: 'shardkv/C/dead-heir',
  title: 'A new owner is down',
  about:
    'Two groups join at once, and one of them is down. The shards assigned to that group may be ' +
    'unavailable, but the other new group must serve its shards. Meanwhile the old owner compacts its ' +
    'log and restarts. It must keep the shards that it still has to hand over.',
  points: 2,
  servers: 3,
  course: ['TestJoinLeave5B'],
  network: reliable,
  settings: { clients: 2, maxLogBytes: 100 },
  async run(cluster) {
    const [client, old, dead] = [cluster.client(0), cluster.group(1).servers, cluster.group(2).servers];
    await cluster.join(1);
    await cluster.run(client, 'an append to each shard', appendToAll(cluster));
    cluster.crash(...dead);
    await cluster.join(2, 3);
    await cluster.sleep(QUIET_MS / 2);
    const served = await shardsOf(cluster, 1, 3);
    const why = 'only the shards going to group 2 were held up, because that group was down';
    const open = await expectServed(cluster, served, { why });
    const keys = served.map((shard) => keyOf(shard));
    await cluster.run(client, 'looks and appends to what has arrived', readAndAppend(cluster, keys));
    cluster.crash(...old);
    cluster.restart(...old);
    await cluster.run(client, 'looks and appends to what has arrived', readAndAppend(cluster, keys));
    cluster.restart(...dead);
    await cluster.ended(open, 'group 2 had booted');
    await cluster.run(client, 'a last look', readAll());
  },
});

const noPause = defineTest<Cluster, number[]>({
  id: 'shardkv/C/no-pause',
  title: 'Service continues while shards move',
  about:
    'The link between two groups is repeatedly cut and restored, which stalls their handovers. ' +
    `Operations on shards that don't move must never take more than ${PROMPT_MS} ms.`,
  points: 2,
  servers: 3,
  course: ['TestProgressJoin5A'],
  network: reliable,
  settings: { clients: 2 },
  plan: (draw) => drawSeeds(draw, 2),
  async run(cluster, seeds) {
    const [first, second] = [cluster.group(1).servers, cluster.group(2).servers];
    await cluster.join(1, 2, 3);
    await cluster.run(cluster.client(0), 'an append to each shard', appendToAll(cluster));
    const { shards } = await cluster.configuration();
    const [one = 0, ...ofOne] = ALL_SHARDS.filter((shard) => shards[shard] === 1);
    const [two = 0, ...ofTwo] = ALL_SHARDS.filter((shard) => shards[shard] === 2);
    const staying = [...ofOne, ...ofTwo].map((shard) => keyOf(shard));
    const moving = await beginLoads(cluster, seeds, { keys: [one, two].map((shard) => keyOf(shard)) });
    const watch = new Watch();
    const watching = await cluster.begin(cluster.administrator(), 'a watch', watch.task(cluster, staying));
    for (let round = 0; round < 3; round++) {
      const [toOne, toTwo] = round % 2 === 0 ? [two, one] : [one, two];
      cluster.cut(first, second);
      await cluster.move(toOne, 1);
      await cluster.move(toTwo, 2);
      await cluster.sleep(QUIET_MS / 2);
      cluster.mend(first, second);
      await cluster.sleep(QUIET_MS / 3);
    }
    watch.isOver = true;
    await cluster.ended([watching], "these shards hadn't moved");
    await cluster.stop();
    await cluster.ended(moving, 'the network had healed', SETTLE_MS);
    cluster.world.bound('ms for an operation on a shard that does not move', Math.ceil(watch.longestMs), {
      atMost: PROMPT_MS,
    });
    await cluster.run(cluster.client(0), 'a last look', readAll());
  },
});

/** Part C: the course's two challenge exercises. */
export const partC = definePart<Cluster>({
  id: 'C',
  title: 'Deletion and availability during changes',
  tests: [
    deletion,
    nothingLeft,
    unaffected,
    partial,
    deadNewOwner,
    noPause,
    forgottenRequests,
    atRest,
    ...scaleWorlds.C,
  ],
});
