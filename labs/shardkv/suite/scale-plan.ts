import { drawEach, drawScaledRounds, drawScales } from '@lockstep/test-harness/services';
import type { Dimension, Drawn, Scaled } from '@lockstep/test-harness/services';
import type { Draw, DrawnWorld } from '@lockstep/test-harness/suite';
import { ALL_SHARDS } from '../src/keys.ts';
import * as N from '../src/numbers.ts';

/** This is large enough to often exceed 1,024, a popular size for batches and caches. */
const MANY = 1400;

/** The dimensions of a round. The handout lists the largest values. */
export const SCALES = {
  valueBytes: { least: 0, usual: 20, most: 1536 * 1024 },
  keyBytes: { least: 8, usual: 8, most: 6000 },
  /** The number of keys in one shard. */
  keys: { least: 0, usual: 3, most: MANY },
  /** The number of clerks or administrators that each make one request. */
  clients: { least: 0, usual: 2, most: MANY },
  /** The number of operations that one client has in flight when its replies are lost. */
  inFlight: { least: 1, usual: 2, most: 350 },
  /** How often one shard changes its owner. */
  handovers: { least: 0, usual: 1, most: 140 },
  /** The number of configurations that are created while a server or a group is away. */
  configurations: { least: 0, usual: 1, most: MANY },
  /** The number of groups in one join, their lowest id, and the number of servers in each. */
  joining: { least: 1, usual: 3, most: 350 },
  firstId: { least: 3, usual: 8, most: 4_000_000_000 },
  listedServers: { least: 1, usual: 3, most: 14 },
  /** The number of shards that wait for an unreachable group. */
  waiting: { least: 1, usual: 4, most: 10 },
  reads: { least: 0, usual: 40, most: 350 },
  writes: { least: 0, usual: 80, most: 350 },
  refusals: { least: 0, usual: 40, most: 350 },
  restarts: { least: 0, usual: 1, most: 24 },
  outageMs: { least: 0, usual: 300, most: 84_000 },
  /**
   * How long all machines are paused during the outage. A pause costs no events, so it can be much longer than the
   * outage.
   */
  pausedMs: { least: 0, usual: 0, most: 7_200_000 },
  /**
   * The one-way delay between groups or to clients, the one-way delay within a group, and the duration of a disk
   * write.
   */
  linkMs: { least: 0, usual: 0, most: N.SLOWEST_LINK_MS },
  peerMs: { least: 0, usual: 0, most: N.SLOWEST_MS },
  diskMs: { least: 0, usual: 0, most: N.SLOWEST_MS },
  transactionKeys: { least: 0, usual: 3, most: MANY },
  transactionBytes: { least: 0, usual: 20, most: 192 * 1024 },
  /** The number of transactions that one clerk runs on the same shards. */
  transactions: { least: 0, usual: 2, most: 140 },
  /** The number of transactions that want the same keys at the same time. */
  contenders: { least: 1, usual: 2, most: 16 },
  /** The number of transactions that are in progress when the outage starts. */
  interrupted: { least: 1, usual: 10, most: 140 },
} as const satisfies Record<string, Dimension>;

/** The name of a dimension. */
export type Scale = keyof typeof SCALES;

const USUAL = Object.fromEntries(Object.entries(SCALES).map(([name, { usual }]) => [name, usual])) as Scaled<
  typeof SCALES
>;

/** The choices of a round that aren't sizes. */
const CHOICES = {
  /** The shard that gets the round's load. */
  shard: ALL_SHARDS,
  /** If true, a call to an unreachable server waits for its timeout. Otherwise it fails within 100 ms. */
  isSilent: [true, true, false],
  /** If true, clients lose a few messages, so one operation can fall far behind the others. */
  isLossy: [false, true],
  isAscii: [true, false],
  /** The group that crashes at the start of the outage: the shard's old owner, its new owner, or none. */
  down: ['none', 'none', 'old owner', 'new owner'],
  /** If true, requests still get through in one direction, but their replies don't. */
  isOneWay: [false, false, true],
  losesController: [false, true],
  /** A leader crashes after this many messages and writes during the handover of the loaded shard. */
  effects: [2, 4, 6, 8, 10, 12, 16],
  /** If true, a client can reach the groups during the outage. */
  hasRequests: [false, true],
  /** If true, the groups restart during the outage. */
  reboots: [false, true],
  /** What happens to one server of each group and of the controller after the outage. */
  minority: ['back', 'down', 'alone'],
  /**
   * When the outage starts. A number is a multiple of the one-way delay between groups, and `answer` means after the
   * clients get their answers.
   */
  moment: [0.5, 1.5, 2.5, 'answer', 'answer', 'answer'],
} as const;

/** Everything that one round draws. */
export type Round = Scaled<typeof SCALES> & Drawn<typeof CHOICES>;

/** Everything that a seed draws. */
export interface Plan {
  readonly controllers: number;
  readonly groups: number;
  readonly groupSize: number;
  readonly maxLogBytes?: number;
  readonly rounds: readonly Round[];
}

/** What a test draws. */
export interface Ranges {
  readonly cluster: Readonly<Record<'controllers' | 'groups' | 'groupSize' | 'logBytes', Dimension>>;
  /** The dimensions that can be extreme. The others keep their usual values. */
  readonly scales: readonly Scale[];
  readonly rounds: number;
  /** The number of extreme dimensions in each round. */
  readonly extremes: number;
}

/** Even idle servers take time to simulate, so a cluster has many groups or large groups, but not both. */
const MOST_GROUP_SERVERS = 15;

/** Draws a cluster and its rounds. */
export function drawPlan(draw: Draw, ranges: Ranges): Plan {
  const { controllers, groups, groupSize, logBytes } = drawScales(draw, ranges.cluster, 2);
  const dimensions = Object.fromEntries(ranges.scales.map((name) => [name, SCALES[name]]));
  const drawn = drawScaledRounds(draw, dimensions, ranges).map((scales): Round => ({
    ...USUAL,
    ...scales,
    ...drawEach(draw, CHOICES),
  }));
  const rounds = separated(drawn)
    .map((round) => affordable(withinLimits(round), controllers, groupSize))
    // Each handover copies all the data so far. So rounds with many handovers come first, and rounds with large data
    // come last.
    .toSorted((one, other) => (other.handovers >> 4) - (one.handovers >> 4) || bytesOf(one) - bytesOf(other));
  const bytes = rounds.reduce((sum, round) => sum + bytesOf(round), 0);
  const isFixed = ranges.cluster.logBytes.most === ranges.cluster.logBytes.least;
  // Each snapshot copies the whole state, so raise the log limit for a large state to take fewer snapshots.
  const maxLogBytes = isFixed || bytes < SMALL_STATE_BYTES ? logBytes : Math.max(logBytes, bytes >> 1);
  return {
    controllers,
    groups: Math.min(groups, Math.floor(MOST_GROUP_SERVERS / groupSize)),
    groupSize,
    ...(logBytes === 0 ? {} : { maxLogBytes }),
    rounds,
  };
}

/**
 * A round with both a long outage and many waiting transactions would take up most of the run. If there is such a
 * round, we shift all outages by one round.
 */
function separated(rounds: readonly Round[]): readonly Round[] {
  if (!rounds.some(({ interrupted, outageMs }) => interrupted >= MANY_WAITING && outageMs > N.IDLE_MS))
    return rounds;
  return rounds.map((round, place) => ({ ...round, outageMs: (rounds.at(place - 1) ?? round).outageMs }));
}

const SMALL_STATE_BYTES = 8000;

/** Estimates how much state a round adds. */
function bytesOf(round: Round): number {
  const { keys, clients, inFlight, transactionKeys, interrupted, configurations, handovers } = round;
  const entries =
    keys + clients + inFlight + transactionKeys + 2 * (interrupted + configurations + handovers);
  return (
    round.valueBytes +
    2 * round.transactionBytes +
    round.keyBytes +
    60 * entries +
    20 * round.joining * round.listedServers
  );
}

/** The time that slow links and disks add to one step of a protocol, in one direction. */
export function slownessOf({ linkMs, peerMs, diskMs }: Round): number {
  return linkMs + peerMs + diskMs;
}

/**
 * Some designs lock keys one at a time. To keep them within this time, we use fewer keys per transaction when each
 * step is slow.
 */
const MOST_SLOW_STEPS_MS = 10_000;

/** If this many transactions are waiting, we make the outage long enough to measure the servers' calls. */
const MANY_WAITING = 30;

/** Adjusts the dimensions that depend on each other. The delays must add up to no more than the handout's limits. */
function withinLimits(round: Round): Round {
  const leftMs = Math.min(N.SLOWEST_MS, N.SLOWEST_LINK_MS - round.linkMs);
  const reduced = (ms: number): number =>
    Math.floor((ms * leftMs) / Math.max(1, round.peerMs + round.diskMs, leftMs));
  const slowness = Math.max(1, slownessOf(round));
  return {
    ...round,
    // A group has to be down to miss configurations, so crash one if the round creates a backlog.
    down: round.down === 'none' && round.configurations > USUAL.configurations ? 'new owner' : round.down,
    outageMs: Math.max(round.outageMs, round.interrupted < MANY_WAITING ? 0 : N.IDLE_MS),
    peerMs: reduced(round.peerMs),
    diskMs: reduced(round.diskMs),
    transactionKeys: Math.min(round.transactionKeys, Math.floor(MOST_SLOW_STEPS_MS / slowness)),
  };
}

/**
 * True if the shard that this round uses is expensive to copy. Each handover copies it, and so does each snapshot of
 * its owner.
 */
export function isHeavy({ valueBytes, keys, clients }: Round): boolean {
  return valueBytes + 60 * (keys + clients) > 4 * SMALL_STATE_BYTES;
}

/** Scales a round down for groups of more than three servers, which take longer to simulate. */
function affordable(round: Round, controllers: number, groupSize: number): Round {
  const fewer =
    controllers > 3 ? { configurations: round.configurations >> 3, clients: round.clients >> 3 } : {};
  return { ...round, ...fewer, outageMs: Math.min(round.outageMs, groupSize > 3 ? 35_000 : Infinity) };
}

/** The machines and options of a test. */
export function worldOf({ controllers, groups, groupSize, maxLogBytes }: Plan): DrawnWorld {
  const machines = { groups, groupSize, clients: groups === 0 ? 1 : 3, administrators: 2 };
  return {
    servers: controllers,
    settings: { ...machines, ...(maxLogBytes === undefined ? {} : { maxLogBytes }) },
  };
}
