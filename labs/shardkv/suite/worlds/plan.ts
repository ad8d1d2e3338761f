import { compose, duplication } from '@lockstep/test-harness/faults';
import type { NetworkModel } from '@lockstep/test-harness/faults';
import { drawEach, drawMajorityRound, drawnNetwork, LINKS } from '@lockstep/test-harness/services';
import type { Drawn, MajorityRound } from '@lockstep/test-harness/services';
import type { Draw, DrawnWorld } from '@lockstep/test-harness/suite';
import { AT_ONCE, LOG_BYTES } from '../../src/numbers.ts';
import { drawSeeds } from '../../src/tasks.ts';
import { reliable } from '../shared/networks.ts';
import type { PartId } from '../shared/rules.ts';

const WORLD = {
  ...LINKS,
  againMs: [0, 40, 1500, 5000],
  /** If true, links are reliable apart from duplicates, so much more work gets done in the same time. */
  isSound: [false, true],
  groups: [2, 3, 3],
  groupSize: [3, 3, 3, 3, 5],
  clients: [2, 2, 4],
  restMs: [25, 50, 150],
  /** The number of operations that one clerk has in flight. */
  width: [1, 1, 3],
  keys: [4, 12, 36],
  /** Administrators divide the groups among them, and pause for up to `changesMs` between changes. */
  administrators: [1, 2, 3],
  changesMs: [40, 300, 1500],
  /** If true, one group is always a member. Otherwise there may be none. */
  isLasting: [true, true, false],
  /** If true, the configuration doesn't change in the last round, so no later change hides unfinished work. */
  endsCalmly: [false, true],
  /** When servers take snapshots. */
  snapshots: ['never', 'at once', 'at once', 'at times'],
  /** If true, every second client only reads, so it never blocks where writes are impossible. */
  hasReaders: [false, true],
  /** A clerk is replaced by a new one after this many operations. 0 means never. */
  visits: [0, 1, 5],
  /** The checks that run after the repair. */
  losesGroup: [true, true, false],
  countsBytes: [true, true, false],
  losesAll: [true, false],
  /** If true, isolated servers are silent at first and give stale answers later. If false, the order is reversed. */
  isSilent: [true, false],
} as const;

/** The faults of one group, or of the controller, while the configuration changes. */
const TROUBLE = {
  /** 0 is the controller. */
  replicas: [0, 1, 1, 2, 2, 3],
  kind: [
    'bare majority',
    'bare majority',
    'deposed leader',
    'deposed leader',
    'leaders in turn',
    'one by one',
    'down',
    'cut off',
    'blackout',
    'groups apart',
    'groups apart',
    'unheard',
    'uninformed',
  ],
  /**
   * When the fault happens: in the middle of a step, or just after a client is answered but before all servers know
   * the result.
   */
  moment: ['overlap', 'overlap', 'answer'],
  /** If true, all groups lose power while they are partitioned from each other. */
  isWide: [false, true],
  /** How long the partition lasts. Crashed servers may stay down for longer. */
  ms: [30, 400, 900, 1800],
  /** If true, the old leader times out first when it returns. */
  isEager: [false, true],
  /** For this long before the fault, replies to one client or administrator are dropped, so it has to retry. */
  deafMs: [0, 0, 60, 400],
  deaf: [0, 1, 2, 3],
  diskMs: [0.1, 15, 60],
  /** If true, many clerks send requests just before the fault. */
  isCrowded: [false, true],
  /** If true, their machine crashes before they get their answers. */
  isLeft: [false, false, true],
} as const;

/** Faults that hit transactions while they span several groups. */
const TRANSACTIONS = {
  ...TROUBLE,
  moment: ['overlap', 'answer', 'answer'],
  kind: [
    'bare majority',
    'deposed leader',
    'leaders in turn',
    'one by one',
    'down',
    'blackout',
    'groups apart',
    'groups apart',
    'groups apart',
    'unheard',
    'unheard',
  ],
} as const;

/** Faults for tests that run only a controller, and no groups. */
const CHANGES = {
  ...TROUBLE,
  kind: [
    'bare majority',
    'bare majority',
    'bare majority',
    'deposed leader',
    'deposed leader',
    'leaders in turn',
    'one by one',
    'down',
    'blackout',
  ],
} as const;

const TROUBLES = { changes: CHANGES, operations: TROUBLE, transactions: TRANSACTIONS } as const;

/** A write whose outcome fails to reach some groups, and the faults that come after that write. */
const UNTOLD = {
  /** If true, the shards have already moved to their destination and back. */
  returns: [false],
  /** The longest delay of duplicate messages. */
  againMs: [0, 1200],
  /** The server of each group that is partitioned from its peers. Other groups can reach only that server. */
  behind: ['none', 'follower', 'leader'],
  /** When the partition starts: after the client gets its answer, or as soon as it sends its request. */
  from: ['answer', 'question'],
  /** The group whose messages are dropped. -1 means all groups. */
  away: [-1, 0, 1, 2],
  /** If true, that group still receives requests and applies them, but its replies are lost. */
  hears: [false, true],
  /** If true, all groups then lose power, and the same leaders are re-elected. */
  boots: [false, true],
  /** How many times the shards move after that. */
  moves: [0, 1, 2],
  /** If true, several transactions read one shared key, and each writes another key that may be unreachable. */
  isShared: [false, true, true],
  ms: [150, 1500],
} as const;

/** Shards return to an earlier owner, and duplicates of the earlier transfers arrive. */
const RETURNED = {
  ...UNTOLD,
  returns: [true],
  againMs: [3000],
  behind: ['none'],
  from: ['answer'],
  boots: [false, true, true],
  moves: [1, 1, 2],
  ms: [1200],
} as const;

/** One group misses the decision. Another group receives it, and then gets a duplicate of the prepare request. */
const COPIED = {
  ...UNTOLD,
  againMs: [1200],
  behind: ['none'],
  from: ['answer'],
  away: [0, 1, 2],
  moves: [0],
  isShared: [false],
  ms: [1500],
} as const;

/** See {@link UNTOLD}. */
export type Finale = Drawn<typeof UNTOLD> | Drawn<typeof RETURNED> | Drawn<typeof COPIED>;

/** Draws a finale. With transactions, a group can miss more kinds of messages. */
function drawFinale(draw: Draw, isTransacting: boolean): Finale {
  const tables = isTransacting ? [UNTOLD, UNTOLD, COPIED, RETURNED] : [UNTOLD, RETURNED];
  return drawEach(draw, draw.pick<typeof UNTOLD | typeof RETURNED | typeof COPIED>(tables));
}

/** One round of faults. */
export type Round = MajorityRound & Drawn<typeof TROUBLE>;

/** Everything that a seed draws. */
export interface Plan {
  readonly world: Drawn<typeof WORLD>;
  readonly rounds: readonly Round[];
  readonly finales: readonly Finale[];
  readonly seeds: readonly number[];
}

/** The workload of a test, which depends on the part of the lab. */
export type Load = 'changes' | 'operations' | 'transactions';

/** The length, workload and part of a test. */
export interface Length {
  /** The part whose rules the test demands. */
  readonly part: PartId;
  readonly load: Load;
  readonly rounds: number;
  readonly finales?: number;
  /** The number of draws to skip, so that the same seed gives each test a different world. */
  readonly skipped?: number;
}

/** Draws a world and everything that happens in it. */
export function drawPlan(draw: Draw, { rounds, finales = 0, load, skipped = 0 }: Length): Plan {
  for (let i = 0; i < skipped; i++) draw.uniform();
  return {
    world: drawEach(draw, WORLD),
    rounds: Array.from({ length: rounds }, () => ({
      ...drawMajorityRound(draw),
      ...drawEach(draw, TROUBLES[load]),
    })),
    seeds: drawSeeds(draw, 4),
    finales: Array.from({ length: finales }, () => drawFinale(draw, load === 'transactions')),
  };
}

/** The log limit for snapshots. It is lower for a controller on its own, whose state is small. */
export function maxLogBytesOf({ snapshots }: Plan['world'], load: Load): number | undefined {
  if (snapshots === 'never') return undefined;
  if (snapshots === 'at once') return AT_ONCE;
  return load === 'changes' ? LOG_BYTES / 4 : LOG_BYTES;
}

/** The network during the faults. */
export function networkOf(world: Plan['world']): NetworkModel {
  const { isSound, againMs } = world;
  if (!isSound) return drawnNetwork(world);
  return againMs === 0 ? reliable() : compose(reliable(), duplication(0.5, againMs));
}

/**
 * The longest pause of an administrator. An administrator can't stop in the middle of a pause, and the test gives it
 * only 20 s to stop.
 */
const LONGEST_REST_MS = 2_000;

/**
 * The pauses of clients and administrators. Fast or large worlds get longer pauses, so that every world costs about
 * the same to simulate.
 */
export function pausesOf({ isSound, groupSize, width, administrators, restMs, changesMs }: Plan['world']): {
  readonly restMs: number;
  readonly changesMs: number;
} {
  const factor = (isSound ? 3 : 1) * (groupSize > 3 ? 2 : 1);
  return {
    restMs: restMs * factor * width,
    changesMs: Math.min(changesMs * factor * administrators, LONGEST_REST_MS),
  };
}

/** The machines and the network of a test. */
export function worldOf({ world }: Plan, load: Load): DrawnWorld {
  const { groups, groupSize, clients, administrators } = world;
  const maxLogBytes = maxLogBytesOf(world, load);
  const settings = {
    ...(load === 'changes' ? { groups: 0 } : { groups, groupSize, clients }),
    administrators,
    ...(maxLogBytes === undefined ? {} : { maxLogBytes }),
  };
  return { network: () => networkOf(world), settings };
}
