import { drawEach, drawLogarithmic, drawScales } from '@lockstep/test-harness/services';
import type { Dimension } from '@lockstep/test-harness/services';
import type { Draw } from '@lockstep/test-harness/suite';
import type { KvSettings } from '../../src/settings.ts';
import { LOG_BYTES } from '../shared/choices.ts';
import { FAULTS } from './stage.ts';
import type { Faults, Step } from './stage.ts';
import { clerks, counts, durations, leases, locks, sizes } from './steps/index.ts';

/** One minute. */
export const MINUTE_MS = 60_000;

/**
 * Pairs a dimension with the test step that exercises it. The step runs only when the dimension has an extreme value,
 * so `usual` is never used.
 */
function range(least: number, most: number, step: Step): Dimension & { readonly step: Step } {
  return { least, usual: least, most, step };
}

/** The handout states the largest values. */
export const DIMENSIONS = {
  restarts: range(0, 24, counts.manyRestarts),
  keys: range(0, 1400, counts.manyKeys),
  clerks: range(1, 1400, clerks.manyClerks),
  visitors: range(1, 40, clerks.manyVisitors),
  inFlight: range(1, 1400, counts.manyInFlight),
  waiting: range(1, 400, counts.manyWaiting),
  writes: range(0, 1400, counts.manyWrites),
  gets: range(0, 400, counts.manyReads),
  fastGets: range(0, 1400, counts.manyReads),
  rejections: range(0, 400, counts.manyRejections),
  idleMs: range(0, 15 * MINUTE_MS, durations.idleTime),
  outageMs: range(0, 8 * MINUTE_MS, durations.outage),
  noMajorityMs: range(0, 1.5 * MINUTE_MS, durations.noMajority),
  roundTripMs: range(0, 340, durations.slowClient),
  applyMs: range(0, 300, durations.slowApply),
  raftMs: range(0, 140, durations.slowRaft),
  handovers: range(4, 8, leases.manyHandovers),
  holdMs: range(0, 8 * MINUTE_MS, locks.longHold),
  contenders: range(1, 100, locks.manyContenders),
  locks: range(1, 150, locks.manyLocks),
  turns: range(1, 350, locks.manyTurns),
  doubts: range(0, 150, locks.manyDoubts),
  keyBytes: range(1, 100_000, sizes.longKeys),
  valueBytes: range(0, 1_400_000, sizes.largeValues),
  together: range(1, 700, counts.manyOnSlowLink),
  gapMs: range(0, 15 * MINUTE_MS, counts.rareRequests),
};

type Name = keyof typeof DIMENSIONS;

/** Restarts run first, while the state is small. Large texts and long series run last. The other steps are shuffled. */
const FIRST: readonly Name[] = ['restarts'];
const LAST: readonly Name[] = ['keyBytes', 'valueBytes', 'together', 'gapMs'];

/** The dimensions that make snapshots large. */
const STATE: readonly Name[] = ['keys', 'clerks', 'inFlight', 'waiting', 'writes'];
const TEXTS: readonly Name[] = ['keyBytes', 'valueBytes'];
/** The minimum `maxLogBytes` per item of state. With less, a run would spend most of its time copying snapshots. */
const LOG_BYTES_PER_ITEM = 15;
/** Up to these sizes, a run is cheap to simulate with any `maxLogBytes`. */
const FEW_ITEMS = 100;
const SHORT_TEXT_BYTES = 5000;
/** The largest `maxClerks` for a run that has only a few clerks. */
const FEW_CLERKS = 30;

interface Planned {
  readonly name: Name;
  readonly amount: number;
  readonly faults: Faults;
}

/** A whole run. */
export interface Plan {
  readonly servers: number;
  readonly settings: KvSettings;
  readonly steps: readonly Planned[];
}

/** What one test draws. */
export interface Scope {
  readonly part: 'A' | 'B' | 'C' | 'D';
  readonly reads?: 'index' | 'lease';
  /** The steps of every run. They cost little, even at their largest. */
  readonly cheap: readonly Name[];
  /** The expensive steps, and how many of them to include in one run. */
  readonly costly: readonly Name[];
  readonly count: number;
}

/** Every step uses an extreme amount, because other tests cover the usual amounts. */
function drawSteps(draw: Draw, { cheap, costly, count }: Omit<Scope, 'part'>): Planned[] {
  const chosen = draw.sample([...cheap, ...draw.sample(costly, count)], cheap.length + count);
  const amounts = drawScales(
    draw,
    Object.fromEntries(chosen.map((name) => [name, DIMENSIONS[name]])),
    chosen.length,
  );
  const rank = (name: Name): number => (FIRST.includes(name) ? -1 : LAST.indexOf(name) + 1);
  return chosen
    .toSorted((a, b) => rank(a) - rank(b))
    .map((name) => ({ name, amount: amounts[name] ?? 0, faults: drawEach(draw, FAULTS) }));
}

/** Draws the options of part C. Only a small state can have a small `maxLogBytes`. */
function drawLimits(draw: Draw, drawn: readonly Planned[]): Pick<Plan, 'settings' | 'steps'> {
  const items = drawn.reduce((sum, { name, amount }) => sum + (STATE.includes(name) ? amount : 0), 0);
  const small = drawLogarithmic(draw, 1, LOG_BYTES);
  const large = Math.max(LOG_BYTES_PER_ITEM * items, drawLogarithmic(draw, LOG_BYTES, 30 * LOG_BYTES));
  const isSmall = draw.chance(0.7) && items <= FEW_ITEMS;
  const maxLogBytes = draw.chance(0.1) ? undefined : isSmall ? small : large;
  const few = drawLogarithmic(draw, 1, FEW_CLERKS);
  const crowd = drawn.find(({ name }) => name === 'clerks')?.amount;
  const maxClerks = draw.pick([crowd ?? 1, undefined, crowd ?? few, crowd ?? FEW_CLERKS]);
  return {
    settings: {
      ...(maxLogBytes === undefined ? {} : { maxLogBytes }),
      ...(maxClerks === undefined ? {} : { maxClerks }),
    },
    steps: drawn.map((step) =>
      isSmall && TEXTS.includes(step.name)
        ? { ...step, amount: Math.min(step.amount, SHORT_TEXT_BYTES) }
        : step,
    ),
  };
}

/**
 * Draws the options of part D. A server may get a drift bound without `reads: 'lease'`. It must not use leases in
 * that case.
 */
function drawReads(draw: Draw, reads: 'index' | 'lease'): KvSettings {
  const clockDriftBound = draw.pick([0.8, 0.4, 0.1, 0.0001, 0, 0, 0]);
  return reads === 'lease' || draw.chance(0.5) ? { reads, clockDriftBound } : { reads };
}

/**
 * The cluster sizes of each part. We need three servers to test catching up, and five for a minority that includes a
 * follower.
 */
const SERVERS = {
  B: [1, 1, 1, 1, 2, 2, 2, 3, 3, 4, 7],
  C: [1, 1, 2, 3, 3, 3, 3, 3, 3, 4],
  D: [1, 1, 2, 3, 3, 4, 5, 5, 5, 6],
} as const;

/** Draws the steps, and the servers and options that suit them. */
export function drawPlan(draw: Draw, scope: Scope): Plan {
  const { part, reads } = scope;
  const steps = drawSteps(draw, scope);
  if (part === 'A') return { servers: 1, settings: { isAlone: true }, steps };
  const fewest = steps.some(({ name }) => name === 'waiting') ? 3 : 1;
  const servers = draw.pick(SERVERS[part].filter((count) => count >= fewest));
  if (part === 'B') return { servers, settings: {}, steps };
  const limits = drawLimits(draw, steps);
  const isAlone = servers === 1 && draw.chance(0.3);
  const settings = {
    ...limits.settings,
    ...(reads === undefined ? {} : drawReads(draw, reads)),
    ...(isAlone ? { isAlone } : {}),
  };
  return { servers, settings, steps: limits.steps };
}
