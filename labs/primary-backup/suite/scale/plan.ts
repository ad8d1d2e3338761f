import { CLOCK_SKEW_MS } from '@lockstep/api';
import { MAX_PACKET_BYTES } from '@lockstep/guest-machine';
import { drawEach, drawLogarithmic, drawScaledRounds, drawScales } from '@lockstep/test-harness/services';
import type { Dimension, Drawn, Scaled } from '@lockstep/test-harness/services';
import type { Draw, DrawnWorld } from '@lockstep/test-harness/suite';
import { MAX_LAG_INSTRUCTIONS, MAX_WAITING_PACKETS } from '../../src/numbers.ts';
import { FAILOVER_MS } from '../shared/limits.ts';
import { KINDS } from './requests.ts';
import type { Guest } from './requests.ts';
import type { Setup } from './stage.ts';

/** The time that the channel needs for 1,000 bytes, in µs. The slowest one carries 100 bytes per ms. */
const KILOBYTE_US = { least: 0, usual: 0, most: 10_000 } as const;

/** The time until the switch confirms a call, in ms. */
const CONFIRM_MS = { least: 0, usual: 0, most: 2_000 } as const;

const PACKET_BYTES = { least: 1, usual: 40, most: MAX_PACKET_BYTES } as const;

/** What makes a load heavy. */
const LOAD = {
  bytes: PACKET_BYTES,
  roundTripMs: { least: 0, usual: 2, most: 140 },
  kilobyteUs: KILOBYTE_US,
  /** The slowdown of the backup's machine. */
  slowness: { least: 1, usual: 1, most: 1_000 },
  confirmMs: CONFIRM_MS,
  /**
   * How many instructions the gauge runs for one request. For the disk guest, a disk request takes `effort` / 20 ms.
   */
  effort: { least: 0, usual: 40, most: 1_600_000 },
} as const;

const LOAD_FAULTS = {
  kind: KINDS,
  isLossy: [false, false, true],
  /** How long the channel loses all of the primary's messages, in ms. */
  gapMs: [0, 0, 50, 100],
  /** If true, the live machine is as slow as the backup's. */
  isLiveSlow: [false, false, false, true],
  /** Every nth disk request fails. 0 means never. */
  diskFails: [0, 0, 2, 5],
  /** If true, the live server crashes before it has served the requests. */
  crashes: [false, false, false, true],
} as const;

/** Many requests or large ones, on hardware that handles all of them slowly. */
export interface Load extends Scaled<typeof LOAD>, Drawn<typeof LOAD_FAULTS> {
  readonly requests: number;
}

/** Draws a long load and a short one. Each dimension takes an extreme value in one of the two loads. */
function drawLoads(draw: Draw, guest: Guest): Load[] {
  const counts = guest === 'disk' ? { least: 1, usual: 3, most: 140 } : { least: 1, usual: 130, most: 1_400 };
  const { requests } = drawScales(draw, { requests: counts }, 1);
  return drawScaledRounds(draw, LOAD, { rounds: 2, extremes: 3 }).map((scales, round) => ({
    ...scales,
    ...drawEach(draw, LOAD_FAULTS),
    requests: round === 0 ? requests : counts.usual,
  }));
}

/** Draws a few requests on hardware that is slow in every way. Nothing is lost, so no server may suspect another. */
function drawSlowLoad(draw: Draw): Load {
  const { roundTripMs, slowness, confirmMs, bytes, effort } = LOAD;
  return {
    ...drawScales(draw, { roundTripMs, slowness, confirmMs }, 3),
    ...drawEach(draw, { kind: KINDS, isLiveSlow: [false, true] }),
    bytes: bytes.usual,
    effort: effort.usual,
    kilobyteUs: 0,
    isLossy: false,
    gapMs: 0,
    diskFails: 0,
    crashes: false,
    requests: 2,
  };
}

export const BACKLOG = { packets: { least: 1, usual: 80, most: 1_400 }, bytes: PACKET_BYTES } as const;

/** The guest's packets pile up while the live server can't send them. */
export interface Backlog extends Scaled<typeof BACKLOG> {
  /**
   * Which server ends up sending the packets. It can be the live server, its backup, or a spare that joins meanwhile.
   */
  readonly sender: 'live' | 'backup' | 'spare';
}

/** Draws a backlog for one of these senders. */
function drawBacklog(draw: Draw, senders: readonly Backlog['sender'][]): Backlog {
  return { ...drawScales(draw, BACKLOG, 2), sender: draw.pick(senders) };
}

/** The number of packets in a flood. See `Stage.flood`. */
const FLOOD = { packets: { least: 100, usual: 100, most: 1_400 } } as const;

/**
 * How long the backup's machine stays slow after the flood. If the backup crashes instead, this is how long the
 * storage is unreachable.
 */
const SLOW = { slowMs: { least: 1_000, usual: 1_000, most: 90_000 } } as const;

/** A flood of packets leaves a very slow backup far behind. Then one of the two servers may crash. */
export interface Lag extends Scaled<typeof FLOOD & typeof SLOW> {
  readonly victim: 'live' | 'backup' | 'none';
}

/** Draws a scenario in which the backup lags, and picks its victim from `victims`. */
function drawLag(draw: Draw, victims: readonly Lag['victim'][]): Lag {
  return { ...drawScales(draw, { ...FLOOD, ...SLOW }, 2), victim: draw.pick(victims) };
}

/** The length of an outage, in ms. Half of the extreme outages last more than five minutes. */
const OUTAGE_MS = { least: 0, usual: 300, most: 400_000 } as const;

const TAKEOVER = {
  /** How long the survivor can't reach the storage. */
  storageMs: OUTAGE_MS,
  /**
   * How long the survivor then runs without a spare. During that time it can't reach the switch (or the storage, for
   * the disk guest).
   */
  aloneMs: OUTAGE_MS,
} as const;

const DEVICES = { claimMs: { least: 0, usual: 0, most: 3_000 }, confirmMs: CONFIRM_MS } as const;

const TAKEOVER_FAULTS = {
  victim: ['live', 'live', 'backup'],
  fault: ['crash', 'crash', 'pause', 'isolate'],
  lost: ['calls', 'calls', 'answers'],
  /** If true, the surviving server is also paused for as long as it can't reach the storage. */
  isPaused: [false, false, false, true],
  /** The time between the last requests and the fault. */
  afterMs: [0, 0.3, 1, 30],
} as const;

/** One of the two servers fails, and the other's devices are slow or unreachable for a long time. */
export type Takeover = Scaled<typeof TAKEOVER & typeof DEVICES & typeof FLOOD> &
  Drawn<typeof TAKEOVER_FAULTS>;

/**
 * Draws a takeover. Running without a spare is expensive to simulate, so that period is long only if `isLongAlone` is
 * set.
 */
function drawTakeover(draw: Draw, isLongAlone: boolean): Takeover {
  const { storageMs, aloneMs } = drawScales(draw, TAKEOVER, 2);
  return {
    storageMs,
    aloneMs: isLongAlone ? aloneMs : OUTAGE_MS.usual,
    ...drawScales(draw, DEVICES, 1),
    ...drawScales(draw, FLOOD, 1),
    ...drawEach(draw, TAKEOVER_FAULTS),
  };
}

/** A long wait, in which the primary and backup are either idle or holding a packet that they can't send. */
export interface Wait {
  readonly ms: number;
  /** If true, the live server can't send to the clients, and crashes in the end. Otherwise its backup crashes. */
  readonly isCut: boolean;
}

/**
 * Draws a wait. Only some waits are very long, because the heartbeats between primary and backup are expensive to
 * simulate.
 */
function drawWait(draw: Draw): Wait {
  const { ms } = drawScales(draw, { ms: OUTAGE_MS }, draw.chance(0.6) ? 1 : 0);
  return { ms, isCut: draw.chance(0.7) };
}

const JOIN = {
  kilobyteUs: KILOBYTE_US,
  roundTripMs: { least: 0, usual: 2, most: 30 },
  /** The requests per second that arrive during the copy. */
  rate: { least: 0, usual: 20, most: 1_500 },
} as const;

const JOIN_FAULTS = {
  /** If true, the key/value guest's memory is full. */
  isFull: [false, true, true],
  /** If true, every message arrives three times. */
  repeats: [false, false, true],
  /** The position of the only working spare, on a scale from 0 (the first server) to 1 (the last). */
  place: [0, 0.5, 1, 1],
  /** The state of the remaining servers. A `mute` one receives messages, but its own are lost. */
  rest: ['down', 'paused', 'mute'],
  kind: ['get', 'put', 'expiring'],
} as const;

/** A spare joins a busy server over a slow channel, and then has to take over. */
export type Join = Scaled<typeof JOIN> & Drawn<typeof JOIN_FAULTS>;

/** Draws a join. */
function drawJoin(draw: Draw): Join {
  return { ...drawScales(draw, JOIN, 3), ...drawEach(draw, JOIN_FAULTS) };
}

const BUSY_JOIN = {
  /** The slowdown of the new backup's machine. */
  slowness: [20, 100, 4_000],
  /** The server that crashes while the guest is still computing. */
  victim: ['none', 'live', 'backup'],
} as const;

/** A spare joins while the guest computes without a pause, and then turns out to be slow. */
export type BusyJoin = Drawn<typeof BUSY_JOIN>;

/** Draws a join for the gauge. */
function drawBusyJoin(draw: Draw): BusyJoin {
  return drawEach(draw, BUSY_JOIN);
}

/** A step in which new backups keep failing. */
export interface Churn {
  readonly copies: number;
  /**
   * What happens after each copy. With `swap`, the live server is cut off, so the two swap roles. Otherwise the server
   * with the copy crashes, or is disconnected before it can become the backup.
   */
  readonly fault: 'swap' | 'crash' | 'interrupt';
  /** How long the answer to a test-and-set takes, in ms. */
  readonly claimMs: number;
}

const CHURNS = {
  swaps: { least: 1, usual: 3, most: 136 },
  losses: { least: 1, usual: 3, most: 36 },
} as const;

/** Draws two series of lost backups: one with failovers, and one in which the live server stays the same. */
function drawChurns(draw: Draw): Churn[] {
  const { swaps, losses } = drawScales(draw, CHURNS, 2);
  const claimMs = draw.pick([0, 0, 100]);
  return [
    { copies: swaps, fault: 'swap', claimMs },
    { copies: losses, fault: draw.pick(['crash', 'interrupt']), claimMs },
  ];
}

const ATTEMPT = {
  /**
   * What happens to the nth message: it is lost, late or duplicated, or its link fails from that message on. With
   * `switch` and `storage`, the nth call to that device fails, and the calls around it succeed.
   */
  fault: ['lost', 'late', 'again', 'one way', 'both ways', 'switch', 'storage'],
  lateMs: [30, 150, 700],
  lost: ['calls', 'answers'],
  /** The time between two pairs of requests. */
  gapMs: [3, 15, 60],
  /** The number of packets that the live server is unable to send when the attempt starts. */
  unsent: [0, 0, 0, 3],
  /** The time from the fault to `next`. */
  afterMs: [0, 30, 60, 700],
  /**
   * What follows: the other servers restart, or the live server crashes or pauses. With `failover`, the script first
   * waits for a backup.
   */
  next: ['nothing', 'restart', 'crash', 'crash', 'pause', 'failover'],
} as const;

/** One change of roles with one fault. */
export interface Attempt extends Omit<Drawn<typeof ATTEMPT>, 'afterMs'> {
  readonly afterMs: number;
  readonly nth: number;
}

const TRANSITIONS = {
  /** What makes a server claim an epoch: the live one crashes or pauses, the others restart, or the link fails. */
  cause: ['crash', 'crash', 'pause', 'restart', 'split'],
  roundTripMs: [0, 2, 10],
} as const;

/** The same change of roles, again and again. */
export interface Transitions extends Drawn<typeof TRANSITIONS> {
  /**
   * When the counting of messages starts: while nothing changes, at the `cause`, when an epoch is won, at the first
   * piece of a copy, or when a server has restored the copy.
   */
  readonly moment: 'steady' | 'failure' | 'won' | 'copying' | 'restored';
  readonly attempts: readonly Attempt[];
}

/** A handshake is over after this many messages, and the first calls of a new primary after this many calls. */
const MESSAGES = 8;
const DEVICE_CALLS = 3;

/** Draws attempts that aim one kind of fault at each of the first few messages or calls. */
function drawTransitions(
  draw: Draw,
  moment: Transitions['moment'],
  faults: readonly Attempt['fault'][],
): Step {
  const attempts = faults.flatMap((fault) => {
    const length = fault === 'switch' || fault === 'storage' ? DEVICE_CALLS : MESSAGES;
    return Array.from({ length }, (_, i) => {
      const drawn = drawEach(draw, ATTEMPT);
      // A broken link matters mostly if it outlasts the failure timeouts.
      const afterMs = fault.includes('way') ? draw.pick([drawn.afterMs, 700, FAILOVER_MS]) : drawn.afterMs;
      return { ...drawn, fault, afterMs, nth: i + 1 };
    });
  });
  return { is: 'transitions', moment, ...drawEach(draw, TRANSITIONS), attempts };
}

const SERIES = { attempts: { least: 1, usual: 3, most: 16 } } as const;

/** Draws many attempts that all fail in the same way, so that any penalty or back-off keeps growing. */
function drawSeries(draw: Draw): Step {
  const moment = draw.pick(['steady', 'copying', 'restored'] as const);
  const attempt: Attempt = {
    ...drawEach(draw, ATTEMPT),
    ...drawEach(draw, {
      fault: ['one way', 'both ways'],
      nth: [1, 2],
      next: ['nothing', 'restart'],
    } as const),
    afterMs: FAILOVER_MS,
    unsent: 0,
  };
  const attempts = Array.from({ length: drawScales(draw, SERIES, 1).attempts }, () => attempt);
  return { is: 'transitions', moment, ...drawEach(draw, TRANSITIONS), attempts };
}

const DEADLINE = {
  packets: { least: 1, usual: 10, most: 200 },
  outageMs: { least: 500, usual: 3_000, most: 30_000 },
} as const;

/** A device is unreachable while requests pile up. */
export interface Deadline extends Scaled<typeof DEADLINE> {
  readonly device: 'switch' | 'storage';
  /** The server that crashes when the outage begins. With `later`, the live server crashes when it ends. */
  readonly victim: 'none' | 'live' | 'backup' | 'later';
}

function drawDeadlines(draw: Draw): Step[] {
  const outages = [
    { device: 'switch', victim: draw.pick(['none', 'live', 'backup'] as const) },
    { device: 'switch', victim: 'later' },
    { device: 'storage', victim: draw.pick(['none', 'live', 'backup', 'backup'] as const) },
  ] as const;
  return outages.map((outage) => ({ is: 'deadline', ...outage, ...drawScales(draw, DEADLINE, 2) }));
}

export const MAX_SERVERS = 12;

const SERVERS = { least: 2, usual: 3, most: MAX_SERVERS } as const;
const MAX_LAG = { least: 1_000, usual: MAX_LAG_INSTRUCTIONS, most: 4_000_000_000 } as const;
const MAX_WAITING = { least: 1, usual: MAX_WAITING_PACKETS, most: 1_000 } as const;

const CLUSTER = {
  backup: ['second', 'second', 'last', 'last', 'none'],
  /** The offset of the first server's wall clock. The sign alternates from server to server. */
  clockOffMs: [0, CLOCK_SKEW_MS, -CLOCK_SKEW_MS],
} as const;

/** One step of a run. Each starts with a healthy cluster. */
export type Step =
  | ({ readonly is: 'load' } & Load)
  | ({ readonly is: 'backlog' } & Backlog)
  | ({ readonly is: 'lag' } & Lag)
  | ({ readonly is: 'takeover' } & Takeover)
  | ({ readonly is: 'wait' } & Wait)
  | ({ readonly is: 'join' } & Join)
  | ({ readonly is: 'busy join' } & BusyJoin)
  | ({ readonly is: 'churn' } & Churn)
  | ({ readonly is: 'transitions' } & Transitions)
  | ({ readonly is: 'deadline' } & Deadline);

export interface Plan extends Setup, Drawn<typeof CLUSTER> {
  readonly servers: number;
  /** The size of the requests whose cost is measured. */
  readonly bytes: number;
  /** The steps, in order. */
  readonly episodes: readonly Step[];
}

/**
 * Draws the value of an option, with a bias toward `common`. We don't use `drawScales`, because it favours large
 * values and both ends of the range matter here.
 */
function drawOption(draw: Draw, { least, usual, most }: Dimension, common = usual): number {
  const [small, large] = [drawLogarithmic(draw, least, usual), drawLogarithmic(draw, usual, most)];
  const drawn = draw.pick([least, small, small, common, common, large, most]);
  return draw.aimed?.(least, most) ?? drawn;
}

function drawPlan(draw: Draw, guest: Guest, servers: Dimension, steps: readonly Step[]): Plan {
  return {
    guest,
    servers: drawOption(draw, servers),
    // Round to a multiple of 200, so that code that divides the limit still gets a whole number of instructions.
    maxLag: 200 * Math.ceil(drawOption(draw, MAX_LAG) / 200),
    // All other tests use the usual value.
    maxWaiting: drawOption(draw, MAX_WAITING, MAX_WAITING.most),
    ...drawScales(draw, { bytes: { least: 1, usual: 40, most: MAX_PACKET_BYTES } }, 1),
    ...drawEach(draw, CLUSTER),
    episodes: steps,
  };
}

export function worldOf({ guest, servers, maxLag, maxWaiting, clockOffMs, ...plan }: Plan): DrawnWorld {
  const offsets = Array.from({ length: servers }, (_, i): [string, number] => [
    `n${i + 1}`,
    i % 2 === 0 ? clockOffMs : 0 - clockOffMs,
  ]);
  const backup = { second: 'n2', last: `n${servers}`, none: 'none' }[plan.backup];
  return {
    servers,
    settings: { guest, maxLag, maxWaiting, backup, clocksOffMs: Object.fromEntries(offsets) },
  };
}

/** Part C has no new backups, so a run has room for only one failure. */
export function drawFailoverPlan(draw: Draw): Plan {
  const guest = draw.pick(['kv', 'echo', 'echo', 'echo', 'gauge', 'gauge', 'corners', 'corners'] as const);
  const loads = drawLoads(draw, guest).map(
    (load, i) => ({ is: 'load', ...load, crashes: i > 0 && load.crashes }) as const,
  );
  const last = draw.pick<Step>([
    { is: 'backlog', ...drawBacklog(draw, ['backup']) },
    { is: 'takeover', ...drawTakeover(draw, true) },
  ]);
  const plan = drawPlan(draw, guest, { least: 1, usual: 2, most: 4 }, [
    { is: 'load', ...drawSlowLoad(draw) },
    ...loads,
    last,
  ]);
  // Use the usual lag limit, so that the backup doesn't slow this guest down. The script needs to know when it halts.
  return guest === 'corners' ? { ...plan, maxLag: MAX_LAG.usual } : plan;
}

/** Draws each kind of step that suits the guest, in random order. A short plan keeps only one. */
export function drawRedundancyPlan(draw: Draw, guest: Guest, isShort: boolean): Plan {
  const all: Step[] = [
    ...drawLoads(draw, guest).map((load) => ({ is: 'load', ...load }) as const),
    { is: 'takeover', ...drawTakeover(draw, guest === 'disk' || draw.chance(0.5)) },
    { is: 'join', ...drawJoin(draw) },
    { is: 'load', ...drawSlowLoad(draw) },
  ];
  // The disk guest sends too few packets for a backlog, but its small machine is quick to copy.
  const churns = guest === 'disk' ? drawChurnSteps(draw) : [];
  if (guest !== 'disk') {
    all.push({ is: 'backlog', ...drawBacklog(draw, ['live', 'spare', 'spare', 'spare']) });
    all.push({ is: 'wait', ...drawWait(draw) });
    all.push({ is: 'lag', ...drawLag(draw, ['live', 'live', 'live', 'backup', 'none']) });
  }
  if (guest === 'gauge') all.push({ is: 'busy join', ...drawBusyJoin(draw) });
  // Put the repeated copies first, while they are cheap. The judges copy a machine's whole history with each
  // snapshot.
  const steps = isShort ? [draw.pick([...churns, ...all])] : [...churns, ...draw.sample(all, all.length)];
  return drawPlan(draw, guest, SERVERS, steps);
}

function drawChurnSteps(draw: Draw): Step[] {
  return drawChurns(draw).map((churn) => ({ is: 'churn', ...churn }));
}

/** Draws a run for the gauge guest. It is the only guest that can compute for a long time without input or output. */
export function drawBusyPlan(draw: Draw): Plan {
  const steps: Step[] = [
    ...drawChurnSteps(draw),
    { is: 'busy join', ...drawBusyJoin(draw) },
    { is: 'lag', ...drawLag(draw, ['backup', 'backup', 'backup', 'none']) },
  ];
  const plan = drawPlan(draw, 'gauge', SERVERS, steps);
  // Reaching a larger limit would take too long.
  return { ...plan, maxLag: Math.min(plan.maxLag, MAX_LAG.usual) };
}

/** Draws faults that hit single messages and calls while roles change. */
export function drawTransitionPlan(draw: Draw): Plan {
  const guest = draw.pick(['kv', 'kv', 'gauge', 'echo', 'disk'] as const);
  const [once, lasting] = [['lost', 'late', 'again'] as const, ['one way', 'both ways'] as const];
  const devices = guest === 'disk' ? (['switch', 'storage'] as const) : (['switch'] as const);
  const all = [
    drawTransitions(draw, 'steady', [...devices, draw.pick(once)]),
    drawTransitions(draw, 'failure', ['storage']),
    drawTransitions(draw, 'won', devices),
    drawTransitions(draw, draw.pick(['won', 'copying'] as const), [draw.pick([...once, ...lasting])]),
    drawTransitions(draw, 'restored', [draw.pick(once), draw.pick(lasting), 'switch']),
    drawSeries(draw),
    ...drawDeadlines(draw),
  ];
  const plan = drawPlan(draw, guest, { least: 2, usual: 2, most: 3 }, draw.sample(all, all.length));
  // The deadlines are firm here, so the options must not slow the guest down.
  return { ...plan, maxLag: MAX_LAG.usual, maxWaiting: MAX_WAITING.usual };
}
