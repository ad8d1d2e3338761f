import { digestSuites, lockstepVersion, testsOf, type Engine, type EngineOutcome } from '@lockstep/runs';
import type { Job, Row } from '@lockstep/test-harness/runner';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { searchOf } from '../../settings/search-plan.ts';
import { digest } from '../../formats/digest.ts';
import { runsUpTo190 } from '../../migrations/stored-runs.ts';
import { RunCache } from './run-cache.ts';
import { StoredBuilds } from './stored-builds.ts';
import { OUR_LABS } from './our-labs.ts';

/*
 * A run is a pure function of the implementation, Lockstep's programs, the test and the seed, so it can be cached.
 * Runs are stored next to the results, and a regrade executes only the new ones. The files identify runs by hash and
 * never contain a seed.
 *
 * After an upgrade, a run that passed stays, and one that failed is repeated. So a corrected test helps by itself,
 * and no grade falls because the same seed now gives another run.
 */

/** Options for {@link withStoredRuns}. */
export interface StoredRunsOptions {
  /**
   * The private suite files that define a test. Changes to other files don't invalidate its runs. Default: all of the
   * job's suites.
   */
  readonly suitesOf?: (lab: string, test: string) => readonly string[] | undefined;
  /** Don't store new runs. */
  readonly isReadOnly?: boolean;
  /** Called for each run that had to be executed. */
  readonly onMade?: () => void;
}

/** The maximum number of implementations whose runs stay in memory between jobs. */
const MAX_OPEN = 4;

/** Wraps an engine so that it reuses the runs stored in a folder, and stores new runs there. */
export function withStoredRuns(engine: Engine, folder: string, options: StoredRunsOptions = {}): Engine {
  const builds = new StoredBuilds(engine, folder, options.isReadOnly === true);
  const stored = new StoredRuns(engine, folder, builds, options);
  return {
    ...engine,
    buildSources: (sources, lab) => builds.build(sources, lab),
    runJob: async (job, onRow, how) => {
      if (job.search !== undefined) return stored.search(job, job.search, onRow, how);
      if (isPlain(job)) return stored.runMissing(job, onRow, how);
      return engine.runJob(await builds.whole(job), onRow, how);
    },
  };
}

/** True if the job's rows depend only on the code, test and seed, and the caller needs nothing but their verdicts. */
function isPlain({ record, recordChoices, explore, inspect, debug, untilFailure, runs }: Job): boolean {
  const isSpecial = [record, recordChoices, explore, inspect, untilFailure].includes(true);
  return !isSpecial && debug === undefined && runs.every((run) => Object.keys(run).length === 2);
}

type RunOptions = Parameters<Engine['runJob']>[2];

/** Looks up and stores the runs in one folder. */
class StoredRuns {
  readonly #engine: Engine;
  readonly #folder: string;
  readonly #builds: StoredBuilds;
  readonly #options: StoredRunsOptions;
  readonly #open = new Map<string, Promise<RunCache>>();
  /** The hash of each list of suites. */
  readonly #suites = new Map<string, Promise<string>>();

  constructor(engine: Engine, folder: string, builds: StoredBuilds, options: StoredRunsOptions) {
    this.#engine = engine;
    this.#folder = folder;
    this.#builds = builds;
    this.#options = options;
  }

  async runMissing(job: Job, onRow: (row: Row) => void, how: RunOptions): Promise<EngineOutcome> {
    const { onMade } = this.#options;
    const limits = JSON.stringify(job.limits ?? {});
    // A stored skip is valid only for the same set of tests, because the job's other tests can affect whether a run
    // is skipped.
    const circumstances = `${limits} ${digest([...new Set(job.runs.map(({ test }) => test))].sort())}`;
    const tests = new Map(testsOf(job.lab).map((test) => [test.id, test]));
    const known: Row[] = [];
    const missing: Job['runs'][number][] = [];
    const own = new Map<string, RunCache>();
    const cacheOf = this.#cachesFor(job);
    for (const run of job.runs) {
      const cache = await cacheOf(run.test);
      own.set(run.test, cache);
      const row = cache.get(run.test, run.seed, tests.get(run.test), circumstances);
      if (row === undefined) missing.push(run);
      else known.push(row);
    }
    for (const row of known) {
      if (how.signal?.aborted === true) return { rows: known };
      onRow(row);
    }
    if (missing.length === 0) return { rows: known };
    const earlier = [...(job.earlier ?? []), ...known];
    const take = (row: Row): void => {
      onMade?.();
      own.get(row.test)?.put(row, tests.get(row.test), circumstances);
      onRow(row);
    };
    const whole = await this.#builds.whole(job);
    const outcome = await this.#engine.runJob({ ...whole, runs: missing, earlier }, take, how);
    return { ...outcome, rows: [...known, ...outcome.rows] };
  }

  /** Stores only the result of a search, because its seed determines all of its runs. */
  async search(
    job: Job,
    search: NonNullable<Job['search']>,
    onRow: (row: Row) => void,
    how: RunOptions,
  ): Promise<EngineOutcome> {
    const { onMade } = this.#options;
    const cache = await this.#cachesFor(job)(searchOf(job.lab.id));
    const known = cache.getSearch(search);
    if (known !== undefined) return { rows: [], search: known };
    const take = (row: Row): void => {
      onMade?.();
      onRow(row);
    };
    const outcome = await this.#engine.runJob(await this.#builds.whole(job), take, how);
    const { search: made, defects } = outcome;
    const isWhole = made !== undefined && defects === undefined && made.found?.row.notRun !== true;
    if (isWhole) cache.putSearch(search, made);
    return outcome;
  }

  /** Opens each test's stored runs. They stay open during the job. */
  #cachesFor(job: Job): (test: string) => Promise<RunCache> {
    const own = new Map<string, Promise<RunCache>>();
    return (test) => {
      const suites = this.#options.suitesOf?.(job.lab.id, test) ?? job.suites ?? [];
      const key = JSON.stringify([
        job.lab.id,
        job.lab.dialect,
        job.implementation.hash,
        belowOf(job),
        suites,
      ]);
      return own.getOrInsertComputed(key, () => this.#of(key, job, suites));
    };
  }

  #of(key: string, job: Job, suites: readonly string[]): Promise<RunCache> {
    const cache = this.#open.get(key) ?? this.#openFor(job, suites);
    // Reinsert the key to keep the map in least-recently-used order.
    this.#open.delete(key);
    this.#open.set(key, cache);
    for (const oldest of this.#open.keys()) {
      if (this.#open.size <= MAX_OPEN) break;
      this.#open.delete(oldest);
    }
    return cache;
  }

  async #openFor(job: Job, suites: readonly string[]): Promise<RunCache> {
    const { lab, implementation } = job;
    const ownLayers = ownLayersIn(job);
    const origin = {
      lab: lab.id,
      implementation: implementation.hash,
      ownLayers,
      suites: await this.#digestOf([...teachersLab(lab), ...suites]),
      goEdition: lab.dialect?.edition,
    };
    const programs = digest(await this.#engine.runIdentity(lab, suites), belowOf(job)).slice(0, 16);
    const others = suites.length === 0 ? runsUpTo190(this.#folder, job, ownLayers) : [];
    const maker = { version: lockstepVersion(), programs };
    return new RunCache(this.#folder, origin, maker, others, this.#options.isReadOnly === true);
  }

  #digestOf(suites: readonly string[]): Promise<string> {
    return this.#suites.getOrInsertComputed(JSON.stringify(suites), () => digestSuites(suites));
  }
}

/** Returns the entry of a teacher's own lab. An edit may make its tests stricter, like those of a hidden suite. */
function teachersLab({ id, folder }: Job['lab']): string[] {
  return OUR_LABS.includes(id) ? [] : [join(folder, 'lab.ts')].filter(existsSync);
}

/** The hashes of the lower layers and of their fallback references. */
function belowOf({ layers, references = {} }: Job): [lab: string, hash: string][] {
  return [...Object.entries(layers), ...Object.entries(references)].map(([id, { hash }]) => [id, hash]);
}

/** A submission could be named "reference" too, but then its layer has the real one as a fallback. */
function ownLayersIn({ layers, references = {} }: Job): Record<string, string> {
  const own = Object.entries(layers).filter(([id, { name }]) => name !== 'reference' || id in references);
  return Object.fromEntries(own.map(([id, { hash }]) => [id, hash]));
}
