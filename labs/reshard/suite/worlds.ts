/*
 * The general tests. Each round makes a random change under load, while a fault hits the groups and, from part B on,
 * the controller. The last change gets no help from any clerk: it must finish in a quiet period.
 */
import { compose, labrpc, reordering } from '@lockstep/test-harness/faults';
import type { Pending } from '../src/cluster.ts';
import { reassigned, type Config } from '../src/config.ts';
import { Controller } from '../src/controller.ts';
import { upTo } from '../src/names.ts';
import { say } from '../src/words.ts';
import { cutOffLeader, MOMENT_MS } from './shared/faults.ts';
import { checkIdleCalls, checkLogs } from './shared/limits.ts';
import { reboot, withStore, type ShardTest, type Stage } from './shared/test.ts';

const GIDS = [1, 2, 3];
const ROUNDS = 4;
/** Few shards move, so that each one comes back to a group that has had it before. */
const MOVING_SHARDS = 3;
/** A fault hits a controller after at most this many calls. A change that needs fewer ends before the fault. */
const LATEST_CALL = 10;

const NETWORKS = [
  () => labrpc(),
  () => labrpc({ unreliable: true }),
  // A request may arrive after its retry, when its shard has moved on or has come back. The network makes no copies:
  // the reply to a copy could reject a clerk's first attempt, although the original has taken effect.
  () => compose(labrpc({ unreliable: true }), reordering(0.1, 2000)),
];

/** The store of a general test. Only `shards` move. */
type Arena = Stage & { readonly shards: readonly number[] };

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
function drawNext({ world, shards }: Arena, before: Config): Config {
  const moving = world.draw.sample(shards, world.draw.integer(1, 2));
  return reassigned(before, moving, (owner) => world.draw.pick(GIDS.filter((gid) => gid !== owner)));
}

/** Crashes a group or its leader, cuts the leader off, or does nothing. */
async function disturbGroup({ cluster, world }: Arena): Promise<void> {
  const gid = world.draw.pick(GIDS);
  await world.sleep(world.draw.integer(0, 30));
  const faults: (() => unknown)[] = [
    () => cluster.stop(gid),
    async () => cluster.crash(await cluster.leaderOf(gid)),
    () => cutOffLeader(cluster, gid),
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
  const { cluster, world, load } = stage;
  const arena = { ...stage, shards: world.draw.sample([...load.keys.keys()], MOVING_SHARDS) };
  const keys = arena.shards.flatMap((shard) => load.keys[shard] ?? []);
  await load.during(async () => {
    for (const _ of upTo(ROUNDS)) {
      world.network.use(world.draw.pick(NETWORKS)());
      const change = await begin(arena);
      await disturbGroup(arena);
      await world.sleep(world.draw.integer(0, 2 * MOMENT_MS));
      cluster.heal();
      await cluster.start(...GIDS);
      await endChange(arena, change);
    }
  }, keys);

  const last = await beginLast(arena);
  for (const key of keys) await load.beginWrite(cluster.caller('c1'), 'put', key);
  await disturbGroup(arena);
  await keepQuiet(arena);
  await endChange(arena, last);
  await checkIdleCalls(cluster, GIDS);
  await load.update();
  await checkLogs(cluster, GIDS);
}

const SETTINGS = { gids: GIDS, clients: ['admin', 'c1', 'ctl1', 'ctl2'], hasSnapshots: true };

export const worldsOfMoves: ShardTest = {
  ...SETTINGS,
  id: 'worlds',
  title: 'Random moves and faults',
  about:
    'Shards move among three groups under load. Servers crash or are cut off, and messages are lost, delayed ' +
    'and reordered. Once the faults end, every call must return without a further request.',
  run: withStore((stage) => playRounds(stage, changeAlone)),
};

export const worldsOfCrashes: ShardTest = {
  ...SETTINGS,
  id: 'worlds',
  title: 'Random crashes of the controller',
  about:
    'In each change, the controller crashes at a random call. Its successor recovers while the groups and the ' +
    'network fail too. Once the faults end, every call must return without a further request.',
  run: withStore((stage) => playRounds(stage, changeWithCrash)),
};

export const worldsOfRivals: ShardTest = {
  ...SETTINGS,
  id: 'worlds',
  title: 'Random takeovers',
  about:
    'In each change, the controller stalls at a random call, and resumes after its successor has made another ' +
    'change. The groups and the network fail too. Once the faults end, every call must return without ' +
    'a further request.',
  run: withStore((stage) => playRounds(stage, changeWithRival, resumingAtOnce)),
};

/** In the quiet period, the slow controller runs beside its successor. So its call must return there too. */
async function resumingAtOnce(arena: Arena): Promise<Change> {
  const { old, allowed } = await interrupt(arena);
  const controller = new Controller(arena.cluster, 'ctl2');
  const call = await controller.begin({ method: 'recover' });
  await old.allow(Infinity);
  return { controller, method: 'recover', call, allowed };
}
