/* The rounds of the tests with quiet periods. Each round is a tiny job with a few faults. */
import { drawEach, type Drawn } from '@lockstep/test-harness/services';
import type { Draw } from '@lockstep/test-harness/suite';

/** The most workers in a job. */
export const WORKERS = 4;

const JOB = {
  workers: [1, 2, 2, 3, WORKERS],
  mapTasks: [1, 2, 3, 5],
  /** Each task makes one call. The longer calls outlast the worker timeout. */
  callMs: [500, 500, 1_200],
} as const;

const TIMING = {
  /** A fault without delay comes before the task's first heartbeat. */
  afterMs: [0, 0, 300],
  /** An outage lasts this long, or until the job is over. */
  outageMs: [300, 1_500, 2_500, 6_000],
} as const;

/** A fault, apart from its timing. */
interface Kind {
  /** `mapping` and `reducing` wait for a call that begins after the previous fault. */
  readonly when: 'now' | 'mapping' | 'reducing' | 'over';
  /**
   * The `busy` worker is in that call, and a `source` may have map output. The `others` are all workers but the latest
   * victim, or all but one if that victim is down.
   */
  readonly who: 'busy' | 'source' | 'others' | 'workers' | 'coordinator';
  readonly what:
    | 'dies'
    | 'restarts'
    | 'is down'
    | 'loses its disk'
    | 'is paused'
    | 'is cut off'
    | 'is cut off from the workers'
    | 'gets no messages';
}

/** A fault in a round. */
export type Fault = Kind & Drawn<typeof TIMING>;

/** A job and its faults. The last fault is the last event before the quiet period. */
export interface Round extends Drawn<typeof JOB> {
  /** Why the job fails, if it does. */
  readonly fails?: 'map' | 'reduce' | 'no input';
  /** The phase in which one call of the first worker never returns. */
  readonly stuck?: 'map' | 'reduce';
  /** If this is set, that call only takes this many times as long as the others. */
  readonly slowdown?: number;
  /** If true, the job doesn't set a worker timeout. */
  readonly usesDefaults?: true;
  readonly faults: readonly Fault[];
}

/** A kind of round. The seed picks whatever it leaves open. */
type Outline = Partial<Omit<Round, 'faults'>> & { readonly faults: readonly (Kind & Partial<Fault>)[] };

function fault(
  when: Kind['when'],
  who: Kind['who'],
  what: Kind['what'],
  outageMs?: Fault['outageMs'],
): Outline['faults'][number] {
  return { when, who, what, ...(outageMs === undefined ? {} : { outageMs }) };
}

const PHASES = ['mapping', 'reducing'] as const;
const OTHERS_DIE = fault('now', 'others', 'dies');

/** In part A, only a worker without map output can die. These jobs have enough of them. */
const ONE_SOURCE = { workers: WORKERS, mapTasks: 1 } as const;

const PART_A: readonly Outline[] = [
  ...PHASES.flatMap((phase): Outline[] => {
    const dies = fault(phase, 'busy', 'dies');
    const restarts = fault(phase, 'busy', 'restarts');
    return [
      { ...ONE_SOURCE, faults: [{ ...dies, afterMs: 0 }] },
      { ...ONE_SOURCE, faults: [dies, { ...dies, afterMs: 300 }] },
      { workers: 1, faults: [restarts, restarts] },
      { faults: [fault(phase, 'busy', 'is down')] },
    ];
  }),
  { ...ONE_SOURCE, callMs: 500, usesDefaults: true, faults: [fault('mapping', 'busy', 'dies')] },
  // The next task may go to a worker that died while it waited for one.
  { ...ONE_SOURCE, faults: [fault('mapping', 'others', 'dies')] },
  // A worker that has come back must be able to time out again.
  { ...ONE_SOURCE, faults: [fault('mapping', 'workers', 'restarts'), fault('mapping', 'busy', 'dies')] },
  {
    ...ONE_SOURCE,
    faults: [fault('mapping', 'workers', 'is down', 1_500), fault('mapping', 'busy', 'dies')],
  },
  { workers: 2, mapTasks: 2, callMs: 500, faults: [fault('reducing', 'source', 'is down', 1_500)] },
  { faults: [fault('over', 'workers', 'restarts')] },
];

/** With two workers, the third reduce task fetches from both after the first two have ended. */
const LATE_FETCH = { workers: 2, mapTasks: 2, callMs: 500 } as const;

const PART_B: readonly Outline[] = [
  ...PHASES.flatMap((phase): Outline[] => {
    const dies = fault(phase, 'source', 'dies');
    const loses = fault(phase, 'source', 'loses its disk');
    const restarts = fault(phase, 'coordinator', 'restarts');
    return [
      { workers: 3, mapTasks: 5, faults: [dies, dies] },
      { workers: 2, mapTasks: 3, faults: [loses, loses] },
      { faults: [restarts] },
      { workers: 3, faults: [restarts, fault(phase, 'busy', 'dies')] },
      { faults: [fault(phase, 'coordinator', 'is cut off')] },
      { workers: 1, faults: [fault(phase, 'busy', 'gets no messages')] },
    ];
  }),
  { ...LATE_FETCH, faults: [fault('reducing', 'source', 'dies')] },
  { ...LATE_FETCH, faults: [fault('mapping', 'busy', 'is cut off from the workers', 2_500), OTHERS_DIE] },
  { workers: 2, faults: [fault('mapping', 'busy', 'is paused', 1_500), OTHERS_DIE] },
  { faults: [fault('mapping', 'coordinator', 'is down')] },
  // These two workers miss the end of the job.
  { workers: 3, mapTasks: 1, callMs: 500, faults: [fault('reducing', 'busy', 'gets no messages', 6_000)] },
  { workers: 3, mapTasks: 1, callMs: 500, faults: [fault('reducing', 'busy', 'is cut off', 6_000)] },
  { faults: [fault('over', 'coordinator', 'restarts')] },
];

/** Each worker gets a task in each phase. */
const STRAGGLER = { workers: 3, mapTasks: 3, callMs: 500 } as const;

/** The one healthy worker is busy with the failing task, so no backup frees the stuck one first. */
const FAILING = { workers: 2, mapTasks: 2, callMs: 500 } as const;

const PART_C: readonly Outline[] = [
  ...(['map', 'reduce'] as const).flatMap((phase): Outline[] => {
    const when = phase === 'map' ? 'mapping' : 'reducing';
    return [
      { ...STRAGGLER, stuck: phase, faults: [fault(when, 'busy', 'dies')] },
      { ...STRAGGLER, stuck: phase, faults: [fault('now', 'coordinator', 'restarts')] },
      { ...STRAGGLER, stuck: phase, faults: [fault('now', 'busy', 'gets no messages', 6_000)] },
      { ...FAILING, stuck: phase, fails: phase, faults: [] },
      { fails: phase, faults: [fault(when, 'busy', 'is cut off', 6_000)] },
    ];
  }),
  // A backup takes the time of three calls to win, so the abandoned call returns during its worker's next task.
  { ...STRAGGLER, callMs: 1_200, stuck: 'map', slowdown: 3.7, faults: [] },
  // A backup has finished the straggler's task. It's free again, and must do the rest alone.
  { ...STRAGGLER, stuck: 'map', faults: [fault('reducing', 'others', 'dies')] },
  { ...FAILING, stuck: 'map', fails: 'map', faults: [fault('now', 'busy', 'is cut off', 6_000)] },
  { fails: 'map', faults: [fault('mapping', 'coordinator', 'restarts')] },
  { fails: 'map', faults: [fault('over', 'workers', 'restarts')] },
  { fails: 'no input', faults: [fault('over', 'workers', 'restarts')] },
  { faults: [fault('over', 'workers', 'dies')] },
];

/** The kinds of round in each test. Steps 3.1 and 8 get those of their part that they have taught. */
const OUTLINES = {
  'A/takeover-worlds': PART_A.filter(({ faults }) => faults.every(({ what }) => what === 'dies')),
  'A/quiet-worlds': PART_A,
  'B/quiet-worlds': PART_B,
  'C/straggler-worlds': PART_C.filter(({ stuck, fails }) => stuck !== undefined && fails === undefined),
  'C/quiet-worlds': PART_C,
};

/** The id of a test, without the lab's. */
export type TestName = keyof typeof OUTLINES;

/** How many rounds of a run combine the faults of two outlines. */
const MIXED_ROUNDS = 3;

/** Draws a round of each kind, and a few that mix their faults. In the latter, one worker is left alone at the end. */
export function drawRounds(draw: Draw, name: TestName): Round[] {
  const outlines = OUTLINES[name];
  const midway = outlines.flatMap(({ faults }) => faults).filter(({ when }) => when !== 'over');
  const mixed = Array.from({ length: MIXED_ROUNDS }, (): Outline => {
    const faults = draw
      .sample(midway, 2)
      .toSorted((a, b) => Number(a.when === 'reducing') - Number(b.when === 'reducing'));
    return { faults: [...faults, OTHERS_DIE] };
  });
  return [...outlines, ...mixed].map(({ faults, ...job }) => ({
    ...drawEach(draw, JOB),
    ...job,
    faults: faults.map((kind) => ({ ...drawEach(draw, TIMING), ...kind })),
  }));
}
