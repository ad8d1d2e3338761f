import { drawEach, drawMajorityRound, drawScaledRounds, drawScales } from '@lockstep/test-harness/services';
import type { Drawn, MajorityRound, Scaled } from '@lockstep/test-harness/services';
import type { Draw } from '@lockstep/test-harness/suite';

const SERVICE = {
  changesData: [false, true, true],
  startsNoOps: [false, false, true],
  repeatsSnapshots: [false, true],
  snapshotDelayMs: [0, 0, 1, 20],
  omitsOnLeader: [false, false, false, true],
  hasTraffic: [false, true],
  falsyData: [null, 0, '', false],
} as const;

/** How the service above Raft behaves. See `ServiceSettings`. */
export type ServicePlan = Drawn<typeof SERVICE>;

/** Draws the service's behavior. `id` gives each test its own draws for the same seed. */
export function drawService(draw: Draw, id: string): ServicePlan {
  for (let i = 0; i < id.length; i++) draw.integer(0, 0);
  return drawEach(draw, SERVICE);
}

/* Long logs, large commands and large snapshots, which some servers miss. */

/**
 * The top quarter of each range is above a limit that code is likely to hard-code: 1024 or 10,000 entries, and 64 KiB
 * or 1 MiB.
 */
export const MAX_SIZES = { entries: 1400, longLog: 13_400, bytes: 100_000, largeBytes: 1_400_000 };

export const SIZE_SCALES = {
  /** The commands that a minority misses. */
  backlog: { least: 0, usual: 20, most: MAX_SIZES.entries },
  /** The commands that a leader accepts while it has no majority. */
  uncommitted: { least: 0, usual: 2, most: MAX_SIZES.entries },
  /** The size of the largest command or, in a test with snapshots, of a snapshot. */
  bytes: { least: 0, usual: 100, most: MAX_SIZES.bytes },
};

const LARGE_SCALES = { ...SIZE_SCALES, bytes: { ...SIZE_SCALES.bytes, most: MAX_SIZES.largeBytes } };
const LONG_SCALES = { ...LARGE_SCALES, backlog: { ...SIZE_SCALES.backlog, most: MAX_SIZES.longLog } };

const SIZE_CHOICES = {
  place: [0, 1, 2, 3],
  /** What the next leader does with the uncommitted entries. */
  fate: ['overwritten', 'inherited'],
  /** Whether the others get the command that follows the overwritten ones. In Paxos, that leaves a gap to fill. */
  leavesGap: [false, true, true, true],
  /** If true, the snapshot ends before the backlog starts, so the backlog must stay in the log. */
  isSnapshotLate: [false, true],
  /** Whether one service stops taking messages until the backlog is committed. */
  stalls: [false, false, true],
  /**
   * How the minority rejoins. A server that returns as a candidate must lose the election in Raft. In Paxos and Zab,
   * it must fetch the entries that it missed. Servers that return as voters elect a server whose service hasn't
   * applied the backlog yet.
   */
  returns: [
    'quietly',
    'under load',
    'under load',
    'under load',
    'as candidates',
    'as candidates',
    'as voters',
  ],
  /**
   * These options apply if the minority rejoins under load. They determine which server crashes, how soon it crashes,
   * and whether messages are lost before the crash.
   */
  victim: ['nobody', 'nobody', 'follower', 'leader'],
  afterMs: [10, 40, 110, 150, 300],
  isLossy: [false, true],
} as const;

/** One round of sizes and faults. */
export type SizePlan = Scaled<typeof SIZE_SCALES> & Drawn<typeof SIZE_CHOICES>;

/**
 * Draws a round in which all sizes are extreme. The sizes use their lower maximums, which keeps the round cheap to
 * simulate.
 */
function drawMixedSizes(draw: Draw): SizePlan {
  return {
    ...drawScales(draw, SIZE_SCALES, Object.keys(SIZE_SCALES).length),
    ...drawEach(draw, SIZE_CHOICES),
  };
}

/**
 * This is just above 10,000, the highest limit that code is likely to hard-code. A search may still try a longer
 * backlog.
 */
const ENOUGH_ENTRIES = 10_300;

/** Draws the rounds of a run, smallest first, because every restart replays the earlier rounds. */
export function drawSizePlans(draw: Draw, hasLongLog: boolean, isSearched: boolean): SizePlan[] {
  const largest = hasLongLog ? LONG_SCALES : LARGE_SCALES;
  if (isSearched) return [{ ...drawScales(draw, largest, 1), ...drawEach(draw, SIZE_CHOICES) }];
  // These two sizes can be much larger, but making both large at once would be too slow to simulate.
  const { backlog, bytes } = largest;
  const alone = drawScaledRounds(draw, { backlog, bytes }, { rounds: 2, extremes: 1 }).map((scaled) => ({
    ...scaled,
    backlog: Math.min(scaled.backlog, ENOUGH_ENTRIES),
    uncommitted: SIZE_SCALES.uncommitted.usual,
    ...drawEach(draw, SIZE_CHOICES),
  }));
  const weight = (round: SizePlan): number => 300 * round.backlog + round.bytes;
  return [drawMixedSizes(draw), ...alone].toSorted((one, other) => weight(one) - weight(other));
}

/* Faults that last for minutes, and faults that happen over and over. */

export const SECOND = 1000;
const DAY = 24 * 3600 * SECOND;

/**
 * Each range is chosen so that its top quarter exceeds a likely hard-coded limit, such as five minutes or a hundred
 * retries.
 */
const OUTAGE_SCALES = {
  /** A minority is away. */
  absenceMs: { least: 0, usual: 500, most: 410 * SECOND },
  /** No server can reach a majority. */
  noMajorityMs: { least: 0, usual: 500, most: 164 * SECOND },
  /** How long the cluster is idle, with no faults and no commands. */
  idleMs: { least: 0, usual: 0, most: 84 * SECOND },
  /** A service takes this long for one message. */
  serviceMs: { least: 0, usual: 50, most: 42 * SECOND },
  /** The duration of a disk write. Later in the step, reads take this long instead. */
  diskMs: { least: 0, usual: 50, most: 42 * SECOND },
  /** All servers are down, or paused. */
  blackoutMs: { least: 0, usual: 500, most: 2 * DAY },
  elections: { least: 0, usual: 2, most: 136 },
  /** The number of consecutive terms in which the leader's entry reaches no other server. */
  lostTerms: { least: 0, usual: 0, most: 44 },
  /** How often one follower restarts. */
  restarts: { least: 0, usual: 2, most: 136 },
};

/** How long the only server that holds a committed command stays paused or down. See `loneWitness`. */
const WITNESS_SCALES = { witnessMs: { least: 0, usual: 0, most: DAY / 4 } };

export const OUTAGE_CHOICES = {
  place: [0, 1, 2, 3],
  absence: ['down', 'down', 'down', 'down', 'paused', 'disconnected'],
  blackout: ['down', 'paused'],
  /** Whether a minority misses all the elections. */
  missesElections: [false, true],
  /** Whether the absent servers miss a snapshot. */
  missesSnapshot: [false, true],
} as const;

export type OutageStep = keyof typeof OUTAGE_SCALES;

/** The length of each step, and their order. */
export type OutagePlan = Scaled<typeof OUTAGE_SCALES> &
  Drawn<typeof OUTAGE_CHOICES> &
  Partial<Scaled<typeof WITNESS_SCALES>> & { readonly order: readonly OutageStep[] };

/** The longest that a run can take. */
export const OUTAGES_MS = 3 * DAY;

/**
 * Caps the longest waits at just over the longest timeout that an implementation is likely to hard-code. A search may
 * still try longer ones. We don't cap the time without a majority, because a fixed duration might line up with a
 * server's back-off in every run.
 */
function shortened({
  absenceMs,
  idleMs,
}: Scaled<typeof OUTAGE_SCALES>): Partial<Scaled<typeof OUTAGE_SCALES>> {
  return {
    absenceMs: Math.min(absenceMs, 315 * SECOND),
    idleMs: Math.min(idleMs, 68 * SECOND),
  };
}

/** Draws the steps of a run. */
export function drawOutagePlan(draw: Draw, isSearched: boolean): OutagePlan {
  const names = Object.keys(OUTAGE_SCALES) as OutageStep[];
  const lengths = drawScales(draw, OUTAGE_SCALES, isSearched ? 1 : 6);
  return {
    ...lengths,
    ...(isSearched ? {} : shortened(lengths)),
    ...drawEach(draw, OUTAGE_CHOICES),
    order: draw.sample(names, names.length),
    ...(isSearched ? {} : drawScales(draw, WITNESS_SCALES, 1)),
  };
}

/* Clusters of any size, with permanently slow links, disks and services, or with permanently broken links. */

export const CLUSTER_SCALES = {
  /** The one-way delay of every link, and the duration of every write. `fitted` limits both. */
  linkMs: { least: 0, usual: 10, most: 200 },
  diskMs: { least: 0, usual: 10, most: 120 },
  /** The delay of one follower's replies, and the duration of its writes. */
  replyMs: { least: 0, usual: 50, most: 800 },
  followerDiskMs: { least: 0, usual: 50, most: 1500 },
  /** How long every service takes for each message. */
  applyMs: { least: 0, usual: 10, most: 1400 },
  /** How many reads, and how many commands for a follower, arrive at once. */
  requests: { least: 1, usual: 20, most: 1400 },
  /** `clockDriftBound`, in percent. */
  driftPercent: { least: 0, usual: 1, most: 30 },
};

const CLUSTER_CHOICES = {
  place: [0, 1, 2, 3, 4, 5, 6],
  hasLeases: [false, true],
  snapshots: [false, true],
};

/**
 * How a server outside the majority is connected. With `some`, a few links work in both directions and the others are
 * cut.
 */
const OUTSIDERS = ['some', 'some', 'some', 'deaf', 'mute', 'down'] as const;

/** A network in which a bare majority is fully connected, and the other servers aren't. */
interface Topology {
  readonly place: number;
  readonly isLeaderOutside: boolean;
  /** For each server outside the majority: how it's connected, and how many of the majority's servers it can reach. */
  readonly outsiders: readonly { readonly how: (typeof OUTSIDERS)[number]; readonly links: number }[];
}

/** The slowness and the faults of a run. */
export interface ClusterPlan extends Scaled<typeof CLUSTER_SCALES>, Drawn<typeof CLUSTER_CHOICES> {
  readonly topologies: readonly Topology[];
  readonly round: MajorityRound;
  /** The positions in `CLUSTER_STEPS` of the steps that this run includes. */
  readonly order: readonly number[];
  /** More values of `driftPercent`, to try at the end of the run. */
  readonly drifts: readonly number[];
}

/** The largest cluster has this many servers. */
const MAX_SERVERS = 12;

/** The steps of a run. A plan refers to them by position. */
export const CLUSTER_STEPS = [
  'slowLinks',
  'slowDisks',
  'slowFollower',
  'slowServices',
  'partialConnectivity',
  'crashInAStep',
  'reads',
  'rejections',
  'leases',
  'deposedReads',
] as const;

/** Draws the slowness and the faults of a run. */
export function drawClusterPlan(draw: Draw, isSearched: boolean): ClusterPlan {
  const drawTopology = (isLeaderOutside: boolean): Topology => ({
    place: draw.pick(CLUSTER_CHOICES.place),
    isLeaderOutside,
    outsiders: Array.from({ length: MAX_SERVERS / 2 }, () => ({
      how: draw.pick(OUTSIDERS),
      links: draw.pick([1, 1, 1, 2, 3]),
    })),
  });
  return {
    ...drawScales(draw, CLUSTER_SCALES, Object.keys(CLUSTER_SCALES).length),
    ...drawEach(draw, CLUSTER_CHOICES),
    topologies: [true, draw.chance(0.5)].map(drawTopology),
    round: drawMajorityRound(draw),
    order: draw.sample([...CLUSTER_STEPS.keys()], isSearched ? 2 : CLUSTER_STEPS.length),
    drifts: isSearched ? [] : [CLUSTER_SCALES.driftPercent.least, CLUSTER_SCALES.driftPercent.most],
  };
}

/**
 * This test also covers large sizes and long outages on clusters of one or two servers, because the other tests need
 * at least three.
 */
export interface SmallClusterPlan {
  readonly conditions: ClusterPlan;
  readonly more?: { readonly sizes: SizePlan; readonly outages: OutagePlan };
}

export function drawSmallClusterPlan(draw: Draw, isSearched: boolean): SmallClusterPlan {
  const conditions = drawClusterPlan(draw, isSearched);
  if (isSearched) return { conditions };
  return { conditions, more: { sizes: drawMixedSizes(draw), outages: drawOutagePlan(draw, false) } };
}
