import {
  drawEach,
  drawMajorityRound,
  drawnNetwork,
  drawLeaderFailures,
  LINKS,
} from '@lockstep/test-harness/services';
import type { Drawn, MajorityRound, MajorityRounds, LeaderFailures } from '@lockstep/test-harness/services';
import type { Draw, DrawnWorld } from '@lockstep/test-harness/suite';
import { BURST } from './bursts.ts';
import type { Burst } from './bursts.ts';
import type { RejoinMode } from './rejoining.ts';

/** How the service above Raft behaves. See `ServiceSettings`. */
const SERVICE = {
  applyMs: [0, 0, 0, 1, 30],
  changesData: [false, true],
  startsNoOps: [false, false, false, true],
  repeatsSnapshots: [false, true],
  snapshotLag: [0, 0, 1, 6],
};

const WORLD = { ...LINKS, ...SERVICE, servers: [3, 3, 3, 4, 5] };

/** The client load in a round, and how the round ends. */
const LOAD = {
  /** The burst of commands that starts the round. With 0, all servers start with the same log. */
  commands: [1, 1, 2, 9, 33],
  /** The interval between further commands, or 0 for none. */
  everyMs: [0, 1, 10, 70, 300],
  /** How the servers outside the majority rejoin when the round heals. */
  comesBack: ['to followers', 'to followers', 'deaf', 'mute'] as readonly RejoinMode[],
};

/** Leaves time for a heartbeat between two commands. */
const SPARSE_LOAD = { ...LOAD, commands: [1, 1, 1, 9], everyMs: [0, 0, 300] };

/** A world with a reliable network and a fast service. */
const SOUND_WORLD = {
  ...SERVICE,
  loses: [false],
  reorders: [false],
  strays: [0],
  againMs: [0],
  bytesPerMs: [0],
  servers: [3, 3, 5],
  applyMs: [0],
};

/** A world where replies often arrive after their leader has been deposed and re-elected. */
const LATE_WORLD = { ...WORLD, reorders: [false, true, true] };

/** Rounds that check just one thing: that servers wait for their disk writes. */
const SLOW_DISKS: Partial<MajorityRounds> = {
  diskMs: [400, 400, 1200],
  readMs: [0.1],
  survival: [0],
  elects: [false, false, false, true],
  absence: ['cut'],
  when: ['overlap'],
  overlap: [1, 1, 2, 3],
  heir: [0, 1, 1, 1],
  afterMs: [0, 0.2, 1, 5],
  fault: ['crash'],
  downMs: [1, 30],
  isSlowAfter: [false],
  heals: [true],
};

/** Rounds in which servers take many snapshots and crash while doing so. */
const SNAPSHOTS: Partial<MajorityRounds> = {
  diskMs: [2, 15, 15, 60, 400],
  when: ['overlap', 'next write', 'next write', 'effect'],
  afterMs: [0, 0, 0.2],
};

const STEADY_LOAD = { ...LOAD, commands: [9, 33, 33], everyMs: [1, 10, 10, 70] };

/**
 * Rounds that test only voting. All logs are equal. The absent servers run for election in terms in which the
 * majority has already voted.
 */
const VOTES: Partial<MajorityRounds> = {
  diskMs: [2, 15, 60],
  readMs: [0.1],
  survival: [0, 0, 0.5],
  elects: [true],
  absence: ['down'],
  when: ['next write', 'effect', 'alone', 'alone'],
  overlap: [1, 2, 2, 3, 5],
  afterMs: [0, 0, 0.2, 5],
  fault: ['crash'],
  downMs: [1],
  isSlowAfter: [false],
  heals: [true],
};

const SILENCE = { ...LOAD, commands: [0], everyMs: [0] };

export interface Plan {
  /** True if each server's service takes snapshots. */
  readonly snapshots: boolean;
  readonly world: Drawn<typeof WORLD>;
  readonly rounds: readonly (MajorityRound & LeaderFailures & Drawn<typeof LOAD>)[];
  /** Whether to measure costs after the repair, using `bursts` as the load. */
  readonly isMeasured: boolean;
  readonly bursts: readonly Burst[];
}

export function drawPlan(
  draw: Draw,
  { id, rounds, snapshots, slowDisks, successions, isSearched, reordersWrites }: WorldsTest,
): Plan {
  // Discard a few random numbers, so that each test gets a different world from the same seed.
  for (let i = 0; i < id.length; i++) draw.integer(0, 0);
  const narrower = slowDisks === true ? SLOW_DISKS : snapshots === true ? SNAPSHOTS : {};
  const drawRound = (): Plan['rounds'][number] => {
    if (draw.pick([false, false, true]))
      return {
        ...drawMajorityRound(draw, VOTES),
        ...drawLeaderFailures(draw, { falls: [0] }),
        ...drawEach(draw, SILENCE),
      };
    return {
      ...drawMajorityRound(draw, narrower),
      ...(reordersWrites && { order: 'reordered', survival: 0.5 }),
      ...drawLeaderFailures(draw, { falls: successions === true ? [3, 5, 8] : [0, 0, 0, 0, 3] }),
      ...drawEach(draw, slowDisks === true ? SPARSE_LOAD : snapshots === true ? STEADY_LOAD : LOAD),
    };
  };
  return {
    snapshots: snapshots === true,
    world: drawEach(draw, slowDisks === true ? SOUND_WORLD : successions === true ? LATE_WORLD : WORLD),
    rounds: Array.from({ length: rounds }, drawRound),
    isMeasured: isSearched !== true || draw.pick([false, false, false, true]),
    bursts: [drawEach(draw, BURST), drawEach(draw, BURST)],
  };
}

export function worldOf({ world, snapshots }: Plan): DrawnWorld {
  const { servers, applyMs, changesData, startsNoOps, repeatsSnapshots, snapshotLag } = world;
  const settings = { snapshots, applyMs, changesData, startsNoOps, repeatsSnapshots, snapshotLag };
  return { servers, network: () => drawnNetwork(world), settings };
}

export interface WorldsTest {
  readonly id: string;
  readonly title: string;
  readonly rounds: number;
  readonly points?: number;
  readonly snapshots?: true;
  /** Makes disk writes slower than heartbeats, and loses unconfirmed writes in a crash. */
  readonly slowDisks?: true;
  /** Lets a crash keep any of the pending writes. */
  readonly reordersWrites?: true;
  /** Makes several leaders fail in a row in each round. */
  readonly successions?: true;
  /** Keeps runs short, and measures costs in only a few of them. */
  readonly isSearched?: true;
}
