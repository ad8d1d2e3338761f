import type { Job, Row, Searched } from '@lockstep/test-harness/runner';
import { searchOf } from '../config/search-plan.ts';
import type { Engine, EngineOutcome } from '../runs/engine.ts';
import { isCorrected } from './corrected-verdicts.ts';
import { RELEASED_EDITIONS, type ReleasedEdition } from './released-editions.ts';
import { digest, Shelf } from './shelf.ts';
import { StoredBuilds } from './stored-builds.ts';

/*
 * A run is a pure function of the implementation, of our own programs, of the test and the seed; so one that was made
 * once need not be made again. What a grading has run lies beside its results, and a regrade with other points, another
 * policy or more students runs only what is new. Seeds are not in the files: a run goes by a hash of what it was.
 */

/** How {@link withStoredRuns} finds runs. */
export interface StoredRunsOptions {
  /**
   * The private suite files that a test is in: when another one changes, its runs stay. Default: all that the job has.
   */
  readonly suitesOf?: (lab: string, test: string) => readonly string[] | undefined;
  /** Keeps nothing that is made. */
  readonly isReadOnly?: boolean;
  /** Released versions whose runs count. */
  readonly released?: readonly ReleasedEdition[];
  /** Told of each run that had to be made. */
  readonly onMade?: () => void;
}

/** Implementations whose runs are held in memory from one job to the next; those of others are read again. */
const MOST_OPEN = 4;

/** The engine, which makes no run that lies in this folder already, and puts there what it makes. */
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

/** A run that a released version has made: this one may have other events in it. */
interface ReleasedRow extends Row {
  readonly isOfRelease: true;
}

/** True if a run was made by an earlier version, and need not be the same when it is repeated. */
export function isOfRelease(row: Row): row is ReleasedRow {
  return 'isOfRelease' in row;
}

/** A run that a release stored, unless this version may judge it differently. */
function stillValid(row: Row, job: Job): ReleasedRow | undefined {
  return isCorrected(row, job) ? undefined : { ...row, isOfRelease: true };
}

function stillValidSearch(search: Searched, job: Job): Searched | undefined {
  if (search.found === undefined) return search;
  const row = stillValid(search.found.row, job);
  return row && { ...search, found: { ...search.found, row } };
}

/** True if the job's rows are a function of code, test and seed alone, and nothing but their verdicts is wanted. */
function isPlain({ record, recordChoices, explore, inspect, debug, untilFailure, runs }: Job): boolean {
  const isSpecial = [record, recordChoices, explore, inspect, untilFailure].includes(true);
  return !isSpecial && debug === undefined && runs.every((run) => Object.keys(run).length === 2);
}

type RunOptions = Parameters<Engine['runJob']>[2];

/** The runs of each implementation, by the folder that they lie in. */
class StoredRuns {
  readonly #engine: Engine;
  readonly #folder: string;
  readonly #builds: StoredBuilds;
  readonly #options: StoredRunsOptions;
  readonly #open = new Map<string, Promise<readonly Shelf[]>>();

  constructor(engine: Engine, folder: string, builds: StoredBuilds, options: StoredRunsOptions) {
    this.#engine = engine;
    this.#folder = folder;
    this.#builds = builds;
    this.#options = options;
  }

  async runMissing(job: Job, onRow: (row: Row) => void, how: RunOptions): Promise<EngineOutcome> {
    const { isReadOnly, onMade } = this.#options;
    const limits = JSON.stringify(job.limits ?? {});
    // The cost of one test for another is no longer true without it. Released versions wrote the limits alone.
    const circumstances = `${limits} ${digest([...new Set(job.runs.map(({ test }) => test))].sort())}`;
    const valid = [circumstances, limits];
    const known: Row[] = [];
    const missing: Job['runs'][number][] = [];
    const own = new Map<string, Shelf>();
    const shelvesOf = this.#shelvesFor(job);
    for (const run of job.runs) {
      const [current, ...released] = await shelvesOf(run.test);
      if (current !== undefined) own.set(run.test, current);
      const kept = released.map((shelf) => shelf.get(run, valid)).find((one) => one !== undefined);
      const row = current?.get(run, valid) ?? (kept && stillValid(kept, job));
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
      if (isReadOnly !== true) own.get(row.test)?.put(row, circumstances);
      onRow(row);
    };
    const whole = await this.#builds.whole(job);
    const outcome = await this.#engine.runJob({ ...whole, runs: missing, earlier }, take, how);
    return { ...outcome, rows: [...known, ...outcome.rows] };
  }

  /** Of a search, the end is kept, and not its runs: they are many, and all follow from its seed. */
  async search(
    job: Job,
    search: NonNullable<Job['search']>,
    onRow: (row: Row) => void,
    how: RunOptions,
  ): Promise<EngineOutcome> {
    const { isReadOnly, onMade } = this.#options;
    const [shelf, ...released] = await this.#shelvesFor(job)(searchOf(job.lab.id));
    const kept = released.map((one) => one.getSearch(search)).find((one) => one !== undefined);
    const known = shelf?.getSearch(search) ?? (kept && stillValidSearch(kept, job));
    if (known !== undefined) return { rows: [], search: known };
    const take = (row: Row): void => {
      onMade?.();
      onRow(row);
    };
    const outcome = await this.#engine.runJob(await this.#builds.whole(job), take, how);
    const { search: made, defects } = outcome;
    const isWhole = made !== undefined && defects === undefined && made.found?.row.notRun !== true;
    if (isWhole && isReadOnly !== true) shelf?.putSearch(search, made);
    return outcome;
  }

  /** Gives the shelf for a test's runs, and those of released versions. They stay open for as long as the job takes. */
  #shelvesFor(job: Job): (test: string) => Promise<readonly Shelf[]> {
    const own = new Map<string, Promise<readonly Shelf[]>>();
    return (test) => {
      const suites = this.#options.suitesOf?.(job.lab.id, test) ?? job.suites ?? [];
      const key = JSON.stringify([job.lab.id, job.implementation.hash, belowOf(job), suites]);
      const shelves = own.get(key) ?? this.#of(key, job, suites);
      own.set(key, shelves);
      return shelves;
    };
  }

  #of(key: string, job: Job, suites: readonly string[]): Promise<readonly Shelf[]> {
    const shelves = this.#open.get(key) ?? this.#openFor(job, suites);
    // The implementation that was used last stands last.
    this.#open.delete(key);
    this.#open.set(key, shelves);
    for (const oldest of this.#open.keys()) {
      if (this.#open.size <= MOST_OPEN) break;
      this.#open.delete(oldest);
    }
    return shelves;
  }

  async #openFor(job: Job, suites: readonly string[]): Promise<readonly Shelf[]> {
    const lab = job.lab.id;
    const implementation = job.implementation.hash;
    const identity = await this.#engine.runIdentity(job.lab, suites);
    const current = { lab, identity, implementation, below: belowOf(job) };
    const { released = RELEASED_EDITIONS } = this.#options;
    const isReference = await this.#isReference(job);
    // Newest first: if several releases made a run, the class's current points come from the last one.
    const earlier = released.toReversed().flatMap((labs) => {
      const own = suites.length === 0 ? labs[lab]?.runs : undefined;
      if (own === undefined) return [];
      const below = belowOf(job, (id) => labs[id]?.runs?.reference);
      const { identity, reference } = own;
      return [{ lab, identity, implementation: isReference ? reference : implementation, below }];
    });
    return [current, ...earlier].map((origin) => new Shelf(this.#folder, origin));
  }

  /** By its sources: a submission may have any name. */
  async #isReference({ lab, implementation }: Job): Promise<boolean> {
    if (implementation.name !== 'reference') return false;
    const built = await this.#engine.buildReference(lab);
    return built.ok && built.bundle.hash === implementation.hash;
  }
}

/**
 * All code that lies below, and what stands in for it.
 *
 * @param released hashes of a released version's references, in place of the current ones.
 */
function belowOf(
  { layers, references = {} }: Job,
  released: (lab: string) => string | undefined = () => undefined,
): [lab: string, hash: string][] {
  const isOwn = (id: string): boolean => references[id] !== undefined;
  return [
    ...Object.entries(layers).map(([id, { hash }]): [string, string] => [
      id,
      isOwn(id) ? hash : (released(id) ?? hash),
    ]),
    ...Object.entries(references).map(([id, { hash }]): [string, string] => [id, released(id) ?? hash]),
  ];
}
