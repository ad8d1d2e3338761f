import type { NodeId } from '@lockstep/api';
import { disk, promptDisk } from '../faults/disk.ts';
import { compose, duplication, limitedBandwidth, reordering } from '../faults/network.ts';
import { labrpc } from '../faults/labrpc.ts';
import type { NetworkModel } from '../faults/network-model.ts';
import type { Draw, ScriptWorld } from '../suite/types.ts';
import { cut } from './cuts.ts';
import { drawEach } from '../draws/drawn.ts';
import type { Drawn } from '../draws/drawn.ts';

/** The network properties that a seed can pick. */
export const LINKS = {
  /** If true, 10% of requests and replies are lost. */
  loses: [false, false, true],
  /** If true, two out of three replies are 200 to 2200 ms late. */
  reorders: [false, false, true],
  /** The fraction of messages that are up to 1500 ms late. */
  strays: [0, 0, 0.03],
  /** The longest delay of duplicate messages, in ms. */
  againMs: [0, 0, 40, 1500],
  /**
   * The bandwidth, or 0 for no limit. On the slowest links a snapshot takes seconds, and an entry a few milliseconds.
   */
  bytesPerMs: [0, 0, 50, 5],
};

/** Creates a network with these properties. */
export function drawnNetwork({
  loses,
  reorders,
  strays,
  againMs,
  bytesPerMs,
}: Drawn<typeof LINKS>): NetworkModel {
  return compose(
    labrpc({ unreliable: loses, longDelays: true, longReordering: reorders }),
    ...(strays === 0 ? [] : [reordering(strays, 1500)]),
    ...(againMs === 0 ? [] : [duplication(0.3, againMs)]),
    ...(bytesPerMs === 0 ? [] : [limitedBandwidth(bytesPerMs)]),
  );
}

/**
 * In each round, a bare majority runs on slow disks until some of its servers fail in the middle of a step. We call
 * the failed servers bridges, because they go on to form a second majority with the servers that were left out. The
 * bridges must pass on what the first majority agreed on.
 */
export interface MajorityRound {
  /** See `DiskModel.order`. It isn't drawn. */
  readonly order?: 'ordered' | 'reordered';
  /** The duration of a write. It ranges from less than a message delay to more than an election. */
  readonly diskMs: number;
  /** The duration of a read, which matters when a server boots. */
  readonly readMs: number;
  /** Which servers have slow disks: the whole first majority, or only the servers that will also be in the second. */
  readonly slow: 'all' | 'heirs';
  /** The probability that an unconfirmed write survives a crash. */
  readonly survival: number;
  /** True if the majority has to elect a leader first. */
  readonly elects: boolean;
  /** Whether the servers outside the majority are partitioned or down. */
  readonly absence: 'cut' | 'down';
  /**
   * The moment of the fault. It can be an event's arrival in the middle of a step, the gap between two consecutive
   * writes, or right after a message or write. With `alone`, the server is isolated first, so that it has to act on
   * its own.
   */
  readonly when: 'overlap' | 'next write' | 'effect' | 'alone';
  /** Which occurrence of the event triggers the fault, and the delay before the fault. */
  readonly overlap: number;
  readonly afterMs: number;
  readonly fault: 'crash' | 'pause' | 'cut';
  readonly downMs: number;
  /** If true, the second majority has slow disks too. */
  readonly isSlowAfter: boolean;
  /** If true, everything is repaired before the next round. */
  readonly heals: boolean;
  /**
   * Two offsets. `place` selects the followers in the first majority, and `heir` selects which of its servers join
   * the second.
   */
  readonly place: number;
  readonly heir: number;
}

/** The possible values for each field of a round. */
export type MajorityRounds = { readonly [Name in keyof MajorityRound]: readonly MajorityRound[Name][] };

const ROUNDS: MajorityRounds = {
  diskMs: [0.1, 2, 15, 15, 60, 60, 150, 400, 1200],
  readMs: [0.1, 0.1, 10, 300],
  slow: ['all', 'heirs', 'heirs'],
  survival: [0, 0, 0, 0.5, 1],
  elects: [false, false, true],
  absence: ['cut', 'cut', 'down'],
  when: ['overlap', 'overlap', 'overlap', 'next write', 'next write', 'effect', 'alone'],
  overlap: [1, 1, 2, 3, 5, 9, 17],
  afterMs: [0, 0.2, 1, 5, 40],
  fault: ['crash', 'crash', 'crash', 'crash', 'pause', 'cut'],
  downMs: [1, 1, 30, 400],
  isSlowAfter: [false, false, true],
  heals: [true, true, false],
  place: [0, 1, 2, 3, 4, 5, 6],
  heir: [0, 1, 2, 3],
};

/** Draws a round. `narrower` restricts the values of some fields. */
export function drawMajorityRound(draw: Draw, narrower: Partial<MajorityRounds> = {}): MajorityRound {
  return drawEach(draw, { ...ROUNDS, ...narrower }) as MajorityRound;
}

/** The servers that replicate one log. */
export interface Replicas {
  readonly servers: readonly NodeId[];
  /** Returns a server that claims to be the leader. */
  leader(): NodeId | undefined;
}

/** How long the script waits for an event that can trigger the fault. */
const OVERLAP_MS = 2000;
/** How often the script checks for a crash or a leader. */
const POLL_MS = 20;
/** How long the second majority runs on its own. */
const ALONE_MS = 1000;

/** The client load of a round, which runs until `end`. */
export type Work = (end: Promise<unknown>) => Promise<void>;

/**
 * Runs one round. The clients' links aren't affected.
 *
 * @returns the servers of the second majority, and whether one of them failed in the middle of a step.
 */
export async function bareMajority(
  world: ScriptWorld,
  replicas: Replicas,
  round: MajorityRound,
  work: Work = async (end) => void (await end),
): Promise<{ readonly present: readonly NodeId[]; readonly isOverlap: boolean }> {
  const { network } = world;
  const { workers, bridges, away } = rolesOf(replicas, round);
  const { diskMs, readMs, survival, order = 'ordered' } = round;
  const slow = disk({ writeMs: [diskMs / 2, diskMs], readMs: [readMs / 2, readMs], survival, order });
  network.heal();
  cut(network, workers, away);
  if (round.absence === 'down') for (const node of away) if (world.isUp(node)) world.crash(node);
  for (const node of round.slow === 'all' ? workers : bridges) world.useDisk(node, slow);
  if (round.elects) reboot(world, workers);
  const disturbed = awaitMoment(world, round, bridges, replicas);
  await work(disturbed);
  const isOverlap = await disturbed;
  await world.sleep(round.afterMs);
  await disturb(world, round, bridges);

  const present = [...bridges, ...away];
  network.heal();
  cut(
    network,
    present,
    workers.filter((node) => !bridges.includes(node)),
  );
  for (const node of present) world.useDisk(node, round.isSlowAfter ? slow : promptDisk());
  for (const node of present) if (!world.isUp(node)) world.restart(node);
  await work(world.sleep(ALONE_MS));
  return { present, isOverlap };
}

/** Waits for the moment of the fault. Returns whether one of these servers was in the middle of a step. */
async function awaitMoment(
  world: ScriptWorld,
  { when, overlap: count, elects }: MajorityRound,
  bridges: readonly NodeId[],
  replicas: Replicas,
): Promise<boolean> {
  if (when === 'overlap' || when === 'next write') {
    const of = when === 'overlap' ? 'arrival' : when;
    return (await world.overlap(bridges, { of, count, withinMs: OVERLAP_MS })) !== undefined;
  }
  const latest = world.now + OVERLAP_MS;
  if (when === 'alone') {
    while (elects && replicas.leader() === undefined && world.now < latest) await world.sleep(POLL_MS);
    const others = replicas.servers.filter((node) => !bridges.includes(node));
    cut(world.network, bridges, others);
  }
  for (const node of bridges) world.crashAfterEffects(node, count);
  while (bridges.every((node) => world.isUp(node)) && world.now < latest) await world.sleep(POLL_MS);
  for (const node of bridges) world.crashAfterEffects(node, Infinity);
  return bridges.some((node) => !world.isUp(node));
}

/**
 * Picks three sets of servers: the first majority, the ones that are also in the second majority, and the ones that
 * are left out.
 */
function rolesOf(
  { servers, leader }: Replicas,
  { place, heir }: MajorityRound,
): { workers: NodeId[]; bridges: NodeId[]; away: NodeId[] } {
  const first = leader() ?? servers[0] ?? '';
  const majority = Math.floor(servers.length / 2) + 1;
  const others = servers.filter((node) => node !== first);
  const workers = [first, ...rotated(others, place).slice(0, majority - 1)];
  const away = servers.filter((node) => !workers.includes(node));
  return { workers, bridges: rotated(workers, heir).slice(0, majority - away.length), away };
}

/** Rotates a list. */
function rotated<T>(items: readonly T[], by: number): T[] {
  const from = items.length === 0 ? 0 : by % items.length;
  return [...items.slice(from), ...items.slice(0, from)];
}

function reboot(world: ScriptWorld, nodes: readonly NodeId[]): void {
  for (const node of nodes) if (world.isUp(node)) world.crash(node);
  for (const node of nodes) world.restart(node);
}

async function disturb(
  world: ScriptWorld,
  { fault, downMs }: MajorityRound,
  nodes: readonly NodeId[],
): Promise<void> {
  for (const node of nodes) {
    if (!world.isUp(node)) continue;
    if (fault === 'crash') world.crash(node);
    else if (fault === 'pause') world.pause(node);
    else world.network.disconnect(node);
  }
  await world.sleep(downMs);
  for (const node of nodes) {
    if (fault === 'pause') world.resume(node);
    if (fault === 'cut') world.network.connect(node);
  }
}
