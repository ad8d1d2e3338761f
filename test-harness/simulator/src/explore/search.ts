import type { RunResult } from '../suite/run.ts';
import type { Draw } from '../suite/types.ts';
import { SeedChooser, SITE } from '../world/chooser.ts';
import type { Choice } from '../world/chooser.ts';
import { makeDraw } from '../world/draw.ts';
import { aimAt, isAim } from './aim.ts';

/** The number of runs in a batch. They are all chosen before any of their results are known. */
const BATCH = 32;
/** The maximum number of runs in the corpus. The oldest are dropped first. */
const MAX_KEPT = 1_000;
/** The search samples this many runs from its corpus, and mutates the one with the rarest feature. */
const SAMPLE_SIZE = 4;
/** The fraction of runs that target a constant from the code. */
const AIMED = 0.2;

/** One run of a search. */
export interface SearchRun {
  readonly test: string;
  readonly seed: string;
  /** The plan choices that differ from the seed's own. */
  readonly overrides: Readonly<Record<string, number>>;
}

/** A run that showed a new feature, and that the search saves for mutation. */
export interface CorpusRun extends SearchRun {
  /** The choices that made up its plan. */
  readonly drawn: readonly Choice[];
  /** The features that no earlier run had shown. See `Exploration.features`. */
  readonly news: readonly number[];
  /** The length of the run, in events. */
  readonly events: number;
}

/** The state of a search, from which it can be resumed. */
export interface SearchState {
  readonly runs: number;
  /** The number of runs that showed a new feature. `kept` has the latest of them. */
  readonly news: number;
  readonly kept: readonly CorpusRun[];
  /** Every feature seen so far, with the number of runs that showed it. */
  readonly features: readonly (readonly [feature: number, runs: number])[];
}

/** The options of {@link search}. */
export interface SearchOptions<Result extends RunResult = RunResult> {
  /** The tests to search. See `Lab.searched`. */
  readonly tests: readonly string[];
  readonly seed: string;
  readonly from?: SearchState;
  /** The numbers in the code under test. The search tries sizes, counts and times around them. */
  readonly constants?: readonly number[];
  /**
   * Executes runs with `explore` set. Returns the results in the same order, with `undefined` for a run that was
   * skipped.
   */
  readonly run: (runs: readonly SearchRun[]) => Promise<readonly (Result | undefined)[]>;
  /** Called after each batch, to decide whether to stop. */
  readonly isOver: (state: SearchState) => boolean;
  /** Selects the violations that end the search. By default, any violation does. */
  readonly isWanted?: (result: Result) => boolean;
  /** Returns further features of a run, besides `Exploration.features`. */
  readonly alsoShown?: (result: Result) => readonly number[];
}

/** The result of a search. */
export interface SearchReport<Result extends RunResult = RunResult> {
  readonly state: SearchState;
  readonly found?: { readonly run: SearchRun; readonly result: Result };
}

/**
 * Searches for a violation by mutating the plans of runs that showed a new feature. Mallory (CCS 2023) does the same
 * for real systems. The search is deterministic: each batch depends only on the seed and the earlier results.
 */
export async function search<Result extends RunResult>(
  options: SearchOptions<Result>,
): Promise<SearchReport<Result>> {
  const { tests, run, isOver, isWanted = () => true, alsoShown = () => [], from, constants = [] } = options;
  let { runs, news } = from ?? { runs: 0, news: 0 };
  const kept = [...(from?.kept ?? [])];
  const features = new Map(from?.features);
  const state = (): SearchState => ({ runs, news, kept, features: [...features] });
  do {
    const draw = makeDraw(new SeedChooser(`${options.seed}/${runs}`), SITE.plan, 0);
    const scaled = constants.length === 0 ? [] : kept.filter(({ drawn }) => drawn.some(isAim));
    const batch = Array.from({ length: BATCH }, (_, i) => {
      const seed = `${options.seed}.${runs + i}`;
      return scaled.length > 0 && draw.chance(AIMED)
        ? aimed(draw, draw.pick(scaled), constants, seed)
        : next(draw, tests, kept, features, seed);
    });
    const results = await run(batch);
    for (const [i, asked] of batch.entries()) {
      const result = results[i];
      if (result === undefined) continue;
      runs++;
      const { features: situations = [], drawn = [] } = result.exploration ?? {};
      const shown = [...situations, ...alsoShown(result)];
      const open = drawn.filter(({ domain }) => domain > 1);
      if (result.verdict.status === 'fail' && isWanted(result))
        return { state: state(), found: { run: asked, result } };
      const fresh = shown.filter((feature) => !features.has(feature));
      for (const feature of shown) features.set(feature, (features.get(feature) ?? 0) + 1);
      if (fresh.length === 0) continue;
      news++;
      kept.push({ ...asked, drawn: open, news: fresh, events: result.counters.events });
    }
    kept.splice(0, kept.length - MAX_KEPT);
  } while (!isOver(state()));
  return { state: state() };
}

/** Repeats a saved run's plan with a new seed, and moves some of its sizes close to constants from the code. */
function aimed(
  draw: Draw,
  { test, drawn }: CorpusRun,
  constants: readonly number[],
  seed: string,
): SearchRun {
  return { test, seed, overrides: { ...valuesOf(drawn), ...aimAt(draw, drawn.filter(isAim), constants) } };
}

function valuesOf(choices: readonly Choice[]): Readonly<Record<string, number>> {
  return Object.fromEntries(choices.map(({ site, value }) => [site, value]));
}

/** Picks the next run. It is usually a mutation of a kept run, and sometimes a new seed. */
function next(
  draw: Draw,
  tests: readonly string[],
  kept: readonly CorpusRun[],
  features: ReadonlyMap<number, number>,
  seed: string,
): SearchRun {
  if (kept.length === 0 || draw.chance(0.2)) return { test: draw.pick(tests), seed, overrides: {} };
  const known = rarest(
    Array.from({ length: SAMPLE_SIZE }, () => draw.pick(kept)),
    features,
  );
  // A new seed changes the latencies and timeouts for the same plan, and many bugs depend on small differences in
  // timing.
  const run = { test: known.test, seed: draw.chance(0.5) ? seed : known.seed };
  const values = valuesOf(known.drawn);
  const spliced = draw.chance(0.25) ? { ...values, ...tailOf(draw, kept, known) } : values;
  const changes = known.drawn.length === 0 ? 0 : draw.pick([0, 1, 1, 2, 4, 8]);
  const changed = Array.from({ length: changes }, () => draw.pick(known.drawn));
  return {
    ...run,
    overrides: {
      ...spliced,
      ...Object.fromEntries(changed.map((choice) => [choice.site, changedValue(draw, choice)])),
    },
  };
}

/**
 * For a choice that targets a constant, a uniformly random value would almost always be huge. Reset it to 0 instead.
 */
function changedValue(draw: Draw, choice: Choice): number {
  return isAim(choice) ? 0 : draw.integer(0, choice.domain - 1);
}

/** Picks the run with the rarest feature. Shorter runs are preferred, because they are cheaper to try. */
function rarest(runs: readonly CorpusRun[], features: ReadonlyMap<number, number>): CorpusRun {
  const price = ({ news, events }: CorpusRun): number =>
    events * Math.min(...news.map((feature) => features.get(feature) ?? 0));
  return runs.reduce((best, run) => (price(run) < price(best) ? run : best));
}

/** Returns the tail of another plan for the same test. */
function tailOf(
  draw: Draw,
  kept: readonly CorpusRun[],
  { test, drawn }: CorpusRun,
): Readonly<Record<string, number>> {
  const others = kept.filter((other) => other.test === test);
  const from = draw.integer(0, drawn.length);
  return valuesOf(draw.pick(others).drawn.slice(from));
}
