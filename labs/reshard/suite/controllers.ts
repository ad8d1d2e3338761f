/* Parts B and C: controllers that fail, return and compete. */
import type { Cluster, Pending } from '../src/cluster.ts';
import { toggled } from '../src/config.ts';
import { Controller, MAX_CALLS } from '../src/controller.ts';
import { upTo } from '../src/names.ts';
import { say } from '../src/words.ts';
import { QUIET_MS } from '../src/workload.ts';
import { beginDuringOutage } from './shared/faults.ts';
import { RESUME_MS } from './shared/limits.ts';
import { reboot, withStore, type ShardTest, type Stage } from './shared/test.ts';

const clients = ['admin', 'c1', 'ctl1', 'ctl2'];
/** An election that takes longer was unlucky, so the rest of it doesn't count. */
const ELECTION_MS = 700;
const LONG_OUTAGE_MS = 8000;

/** Waits until both groups have a leader, and returns how much of that time counts. */
async function awaitElections(cluster: Cluster): Promise<number> {
  const sinceMs = cluster.world.now;
  for (const gid of [1, 2]) await cluster.leaderOf(gid);
  return Math.min(cluster.world.now - sinceMs, ELECTION_MS);
}

/** Disconnects a controller that waits for a stopped group to let group 2 join or leave. Another must finish that. */
async function supersede(cluster: Cluster, down: number): Promise<[successor: Controller, change: Pending]> {
  const old = await Controller.on(cluster, 'ctl1');
  const next = await old.toggled(2);
  await cluster.start(2);
  cluster.stop(down);
  const sent = cluster.client('ctl1').groupCalls;
  const change = await old.propose(next);
  await cluster.until(change, () => cluster.client('ctl1').groupCalls > sent);
  await cluster.world.sleep(QUIET_MS / 2);
  cluster.world.network.disconnect('ctl1');
  await cluster.start(down);
  const successor = await Controller.on(cluster, 'ctl2');
  await successor.expect('recover', next);
  return [successor, change];
}

/** Decides the order of the rivals' calls. Each rival has begun its change, and is stopped before its first call. */
type Schedule = (
  stage: Stage,
  rivals: readonly { controller: Controller; change: Pending }[],
) => Promise<void>;

/** After the first rival's head start, the two take turns. */
function inTurns(headStart: number, losesReplies = false): Schedule {
  return async ({ cluster, world }, rivals) => {
    const mayLose = new Set(losesReplies ? rivals.map(({ change }) => change.node) : []);
    for (const turn of upTo(headStart + 6))
      for (const { controller, change } of turn < headStart
        ? rivals.slice(0, 1)
        : world.draw.sample(rivals, 2)) {
        const [call] = cluster.client(change.node).stepper.held;
        const isLost = call?.isStoreWrite === true && mayLose.delete(change.node);
        if (isLost) world.network.block(call.to, change.node);
        await controller.allow(1);
        await world.sleep(15);
        if (isLost) world.network.unblock(call.to, change.node);
        if (isLost) await world.sleep(QUIET_MS / 4);
      }
  };
}

/** The first rival makes some calls. It goes on only once the second is about to move a shard, and finishes first. */
function interruptedAfter(calls: number): Schedule {
  return async ({ cluster }, [first, second]) => {
    if (first === undefined || second === undefined) return;
    for (const _ of upTo(calls)) {
      await first.controller.allow(1);
      await first.controller.delayed(first.change);
    }
    await second.controller.stopAtMove(second.change, 0);
    await first.controller.allow(Infinity);
    // A loser may wait for the winner.
    await cluster.allowTime(QUIET_MS, () => 'result' in first.change);
  };
}

const HEAD_STARTS = upTo(6).map((calls) => inTurns(calls));

/** For each schedule, lets two controllers propose different configurations with one number. */
async function race(stage: Stage, schedules: readonly Schedule[]): Promise<void> {
  const { cluster, world, admin, load } = stage;
  const shards = world.draw.sample([...load.keys.keys()], 2);
  await cluster.start(2, 3);
  for (const schedule of schedules) {
    const before = await admin.query();
    const rivals = [];
    for (const i of [0, 1]) {
      const controller = await Controller.on(cluster, `ctl${i + 1}`);
      const config = toggled(await controller.query(), 2 + i, shards.slice(i, i + 1));
      await controller.allow(0);
      rivals.push({ controller, config, change: await controller.propose(config) });
    }
    await schedule(stage, rivals);
    for (const { controller } of rivals) await controller.allow(Infinity);
    for (const { change } of rivals) await cluster.end(change);
    // MIT accepts it if both give up, or if the winner leaves its work to the next controller.
    const next = await Controller.on(cluster, 'admin');
    const after = await next.expect('changeTo', ...rivals.map(({ config }) => config), before);
    if (after.number === before.number) await next.changeTo(toggled(before, 2, shards.slice(0, 1)));
    await load.update(shards.flatMap((shard) => load.keys[shard] ?? []));
  }
  await load.read();
}

/** Lets group `gid` join or leave, while group `down` is stopped for `ms`. */
async function changeDuringOutage(stage: Stage, gid: number, down: number, ms: number): Promise<void> {
  const { cluster, admin } = stage;
  const next = await admin.toggled(gid);
  const change = await beginDuringOutage(stage, next, down, ms);
  await cluster.end(change, RESUME_MS - (await awaitElections(cluster)));
  await admin.expect('changeTo', next);
}

async function waitForGroups(stage: Stage): Promise<void> {
  await stage.cluster.start(2);
  await changeDuringOutage(stage, 2, 1, 0);
  await changeDuringOutage(stage, 1, 2, 2 * QUIET_MS);
  await stage.cluster.destroy(1);
  await stage.load.read();
}

export const groupDown: ShardTest = {
  id: 'group-down',
  title: 'A change waits for a group',
  about:
    'A change needs a group that is down. changeTo must keep trying, and finish within 2 s once the group is back.',
  isTimed: true,
  gids: [1, 2],
  run: withStore(waitForGroups),
};

/** Adds outages after which a backoff without a low cap sleeps too long. MIT's lab has none, so Go doesn't run this. */
export const groupDownForLong: ShardTest = {
  ...groupDown,
  run: withStore(async (stage) => {
    for (const down of [2, 1])
      await changeDuringOutage(stage, 2, down, stage.world.draw.integer(LONG_OUTAGE_MS, 2 * LONG_OUTAGE_MS));
    await waitForGroups(stage);
  }),
};

export const recovery: ShardTest = {
  id: 'recovery',
  title: 'A new controller recovers',
  about:
    "A controller is disconnected during a join, and another during a leave. The next controller's recover " +
    'must finish each change.',
  gids: [1, 2],
  clients,
  run: withStore(async ({ cluster, load }) => {
    for (const _ of upTo(2)) {
      await supersede(cluster, 1);
      await reboot(cluster, 'ctl1');
      await load.update();
    }
    await load.read();
  }),
};

export const crashAtEachCall: ShardTest = {
  id: 'crash-at-each-call',
  title: 'A crash at each call',
  about:
    'A controller crashes after its first call, the next after its second, and so on. Each successor ' +
    'repeats some calls, which must not lose or overwrite a shard.',
  gids: [1, 2],
  clients,
  run: withStore(async ({ cluster, load }) => {
    const shards = cluster.world.draw.sample([...load.keys.keys()], 2);
    await cluster.start(2);
    for (let calls = 1, isOver = false; calls <= MAX_CALLS && !isOver; calls++) {
      const old = await Controller.on(cluster, 'ctl1');
      const before = await old.query();
      const next = toggled(before, 2, shards);
      isOver = 'result' in (await old.stopAfter(calls, next));
      await reboot(cluster, 'ctl1');
      await (await Controller.on(cluster, 'ctl2')).expect('recover', next, ...(isOver ? [] : [before]));
      await load.update(shards.flatMap((shard) => load.keys[shard] ?? []));
    }
    await load.read();
  }),
};

export const rivals: ShardTest = {
  id: 'race',
  title: 'Two controllers, one number',
  about:
    'Two controllers propose different configurations with the same number. Only one of them may move ' +
    'shards, and both must return.',
  gids: [1, 2, 3],
  clients,
  run: withStore((stage) => race(stage, HEAD_STARTS)),
};

/** Adds a long pause after each of the first calls, such as between a check and a write. Go doesn't run this. */
export const interruptedRivals: ShardTest = {
  ...rivals,
  run: withStore((stage) => race(stage, [...HEAD_STARTS, ...[1, 2, 3, 4].map(interruptedAfter)])),
};

export const raceLostReplies: ShardTest = {
  id: 'race-lost-replies',
  title: 'A race with lost replies',
  about:
    'Two controllers propose the same number, and replies from the store are lost. After OutcomeUnknown, a ' +
    "controller can't assume that it has won.",
  gids: [1, 2, 3],
  clients,
  run: withStore((stage) =>
    race(
      stage,
      [0, 0, 1, 2].map((calls) => inTurns(calls, true)),
    ),
  ),
};

export const reconnected: ShardTest = {
  id: 'reconnected',
  title: 'An old controller reconnects',
  about:
    'A controller is disconnected during a join, which another one finishes. When it reconnects, it must ' +
    'return without doing any harm.',
  gids: [1, 2],
  clients,
  run: withStore(async ({ cluster, admin, load }) => {
    const [, change] = await supersede(cluster, 2);
    await load.update();
    cluster.world.network.connect('ctl1');
    await cluster.end(change);
    await admin.query();
    await load.update();
  }),
};

export const lateAtEachCall: ShardTest = {
  id: 'late-at-each-call',
  title: 'A delay at each call',
  about:
    'Each call of a controller is delayed in turn, until another controller is two or three ' +
    'configurations ahead. What it sends then must do no harm.',
  gids: [1, 2],
  clients,
  run: withStore(async ({ cluster, world, load }) => {
    const shard = world.draw.integer(0, load.keys.length - 1);
    const keys = load.keys.slice(shard, shard + 1);
    await cluster.start(2);
    for (const round of upTo(MAX_CALLS)) {
      const old = await Controller.on(cluster, 'ctl1');
      const before = await old.query();
      const change = await old.stopAfter(Math.floor(round / 2), toggled(before, 2, [shard]));
      if ('result' in change) {
        await old.expect('changeTo', toggled(before, 2, [shard]));
        break;
      }
      const successor = await Controller.on(cluster, 'ctl2');
      let config = await successor.expect('recover', before, toggled(before, 2, [shard]));
      // The shard ends up at its old owner in even rounds, and at its new owner in odd ones.
      while (config.number < before.number + 2 + (round % 2))
        config = await successor.changeTo(toggled(config, 2, [shard]));
      await load.update(keys);
      world.note(say('resumes', { node: 'ctl1' }));
      await old.allow(Infinity);
      // MIT doesn't wait for a controller that is this far behind.
      const untilMs = world.now + QUIET_MS;
      await cluster.until(change, () => world.now > untilMs);
      await reboot(cluster, 'ctl1');
      await successor.query();
      await load.update(keys);
    }
    await load.read();
  }),
};

export const takeovers: ShardTest = {
  id: 'takeovers',
  title: 'Takeovers under load',
  about:
    'Controllers are disconnected, replaced and reconnected, while clerks compete for a few keys and ' +
    'messages are lost.',
  gids: [1, 2],
  clients,
  isUnreliable: true,
  run: withStore(async ({ cluster, admin, load }) => {
    await load.during(
      async () => {
        const [successor] = await supersede(cluster, 1);
        await successor.leave(2);
        cluster.world.network.connect('ctl1');
        await cluster.world.sleep(QUIET_MS);
        await admin.query();
      },
      load.keys.slice(4, 8),
    );
  }),
};
