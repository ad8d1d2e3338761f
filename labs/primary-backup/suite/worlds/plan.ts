import { drawEach } from '@lockstep/test-harness/services';
import type { Drawn } from '@lockstep/test-harness/services';
import type { Draw, DrawnWorld } from '@lockstep/test-harness/suite';
import { drawOutage } from './outages.ts';
import type { Outage } from './outages.ts';

const WORLD = {
  servers: [2, 2, 3, 3, 4],
  guest: ['kv', 'disk', 'gauge'],
  clients: [1, 1, 2],
  /** A client's pause between two requests. */
  restMs: [0.1, 5, 40],
  /**
   * The clients' pause between requests during the final failovers. With 0, the key/value guest gets no load and only
   * reads its clock now and then.
   */
  quietMs: [0, 0, 5, 100],
  /** The minimum number of requests per client and round. */
  least: [4, 4, 9],
  maxLag: [200_000, 2_000_000] as readonly number[],
  /** The offset of the first server's wall clock. The sign alternates from server to server. */
  clockOffMs: [900, -900],
  /** The value that the first server's random number generator keeps returning. */
  word: ['any', 'any', 0],
} as const;

/** The disk and the links between servers in one round. */
const SURROUNDINGS = {
  diskMs: [2, 50, 250],
  /** Every nth disk request fails. 0 means never. */
  diskFails: [0, 0, 3],
  loses: [0, 0, 0.05],
  againMs: [0, 0, 8, 1_500],
  lateMs: [0, 0, 20],
  /** The base one-way latency. */
  wireMs: [0, 5],
  bytesPerMs: [0, 0, 1_000, 250],
  /** The delay of another server's replies to the live one. */
  answerMs: [0, 0, 1, 10, 70, 900],
} as const;

/** In each round, servers lose connections in the middle of their work, and then one fails. */
const ROUND = {
  /** The factor by which the other servers' machines are slowed down until the failure. */
  slowness: [1, 20, 1_000],
  /**
   * The long outage starts once clients have worked for this long. The trigger is the nth event that reaches the
   * victim in the middle of a step.
   */
  sinceMs: [5, 20, 100, 300],
  overlap: [1, 2, 3, 5, 9, 33],
  /** The number of packets that the guest receives during each outage. */
  burst: [0, 400, 400],
  /** How long the live server can't send to clients before the long outage. */
  muteMs: [0, 0, 40],
  fault: ['crash', 'crash', 'pause', 'none'],
  /**
   * Which server fails: the outage's victim, or the live server. In the second case, the victim may have to take
   * over.
   */
  failing: ['it', 'live'],
  effects: [0, 0, 1, 2, 3, 5, 9, 17],
  downMs: [0, 50, 400, 900],
} as const;

export type Environment = Drawn<typeof SURROUNDINGS>;

export interface Round extends Drawn<typeof ROUND> {
  readonly around: Environment;
  readonly short: readonly Outage[];
  readonly long: Outage;
}

export interface Plan {
  readonly world: Drawn<typeof WORLD>;
  /** The disk and network conditions after the last round. */
  readonly around: Environment;
  readonly rounds: readonly Round[];
  /**
   * The outages of the live server that precede its crashes. Each crash comes just after another server has received
   * a copy.
   */
  readonly successions: readonly Succession[];
}

interface Succession extends Outage {
  readonly aloneMs: number;
  /** If true, the outage starts before the machine is copied. */
  readonly isEarly?: boolean;
}

/** The durations of outages in ms. The short ones end before most failure timeouts. */
const SHORT_MS = [20, 60, 120];
const LONG_MS = [0, 5, 20, 60, 120, 900, 2_300];
const SUCCESSION_MS = [20, 40, 120];

/** How long the live server runs without a backup before each copy, in ms. */
const ALONE_MS = [0, 250, 250, 250];

/** Outages that matter even when they are short. */
const SHORT = [
  { sends: 'lost' },
  { sends: 'lost' },
  { hears: 'lost' },
  { sends: 'late' },
  { clients: 'to send' },
] as const;

/** Outages that still allow another server to take over, unlike those in `LAST`. */
const HARMLESS = [
  { victim: 'live', loses: {} },
  { victim: 'live', loses: {} },
  { victim: 'live', loses: { sends: 'late' } },
  { victim: 'live', loses: { clients: 'to send' }, isEarly: true },
  { victim: 'other', loses: { sends: 'late' } },
] as const;
const LAST = [
  { victim: 'live', loses: { sends: 'lost' } },
  { victim: 'live', loses: { sends: 'lost' } },
  { victim: 'live', loses: { clients: 'to send' } },
] as const;

function drawSuccession(
  draw: Draw,
  kinds: readonly Pick<Succession, 'victim' | 'loses' | 'isEarly'>[],
): Succession {
  return { ...drawOutage(draw, SUCCESSION_MS), ...draw.pick(kinds), aloneMs: draw.pick(ALONE_MS) };
}

export function drawPlan(draw: Draw, rounds: number): Plan {
  return {
    world: drawEach(draw, WORLD),
    around: drawEach(draw, SURROUNDINGS),
    rounds: Array.from({ length: rounds }, () => ({
      around: drawEach(draw, SURROUNDINGS),
      short: Array.from({ length: draw.integer(1, 3) }, () => ({
        ...drawOutage(draw, SHORT_MS),
        loses: draw.pick(SHORT),
      })),
      long: drawOutage(draw, LONG_MS),
      ...drawEach(draw, ROUND),
    })),
    successions: [
      ...Array.from({ length: 3 }, () => drawSuccession(draw, HARMLESS)),
      drawSuccession(draw, LAST),
    ],
  };
}

/**
 * Draws a plan with one round, which often meets a server in the middle of a step. That needs a live server whose
 * guest waits for the disk.
 */
export function drawShortPlan(draw: Draw): Plan {
  const plan = drawPlan(draw, 1);
  if (draw.pick([true, false])) return plan;
  const rounds = plan.rounds.map((round) => ({ ...round, long: { ...round.long, victim: 'live' as const } }));
  return { ...plan, world: { ...plan.world, guest: 'disk' }, rounds };
}

export function worldOf({ world }: Plan): DrawnWorld {
  const { servers, guest, maxLag, clockOffMs, word } = world;
  const off = Array.from({ length: servers }, (_, i) => [
    `n${i + 1}`,
    i % 2 === 0 ? clockOffMs : -clockOffMs,
  ]);
  const clocksOffMs = Object.fromEntries(off) as Readonly<Record<string, number>>;
  return {
    servers,
    settings: { guest, maxLag, clocksOffMs, words: word === 'any' ? {} : { n1: word } },
  };
}
