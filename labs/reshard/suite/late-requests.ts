/* Part A: requests that arrive after their retry, whether a controller or a group has sent them. */
import type { NodeId } from '@lockstep/api';
import { compose, labrpc } from '@lockstep/test-harness/faults';
import { shardsOf, toggled } from '../src/config.ts';
import { upTo } from '../src/names.ts';
import { MOMENT_MS } from './shared/faults.ts';
import { changeWithFaults, slowTo } from './shared/links.ts';
import { withStore, type ShardTest, type Stage } from './shared/test.ts';

const GIDS = [1, 2];
/** The delay of a late request. It leaves time for the retries, further changes, and some writes. */
const LATE_MS = 10_000;
/** A stalled link collects several attempts of one request. */
const STALL_MS = 3000;
/** Those attempts then arrive within this time, in any order. */
const BURST_MS = 1200;
const STALLED_CHANGES = 4;

function leadersOf({ cluster }: Stage): Promise<NodeId[]> {
  return Promise.all(GIDS.map((gid) => cluster.leaderOf(gid)));
}

/**
 * Moves one shard, and then two at once. The first move is undone, and half of the second, because a request may cover
 * several shards. Only then do the first attempts of these senders arrive.
 */
async function deliverAfterMove(stage: Stage, senders: readonly NodeId[]): Promise<void> {
  const { world, admin, load } = stage;
  const shards = world.draw.sample(shardsOf(await admin.query(), 1), 3);
  const keys = shards.map((shard) => load.keys[shard] ?? '');
  const [, returning = ''] = keys;
  const slow = slowTo(await leadersOf(stage), senders, LATE_MS);
  for (const moving of [shards.slice(0, 1), shards.slice(1)]) {
    const next = toggled(await admin.query(), 2, moving);
    await changeWithFaults(admin, next, MOMENT_MS, () => world.network.use(slow));
  }
  const reader = await load.reader(returning);
  await admin.changeTo(toggled(await admin.query(), 2, shards.slice(0, 2)));
  await load.update(keys);
  await world.sleep(LATE_MS);
  await load.update(keys);
  // This clerk may still ask group 2, where a late install would have brought the shard back.
  await load.get(reader, returning);
}

/** Moves a shard while the controller's links stall. What the old owner sends is slow, so the attempts overlap. */
async function deliverDuringMove(stage: Stage, shard: number): Promise<void> {
  const { cluster, world, admin } = stage;
  const [before, leaders] = [await admin.query(), await leadersOf(stage)];
  const next = toggled(before, 2, [shard]);
  const slowOwner = slowTo(leaders, cluster.servers(before.shards[shard] ?? 1), MOMENT_MS);
  const change = await admin.propose(next);
  for (let leftMs = STALL_MS; leftMs > 0; leftMs -= MOMENT_MS) {
    const stalled = slowTo(leaders, [admin.caller.node], leftMs + world.draw.integer(0, BURST_MS));
    world.network.use(compose(slowOwner, stalled));
    await world.sleep(MOMENT_MS);
  }
  world.network.use(slowOwner);
  await world.sleep(BURST_MS + MOMENT_MS);
  world.network.use(labrpc());
  await cluster.end(change);
  await admin.expect('changeTo', next);
}

export const lateRequests: ShardTest = {
  id: 'late-requests',
  title: 'Requests that arrive after their move',
  about:
    'Shards move back and forth. Requests to a group are delayed, whoever sends them, and arrive after their ' +
    'retries or after a later move. They must not freeze, install or delete anything.',
  gids: GIDS,
  run: withStore(async (stage) => {
    const { cluster, world, admin, load } = stage;
    await deliverAfterMove(stage, [admin.caller.node]);
    await deliverAfterMove(stage, cluster.servers(...GIDS));
    const shard = world.draw.integer(0, load.keys.length - 1);
    await load.during(
      async () => {
        for (const _ of upTo(STALLED_CHANGES)) await deliverDuringMove(stage, shard);
      },
      load.keys.slice(shard, shard + 1),
    );
  }),
};
