import { MESSAGE_LIFETIME_MS } from '@lockstep/api';
import type { DynamoOptions } from '@lockstep/api';
import { drawEach, drawLogarithmic, drawScales } from '@lockstep/test-harness/services';
import type { Dimensions, Drawn, Scaled } from '@lockstep/test-harness/services';
import type { Draw } from '@lockstep/test-harness/suite';

/** The sizes, counts and durations of a step. The handout lists the largest values. */
export const DIMENSIONS = {
  /** The delay of every message on the slow links. */
  linkMs: { least: 0, usual: 0, most: 70 },
  /** The duration of every write on the slow disks. */
  diskMs: { least: 0, usual: 0, most: 50 },
  /** The duration of a single write on disks that stall. */
  stallMs: { least: 0, usual: 0, most: 3000 },
  /** The time without clients or faults before the step. */
  idleMs: { least: 0, usual: 0, most: 420_000 },
  /** How long the step's second fault lasts after the clients have finished. */
  outageMs: { least: 0, usual: 500, most: 420_000 },
  /** Writes to one key, one after another. */
  writes: { least: 0, usual: 4, most: 1400 },
  /** Concurrent versions of one key. */
  versions: { least: 0, usual: 2, most: 150 },
  /** Members of one set. */
  members: { least: 0, usual: 4, most: 350 },
  /** Restarts of one server, each followed by a write. */
  restarts: { least: 0, usual: 0, most: 140 },
  /** Reads in a row, with no write between them. */
  reads: { least: 0, usual: 0, most: 1400 },
  keys: { least: 0, usual: 6, most: 1400 },
  valueBytes: { least: 0, usual: 0, most: 1_400_000 },
  /** The length of the longest keys, set members and register values. */
  nameBytes: { least: 0, usual: 0, most: 1400 },
  /**
   * The length of most keys in the step. If a server keeps listing its keys, long keys make that show up in the
   * traffic.
   */
  keyBytes: { least: 0, usual: 0, most: 400 },
  /** Requests that clients send at the same moment. */
  burst: { least: 1, usual: 20, most: 350 },
  /** Requests that wait at a server without a quorum. */
  waiting: { least: 0, usual: 2, most: 140 },
  /** Counter updates add about two to the power of this value. */
  amountBits: { least: 0, usual: 3, most: 40 },
  /** The longest delay of a duplicate. This delay plus `linkMs` never exceeds the lifetime of a message. */
  duplicateMs: { least: 0, usual: 0, most: MESSAGE_LIFETIME_MS - 200 },
} as const satisfies Dimensions;

type Name = keyof typeof DIMENSIONS;

/** The values of one step. */
export type Scale = Scaled<typeof DIMENSIONS>;

/**
 * The dimensions that can take extreme values in one kind of step. We keep the kinds separate, because combining
 * them would be too slow to simulate or unfair to correct code.
 */
export interface ExtremeDimensions {
  /**
   * These dimensions are expensive to simulate, so only one of them gets an extreme value. A name that is listed
   * twice is picked twice as often.
   */
  readonly oneOf: readonly (Name | 'none')[];
  /** Each of these is extreme in half of the steps. */
  readonly anyOf: readonly Name[];
  /** If true, an extreme value is always in the top quarter of its range. */
  readonly isNearMost?: true;
  /** If true, large clusters get as many keys as small ones. The script must keep most servers out of the work. */
  readonly keepsKeys?: true;
  /** Replaces the usual values. */
  readonly usual?: Partial<Scale>;
  /** Overrides the possible membership changes. */
  readonly changes?: Pick<typeof SHAPE, 'change' | 'moving'>;
}

const FAULT = {
  /**
   * What happens to the servers that are away. They may crash, form their own partition, or be isolated one by one.
   * They may also lose their links in one direction, or reach only one other server.
   */
  kind: ['down', 'down', 'cut', 'cut', 'isolated', 'deaf', 'mute', 'bridged'],
  /** How many servers are away: one, half of them, or all but a quorum. */
  size: ['one', 'one', 'half', 'most', 'most'],
  /** The position of the first server that is away. */
  first: [0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11],
} as const;

/** Takes some servers away from the others. */
export type Fault = Drawn<typeof FAULT>;

type Change = 'none' | 'join' | 'leave' | 'replace';

const SHAPE = {
  /** If true, a call to an unreachable server hangs until its timeout. */
  isSilent: [true, true, false],
  /** If true, only one server's links or disk are slow. */
  isOneSlow: [false, false, true],
  /** If true, no fault precedes the step's outage. */
  startsCalm: [false, false, true],
  /** If true, clients also use the servers that are away. */
  usesAllSides: [false, true],
  /** If true, the servers that stay connected lose power before the outage. */
  losesPower: [false, false, true],
  /** If true, no client writes after the outage. Later writes could hide a bug. */
  isQuiet: [false, true],
  /** The servers that crash while the others catch up. */
  interrupted: ['none', 'none', 'one', 'all', 'all'],
  interruptedAfterMs: [5, 50, 110, 220, 400],
  /** If true, the servers that are away miss the repeated writes. Otherwise those writes happen before the faults. */
  missesWrites: [false, true],
  /** If true, repeated writes go through all servers in turn. */
  rotates: [false, false, true],
  /** The position of the server that gets the repeated writes. */
  busy: [0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11],
  /** How the members change, if the test changes them. */
  change: ['none', 'join', 'join', 'leave', 'leave', 'replace'] as readonly Change[],
  /** The maximum number of servers that join or leave at once. */
  moving: [1, 1, 2, 12] as readonly number[],
} as const;

const TRAFFIC = {
  /** What a client does while the script waits. It writes only during cleanup, because writes delay convergence. */
  traffic: ['none', 'reads', 'reads', 'reads and writes'],
  /** The time between its requests. */
  trafficGapMs: [200, 500, 500],
} as const;

/** One step of faults and work. */
export interface Step extends Drawn<typeof SHAPE>, Drawn<typeof TRAFFIC> {
  readonly scale: Scale;
  /** Clients write during both faults. The second fault follows the first with no repair in between. */
  readonly faults: readonly [Fault, Fault];
}

const WORLD = {
  /** The prefix and suffix of all keys. */
  affixes: [
    ['', ''],
    ['', ''],
    ['customers/europe/north/shopping-carts/', ''],
    ['', '/shopping-cart/items/current/contents'],
    ['key/é ', ':|,'],
  ],
  /** A value that clients write several times. */
  text: ['', '', 'same', '0', '__proto__', ' é\n"\u{1d11e}\0'],
  /**
   * The number of the first membership change. Most values are chosen so that the next number needs an extra digit or
   * byte.
   */
  firstChange: [1, 9, 9, 99, 255],
  /** The difference between the clocks of neighboring servers. */
  skewMs: [0, 2000, 3_600_000],
} as const;

/** A whole run. */
export interface Plan extends Drawn<typeof WORLD> {
  readonly servers: number;
  readonly options: DynamoOptions;
  readonly changesMembers: boolean;
  /** The steps, in order. */
  readonly rounds: readonly Step[];
}

/** What a test draws. */
export interface Scope {
  readonly steps: readonly ExtremeDimensions[];
  /**
   * The possible numbers of servers. If several are listed, the seed may also pick a cluster of more than six
   * servers. That is as likely as each listed size.
   */
  readonly servers: readonly number[];
  /** The kinds of replication and quorum settings that the seed picks from. */
  readonly options: readonly (
    | 'default'
    | 'any'
    | 'one copy'
    | 'several replies'
    | 'many replies'
    | 'few members'
    | 'spare servers'
  )[];
  readonly changesMembers?: true;
  /** If true, half of the runs have one more server, which isn't a member at first. */
  readonly mayAddServer?: true;
  /** If true, at most a quorum is up during outages. With a small quorum, even large clusters are cheap to simulate. */
  readonly isMostlyDown?: true;
}

/** The size of the largest cluster. */
export const MAX_SERVERS = 12;
/** Larger clusters take longer to simulate, so they get lower limits. */
const LIMITS: readonly { readonly servers: number; readonly most: Partial<Scale> }[] = [
  { servers: 4, most: { members: 130 } },
  { servers: 6, most: { diskMs: 25, keys: 300, valueBytes: 300_000 } },
  {
    servers: 7,
    most: {
      diskMs: 10,
      idleMs: 20_000,
      outageMs: 20_000,
      writes: 40,
      versions: 12,
      members: 12,
      keys: 30,
      valueBytes: 70_000,
    },
  },
];

/** Draws the cluster, its options and its steps. */
export function drawPlan(draw: Draw, scope: Scope): Plan {
  const drawn = draw.pick([...scope.servers, draw.pick([7, 8, 9, 10, 11, 11, 11, MAX_SERVERS])]);
  const servers =
    scope.servers.length === 1 ? (scope.servers[0] ?? drawn) : (draw.aimed?.(1, MAX_SERVERS) ?? drawn);
  const options = drawOptions(draw, servers, scope);
  const hasNewcomer = scope.mayAddServer === true && servers < MAX_SERVERS && draw.chance(0.5);
  const world = drawEach(draw, WORLD);
  const isCheap = scope.isMostlyDown === true && (options.quorum ?? 1) <= 5;
  const limitedAs = isCheap ? Math.min(servers, 6) : servers;
  const steps = scope.steps.map((extremes) => ({
    ...drawEach(draw, { ...SHAPE, ...extremes.changes }),
    scale: fit(drawScale(draw, extremes), limitedAs, extremes),
    faults: [drawEach(draw, FAULT), drawEach(draw, FAULT)] as const,
  }));
  return {
    ...world,
    servers: hasNewcomer ? servers + 1 : servers,
    options: hasNewcomer ? { ...options, members: namesOf(servers) } : options,
    changesMembers: scope.changesMembers ?? hasNewcomer,
    rounds: steps.map((step) => ({ ...step, ...drawEach(draw, TRAFFIC) })),
  };
}

function namesOf(servers: number): string[] {
  return Array.from({ length: servers }, (_, i) => `n${i + 1}`);
}

function drawOptions(draw: Draw, servers: number, scope: Scope): DynamoOptions {
  const kind = draw.pick(scope.options);
  if (kind === 'few members') return drawFewMembers(draw, servers);
  if (kind === 'spare servers') return drawSpareServers(draw, servers);
  const spare = Math.min(draw.pick([0, 1, 1, servers >> 1]), servers - 1);
  // `sample` also shuffles. The members come in no particular order.
  const members = draw.sample(namesOf(servers), servers).slice(scope.changesMembers ? spare : 0);
  const unusual = [drawLogarithmic(draw, 2, Math.max(2, servers)), servers + 1, undefined];
  const several = kind === 'many replies' ? [3, 3, 3, 4, 5] : [2, 2, 3, 3, 4];
  const copies = draw.pick(kind === 'any' ? [1, 1, 2, 2, 3, 3, ...unusual] : several);
  const most = Math.min(copies ?? servers, members.length);
  const quorum = draw.pick([
    ...(kind === 'any' ? [undefined, 1] : []),
    ...(kind === 'many replies' ? [3, 3] : [2, (most >> 1) + 1]).map((count) => Math.min(count, most)),
    most,
  ]);
  if (kind === 'default') return {};
  if (kind === 'one copy') return { copies: 1, quorum: 1 };
  return {
    ...(members.length === servers ? {} : { members }),
    ...(copies === undefined ? {} : { copies }),
    ...(quorum === undefined ? {} : { quorum }),
  };
}

/** Draws options for a cluster that starts small. It usually has fewer members than `copies`. */
function drawFewMembers(draw: Draw, servers: number): DynamoOptions {
  const copies = draw.pick([1, 2, 3, 3, 4, 4, 5, 5, servers + 1, undefined]);
  const quorum = Math.min(draw.pick([1, 1, 2, 2, 2, 3]), copies ?? servers, servers);
  const count = Math.max(quorum, Math.min(quorum + draw.pick([0, 0, 1]), servers - 1));
  return {
    members: draw.sample(namesOf(servers), count),
    quorum,
    ...(copies === undefined ? {} : { copies }),
  };
}

/** Draws options for a few members among many servers. There are more members than copies, so some are stand-ins. */
function drawSpareServers(draw: Draw, servers: number): DynamoOptions {
  const copies = draw.pick([1, 1, 2, 2, 3]);
  const members = draw.sample(namesOf(servers), Math.min(servers, copies + draw.pick([1, 2])));
  return { members, copies, quorum: Math.min(draw.pick([1, 1, 2]), copies, members.length) };
}

function drawScale(draw: Draw, { oneOf, anyOf, isNearMost, usual = {} }: ExtremeDimensions): Scale {
  const scale = { ...usualScale(), ...usual };
  const chosen = draw.pick(oneOf);
  for (const name of new Set([...oneOf, ...anyOf])) {
    if (name === 'none') continue;
    const isExtreme = anyOf.includes(name) ? draw.chance(0.5) : name === chosen;
    const { least, most } = DIMENSIONS[name];
    const dimension = { least: isNearMost ? most - (most >> 2) : least, usual: scale[name], most };
    scale[name] = drawScales(draw, { dimension }, isExtreme ? 1 : 0).dimension;
  }
  return scale;
}

function usualScale(): Scale {
  return Object.fromEntries(Object.entries(DIMENSIONS).map(([name, { usual }]) => [name, usual])) as Scale;
}

/** Keeps a step within the handout's limits, even if a search has set several dimensions. */
function fit(scale: Scale, servers: number, { keepsKeys }: ExtremeDimensions): Scale {
  const fitted = { ...scale, diskMs: scale.linkMs > 0 ? 0 : scale.diskMs };
  for (const { most } of LIMITS.filter((limit) => servers >= limit.servers))
    for (const name of Object.keys(most) as Name[]) fitted[name] = Math.min(fitted[name], most[name] ?? 0);
  return keepsKeys === true ? { ...fitted, keys: scale.keys } : fitted;
}
