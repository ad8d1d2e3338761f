/*
 * The general tests. Each round makes a random change under load, while a fault hits the groups and, from part B on,
 * the controller. The last change gets no help from any clerk: it must finish in a quiet period, and
 * the old owner must delete what has moved.
 */
import { compose, labrpc, reordering } from '@lockstep/test-harness/faults';
import type { Pending } from '../src/cluster.ts';
import { reassigned, shardsOf, toggled, type Config } from '../src/config.ts';
import { Controller } from '../src/controller.ts';
import { upTo } from '../src/names.ts';
import { MAX_LOG_BYTES } from '../src/settings.ts';
import { say } from '../src/words.ts';
import { expectDeletion } from './shared/deletion.ts';
import { cutOffLeader, MOMENT_MS } from './shared/faults.ts';
import { checkIdleCalls, checkLogs } from './shared/limits.ts';
import { changeWithFaults, cutOffGroup, slowTo } from './shared/links.ts';
import { EMPTY_SHARDS, reboot, withStore, type ShardTest, type Stage } from './shared/test.ts';

const GIDS = [1, 2, 3];
const ROUNDS = 4;
/** Few shards move, so that each one comes back to a group that has had it before. */
const MOVING_SHARDS = 3;
/** A fault hits a controller after at most this many calls. A change that needs fewer ends before the fault. */
const LATEST_CALL = 10;
/** A late request may arrive a few changes later. */
const LATEST_MS = 4000;
/** Long enough for several rounds of retries to fail. */
const OUTAGE_MS = 2000;

const NETWORKS = [
  () => labrpc(),
  () => labrpc({ unreliable: true }),
  // A request may arrive after its retry, when its shard has moved on or has come back. The network makes no copies:
  // the reply to a copy could reject a clerk's first attempt, although the original has taken effect.
  () => compose(labrpc({ unreliable: true }), reordering(0.1, 2000)),
];

/** The store of a general test. A change moves some of `shards`, and all of `leaving`. */
type Arena = Stage & { readonly shards: readonly number[]; readonly leaving?: readonly number[] };

/** A change that has begun. The configuration must be one of `allowed` once `call` has returned. */
interface Change {
  readonly controller: Controller;
  readonly method: 'changeTo' | 'recover';
  readonly call: Pending;
  readonly allowed: readonly Config[];
  /** What the test still has to do after that. */
  readonly finish?: () => Promise<void>;
}

/** Gives some of the moving shards to other groups. */
function drawNext({ world, shards, leaving = [] }: Arena, before: Config): Config {
  const moving = [...world.draw.sample(shards, world.draw.integer(1, 2)), ...leaving];
  return reassigned(before, moving, (owner) => world.draw.pick(GIDS.filter((gid) => gid !== owner)));
}

/** Delays what the controllers or another group send to a group's leader. */
async function delayRequests({ cluster, world }: Arena, gid: number): Promise<void> {
  const otherGroups = GIDS.filter((one) => one !== gid).map((one) => cluster.servers(one));
  const senders = world.draw.pick([['admin', 'ctl1', 'ctl2'], ...otherGroups]);
  world.network.use(slowTo([await cluster.leaderOf(gid)], senders, world.draw.integer(MOMENT_MS, LATEST_MS)));
}

/** Crashes or cuts off a group or its leader, delays requests to it, or does nothing. */
async function disturbGroup(arena: Arena): Promise<void> {
  const { cluster, world } = arena;
  const gid = world.draw.pick(GIDS);
  await world.sleep(world.draw.integer(0, 30));
  const faults: (() => unknown)[] = [
    () => cluster.stop(gid),
    async () => cluster.crash(await cluster.leaderOf(gid)),
    () => cutOffLeader(cluster, gid),
    () => cutOffGroup(cluster, gid),
    () => delayRequests(arena, gid),
    () => undefined,
  ];
  await world.draw.pick(faults)();
}

/** Part A: the only controller makes the change. */
async function changeAlone(arena: Arena): Promise<Change> {
  const { admin } = arena;
  const next = drawNext(arena, await admin.query());
  const call = await admin.stopAfter(arena.world.draw.integer(0, LATEST_CALL), next);
  await admin.allow(Infinity);
  return { controller: admin, method: 'changeTo', call, allowed: [next] };
}

/** Begins a change on `ctl1`, and stops it at a random call. Returns the configurations that may come of it. */
async function interrupt(arena: Arena): Promise<{ old: Controller; call: Pending; allowed: Config[] }> {
  const { cluster, world } = arena;
  const old = await Controller.on(cluster, 'ctl1');
  const before = await old.query();
  const next = drawNext(arena, before);
  const call = await old.stopAfter(world.draw.integer(1, LATEST_CALL), next);
  return { old, call, allowed: 'result' in call ? [next] : [before, next] };
}

/** Part B: the controller crashes, and a successor recovers. */
async function changeWithCrash(arena: Arena): Promise<Change> {
  const { allowed } = await interrupt(arena);
  await reboot(arena.cluster, 'ctl1');
  const controller = new Controller(arena.cluster, 'ctl2');
  return { controller, method: 'recover', call: await controller.begin({ method: 'recover' }), allowed };
}

/** Part C: the controller is only slow. It resumes after its successor has recovered, and has made a change too. */
async function changeWithRival(arena: Arena): Promise<Change> {
  const { cluster, world } = arena;
  const { old, call: late, allowed } = await interrupt(arena);
  const controller = await Controller.on(cluster, 'ctl2');
  const next = drawNext(arena, await controller.expect('recover', ...allowed));
  async function finish(): Promise<void> {
    world.note(say('resumes', { node: 'ctl1' }));
    await old.allow(Infinity);
    await cluster.end(late);
    await controller.expect('changeTo', next);
  }
  return { controller, method: 'changeTo', call: await controller.propose(next), allowed: [next], finish };
}

async function endChange(
  { cluster }: Arena,
  { controller, method, call, allowed, finish }: Change,
): Promise<void> {
  await cluster.end(call);
  await controller.expect(method, ...allowed);
  await finish?.();
}

/** Has a quiet period. In some seeds, one comes first in which each group lacks a server. */
async function keepQuiet({ cluster, world }: Arena): Promise<void> {
  if (world.draw.chance(0.5))
    await cluster.quiet({ without: GIDS.flatMap((gid) => cluster.drawMinority(cluster.servers(gid))) });
  await cluster.quiet();
}

async function playRounds(
  stage: Stage,
  begin: (arena: Arena) => Promise<Change>,
  beginLast = begin,
): Promise<void> {
  const { cluster, world, admin, load } = stage;
  const arena = { ...stage, shards: world.draw.sample([...load.keys.keys()], MOVING_SHARDS) };
  const keys = arena.shards.flatMap((shard) => load.keys[shard] ?? []);
  await load.during(async () => {
    for (const _ of upTo(ROUNDS)) {
      const network = world.draw.pick(NETWORKS)();
      world.network.use(network);
      const change = await begin(arena);
      await disturbGroup(arena);
      await world.sleep(world.draw.integer(0, 2 * MOMENT_MS));
      cluster.heal();
      world.network.use(network);
      await cluster.start(...GIDS);
      await endChange(arena, change);
    }
  }, keys);

  const unmoved = shardsOf(await admin.query(), 1).filter((shard) => !arena.shards.includes(shard));
  const leaving = world.draw.pick(unmoved);
  await expectDeletion(stage, leaving, async () => {
    const last = await beginLast({ ...arena, leaving: [leaving] });
    for (const key of keys) await load.beginWrite(cluster.caller('c1'), 'put', key);
    await disturbGroup(arena);
    await keepQuiet(arena);
    await endChange(arena, last);
    await checkIdleCalls(cluster, GIDS);
  });
  await load.update();
  await checkLogs(cluster, GIDS);
}

/** Moves all shards away from group 1 and back. In between, it restarts, and must not serve its first shards. */
async function restartEmptyGroup({ cluster, world, admin, load }: Stage): Promise<void> {
  const [shards, key] = [[...load.keys.keys()], world.draw.pick(load.keys.slice(EMPTY_SHARDS))];
  const [writer, reader] = [await load.reader(key), await load.reader(key)];
  const away = await admin.changeTo(toggled(await admin.query(), 2, shards));
  // This clerk may still ask group 1. If that group logs the refused write, it takes a snapshot.
  await load.put(writer, key, MAX_LOG_BYTES);
  await world.sleep(MOMENT_MS);
  await cluster.restartGroups(1, 2);
  await cluster.leaderOf(1);
  await load.get(reader, key);
  await admin.changeTo(toggled(away, 2, shards));
}

/** Moves a shard whose old owner is unreachable for a while at each step. */
async function moveFromUnreachableOwner(stage: Stage): Promise<void> {
  const { cluster, world, admin, load } = stage;
  const shard = world.draw.integer(EMPTY_SHARDS, load.keys.length - 1);
  const next = toggled(await admin.query(), 2, [shard]);
  await expectDeletion(stage, shard, () =>
    changeWithFaults(admin, next, OUTAGE_MS, () => cutOffGroup(cluster, 1)),
  );
}

const SETTINGS = { gids: GIDS, clients: ['admin', 'c1', 'ctl1', 'ctl2'], hasSnapshots: true };

export const worldsOfMoves: ShardTest = {
  ...SETTINGS,
  id: 'worlds',
  title: 'Random moves and faults',
  about:
    'Shards move among three groups under load. Servers crash or are cut off, and messages are lost, delayed ' +
    'and reordered. Once the faults end, every call must return without a further request.',
  run: withStore(async (stage) => {
    await restartEmptyGroup(stage);
    await moveFromUnreachableOwner(stage);
    await playRounds(stage, changeAlone);
  }, EMPTY_SHARDS),
};

export const worldsOfCrashes: ShardTest = {
  ...SETTINGS,
  id: 'worlds',
  title: 'Random crashes of the controller',
  about:
    'In each change, the controller crashes at a random call. Its successor recovers while the groups and the ' +
    'network fail too. Once the faults end, every call must return without a further request.',
  run: withStore((stage) => playRounds(stage, changeWithCrash), EMPTY_SHARDS),
};

export const worldsOfRivals: ShardTest = {
  ...SETTINGS,
  id: 'worlds',
  title: 'Random takeovers',
  about:
    'In each change, the controller stalls at a random call, and resumes after its successor has made another ' +
    'change. The groups and the network fail too. Once the faults end, every call must return without ' +
    'a further request.',
  run: withStore((stage) => playRounds(stage, changeWithRival, resumingAtOnce), EMPTY_SHARDS),
};

/** In the quiet period, the slow controller runs beside its successor. So its call must return there too. */
async function resumingAtOnce(arena: Arena): Promise<Change> {
  const { old, allowed } = await interrupt(arena);
  const controller = new Controller(arena.cluster, 'ctl2');
  const call = await controller.begin({ method: 'recover' });
  await old.allow(Infinity);
  return { controller, method: 'recover', call, allowed };
}
