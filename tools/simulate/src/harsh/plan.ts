import type { NodeId } from '@lockstep/api';
import { drawShortRounds, type RoundFaultKind, type ShortRound } from '@lockstep/simulator/nemesis';
import type { Draw } from '@lockstep/simulator/suite';
import { drawFaults, type FaultPlan } from '../random-faults.ts';
import type { Faults } from '../types.ts';

/** Maps each fault of a short round to the option that turns it off. */
const ROUND_OPTIONS = {
  crash: 'crashes',
  timeout: 'clockJumps',
  pause: 'pauses',
  'slow disk': 'slowDisks',
  delay: 'delays',
  duplicate: 'duplicates',
  bridge: 'partitions',
} as const satisfies Record<RoundFaultKind, keyof Faults>;

/** The faults that can be aimed at a message. Each has its option, and the times that it may last. */
const AIMED = {
  crash: ['crashes', [0, 0, 0, 100, 1000]],
  'crash all': ['crashes', [0]],
  isolate: ['partitions', [100, 1000, 1500]],
  'cut from servers': ['partitions', [1000, 1500]],
  'cut link': ['partitions', [300, 1500]],
  mute: ['partitions', [300, 1500]],
  deafen: ['partitions', [300, 1500]],
  pause: ['pauses', [100, 1000, 1500]],
  // All timers then fire together, so several servers compete.
  'pause all': ['pauses', [1000]],
  delay: ['delays', [100, 1000, 2000]],
  duplicate: ['duplicates', [100, 1000, 2000]],
  'clock jump': ['clockJumps', [100, 2000]],
} as const satisfies Record<string, readonly [keyof Faults, readonly number[]]>;

/** A fault that waits for a message, and hits its sender or its receiver. */
export interface AimedFault {
  readonly kind: keyof typeof AIMED;
  /**
   * An `unusual` message is the first of its kind for a while. An `early` one arrives while its sender is still
   * writing, and an `answer` goes to a client.
   */
  readonly awaits: 'unusual' | 'early' | 'answer' | 'any';
  readonly skips: number;
  readonly victim: 'sender' | 'receiver';
  readonly forMs: number;
  /** The pause before the next fault waits for its message. */
  readonly restMs: number;
}

/** A short round, in which some clients reach only one side. */
export interface Round extends ShortRound {
  readonly stranded: readonly NodeId[];
}

/** See `playDuel`. */
export interface Duel {
  readonly voter: NodeId;
  readonly crashesVoter: boolean;
  /** How long the voter's writes take, or 0 for its usual disk. */
  readonly writeMs: number;
  /** How long the second side has the voter to itself. */
  readonly turnMs: number;
}

/** See `playOvertaking`. */
export interface Overtaking {
  /** How many requests pass before one is held back. */
  readonly skips: number;
  readonly crashes: boolean;
  /** How long writes take until the crash, or 0 for the usual disk. */
  readonly writeMs: number;
  /** How long the overtaken node is heard without its rival. */
  readonly leadMs: number;
}

/** A few seconds with one source of faults, on a network that may be bad too. */
export interface Episode {
  readonly forMs: number;
  readonly rounds?: readonly Round[];
  readonly aimed?: readonly AimedFault[];
  /** The servers whose disks are slow during the aimed faults. */
  readonly slowDisks?: readonly NodeId[];
  /** The delays of the requests that a majority doesn't need. See `bareQuorums`. */
  readonly spareDelaysMs?: readonly number[];
  readonly overtakings?: readonly Overtaking[];
  readonly duel?: Duel;
  readonly random?: FaultPlan;
  readonly network: Readonly<Record<'lostPercent' | 'latePercent' | 'duplicatedPercent' | 'lateMs', number>>;
}

/** The nodes of a run. */
interface Nodes {
  readonly servers: readonly NodeId[];
  readonly clients: readonly NodeId[];
}

/** The longest time that an episode lasts. */
export const EPISODE_MS = 5_000;
const FAULTS_PER_EPISODE = 20;
/** A longer write would outlast its episode. */
const MAX_WRITE_MS = 600;

/** Draws harsh faults for `forMs`. They stay within the user's limits if the shrinker removes or lowers anything. */
export function drawEpisodes(draw: Draw, given: Faults, nodes: Nodes, forMs: number): Episode[] {
  const faults = { ...given, clockJumps: given.clockJumps === true };
  const hasRounds = faults.partitions !== false && nodes.servers.length > 2;
  const hasDuels = hasRounds && ![faults.crashes, faults.pauses, faults.delays].includes(false);
  return Array.from({ length: Math.ceil(forMs / EPISODE_MS) }, (_, index): Episode => {
    const episode = {
      forMs: Math.min(EPISODE_MS, forMs - index * EPISODE_MS),
      network: drawNetwork(draw, faults),
    };
    const source = draw.pick(['rounds', 'rounds', 'rounds', 'aimed', 'aimed', 'aimed', 'random', 'duel']);
    if (faults.delays !== false && draw.chance(0.1))
      return { ...episode, overtakings: drawOvertakings(draw, faults) };
    if (source === 'duel' && hasDuels) return { ...episode, duel: drawDuel(draw, faults, nodes) };
    if (source === 'random')
      return {
        ...episode,
        random: drawFaults(draw, { ...faults, forMs: episode.forMs }, nodes.servers, nodes.clients),
      };
    if (source === 'rounds' && hasRounds) return { ...episode, rounds: drawRounds(draw, faults, nodes) };
    const slowDisks = nodes.servers.filter(() => faults.slowDisks !== false && draw.chance(0.3));
    const aimed = drawAimed(draw, faults);
    if (faults.delays === false || !draw.chance(0.4)) return { ...episode, slowDisks, aimed };
    const spareDelaysMs = Array.from({ length: 13 }, () => draw.integer(0, draw.pick([100, 300, 1500])));
    // Other faults leave no server to spare, so half of these episodes have none.
    return draw.chance(0.5)
      ? { ...episode, slowDisks, aimed, spareDelaysMs }
      : { ...episode, network: { ...episode.network, lostPercent: 0, latePercent: 0 }, spareDelaysMs };
  });
}

function drawNetwork(draw: Draw, { loss, delays, duplicates }: Faults): Episode['network'] {
  const lateMs = draw.pick([30, 200, 1500]);
  return {
    lostPercent: loss === false ? 0 : draw.pick([0, 0, 0, 5, 20]),
    latePercent: delays === false ? 0 : draw.pick([0, 5, lateMs > 200 ? 15 : 40]),
    duplicatedPercent: duplicates === false ? 0 : draw.pick([0, 0, 5, 20]),
    lateMs,
  };
}

function drawDuel(draw: Draw, { slowDisks }: Faults, { servers }: Nodes): Duel {
  return {
    voter: draw.pick(servers),
    crashesVoter: draw.chance(0.8),
    writeMs: slowDisks === false ? 0 : draw.pick([0, 30]),
    turnMs: draw.pick([20, 100, 200]),
  };
}

function drawOvertakings(draw: Draw, { crashes, slowDisks }: Faults): Overtaking[] {
  return Array.from({ length: 4 }, () => ({
    skips: draw.integer(0, 12),
    crashes: crashes !== false && draw.chance(0.7),
    writeMs: slowDisks === false ? 0 : draw.pick([0, 40]),
    leadMs: draw.pick([10, 50, 200]),
  }));
}

function drawRounds(draw: Draw, faults: Faults, { servers, clients }: Nodes): Round[] {
  const allowed = keysOf(ROUND_OPTIONS).filter((kind) => faults[ROUND_OPTIONS[kind]] !== false);
  const mayCrashMany = (faults.maxDown ?? Infinity) >= servers.length;
  const strands = draw.pick([0, 0.5, 1]);
  return drawShortRounds(draw, FAULTS_PER_EPISODE, allowed).map((round) => ({
    ...round,
    faults: round.faults.map((fault) => ({
      ...fault,
      ...(fault.writeMs !== undefined && { writeMs: Math.min(fault.writeMs, MAX_WRITE_MS) }),
      ...(fault.kind === 'crash' && !mayCrashMany && { role: 'kept' as const }),
    })),
    // The labs' rounds make timers fire early. Here a round has to wait for them.
    withinMs: round.awaits === 'nothing' ? round.withinMs : 2_000,
    stranded: clients.length > 1 && draw.chance(strands) ? [draw.pick(clients)] : [],
  }));
}

/** A deep bug needs the same few steps several times in a row, so an episode leaves most choices out. */
function drawAimed(draw: Draw, faults: Faults): AimedFault[] {
  const allowed = [...keysOf(AIMED), 'crash' as const, 'crash' as const].filter(
    (kind) => faults[AIMED[kind][0]] !== false,
  );
  if (allowed.length === 0) return [];
  const few = <Value>(values: readonly Value[]): Value[] => [1, 2, 3].map(() => draw.pick(values));
  const kinds = few(allowed);
  const awaited = few(['unusual', 'unusual', 'answer', 'any'] as const);
  const rests = few([0, 0, 100, 1000]);
  return Array.from({ length: FAULTS_PER_EPISODE }, () => {
    const kind = draw.pick(kinds);
    const mostMs = draw.pick<number>(AIMED[kind][1]);
    return {
      kind,
      awaits: AIMED[kind][0] === 'crashes' && draw.chance(0.5) ? 'early' : draw.pick(awaited),
      skips: draw.integer(0, draw.pick([1, 4, 10])),
      victim: draw.pick(['sender', 'sender', 'receiver'] as const),
      forMs: draw.integer(mostMs / 2, mostMs),
      restMs: draw.integer(0, draw.pick(rests)),
    };
  });
}

function keysOf<Key extends string>(record: Readonly<Record<Key, unknown>>): Key[] {
  return Object.keys(record) as Key[];
}
