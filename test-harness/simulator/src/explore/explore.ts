import type { RunResult } from '../suite/run.ts';
import type { Draw } from '../suite/types.ts';
import { SeedChooser, SITE } from '../world/chooser.ts';
import { makeDraw } from '../world/draw.ts';
import { crashesOf, deviationsOf, mutate, timeoutCollisionsOf } from './neighbours.ts';
import { FAULT_FREE_SCHEDULE, deviationsIn } from './schedule.ts';
import type { Schedule } from './schedule.ts';

/** The number of schedules that are run together. */
const BATCH = 64;

/** The options of {@link explore}. */
export interface ExploreOptions {
  /** The maximum number of runs. */
  readonly maxSchedules: number;
  /** The seed for sampling. `run` chooses the scenario's own seed. Default: `explore`. */
  readonly seed?: string;
  /**
   * Runs the scenario from scratch for each schedule, with `explore` and `recordChoices`. Returns the results in the
   * same order, with `undefined` for a run that was skipped.
   */
  readonly run: (schedules: readonly Schedule[]) => Promise<readonly (RunResult | undefined)[]>;
  /**
   * Stops at the first violation, or at the first one that the function accepts. By default, exploration continues.
   */
  readonly stopAtFirst?: boolean | ((result: RunResult) => boolean);
  readonly onProgress?: (report: ExploreReport) => void;
}

/** A schedule that violates a property. */
export interface FailingSchedule {
  readonly schedule: Schedule;
  readonly result: RunResult;
}

/** What an exploration has covered and found. */
export interface ExploreReport {
  readonly schedules: number;
  /** The number of distinct runs. Runs that differ only in the order of independent events count as one. */
  readonly classes: number;
  /** The number of crashes in all schedules. */
  readonly crashPoints: number;
  /**
   * The largest number of deviations in any schedule. A deviation is a late or lost message, a changed timeout or a
   * crash.
   */
  readonly deviations: number;
  readonly found: readonly FailingSchedule[];
  /** True if the budget ran out. Otherwise every reachable schedule was run. */
  readonly isCut: boolean;
}

/** A run that showed new behavior. Other runs are derived from it. */
interface Known {
  readonly schedule: Schedule;
  readonly result: RunResult;
}

/** Exploration is complete after this many batches without a new schedule. */
const IDLE_BATCHES = 20;

/**
 * Explores a tiny scenario in two phases.
 *
 * The first phase is systematic. It tries every crash point of the fault-free run, and delays or drops each message
 * in turn (delay-bounded scheduling: Emmi, Qadeer, Rakamarić 2011). The second phase is random. It picks a run that
 * showed new behavior, and adds a message fault, a timeout change or a crash to it. Most bugs need only a few such
 * deviations (PCT: Burckhardt et al. 2010).
 *
 * A run isn't explored further if it differs from a known run only in the order of independent events. Running code
 * can't be forked, so each schedule starts from scratch.
 */
export async function explore(options: ExploreOptions): Promise<ExploreReport> {
  const exploration = new Exploration(options);
  await exploration.start();
  return exploration.report;
}

class Exploration {
  readonly #options: ExploreOptions;
  readonly #draw: Draw;
  readonly #tried = new Set<string>();
  readonly #classes = new Set<string>();
  readonly #known: Known[] = [];
  readonly #failing: FailingSchedule[] = [];
  /** The starting points of the random walks: the fault-free run, and the runs in which timeouts collide. */
  #roots: readonly Known[] = [];
  #schedules = 0;
  #crashPoints = 0;
  #deviations = 0;
  #isCut = false;

  constructor(options: ExploreOptions) {
    this.#options = options;
    this.#draw = makeDraw(new SeedChooser(options.seed ?? 'explore'), SITE.script, 0);
  }

  get report(): ExploreReport {
    return {
      schedules: this.#schedules,
      classes: this.#classes.size,
      crashPoints: this.#crashPoints,
      deviations: this.#deviations,
      found: this.#failing,
      isCut: this.#isCut,
    };
  }

  get #isOver(): boolean {
    const { stopAtFirst = false } = this.#options;
    const isEnough = typeof stopAtFirst === 'function' ? stopAtFirst : (): boolean => stopAtFirst;
    return this.#isCut || this.#failing.some(({ result }) => isEnough(result));
  }

  async start(): Promise<void> {
    await this.#run([FAULT_FREE_SCHEDULE]);
    const [calm] = this.#known;
    if (calm === undefined) return;
    await this.#run(crashesOf(calm.schedule, calm.result));
    await this.#run(deviationsOf(calm.schedule, calm.result));
    await this.#run(timeoutCollisionsOf(calm.schedule, calm.result));
    this.#roots = [calm, ...this.#known.filter(({ schedule }) => isRivalry(schedule))];
    for (let idle = 0; idle < IDLE_BATCHES && !this.#isOver;) {
      const batch = Array.from({ length: BATCH }, () => this.#sample());
      idle = (await this.#run(batch)) === 0 ? idle + 1 : 0;
    }
  }

  #sample(): Schedule {
    // Half of the walks restart from a root. Otherwise most schedules would soon have many deviations.
    const { schedule, result } = this.#draw.pick(this.#draw.chance(0.5) ? this.#roots : this.#known);
    const once = mutate(schedule, result, this.#draw);
    return this.#draw.chance(0.5) ? mutate(once, result, this.#draw) : once;
  }

  /** Runs the schedules that haven't been tried, within the budget. Returns how many were new. */
  async #run(schedules: readonly Schedule[]): Promise<number> {
    const fresh = schedules.filter((schedule) => this.#isUntried(schedule));
    for (let start = 0; start < fresh.length && !this.#isOver; start += BATCH) {
      const wanted = fresh.slice(start, start + BATCH);
      const batch = wanted.slice(0, this.#options.maxSchedules - this.#schedules);
      if (batch.length < wanted.length) this.#isCut = true;
      this.#take(batch, await this.#options.run(batch));
      this.#options.onProgress?.(this.report);
    }
    return fresh.length;
  }

  #isUntried(schedule: Schedule): boolean {
    const key = JSON.stringify(schedule);
    if (this.#tried.has(key)) return false;
    this.#tried.add(key);
    return true;
  }

  #take(batch: readonly Schedule[], results: readonly (RunResult | undefined)[]): void {
    this.#schedules += batch.length;
    for (const [index, schedule] of batch.entries()) {
      const result = results[index];
      if (result === undefined) continue;
      this.#crashPoints += schedule.plan.crashes.length;
      this.#deviations = Math.max(this.#deviations, deviationsIn(schedule));
      if (result.verdict.status === 'fail') this.#failing.push({ schedule, result });
      const orderHash = result.exploration?.orderHash ?? result.traceHash;
      if (this.#classes.has(orderHash)) continue;
      this.#classes.add(orderHash);
      this.#known.push({ schedule, result });
    }
  }
}

function isRivalry({ plan, overrides }: Schedule): boolean {
  const sites = Object.keys(overrides);
  return plan.crashes.length === 0 && sites.length > 0 && sites.every((site) => site.startsWith('random:'));
}
