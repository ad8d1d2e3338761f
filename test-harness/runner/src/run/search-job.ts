import { messageOf } from '@lockstep/files';
import { search } from '@lockstep/simulator/explore';
import type { SearchOptions, SearchReport, SearchRun } from '@lockstep/simulator/explore';
import { createHash } from 'node:crypto';
import { ChildKeeper } from '../process/child-keeper.ts';
import type {
  RequestedRun,
  Job,
  JobOutcome,
  Limits,
  Row,
  RunDefect,
  SearchOutcome,
} from '../protocol/job.ts';
import type { RunJobOptions } from './attempt.ts';

/** The function that executes a search's runs. */
type RunJob = (job: Job, onRow: (row: Row) => void, options: RunJobOptions) => Promise<JobOutcome>;

/** A job without its runs. */
type Base = Omit<Job, 'runs' | 'search'>;

/** A search keeps going after a run kills its child, and judges each such run separately. */
const EACH_COUNTS: Partial<Limits> = {
  lostRuns: Number.MAX_SAFE_INTEGER,
  lostMs: Number.MAX_SAFE_INTEGER,
};

/** 64 bits in hex. */
const SEED_DIGITS = 16;

/** Derives the seed for a search's run. The result reveals nothing about the search's seed or its other runs. */
export function searchedSeed(search: string, number: number): string {
  const digest = createHash('sha256').update(JSON.stringify(['lockstep searched seed', search, number]));
  return digest.digest('hex').slice(0, SEED_DIGITS);
}

/** The options of a search; see `SearchOptions`. */
export interface CodeSearch extends Omit<SearchOptions<Row>, 'tests' | 'run' | 'constants'>, RunJobOptions {
  /** The number of parallel children, if there is no `keeper`. It doesn't affect the result. Default: 1. */
  readonly jobs?: number;
  /** The maximum number of runs. */
  readonly maxRuns?: number;
  /** Maps the search's name for a run, `SEED.NUMBER`, to the seed to use. Default: the name itself. */
  readonly seedOf?: (name: string) => string;
  readonly onRow?: (row: Row) => void;
}

/**
 * Searches a lab's random scenarios for one that makes this code fail.
 *
 * @throws on an internal error of the runner.
 */
export async function searchCode(
  base: Base,
  options: CodeSearch,
  runJob: RunJob,
): Promise<SearchReport<Row> & { readonly defects: readonly RunDefect[]; readonly cpuMs?: number }> {
  const { jobs = 1, keeper, signal, isOver } = options;
  // Only a search needs the parser, so load it on demand.
  const { constantsOf } = await import('../bundle/constants.ts');
  const keepers = keeper === undefined ? Array.from({ length: jobs }, () => new ChildKeeper()) : [keeper];
  const runs = new SearchRuns(base, options, (job, onRow, child) =>
    runJob(job, onRow, { keeper: child, ...(signal === undefined ? {} : { signal }) }),
  );
  try {
    const report = await search<Row>({
      ...options,
      tests: (base.lab.searched ?? []).map(({ id }) => id),
      constants: constantsOf(base.implementation.js),
      run: (batch) => runs.make(batch, keepers),
      isOver: (state) => signal?.aborted === true || runs.areDone || isOver(state),
      // Favour runs that reach rarely executed code.
      alsoShown: ({ places = [] }) => places,
    });
    return { ...report, defects: runs.defects, cpuMs: runs.cpuMs };
  } finally {
    if (keeper === undefined) await Promise.all(keepers.map((own) => own.close()));
  }
}

/**
 * Runs a job's search until a run fails. The result depends only on the code, the seed and the number of runs.
 *
 * @param wanted the value of `job.search`.
 */
export async function searchJob(
  job: Job,
  wanted: NonNullable<Job['search']>,
  runJob: RunJob,
  onRow: (row: Row) => void,
  options: RunJobOptions,
): Promise<JobOutcome> {
  const { search: _, lab, ...rest } = job;
  const searched = (lab.searched ?? []).filter(({ id }) => wanted.tests?.includes(id) ?? true);
  const base = { ...rest, lab: { ...lab, searched } };
  /** The search names its seeds `SEED.NUMBER`. */
  const numberOf = (name: string): number => Number(name.slice(wanted.seed.length + 1));
  const how: CodeSearch = {
    ...options,
    seed: wanted.seed,
    maxRuns: wanted.runs,
    seedOf: (name) => searchedSeed(wanted.seed, numberOf(name)),
    isOver: () => false,
    onRow,
  };
  try {
    const { found, state, defects, cpuMs = 0 } = await searchCode(base, how, runJob);
    const result: SearchOutcome = {
      runs: state.runs,
      ...(found === undefined
        ? {}
        : {
            found: {
              number: numberOf(found.run.seed),
              overrides: found.run.overrides,
              row: found.result,
            },
          }),
    };
    return { rows: [], search: result, cpuMs, ...(defects.length === 0 ? {} : { defects }) };
  } catch (error) {
    return { rows: [], internalError: messageOf(error) };
  }
}

class SearchRuns {
  /** The runs in which a test threw an error. They say nothing about the code. */
  readonly defects: RunDefect[] = [];
  /** The CPU time of the runs so far, in ms. */
  cpuMs = 0;
  readonly #base: Base;
  readonly #options: CodeSearch;
  readonly #run: (job: Job, onRow: (row: Row) => void, keeper: ChildKeeper) => Promise<JobOutcome>;
  #left: number;

  constructor(
    base: Base,
    options: CodeSearch,
    run: (job: Job, onRow: (row: Row) => void, keeper: ChildKeeper) => Promise<JobOutcome>,
  ) {
    // If we're looking for any violation at all, we can skip the runs after the first failure.
    const untilFailure = options.isWanted === undefined;
    const limits = { ...base.limits, ...EACH_COUNTS };
    this.#base = { ...base, untilFailure, explore: true, tellPlaces: true, limits };
    this.#options = options;
    this.#left = options.maxRuns ?? Infinity;
    this.#run = run;
  }

  get areDone(): boolean {
    return this.#left === 0;
  }

  /**
   * Splits the batch among the children, up to the remaining number of runs. Returns the rows in the batch's order.
   */
  async make(
    batch: readonly SearchRun[],
    keepers: readonly ChildKeeper[],
  ): Promise<readonly (Row | undefined)[]> {
    const { seedOf = (name) => name } = this.#options;
    const runs = batch.slice(0, this.#left).map((run) => ({ ...run, seed: seedOf(run.seed) }));
    this.#left -= runs.length;
    const share = Math.ceil(runs.length / keepers.length);
    const { onRow = () => undefined } = this.#options;
    const parts = keepers.map((keeper, i) =>
      this.#make(runs.slice(i * share, (i + 1) * share), keeper, onRow),
    );
    return (await Promise.all(parts)).flat();
  }

  async #make(
    runs: readonly RequestedRun[],
    keeper: ChildKeeper,
    onRow: (row: Row) => void,
  ): Promise<readonly (Row | undefined)[]> {
    const spentMs = (this.#base.spentMs ?? 0) + this.cpuMs;
    const outcome = await this.#run({ ...this.#base, runs, spentMs }, onRow, keeper);
    const { rows, internalError, isOfRun, defects = [], cpuMs = 0 } = outcome;
    this.cpuMs += cpuMs;
    // After a failure or an interruption, the last rows are missing.
    if (internalError === undefined || this.#options.signal?.aborted === true)
      return runs.map((_, i) => rows[i]);
    if (isOfRun !== true) throw new Error(internalError);
    if (runs.length === 1) {
      this.defects.push(...defects);
      return [undefined];
    }
    // If rows are missing in the middle, we can't match the rest to their runs, so repeat the runs one by one.
    const alone: (Row | undefined)[] = [];
    for (const run of runs) alone.push(...(await this.#make([run], keeper, () => undefined)));
    return alone;
  }
}
