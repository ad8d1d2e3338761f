import { drawEach } from '../draws/drawn.ts';
import type { Draw } from '../suite/types.ts';

/**
 * Names servers by their part in the run, so that a round keeps its meaning when the shrinker removes earlier ones.
 *
 * - `last` handled the previous round's last arrival.
 * - `kept` is a member that the previous majority had too, and `joined` is a new member, if there is one.
 * - `writing` is every server with an unfinished write.
 */
export type Role = 'last' | 'kept' | 'joined' | 'writing' | 'majority' | 'minority';

/**
 * The faults that a round can add to its partition.
 *
 * - After a `crash`, the server restarts at once.
 * - `timeout` is `ScriptWorld.timeOut`. A contract with leases forbids it, because the clock jumps.
 * - A `pause` of a member leaves no majority at all. A `slow disk` also slows down a restart.
 * - `delay` holds back the messages in flight, and `duplicate` repeats the round's requests in a later round.
 * - A `bridge` reaches both sides of the partition.
 */
export const ROUND_FAULTS = [
  'crash',
  'timeout',
  'pause',
  'slow disk',
  'delay',
  'duplicate',
  'bridge',
] as const;

/** See {@link ROUND_FAULTS}. */
export type RoundFaultKind = (typeof ROUND_FAULTS)[number];

/** A fault that begins with a round. */
export interface RoundFault {
  readonly kind: RoundFaultKind;
  readonly role: Role;
  /** For how many further rounds a disk stays slow, or a message stays in the network. */
  readonly rounds?: number;
  readonly writeMs?: number;
}

/** One round. It stays valid if the shrinker removes items or lowers numbers. */
export interface ShortRound {
  /**
   * How the majority changes. `swap` replaces one member. `with last` and `without last` keep only as many members as
   * two majorities must share.
   */
  readonly majority: 'same' | 'swap' | 'with last' | 'without last';
  /** Chooses among servers that have the same role. */
  readonly pick: number;
  readonly faults: readonly RoundFault[];
  /** The requests at the start, which a leader that was just cut off accepts too. */
  readonly requests: number;
  /** The pauses before further requests, once the majority has a leader. */
  readonly requestsAfterMs: readonly number[];
  /**
   * What the round waits for. `election` needs a new leader. `next write` happens when a server starts a write
   * because another has finished, or else when the system makes progress.
   */
  readonly awaits: 'nothing' | 'election' | 'leader' | 'progress' | 'next write';
  /** The round ends once the majority has handled this many more messages and disk operations, or after `withinMs`. */
  readonly arrivals: number;
  readonly withinMs: number;
}

type Choices = Pick<ShortRound, 'majority' | 'awaits' | 'requests' | 'requestsAfterMs'> &
  Record<RoundFaultKind, Role | 'none'> &
  Record<'writeMs' | 'slowRounds', number>;

/** The values that a round draws from. */
type Mix = { readonly [Name in keyof Choices]: readonly Choices[Name][] };

const ANY: Mix = {
  majority: ['same', 'swap', 'with last', 'without last', 'without last'],
  awaits: ['nothing', 'election', 'leader', 'progress', 'progress', 'next write'],
  requests: [0, 1, 1, 2],
  requestsAfterMs: [[0], [5], [0, 0.2], [0, 1, 1]],
  crash: ['none', 'none', 'none', 'none', 'last', 'kept', 'writing', 'majority'],
  timeout: ['none', 'last', 'kept', 'joined', 'joined', 'joined', 'majority'],
  pause: ['none', 'none', 'none', 'minority', 'minority', 'minority', 'minority', 'kept'],
  'slow disk': ['none', 'none', 'none', 'none', 'none', 'last', 'kept', 'majority'],
  writeMs: [3, 3, 240, 4000],
  slowRounds: [0, 1, 2, 3],
  delay: ['none', 'none', 'majority'],
  duplicate: ['none', 'majority'],
  bridge: ['none', 'none', 'none', 'none', 'kept'],
};

/** Leaders take turns with work that only they have, so the replicas keep diverging. */
const TAKEOVERS: Mix = {
  ...ANY,
  majority: ['without last'],
  awaits: ['election', 'election', 'election', 'progress', 'progress', 'next write'],
  requests: [0, 1, 1, 3],
  requestsAfterMs: [[5], [5], [0]],
  crash: ['none', 'none', 'writing'],
  timeout: ['joined'],
  'slow disk': ['none'],
  delay: ['none', 'none', 'none', 'none', 'majority'],
  bridge: ['none'],
};

/** Each result must survive on the disk of the one server that two majorities share. */
const CRASHES: Mix = {
  ...ANY,
  majority: ['same', 'without last', 'without last'],
  awaits: ['progress', 'progress', 'progress', 'next write'],
  requestsAfterMs: [[0, 1, 1]],
  crash: ['writing', 'writing', 'kept'],
  timeout: ['joined'],
  pause: ['minority'],
  'slow disk': ['none', 'kept', 'kept', 'joined'],
  writeMs: [3, 240],
  slowRounds: [0],
  delay: ['none'],
  bridge: ['none'],
};

/** Two leaders take turns with one server, which must remember in each crash whom it last backed. */
const RIVALS: Mix = {
  ...CRASHES,
  majority: ['without last'],
  awaits: ['election', 'progress', 'progress'],
  requests: [0, 1],
  requestsAfterMs: [[0]],
  crash: ['kept'],
  'slow disk': ['kept'],
  writeMs: [10],
};

/** Without new work, any server can win, so the elections overlap. */
const ELECTIONS: Mix = {
  ...ANY,
  awaits: ['nothing', 'nothing', 'election', 'election', 'next write'],
  requests: [0],
  requestsAfterMs: [[]],
  crash: ['none', 'none', 'kept', 'writing'],
  timeout: ['last', 'kept', 'joined', 'joined', 'majority'],
  'slow disk': ['none', 'none', 'none', 'none', 'kept'],
  writeMs: [3],
};

/** A leader's write ends only after its role has changed. */
const STALLS: Mix = {
  ...TAKEOVERS,
  majority: ['with last', 'without last'],
  awaits: ['nothing', 'election', 'progress'],
  requests: [1, 2],
  crash: ['none'],
  timeout: ['joined', 'kept'],
  'slow disk': ['none', 'last'],
  writeMs: [4000],
  slowRounds: [1, 2],
};

/** A server crashes between two writes, and then is the only link to the next majority. */
const HALF_WRITTEN: Partial<Mix> = {
  majority: ['with last'],
  crash: ['last'],
  timeout: ['joined'],
  delay: ['none'],
};

/** The number of rounds that share one mix. */
const SERIES = 9;

/**
 * Draws a plan for `playShortRounds`. A deep bug needs the same few steps several times in a row, and other faults
 * would get in their way. So each series of rounds has a mix that leaves most choices out (swarm testing). If a test's
 * plan has the result under the name `shortRounds`, the shrinker reduces a failure to its last few rounds.
 *
 * @param allowed the faults that the system's contract allows.
 */
export function drawShortRounds(draw: Draw, count: number, allowed: readonly RoundFaultKind[]): ShortRound[] {
  const rounds: ShortRound[] = [];
  while (rounds.length < count) {
    const mixes = [TAKEOVERS, TAKEOVERS, CRASHES, ELECTIONS, RIVALS, STALLS, drawMix(draw), drawMix(draw)];
    for (const mix of draw.sample(mixes, mixes.length))
      for (let i = 0; i < SERIES && rounds.length < count; i++) {
        const isHalfWritten = rounds.at(-1)?.awaits === 'next write';
        rounds.push(drawRound(draw, isHalfWritten ? { ...mix, ...HALF_WRITTEN } : mix, allowed));
      }
  }
  return rounds;
}

function drawMix(draw: Draw): Mix {
  const few = (values: readonly unknown[]): unknown[] => [draw.pick(values), draw.pick(values)];
  return { ...ANY, ...Object.fromEntries(Object.entries(ANY).map(([name, values]) => [name, few(values)])) };
}

function drawRound(draw: Draw, mix: Mix, allowed: readonly RoundFaultKind[]): ShortRound {
  const { majority, awaits, requests, requestsAfterMs, writeMs, slowRounds, ...roles } = drawEach(draw, mix);
  const faults = allowed.flatMap((kind): RoundFault[] => {
    const role = roles[kind];
    if (role === 'none') return [];
    if (kind === 'slow disk') return [{ kind, role, writeMs, rounds: slowRounds }];
    const isLate = kind === 'delay' || kind === 'duplicate';
    return [{ kind, role, ...(isLate && { rounds: draw.pick([0, 1, 2, 3, 6]) }) }];
  });
  const isExact = awaits !== 'nothing' && awaits !== 'leader' && draw.chance(0.8);
  const arrivals = isExact ? 0 : draw.integer(1, draw.pick([4, 8]));
  const withinMs = awaits === 'nothing' || requestsAfterMs.length === 0 ? 200 : 3000;
  return {
    majority,
    pick: draw.integer(0, 5),
    faults,
    requests,
    requestsAfterMs,
    awaits,
    arrivals,
    withinMs,
  };
}
