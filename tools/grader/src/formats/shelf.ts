import { searchedSeed, type Job, type Row, type Searched } from '@lockstep/test-harness/runner';
import { failureVerdictSchema } from '@lockstep/test-harness/trace';
import { createHash } from 'node:crypto';
import { join } from 'node:path';
import * as z from 'zod';
import { appendLine, readLines } from './lines.ts';

const COUNTERS = { calls: 0, messages: 0, bytes: 0, events: 0, timers: 0, diskWrites: 0, diskBytes: 0 };

const lineSchema = z.strictObject({
  key: z.string(),
  test: z.string(),
  verdict: z.discriminatedUnion('status', [
    z.strictObject({ status: z.literal('pass') }),
    failureVerdictSchema,
  ]),
  reached: z.array(z.string()),
  traceHash: z.string(),
  simulatedMs: z.number(),
  wallMs: z.number(),
  /** Set if the run was skipped and counted as failed. It identifies the job's limits and its list of tests. */
  limits: z.string().exactOptional(),
  /** Present if this line is the result of a search. */
  search: z
    .strictObject({
      runs: z.int(),
      /** Identifies the failing run. */
      found: z.strictObject({ number: z.int(), overrides: z.record(z.string(), z.number()) }).exactOptional(),
    })
    .exactOptional(),
});

type StoredRun = z.infer<typeof lineSchema>;
type SearchRequest = NonNullable<Job['search']>;

/** A placeholder row for a search that found nothing. */
const NO_ROW = {
  test: '',
  verdict: { status: 'pass' },
  reached: [],
  traceHash: '',
  simulatedMs: 0,
  wallMs: 0,
} as const;

/** Everything that determines a run besides its test and seed. */
export interface Origin {
  readonly lab: string;
  /** See `Engine.runIdentity`. */
  readonly identity: string;
  /** Hash of the implementation's sources. */
  readonly implementation: string;
  /** Hashes of the lower layers and of their fallback references, by lab. */
  readonly below: readonly (readonly [lab: string, hash: string])[];
}

/** The stored runs of one implementation under one version of the suite. */
export class Shelf {
  readonly #file: string;
  readonly #origin: string;
  readonly #runs: Map<string, StoredRun>;

  constructor(folder: string, { lab, identity, implementation, below }: Origin) {
    this.#origin = digest(identity, implementation, below);
    const name = `${lab}-${implementation.slice(0, 12)}-${this.#origin.slice(0, 12)}.ndjson`;
    this.#file = join(folder, name);
    this.#runs = new Map(readLines(this.#file, lineSchema).map((run) => [run.key, run]));
  }

  /** Returns a stored run. A skipped run is reused only if the job has the same limits and the same tests as before. */
  get(
    { test, seed }: { readonly test: string; readonly seed: string },
    circumstances: readonly string[],
  ): Row | undefined {
    // Each run is looked up for every release, and most of those shelves are empty.
    if (this.#runs.size === 0) return undefined;
    const run = this.#runs.get(this.#keyOf(test, seed));
    if (run === undefined || run.test !== test) return undefined;
    if (run.limits !== undefined && !circumstances.includes(run.limits)) return undefined;
    return rowOf(run, seed);
  }

  hasTest(test: string): boolean {
    return [...this.#runs.values()].some((run) => run.test === test);
  }

  hasRun(test: string, seed: string): boolean {
    return this.#runs.has(this.#keyOf(test, seed));
  }

  /** Returns the stored result of a search. */
  getSearch(search: SearchRequest): Searched | undefined {
    const run = this.#runs.get(this.#keyOfSearch(search));
    if (run?.search === undefined) return undefined;
    const { runs, found } = run.search;
    if (found === undefined) return { runs };
    return { runs, found: { ...found, row: rowOf(run, searchedSeed(search.seed, found.number)) } };
  }

  /** Stores the result of a search. */
  putSearch(search: SearchRequest, { runs, found }: Searched): void {
    const { test, verdict, reached, traceHash, simulatedMs, wallMs } = found?.row ?? NO_ROW;
    const own = { test, verdict, reached: [...reached], traceHash, simulatedMs, wallMs };
    const what =
      found === undefined ? {} : { found: { number: found.number, overrides: { ...found.overrides } } };
    this.#keep({ key: this.#keyOfSearch(search), ...own, search: { runs, ...what } });
  }

  /** Stores a run. */
  put(row: Row, limits: string): void {
    const { test, verdict, reached, traceHash, simulatedMs, wallMs } = row;
    const key = this.#keyOf(test, row.seed);
    const charged = row.notRun === true ? { limits } : {};
    const rest = { verdict, reached: [...reached], traceHash, simulatedMs, wallMs };
    this.#keep({ key, test, ...rest, ...charged });
  }

  #keep(run: StoredRun): void {
    this.#runs.set(run.key, run);
    appendLine(this.#file, run);
  }

  #keyOf(test: string, seed: string): string {
    return digest(this.#origin, test, seed).slice(0, 32);
  }

  #keyOfSearch({ seed, runs, tests = [] }: SearchRequest): string {
    return this.#keyOf([`search of ${runs} runs`, ...tests].join(' '), seed);
  }
}

function rowOf(
  { test, verdict, reached, traceHash, simulatedMs, wallMs, limits }: StoredRun,
  seed: string,
): Row {
  const unknown = { counters: COUNTERS, faults: {}, bounds: [], plan: null };
  const charged = limits === undefined ? {} : { notRun: true as const };
  return { test, seed, verdict, reached, traceHash, simulatedMs, wallMs, ...unknown, ...charged };
}

/** The SHA-256 of the parts as JSON, in hex. */
export function digest(...parts: readonly unknown[]): string {
  return createHash('sha256').update(JSON.stringify(parts)).digest('hex');
}
