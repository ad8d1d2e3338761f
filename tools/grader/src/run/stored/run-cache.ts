import { countsFor, demandsMissedBy, isAvoidable, MAX_SEED_MULTIPLE } from '@lockstep/runs';
import {
  searchedSeed,
  type Job,
  type Row,
  type SearchOutcome,
  type TestInfo,
} from '@lockstep/test-harness/runner';
import { failureVerdictSchema } from '@lockstep/test-harness/trace';
import { join } from 'node:path';
import * as z from 'zod';
import { digest } from '../../formats/digest.ts';
import { appendLine, readLines } from './lines.ts';

const COUNTERS = { calls: 0, messages: 0, bytes: 0, events: 0, timers: 0, diskWrites: 0, diskBytes: 0 };

/** The format of a line in a file of stored runs. */
export const storedRunSchema = z.strictObject({
  key: z.string(),
  /** See {@link RunProducer}. */
  version: z.string(),
  programs: z.string(),
  test: z.string(),
  verdict: z.discriminatedUnion('status', [
    z.strictObject({ status: z.literal('pass') }),
    failureVerdictSchema,
  ]),
  reached: z.array(z.string()),
  /** The test's situations that the run didn't reach. A later version may have others. */
  missed: z.array(z.string()).exactOptional(),
  /** What a run in Go missed at no cost. It can excuse a situation. */
  advice: z.array(z.strictObject({ name: z.string(), value: z.number() })).exactOptional(),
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

/** See {@link storedRunSchema}. */
export type StoredRun = z.infer<typeof storedRunSchema>;

type SearchRequest = NonNullable<Job['search']>;
type Situations = Pick<TestInfo, 'situations' | 'avoidable'>;

/** A placeholder row for a search that found nothing. */
const NO_ROW = {
  test: '',
  verdict: { status: 'pass' },
  reached: [],
  traceHash: '',
  simulatedMs: 0,
  wallMs: 0,
} as const;

/** The student's and the teacher's share in a run, besides its test and seed. No run outlasts a change to it. */
export interface Origin {
  readonly lab: string;
  /** The hash of the implementation's sources. */
  readonly implementation: string;
  /** The hashes of the student's own lower layers, by lab. */
  readonly ownLayers: Readonly<Record<string, string>>;
  /** The hash of the sources of the hidden suites, and of the lab if the teacher wrote it. */
  readonly suites: string;
  /** For Go, the year of MIT's labs. */
  readonly goEdition: string | undefined;
}

/** Lockstep's share in a run. */
export interface RunProducer {
  readonly version: string;
  /** A hash of the simulator, the judges, the suites and the references. */
  readonly programs: string;
}

/** Stored runs with the hash that their keys are derived from. */
export interface Runs {
  readonly salt: string;
  /** Oldest first. */
  readonly lines: readonly StoredRun[];
}

/**
 * The stored runs of one implementation. A run is valid for the programs that made it. After an upgrade, a pass is
 * valid too, and is stored again as the new version's. So a later change to the lab's sources still repeats it.
 */
export class RunCache {
  readonly #file: string;
  readonly #salt: string;
  readonly #producer: RunProducer;
  readonly #isReadOnly: boolean;
  /** This cache's salt, and then those of other files, newest first. */
  readonly #salts: readonly string[];
  /** Each key's lines, oldest first. */
  readonly #runs = new Map<string, StoredRun[]>();
  /** The passes of other versions, by their programs and test. */
  readonly #passes = new Map<string, StoredRun[]>();

  /** @param others the same implementation's runs from other files, newest first. */
  constructor(
    folder: string,
    origin: Origin,
    producer: RunProducer,
    others: readonly Runs[],
    isReadOnly: boolean,
  ) {
    const { lab, implementation, ownLayers, suites, goEdition } = origin;
    this.#salt = digest(implementation, ownLayers, suites, goEdition);
    this.#file = join(folder, `${lab}-${implementation.slice(0, 12)}-${this.#salt.slice(0, 12)}.ndjson`);
    this.#producer = producer;
    this.#isReadOnly = isReadOnly;
    this.#salts = [this.#salt, ...others.map(({ salt }) => salt)];
    for (const run of [...others.flatMap(({ lines }) => lines), ...readLines(this.#file, storedRunSchema)]) {
      this.#runs.getOrInsert(run.key, []).push(run);
      if (run.version !== producer.version && run.verdict.status === 'pass')
        this.#passes.getOrInsert(groupOf(run), []).push(run);
    }
  }

  /** Returns a stored run. A skipped run is reused only if the job has the same limits and the same tests as before. */
  get(id: string, seed: string, test: Situations | undefined, circumstances: string): Row | undefined {
    const own = this.#ownRun(id, seed);
    if (own !== undefined)
      return (own.limits ?? circumstances) === circumstances ? rowOf(own, seed) : undefined;

    const pass = this.#earlierPass(id, seed);
    if (pass === undefined || (test && this.#missesTooOften(pass, test))) return undefined;
    const reached = new Set([
      ...pass.reached,
      ...situationsOf(test).filter((name) => hasReached(pass, name)),
    ]);
    const row = { ...rowOf(pass, seed), reached: [...reached] };
    this.put(row, test, circumstances);
    return row;
  }

  /** Returns the stored result of a search. */
  getSearch(search: SearchRequest): SearchOutcome | undefined {
    const own = this.#ownRun(nameOf(search), search.seed);
    const run = own ?? this.#earlierPass(nameOf(search), search.seed);
    if (run?.search === undefined) return undefined;
    const { runs, found } = run.search;
    if (found !== undefined)
      return { runs, found: { ...found, row: rowOf(run, searchedSeed(search.seed, found.number)) } };
    if (own === undefined) this.putSearch(search, { runs });
    return { runs };
  }

  /** Stores the result of a search. */
  putSearch(search: SearchRequest, { runs, found }: SearchOutcome): void {
    const { test, verdict, reached, traceHash, simulatedMs, wallMs } = found?.row ?? NO_ROW;
    const own = { test, verdict, reached: [...reached], traceHash, simulatedMs, wallMs };
    const what = found && { found: { number: found.number, overrides: { ...found.overrides } } };
    this.#keep(nameOf(search), search.seed, { ...own, search: { runs, ...what } });
  }

  /** Stores a run. */
  put(row: Row, test: Situations | undefined, circumstances: string): void {
    const { verdict, reached, traceHash, simulatedMs, wallMs } = row;
    const advice = row.bounds.filter((bound) => demandsMissedBy({ bounds: [bound] }).length > 0);
    this.#keep(row.test, row.seed, {
      test: row.test,
      verdict,
      reached: [...reached],
      missed: situationsOf(test).filter((name) => !countsFor(row, name)),
      ...(advice.length > 0 && { advice: advice.map(({ name, value }) => ({ name, value })) }),
      traceHash,
      simulatedMs,
      wallMs,
      ...(row.notRun === true && { limits: circumstances }),
    });
  }

  #keep(name: string, seed: string, fields: Omit<StoredRun, 'key' | keyof RunProducer>): void {
    const run = { key: keyOf(this.#salt, name, seed), ...this.#producer, ...fields };
    this.#runs.getOrInsert(run.key, []).push(run);
    if (!this.#isReadOnly) appendLine(this.#file, run);
  }

  #ownRun(name: string, seed: string): StoredRun | undefined {
    const { version, programs } = this.#producer;
    const runs = this.#runs.get(keyOf(this.#salt, name, seed));
    return runs?.findLast((run) => run.version === version && run.programs === programs);
  }

  /** Only the newest run counts, because the class's points came from it. */
  #earlierPass(name: string, seed: string): StoredRun | undefined {
    const [newest] = this.#salts.flatMap((salt) => this.#runs.get(keyOf(salt, name, seed))?.at(-1) ?? []);
    return newest?.version !== this.#producer.version && newest?.verdict.status === 'pass'
      ? newest
      : undefined;
  }

  /** Passes that miss a required situation too often cost points. That makes them failures, which are repeated. */
  #missesTooOften(pass: StoredRun, test: Situations): boolean {
    const passes = this.#passes.get(groupOf(pass)) ?? [];
    return Object.entries(test.situations).some(([name, rule]) => {
      if (isAvoidable(test, name) || hasReached(pass, name)) return false;
      const wantedShare = rule === 'always' ? 1 : rule.atLeast / rule.of;
      const reached = passes.filter((run) => hasReached(run, name)).length;
      return reached * MAX_SEED_MULTIPLE < passes.length * wantedShare;
    });
  }
}

/** A run that lists what it missed can't be blamed for a situation that its version didn't have. */
function hasReached({ reached, missed }: StoredRun, situation: string): boolean {
  return missed === undefined ? reached.includes(situation) : !missed.includes(situation);
}

function situationsOf(test: Situations | undefined): string[] {
  return Object.keys(test?.situations ?? {});
}

function groupOf({ version, programs, test }: StoredRun): string {
  return `${version} ${programs} ${test}`;
}

function keyOf(salt: string, name: string, seed: string): string {
  return digest(salt, name, seed).slice(0, 32);
}

function nameOf({ runs, tests = [] }: SearchRequest): string {
  return [`search of ${runs} runs`, ...tests].join(' ');
}

function rowOf(run: StoredRun, seed: string): Row {
  const { test, verdict, reached, advice = [], traceHash, simulatedMs, wallMs, limits } = run;
  const unknown = { counters: COUNTERS, faults: {}, plan: null };
  const charged = limits === undefined ? {} : { notRun: true as const };
  return {
    test,
    seed,
    verdict,
    reached,
    bounds: advice,
    traceHash,
    simulatedMs,
    wallMs,
    ...unknown,
    ...charged,
  };
}
