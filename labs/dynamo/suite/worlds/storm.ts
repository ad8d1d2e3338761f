import { MESSAGE_LIFETIME_MS } from '@lockstep/api';
import type { DynamoUpdate, NodeId } from '@lockstep/api';
import { compose, disk, duplication, labrpc } from '@lockstep/test-harness/faults';
import type { NetworkModel } from '@lockstep/test-harness/faults';
import { drawEach, drawnNetwork, LINKS } from '@lockstep/test-harness/services';
import type { Draw } from '@lockstep/test-harness/suite';
import type { DynamoSettings, ClientRead } from '../../src/boot.ts';
import type { Cluster } from '../../src/cluster.ts';
import { boundData, boundEmptyDisks, boundRest } from '../shared/costs.ts';
import { FORGET_MS, SETTLE_MS } from '../shared/limits.ts';
import { below } from '../shared/steps.ts';

/** The definition of one storm test: its size, faults and operations. */
export interface Storm {
  readonly id: string;
  readonly title: string;
  readonly points: number;
  /** The possible numbers of servers. */
  readonly servers?: readonly number[];
  /** The possible numbers of replicas and quorum sizes. */
  readonly settings?: readonly DynamoSettings[];
  readonly clients: number;
  /** The number of steps per client and round. */
  readonly steps: number;
  readonly keys: number;
  readonly faults: readonly (
    | 'split'
    | 'crash'
    | 'crash at work'
    | 'power failure'
    | 'long cut'
    | 'long absence'
  )[];
  readonly does: readonly ('read' | 'replace' | 'write blindly' | 'remove' | 'update')[];
}

/** A whole run. */
export type Plan = ReturnType<typeof drawPlan>;

/** The possible numbers of servers, unless a storm lists its own. */
export const SERVERS = [2, 3, 3, 3, 4, 5];
const WORLD = {
  ...LINKS,
  /** Duplicates may arrive almost as late as the message lifetime allows. */
  againMs: [0, 40, 1500, MESSAGE_LIFETIME_MS - 100],
  /** The other keys. They are easy to confuse with each other, with a missing key, or with object properties. */
  others: [
    ['k1', 'k2'],
    ['', '__proto__'],
    ['k0 ', 'K0'],
    ['k', 'k0/k0'],
    ['constructor', 'é\n"\u{1d11e}'],
  ],
  /** If true, no messages are lost outside of partitions, so servers with a quorum must answer in time. */
  isSound: [false, true, true],
  /** The longest disk write. */
  diskMs: [0.1, 15, 40],
  /** The probability that an unconfirmed write survives a crash. */
  survival: [0, 0, 0.5],
};
const ROUNDS = 3;
const ROUND = {
  /** How many steps out of every ten actually run. We skip some because later writes can hide a bug. */
  density: [2, 5, 10],
  /** Clients and crashes concentrate on this many servers, starting at `first`. */
  meeting: [1, 2, 9],
  first: [0, 1, 2, 3, 4],
  /** What happens to the keys at the end of the round. */
  end: ['stay', 'stay', 'removed', 'forgotten'],
} as const;
/** A client replaces the versions from its latest read, or from an earlier one. */
const STEP = {
  looksAgo: [0, 0, 0, 1, 5],
  restMs: [0, 1, 5, 40, 150],
  /** The number of clients that write at once with the same context. With slow disks, only one client writes. */
  atOnce: [1, 1, 1, 2],
};
const FAULTS = 4;
const OVERLAP_MS = 400;
/**
 * The crash happens at the nth event that reaches a server in the middle of a step. With 0, crash right after a
 * reply.
 */
const FAULT = {
  overlap: [0, 0, 0, 1, 2, 4, 9],
  afterMs: [0, 0.3, 2],
  downMs: [3, 40, 400],
  cutMs: [40, 900, 900],
  /** If true, a partition leaves at most two servers together. */
  isInPairs: [false, true],
};
/** The key that each kind of update applies to. */
const DATA = { add: 'counter', insert: 'set', erase: 'set', assign: 'register' } as const;
/** The situation that every run must reach. */
export const CONFLICT = 'a client saw versions side by side';

/** Draws the cluster, and the faults and requests of each round. */
export function drawPlan(draw: Draw, storm: Storm) {
  const { others, ...world } = drawEach(draw, WORLD);
  const servers = draw.pick(storm.servers ?? SERVERS);
  const settings = draw.pick<DynamoSettings>(storm.settings ?? [{}]);
  const names = ['k0', ...others].slice(0, storm.keys);
  return {
    world: { ...world, servers, settings, names },
    /** An update that is repeated many times at the end of the run. */
    wear: drawUpdate(draw, 'worn'),
    rounds: below(ROUNDS).map((round) => drawRound(draw, storm, names, round)),
  };
}

function drawRound(
  draw: Draw,
  { clients, steps, faults, does }: Storm,
  keys: readonly string[],
  round: number,
) {
  const { density, meeting, first, end } = drawEach(draw, ROUND);
  const places = below(meeting).map((place) => first + place);
  const step = { ...STEP, key: keys, readsAt: places, writesAt: places, does };
  return {
    density,
    end,
    clients: below(clients).map((client) =>
      below(Math.ceil((steps * density) / 10)).map((i) => ({
        ...drawEach(draw, step),
        update: drawUpdate(draw, `${round}.${client}.${i}`),
      })),
    ),
    faults: below(FAULTS).map(() =>
      drawEach(draw, { ...FAULT, kind: faults, left: below(32), victim: places }),
    ),
  };
}

function drawUpdate(draw: Draw, name: string): DynamoUpdate {
  const kind = draw.pick(['add', 'insert', 'erase', 'assign'] as const);
  if (kind === 'add') return { kind, amount: draw.integer(-5, 9) };
  if (kind === 'assign') return { kind, value: name };
  return { kind, member: draw.pick(['a', 'b', 'c']) };
}

/** Returns the network that a plan chose. */
export function networkOf({ world }: Plan): NetworkModel {
  return world.isSound ? compose(labrpc(), duplication(0.3, world.againMs)) : drawnNetwork(world);
}

/** Plays the rounds. After each one, the replicas must converge. */
export async function play(cluster: Cluster, plan: Plan, storm: Storm): Promise<void> {
  const { names, settings, diskMs, survival } = plan.world;
  const { wear } = plan;
  const slow = disk({ writeMs: [diskMs / 2, diskMs], survival });
  const reads = new Reads();
  await cluster.ready();
  for (const [i, { clients, faults, end, density }] of plan.rounds.entries()) {
    cluster.network.use(networkOf(plan));
    for (const server of cluster.servers) cluster.world.useDisk(server, slow);
    if ((settings.quorum ?? 1) > 1) cluster.expectAnswers([]);
    if (i === 0) await makeConflict(cluster);
    const over = cluster.world.spawn(() => causeFaults(cluster, faults, plan));
    const work = clients.map((steps) =>
      cluster.world.spawn(() => workOf(cluster, steps, reads, { slowness: 10 / density, diskMs })),
    );
    await Promise.all([over, ...work]);
    await cluster.repair();
    if (end === 'removed') await removeAll(cluster, names);
    await (i === plan.rounds.length - 1 ? cluster.quietInStages() : cluster.quiet());
    // If every server holds every key, each one must be able to answer reads while it's isolated.
    if (settings.copies === undefined) cluster.split(...cluster.servers.map((server) => [server]));
    await cluster.readEverywhere(names);
    cluster.network.heal();
    if (i === ROUNDS - 1) await boundRest(cluster);
    if (storm.does.includes('update')) await readData(cluster, i === ROUNDS - 1 ? wear : undefined);
    if (end !== 'forgotten') continue;
    await removeAll(cluster, names);
    await cluster.world.sleep(SETTLE_MS + FORGET_MS);
    if (!storm.does.includes('update')) boundEmptyDisks(cluster);
  }
}

/** Repeats an update. Each assignment gets a new value. */
function again(update: DynamoUpdate, i: number): DynamoUpdate {
  return update.kind === 'assign' ? { ...update, value: `${update.value}.${i}` } : update;
}

/**
 * Checks that servers agree on the mergeable keys. In the last round, one kind of update is repeated many times
 * first.
 */
async function readData(cluster: Cluster, wear: DynamoUpdate | undefined): Promise<void> {
  if (wear !== undefined) await boundData(cluster, DATA[wear.kind], (i) => again(wear, i));
  for (const { members } of await cluster.readDataEverywhere(new Set(Object.values(DATA)))) {
    const others = members.length - new Set(members).size;
    cluster.world.bound('duplicate set members', others, { atMost: 0 });
  }
}

/** Every read of each key so far. */
class Reads {
  readonly #all = new Map<string, ClientRead[]>();

  /** Records a read. Returns the read from `ago` reads earlier, or this read if `ago` is 0. */
  add(key: string, read: ClientRead, ago: number): ClientRead {
    const all = this.#all.get(key) ?? [];
    this.#all.set(key, [...all, read]);
    return ago === 0 ? read : (all.at(-ago) ?? all[0] ?? read);
  }
}

/** Has two clients write the same key on one server without reading it. */
async function makeConflict(cluster: Cluster): Promise<void> {
  const server = cluster.at(0);
  for (const _ of ['one', 'another']) await cluster.put(server, 'k0');
  for (let reads = 0; reads < 40; reads++) {
    const read = await cluster.read(server, 'k0');
    if (read !== undefined && read.values.length > 1) return cluster.world.reached(CONFLICT);
    // With a quorum of 1, the two versions may be on different servers.
    await cluster.world.sleep(100);
  }
}

/** With slower disk writes, concurrent clients would wait too long. */
const SLOW_MS = 15;

type Steps = Plan['rounds'][number]['clients'][number];

async function workOf(
  cluster: Cluster,
  steps: Steps,
  reads: Reads,
  { slowness, diskMs }: { readonly slowness: number; readonly diskMs: number },
): Promise<void> {
  for (const { key, readsAt, writesAt, does, update, looksAgo, restMs, atOnce } of steps) {
    const server = cluster.at(writesAt);
    const isBlind = does === 'write blindly' || does === 'update';
    const latest = isBlind ? undefined : await cluster.read(cluster.at(readsAt), key);
    const read = latest === undefined ? undefined : reads.add(key, latest, looksAgo);
    const write = async (i: number): Promise<void> => {
      if (does === 'replace' || does === 'write blindly') await cluster.put(server, key, read);
      else if (does === 'remove') await cluster.remove(server, key, read);
      else if (does === 'update') await cluster.update(server, DATA[update.kind], again(update, i));
    };
    await Promise.all(below(diskMs > SLOW_MS ? 1 : atOnce).map(write));
    await cluster.world.sleep(restMs * slowness);
  }
}

async function removeAll(cluster: Cluster, keys: readonly string[]): Promise<void> {
  for (const [i, key] of keys.entries())
    await cluster.remove(cluster.at(i), key, await cluster.read(cluster.at(i + 1), key));
}

type Fault = Plan['rounds'][number]['faults'][number];

/** Injects faults one after another. Afterwards all servers are up, but they may still be partitioned. */
async function causeFaults(cluster: Cluster, faults: readonly Fault[], { world }: Plan): Promise<void> {
  const { quorum = 1 } = world.settings;
  for (const fault of faults) {
    if (quorum > 1) cluster.expectAnswers([]);
    const sides = await cause(cluster, fault);
    if (world.isSound) cluster.expectAnswers(sides.filter((side) => side.length >= quorum).flat());
    await cluster.world.sleep(durationOf(fault));
    for (const server of cluster.servers) {
      cluster.world.crashAfterEffects(server, Infinity);
      cluster.restart(server);
    }
  }
}

function durationOf({ kind, cutMs, downMs }: Fault): number {
  // Long enough to expose a server that deletes its tombstones too early.
  if (kind === 'long cut' || kind === 'long absence') return SETTLE_MS + FORGET_MS;
  return kind === 'split' ? cutMs : downMs;
}

/** Waits until a server has answered a client. That answer must survive the crash. */
async function answerOf(cluster: Cluster, server: NodeId): Promise<void> {
  const before = cluster.answersOf(server);
  const latest = cluster.world.now + OVERLAP_MS;
  while (cluster.answersOf(server) === before && cluster.world.now < latest) await cluster.world.sleep(0.5);
}

/**
 * @returns the sides of the partition, if the fault is a partition and all servers are up. Otherwise the list is
 * empty.
 */
async function cause(
  cluster: Cluster,
  { kind, left, victim, overlap, afterMs, isInPairs }: Fault,
): Promise<readonly (readonly NodeId[])[]> {
  const { world, servers } = cluster;
  const server = cluster.at(victim);
  if (kind === 'split' || kind === 'long cut') {
    const sideOf = (place: number): number => {
      if (kind === 'long cut') return servers[place] === server ? 0 : 1;
      return isInPairs ? place >> 1 : (left >> place) & 1;
    };
    const sides = [0, 1, 2].map((side) => servers.filter((_, place) => sideOf(place) === side));
    cluster.split(...sides);
    return servers.every((one) => world.driver(one) !== undefined) ? sides : [];
  }
  if (kind === 'crash at work') world.crashAfterEffects(server, overlap + 1);
  else {
    if (overlap === 0) await answerOf(cluster, server);
    else await world.overlap([server], { count: overlap, withinMs: OVERLAP_MS });
    await world.sleep(afterMs);
    cluster.crash(...(kind === 'power failure' ? servers : [server]));
  }
  return [];
}
