import { drawEach, drawScaledRounds, drawScales } from '@lockstep/test-harness/services';
import type { Dimension, Drawn, Scaled } from '@lockstep/test-harness/services';
import type { Draw, DrawnWorld } from '@lockstep/test-harness/suite';
import { ALL_SHARDS } from '../../src/keys.ts';
import { IDLE_MS, SLOWEST_LINK_MS, SLOWEST_MS } from '../../src/numbers.ts';
import { LONGEST_PAUSE_MS, MOST_IN_FLIGHT, MOST_WAITING_TRANSACTIONS } from '../shared/limits.ts';

/** This is large enough to often exceed 1,024, a popular size for batches and caches. */
const MANY = 1400;

/** The dimensions of a step. The handout lists the largest values. */
export const SCALES = {
  valueBytes: { least: 0, usual: 20, most: 1536 * 1024 },
  keyBytes: { least: 8, usual: 8, most: 6000 },
  /** The number of keys in one shard. */
  keys: { least: 0, usual: 3, most: MANY },
  /** The number of clerks or administrators that each make one request. */
  clients: { least: 0, usual: 2, most: MANY },
  /** The number of operations that one client has in flight when its replies are lost. */
  inFlight: { least: 1, usual: 2, most: MOST_IN_FLIGHT },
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
  pausedMs: { least: 0, usual: 0, most: LONGEST_PAUSE_MS },
  /**
   * The one-way delay between groups or to clients, the one-way delay within a group, and the duration of a disk
   * write.
   */
  linkMs: { least: 0, usual: 0, most: SLOWEST_LINK_MS },
  peerMs: { least: 0, usual: 0, most: SLOWEST_MS },
  diskMs: { least: 0, usual: 0, most: SLOWEST_MS },
  transactionKeys: { least: 0, usual: 3, most: MANY },
  transactionBytes: { least: 0, usual: 20, most: 192 * 1024 },
  /** The number of transactions that one clerk runs on the same shards. */
  transactions: { least: 0, usual: 2, most: 140 },
  /** The number of transactions that want the same keys at the same time. */
  contenders: { least: 1, usual: 2, most: 16 },
  /** The number of transactions that are in progress when the outage starts. */
  interrupted: { least: 1, usual: 10, most: MOST_WAITING_TRANSACTIONS },
} as const satisfies Record<string, Dimension>;

/** The name of a dimension. */
export type Scale = keyof typeof SCALES;

const USUAL = Object.fromEntries(Object.entries(SCALES).map(([name, { usual }]) => [name, usual])) as Scaled<
  typeof SCALES
>;

/** The choices of a step that aren't sizes. */
const CHOICES = {
  /** The shard that gets the step's load. */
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

/** Everything that one step draws. */
export type Step = Scaled<typeof SCALES> & Drawn<typeof CHOICES>;

/** Everything that a seed draws. */
export interface Plan {
  readonly controllers: number;
  readonly groups: number;
  readonly groupSize: number;
  readonly maxLogBytes?: number;
  /** The steps, in order. */
  readonly rounds: readonly Step[];
}

/** What a test draws. */
export interface Ranges {
  readonly cluster: Readonly<Record<'controllers' | 'groups' | 'groupSize' | 'logBytes', Dimension>>;
  /** The dimensions that can be extreme. The others keep their usual values. */
  readonly scales: readonly Scale[];
  /** The number of steps. */
  readonly rounds: number;
  /** The number of extreme dimensions in each step. */
  readonly extremes: number;
}

/** Even idle servers take time to simulate, so a cluster has many groups or large groups, but not both. */
const MAX_GROUP_SERVERS = 15;

/** Draws a cluster and its steps. */
export function drawPlan(draw: Draw, ranges: Ranges): Plan {
  const { controllers, groups, groupSize, logBytes } = drawScales(draw, ranges.cluster, 2);
  const dimensions = Object.fromEntries(ranges.scales.map((name) => [name, SCALES[name]]));
  const drawn = drawScaledRounds(draw, dimensions, ranges).map((scales): Step => ({
    ...USUAL,
    ...scales,
    ...drawEach(draw, CHOICES),
  }));
  const steps = separated(drawn)
    .map((step) => affordable(withinLimits(step), controllers, groupSize))
    // Each handover copies all the data so far. So steps with many handovers come first, and steps with large data
    // come last.
    .toSorted((one, other) => (other.handovers >> 4) - (one.handovers >> 4) || bytesOf(one) - bytesOf(other));
  const bytes = steps.reduce((sum, step) => sum + bytesOf(step), 0);
  const isFixed = ranges.cluster.logBytes.most === ranges.cluster.logBytes.least;
  // Each snapshot copies the whole state, so raise the log limit for a large state to take fewer snapshots.
  const maxLogBytes = isFixed || bytes < SMALL_STATE_BYTES ? logBytes : Math.max(logBytes, bytes >> 1);
  return {
    controllers,
    groups: Math.min(groups, Math.floor(MAX_GROUP_SERVERS / groupSize)),
    groupSize,
    ...(logBytes === 0 ? {} : { maxLogBytes }),
    rounds: steps,
  };
}

/**
 * A step with both a long outage and many waiting transactions would take up most of the run. If there is such a
 * step, we shift all outages by one step.
 */
function separated(steps: readonly Step[]): readonly Step[] {
  if (!steps.some(({ interrupted, outageMs }) => interrupted >= MANY_WAITING && outageMs > IDLE_MS))
    return steps;
  return steps.map((step, place) => ({ ...step, outageMs: (steps.at(place - 1) ?? step).outageMs }));
}

const SMALL_STATE_BYTES = 8000;

/** Estimates how much state a step adds. */
function bytesOf(step: Step): number {
  const { keys, clients, inFlight, transactionKeys, interrupted, configurations, handovers } = step;
  const entries =
    keys + clients + inFlight + transactionKeys + 2 * (interrupted + configurations + handovers);
  return (
    step.valueBytes +
    2 * step.transactionBytes +
    step.keyBytes +
    60 * entries +
    20 * step.joining * step.listedServers
  );
}

/** The time that slow links and disks add to one hop: a message and the write that it causes. */
export function slownessOf({ linkMs, peerMs, diskMs }: Step): number {
  return linkMs + peerMs + diskMs;
}

/**
 * Some designs lock keys one at a time. To keep them within this time, we use fewer keys per transaction when each
 * hop is slow.
 */
const MAX_LOCKING_MS = 10_000;

/** If this many transactions are waiting, we make the outage long enough to measure the servers' calls. */
const MANY_WAITING = 30;

/** Adjusts the dimensions that depend on each other. The delays must add up to no more than the handout's limits. */
function withinLimits(step: Step): Step {
  const leftMs = Math.min(SLOWEST_MS, SLOWEST_LINK_MS - step.linkMs);
  const reduced = (ms: number): number =>
    Math.floor((ms * leftMs) / Math.max(1, step.peerMs + step.diskMs, leftMs));
  const slowness = Math.max(1, slownessOf(step));
  return {
    ...step,
    // A group has to be down to miss configurations, so crash one if the step creates a backlog.
    down: step.down === 'none' && step.configurations > USUAL.configurations ? 'new owner' : step.down,
    outageMs: Math.max(step.outageMs, step.interrupted < MANY_WAITING ? 0 : IDLE_MS),
    peerMs: reduced(step.peerMs),
    diskMs: reduced(step.diskMs),
    transactionKeys: Math.min(step.transactionKeys, Math.floor(MAX_LOCKING_MS / slowness)),
  };
}

/**
 * True if the shard that this step uses is expensive to copy. Each handover copies it, and so does each snapshot of
 * its owner.
 */
export function isHeavy({ valueBytes, keys, clients }: Step): boolean {
  return valueBytes + 60 * (keys + clients) > 4 * SMALL_STATE_BYTES;
}

/** Scales a step down for groups of more than three servers, which take longer to simulate. */
function affordable(step: Step, controllers: number, groupSize: number): Step {
  const fewer =
    controllers > 3 ? { configurations: step.configurations >> 3, clients: step.clients >> 3 } : {};
  return { ...step, ...fewer, outageMs: Math.min(step.outageMs, groupSize > 3 ? 35_000 : Infinity) };
}

/** The machines and options of a test. */
export function worldOf({ controllers, groups, groupSize, maxLogBytes }: Plan): DrawnWorld {
  const machines = { groups, groupSize, clients: groups === 0 ? 1 : 3, administrators: 2 };
  return {
    servers: controllers,
    settings: { ...machines, ...(maxLogBytes === undefined ? {} : { maxLogBytes }) },
  };
}
