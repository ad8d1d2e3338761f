import type { Limits, PlanLimits } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import type { Plan, Round, Environment } from './plan.ts';
import { playFirstPair } from './rounds.ts';

/* What the handout has taught by each of its questions, as limits on `D/worlds`. */

const about =
  'The seed picks the guest, the clients and the faults of two servers. It picks only what the handout has taught ' +
  'by this step. Every request must be answered, and to the clients and the disk, the service must look like a ' +
  'single machine (§2.2). If neither server fails, the backup must catch up.';

const PAIR = { servers: [2], least: [4] } as const satisfies PlanLimits<Plan['world']>;

/** Step 7 limits the lag. */
const ANY_LAG = { ...PAIR, maxLag: [4_000_000_000] } as const satisfies PlanLimits<Plan['world']>;

/** The other guests use the disk, a timer and the clock, which survive a failover only after steps 9b and 11b. */
const GAUGE = { ...PAIR, guest: ['gauge'] } as const satisfies PlanLimits<Plan['world']>;

const LOSSY = {
  diskMs: [2],
  diskFails: [0],
  bytesPerMs: [0],
  answerMs: [0, 1, 10],
} as const satisfies PlanLimits<Environment>;

/** Outages of the channel that end long before any failure timeout. */
const BRIEF = {
  loses: [{ sends: 'lost' }, { hears: 'lost' }, { sends: 'late' }],
  lateMs: [20],
  lastsMs: [20, 60],
} as const satisfies PlanLimits<Round['long']>;

const NO_FAILURE = {
  around: LOSSY,
  short: BRIEF,
  long: BRIEF,
  slowness: [1],
  burst: [0],
  muteMs: [0],
  fault: ['none'],
  downMs: [0, 50],
} as const satisfies PlanLimits<Round>;

function limited(name: string, title: string, only: Limits<Cluster, Plan>['only']): Limits<Cluster, Plan> {
  return {
    id: `primary-backup/${name}`,
    title,
    about,
    situations: {},
    only,
    run: playFirstPair,
  };
}

/** Step 3. */
export const replay = limited('A/replay-worlds', 'Random requests, with messages out of order', {
  world: ANY_LAG,
  rounds: {
    ...NO_FAILURE,
    length: 1,
    around: { ...LOSSY, loses: [0], againMs: [0], lateMs: [20] },
    short: { length: 0 },
    long: { ...BRIEF, loses: [{ sends: 'late' }] },
  },
});

/** Step 5. */
export const output = limited('B/output-worlds', 'Random requests over a bad channel', {
  world: ANY_LAG,
  rounds: { ...NO_FAILURE, length: 1 },
});

/** Step 7. */
export const lag = limited('B/lag-worlds', 'Random bursts, with a slow backup', {
  world: { ...GAUGE, maxLag: [200_000] },
  rounds: { ...NO_FAILURE, length: 1, slowness: [20, 1_000], burst: [0, 400] },
});

/** Step 8c. */
export const takeover = limited('B/takeover-worlds', 'The primary crashes at a random moment', {
  world: GAUGE,
  rounds: { ...NO_FAILURE, length: 1, long: { ...BRIEF, victim: ['live'] }, fault: ['crash'] },
});

/** Step 9a. */
export const survivor = limited('C/survivor-worlds', 'The backup is lost at a random moment', {
  world: GAUGE,
  rounds: {
    ...NO_FAILURE,
    length: 1,
    long: { ...BRIEF, victim: ['other'], lastsMs: [20, 60, 900] },
    failing: ['it'],
    fault: ['crash'],
  },
});
