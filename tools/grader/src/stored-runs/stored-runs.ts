import type { Engine, EngineOutcome } from '@lockstep/runs';
import type { ReleasedRow } from '@lockstep/runs/released';
import type { Job, Row, Searched } from '@lockstep/test-harness/runner';
import { searchOf } from '../config/search-plan.ts';
import { isCorrected, RELEASES, type Release } from '../released/index.ts';
import { digest, Shelf } from '../formats/shelf.ts';
import { StoredBuilds } from './stored-builds.ts';

export { isOfRelease } from '@lockstep/runs/released';

/*
 * A run is a pure function of the implementation, Lockstep's programs, the test and the seed, so it can be cached.
 * Runs are stored next to the results, and a regrade executes only the new ones. The files identify runs by hash and
 * never contain a seed.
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
  /** The releases whose stored runs are accepted. */
  readonly released?: readonly Release[];
  /** Called for each run that had to be executed. */
  readonly onMade?: () => void;
}

/** The maximum number of implementations whose runs stay in memory between jobs. */
const MOST_OPEN = 4;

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

/** One test's stored runs: those of this version, and those of earlier releases, newest first. */
interface Shelves {
  readonly current: Shelf;
  readonly released: readonly { readonly release: number; readonly shelf: Shelf }[];
}

/** Returns a run stored by an earlier release, unless this version might give it a different verdict. */
function releasedRun(
  { released }: Shelves,
  job: Job,
  get: (shelf: Shelf) => Row | undefined,
): ReleasedRow | undefined {
  for (const { release, shelf } of released) {
    const row = get(shelf);
    if (row !== undefined) return isCorrected(row, job, release) ? undefined : { ...row, isOfRelease: true };
  }
  return undefined;
}

function releasedSearch(
  shelves: Shelves,
  job: Job,
  request: NonNullable<Job['search']>,
): Searched | undefined {
  const search = shelves.released
    .map(({ shelf }) => shelf.getSearch(request))
    .find((one) => one !== undefined);
  if (search?.found === undefined) return search;
  const row = releasedRun(shelves, job, (shelf) => shelf.getSearch(request)?.found?.row);
  return row && { ...search, found: { ...search.found, row } };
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
  readonly #open = new Map<string, Promise<Shelves>>();

  constructor(engine: Engine, folder: string, builds: StoredBuilds, options: StoredRunsOptions) {
    this.#engine = engine;
    this.#folder = folder;
    this.#builds = builds;
    this.#options = options;
  }

  async runMissing(job: Job, onRow: (row: Row) => void, how: RunOptions): Promise<EngineOutcome> {
    const { isReadOnly, onMade } = this.#options;
    const limits = JSON.stringify(job.limits ?? {});
    // A stored skip is valid only for the same set of tests, because the job's other tests can affect whether a run
    // is skipped. Older releases stored only the limits.
    const circumstances = `${limits} ${digest([...new Set(job.runs.map(({ test }) => test))].sort())}`;
    const valid = [circumstances, limits];
    const known: Row[] = [];
    const missing: Job['runs'][number][] = [];
    const own = new Map<string, Shelf>();
    const shelvesOf = this.#shelvesFor(job);
    for (const run of job.runs) {
      const shelves = await shelvesOf(run.test);
      own.set(run.test, shelves.current);
      const row =
        shelves.current.get(run, valid) ?? releasedRun(shelves, job, (shelf) => shelf.get(run, valid));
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

  /** Stores only the result of a search, because its seed determines all of its runs. */
  async search(
    job: Job,
    search: NonNullable<Job['search']>,
    onRow: (row: Row) => void,
    how: RunOptions,
  ): Promise<EngineOutcome> {
    const { isReadOnly, onMade } = this.#options;
    const shelves = await this.#shelvesFor(job)(searchOf(job.lab.id));
    const known = shelves.current.getSearch(search) ?? releasedSearch(shelves, job, search);
    if (known !== undefined) return { rows: [], search: known };
    const take = (row: Row): void => {
      onMade?.();
      onRow(row);
    };
    const outcome = await this.#engine.runJob(await this.#builds.whole(job), take, how);
    const { search: made, defects } = outcome;
    const isWhole = made !== undefined && defects === undefined && made.found?.row.notRun !== true;
    if (isWhole && isReadOnly !== true) shelves.current.putSearch(search, made);
    return outcome;
  }

  /** Opens each test's stored runs. They stay open during the job. */
  #shelvesFor(job: Job): (test: string) => Promise<Shelves> {
    const own = new Map<string, Promise<Shelves>>();
    return (test) => {
      const suites = this.#options.suitesOf?.(job.lab.id, test) ?? job.suites ?? [];
      const key = JSON.stringify([job.lab.id, job.implementation.hash, belowOf(job), suites]);
      const shelves = own.get(key) ?? this.#of(key, job, suites);
      own.set(key, shelves);
      return shelves;
    };
  }

  #of(key: string, job: Job, suites: readonly string[]): Promise<Shelves> {
    const shelves = this.#open.get(key) ?? this.#openFor(job, suites);
    // Reinsert the key to keep the map in least-recently-used order.
    this.#open.delete(key);
    this.#open.set(key, shelves);
    for (const oldest of this.#open.keys()) {
      if (this.#open.size <= MOST_OPEN) break;
      this.#open.delete(oldest);
    }
    return shelves;
  }

  async #openFor(job: Job, suites: readonly string[]): Promise<Shelves> {
    const lab = job.lab.id;
    const implementation = job.implementation.hash;
    const identity = await this.#engine.runIdentity(job.lab, suites);
    const current = { lab, identity, implementation, below: belowOf(job) };
    const { released = RELEASES } = this.#options;
    const isReference = await this.#isReference(job);
    // Try the newest release first. If several releases stored a run, the class's current points come from the
    // newest.
    const earlier = released.flatMap((labs, i) => {
      const own = suites.length === 0 ? labs[lab]?.runs : undefined;
      if (own === undefined) return [];
      const below = belowOf(job, (id) => labs[id]?.runs?.reference);
      const { identity, reference } = own;
      const origin = { lab, identity, implementation: isReference ? reference : implementation, below };
      return [{ release: i + 1, shelf: new Shelf(this.#folder, origin) }];
    });
    return { current: new Shelf(this.#folder, current), released: earlier.reverse() };
  }

  /** Compares hashes, because a submission could be named "reference" too. */
  async #isReference({ lab, implementation }: Job): Promise<boolean> {
    if (implementation.name !== 'reference') return false;
    const built = await this.#engine.buildReference(lab);
    return built.ok && built.bundle.hash === implementation.hash;
  }
}

/**
 * The hashes of the lower layers and of their fallback references.
 *
 * @param released a release's reference hashes, which replace the current ones.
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
