/* The rounds of `quiet-worlds`. A part lists what it has taught, and every run has each of those last events. */
import { drawEach } from '@lockstep/test-harness/services';
import type { Drawn } from '@lockstep/test-harness/services';
import type { Draw } from '@lockstep/test-harness/suite';

/** What happens to the last commands before a quiet period. */
export type Ending =
  | 'nothing'
  | 'lost requests'
  | 'lost replies'
  | 'busy services'
  | 'no majority'
  | 'new leader'
  | 'slow leader disk'
  | 'slow follower disks'
  | 'followers restart'
  | 'leader restarts'
  | 'all restart';

/** What delays a server that returns, and has to catch up. */
export type Obstacle = 'nothing' | 'lost requests' | 'busy service' | 'slow disk' | 'crash';

/** The faults that a part has taught. */
export interface PartFaults {
  readonly endings: readonly Ending[];
  readonly obstacles: readonly Obstacle[];
  readonly absences: readonly ('cut' | 'down')[];
  /** Where the leader's snapshot ends. If that is the log's end, no entry follows that could wake a follower. */
  readonly snapshots: readonly ('none' | 'at the end' | 'before the end')[];
  /** What slows down the only server that can win an election; see heirs.ts. */
  readonly delays: readonly ('nothing' | 'slow disk' | 'pause')[];
}

const LAST_COMMANDS = {
  commands: [2, 3, 12],
  /** The pause between commands. At 0.1 ms, a command arrives while the previous one is being sent or written. */
  apartMs: [0, 0.1, 2],
} as const;

/** A round in which the leader accepts some commands, and has to finish them by itself. */
export interface CommandsRound extends Drawn<typeof LAST_COMMANDS> {
  readonly kind: 'commands';
  readonly ending: Ending;
  /** True if a minority is away, so that the leader needs every other server, and its own copy. */
  readonly isBare: boolean;
}

/** Who leads when the server returns. A new leader doesn't know what that server has. */
const LEADERS = ['the same', 'another', 'the same again'] as const;

const CATCH_UP = {
  /** A former leader returns with commands that the others have replaced. */
  former: ['follower', 'leader'],
  missed: [1, 3, 12, 70],
  /** After a long absence, the server's own term forces another election. */
  awayMs: [0, 0, 0, 1500],
  /** What the leader accepts just before the server returns. */
  pending: [0, 0, 0, 1],
  /** How many other servers stay away. With two, the leader needs the returning server. */
  absent: [0, 1, 2],
} as const;

/** A round in which a server misses some commands, and has to catch up without another one. */
export interface CatchUpRound extends Drawn<typeof CATCH_UP> {
  readonly kind: 'catch up';
  readonly leader: (typeof LEADERS)[number];
  readonly obstacle: Obstacle;
  readonly absence: PartFaults['absences'][number];
  readonly snapshot: PartFaults['snapshots'][number];
}

const ROLES = ['voter', 'candidate', 'leader'] as const;
const NEWS = ['request', 'reply'] as const;

/** A round in which only one server can win the next election, and has just lost its term. */
export interface SuccessorRound {
  readonly kind: 'heir';
  readonly role: (typeof ROLES)[number];
  /** The kind of message that is likely to bring it the later term. */
  readonly news: (typeof NEWS)[number];
  readonly delay: PartFaults['delays'][number];
}

/** A round of a run. */
export type QuietRound = CommandsRound | CatchUpRound | SuccessorRound;

/** Log replication. */
export const REPLICATION: PartFaults = {
  endings: ['nothing', 'lost requests', 'lost replies', 'busy services', 'no majority', 'new leader'],
  obstacles: ['nothing', 'nothing', 'lost requests', 'busy service'],
  absences: ['cut'],
  snapshots: ['none'],
  delays: ['nothing'],
};

/** Persistence. */
export const PERSISTENCE: PartFaults = {
  endings: ['slow leader disk', 'slow follower disks', 'followers restart', 'leader restarts', 'all restart'],
  obstacles: ['nothing', 'lost requests', 'slow disk', 'crash'],
  absences: ['down', 'down', 'cut'],
  snapshots: ['none'],
  delays: ['slow disk'],
};

/** Log compaction. */
export const COMPACTION: PartFaults = {
  endings: ['busy services', 'slow leader disk', 'followers restart', 'all restart'],
  obstacles: ['nothing', 'lost requests', 'busy service', 'crash'],
  absences: ['down', 'cut'],
  snapshots: ['at the end', 'before the end'],
  delays: [],
};

/** The races of part E. */
export const HARDEST: PartFaults = {
  endings: [],
  obstacles: [],
  absences: [],
  snapshots: ['none'],
  delays: ['slow disk', 'pause'],
};

/** Returns a round for each combination that matters. The seed picks their order, and everything else. */
export function drawQuietRounds(draw: Draw, partFaults: PartFaults): QuietRound[] {
  const rounds: QuietRound[] = [];
  for (const ending of partFaults.endings) {
    for (const isBare of [false, true])
      rounds.push({ kind: 'commands', ending, isBare, ...drawEach(draw, LAST_COMMANDS) });
  }
  for (const snapshot of partFaults.snapshots) {
    for (const leader of LEADERS) {
      for (const obstacle of partFaults.obstacles) {
        // A service that restarts is no longer busy.
        const absence = obstacle === 'busy service' ? 'cut' : draw.pick(partFaults.absences);
        rounds.push({ kind: 'catch up', leader, obstacle, absence, snapshot, ...drawEach(draw, CATCH_UP) });
      }
    }
  }
  const heirs = partFaults.delays.flatMap((delay) =>
    ROLES.flatMap((role) => NEWS.map((news): SuccessorRound => ({ kind: 'heir', role, news, delay }))),
  );
  return [...draw.sample(rounds, rounds.length), ...draw.sample(heirs, heirs.length)];
}
