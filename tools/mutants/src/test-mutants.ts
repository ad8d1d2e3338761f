import { MessageError, msg } from '@lockstep/sentences';
import {
  changedStatements,
  ChildKeeper,
  runJob,
  type Bundle,
  type Job,
  type ReferenceSources,
  type Row,
  type TestInfo,
} from '@lockstep/test-harness/runner';
import { baselineRun, executes, isVoidIn, type BaselineRun } from './baseline.ts';
import { Journal } from './journal.ts';
import { applyEdit, keyOf, Order, type Mutant } from './mutant.ts';

/** The options of a mutation run. */
export interface MutationTestOptions {
  /** The code to mutate: a reference, or see `solutionSources`. */
  readonly sources: ReferenceSources;
  /** The lab and its lower layers. */
  readonly base: Omit<Job, 'runs' | 'implementation'>;
  readonly tests: readonly TestInfo[];
  readonly seeds: readonly string[];
  /** The number of parallel children. */
  readonly jobs: number;
  /** Selects the mutants that are expected to survive. They run with the first seed only. */
  readonly isExpected?: (mutant: Mutant) => boolean;
  /** A file that keeps finished work for the next call. Its name must depend on the code, the layers and the suite. */
  readonly journal?: string;
  readonly signal?: AbortSignal;
  /** Called when a mutant is killed, or survives a round of seeds. */
  readonly onOutcome?: (outcome: Outcome) => void;
}

/** The result for one mutant. */
export interface Outcome {
  readonly mutant: Mutant;
  /**
   * `unbuilt`: the mutant doesn't build, or its bundle equals the original's. It isn't counted.
   * `unreached`: no run executes the changed statement.
   */
  readonly fate: 'killed' | 'survived' | 'unreached' | 'unbuilt';
  /** The number of runs made. Runs that don't execute the changed statement are skipped. */
  readonly runs: number;
  /** The number of runs whose trace differs from the original's. */
  readonly changed: number;
  /** For each test, the number of runs that passed without reaching a required situation. */
  readonly voids: Readonly<Record<string, number>>;
  /** No more seeds will be tried. */
  readonly isFinal: boolean;
  readonly killer?: Killer;
}

/** The test failure that killed a mutant. */
export interface Killer {
  readonly test: string;
  /** The seed of the failing run. Absent if the mutant was killed because no run reached the test's situation. */
  readonly seed?: string;
  readonly kind: string;
  readonly property: string;
  readonly message: string;
}

/** Thrown if the suite can't be used to test mutants, for example because the unchanged code fails it. */
export class UnusableSuiteError extends MessageError {
  override readonly name = 'UnusableSuiteError';
}

/** An outcome as the journal keeps it. */
type Result = Omit<Outcome, 'mutant' | 'isFinal'>;

/** The order of tests changes only between batches of this size, so timing can't affect the outcome. */
const BATCH = 16;

/**
 * Runs the suite on each mutant until a test fails. All mutants run with the first seed, and the survivors then run
 * with the next. The same mutants, tests and seeds always give the same outcomes, including which test kills
 * which mutant.
 */
export async function testMutants(
  mutants: readonly Mutant[],
  options: MutationTestOptions,
): Promise<Outcome[]> {
  const built = await options.sources.bundleWith('unchanged', new Map());
  if (!built.ok) throw new UnusableSuiteError(msg`the unchanged code can't be bundled: ${built.message}`);
  await using hunting = new Hunt(options, built.bundle);
  return await hunting.run(mutants);
}

class Hunt {
  readonly #options: MutationTestOptions;
  readonly #order: Order;
  readonly #keepers: readonly ChildKeeper[];
  readonly #journal: Journal;
  /** The runs of the unchanged code, by test and seed. */
  readonly #baseline = new Map<string, BaselineRun>();
  readonly #original: Bundle;
  readonly #placesOf: ReturnType<typeof changedStatements>;

  constructor(options: MutationTestOptions, original: Bundle) {
    this.#options = options;
    this.#order = new Order(options.tests.map(({ id }) => id));
    this.#keepers = Array.from({ length: options.jobs }, () => new ChildKeeper());
    this.#journal = new Journal(options.journal);
    this.#original = original;
    this.#placesOf = changedStatements(original);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all(this.#keepers.map((keeper) => keeper.close()));
  }

  async run(mutants: readonly Mutant[]): Promise<Outcome[]> {
    const { seeds } = this.#options;
    await this.#runOriginal();
    const outcomes = new Map<Mutant, Outcome>();
    for (const seed of seeds) {
      const open = mutants.filter((mutant) => outcomes.get(mutant)?.isFinal !== true);
      for (let start = 0; start < open.length; start += BATCH)
        await this.#tryBatch(open.slice(start, start + BATCH), seed, outcomes);
    }
    return mutants.flatMap((mutant) => outcomes.get(mutant) ?? []);
  }

  /** Records what each run of the unchanged code executes, and checks that it passes. */
  async #runOriginal(): Promise<void> {
    const { tests, seeds } = this.#options;
    await this.#share(tests, async ({ id: test }, keeper) => {
      const runs = await this.#journal.once(JSON.stringify([test, seeds]), async () => {
        const asked = seeds.map((seed) => ({ test, seed }));
        const rows = await this.#job(
          { implementation: this.#original, runs: asked, tellPlaces: true },
          keeper,
        );
        const failure = killerOf(rows ?? []);
        if (failure === undefined) return rows?.map((row) => baselineRun(row, tests));
        const { seed = '', message } = failure;
        throw new UnusableSuiteError(msg`the unchanged code fails ${test} with seed ${seed}: ${message}`, {
          cause: failure,
        });
      });
      for (const run of runs ?? []) {
        this.#baseline.set(nameOf(run), run);
        this.#order.costs(test, run.events);
      }
    });
  }

  /** Tests the mutants with one more seed, and updates their outcomes. */
  async #tryBatch(batch: readonly Mutant[], seed: string, outcomes: Map<Mutant, Outcome>): Promise<void> {
    const tests = this.#order.tests();
    const runs = tests.flatMap((test) => this.#baseline.get(nameOf({ test, seed })) ?? []);
    await this.#share(batch, async (mutant, keeper) => {
      const key = JSON.stringify([keyOf(mutant), seed]);
      const result = await this.#journal.once(key, () => this.#try(mutant, runs, keeper));
      if (result === undefined) return;
      const outcome = this.#conclude(mutant, sumOf(outcomes.get(mutant), result), seed);
      outcomes.set(mutant, outcome);
      this.#options.onOutcome?.(outcome);
    });
    for (const mutant of batch) {
      const killer = outcomes.get(mutant)?.killer;
      if (killer !== undefined) this.#order.killed(killer.test);
    }
  }

  /** Decides whether a mutant needs more seeds. A test also kills it if no run reaches that test's situation. */
  #conclude(mutant: Mutant, result: Result, seed: string): Outcome {
    const { seeds, isExpected } = this.#options;
    const isDead = result.fate === 'killed' || result.fate === 'unbuilt';
    const isFinal = isDead || seed === seeds.at(-1) || isExpected?.(mutant) === true;
    const [test] = Object.entries(result.voids).find(([, runs]) => runs === seeds.length) ?? [];
    if (result.fate !== 'survived' || test === undefined) return { mutant, ...result, isFinal };
    const message = `none of ${seeds.length} seeds reached the situation that the test is about`;
    const killer = { test, kind: 'not-reached', property: 'situation', message };
    return { mutant, ...result, fate: 'killed', isFinal, killer };
  }

  /** Repeats the runs that execute the changed statement, until one fails. Returns `undefined` if interrupted. */
  async #try(mutant: Mutant, all: readonly BaselineRun[], keeper: ChildKeeper): Promise<Result | undefined> {
    const implementation = await this.#build(mutant);
    if (implementation === undefined) return { fate: 'unbuilt', runs: 0, changed: 0, voids: {} };
    const places = this.#placesOf(implementation);
    const runs = all.filter((run) => executes(run, places)).map(({ test, seed }) => ({ test, seed }));
    const rows = runs.length === 0 ? [] : await this.#job({ implementation, runs }, keeper);
    if (rows === undefined) return undefined;
    const voids = [
      ...all.filter((run) => run.isVoid && !executes(run, places)),
      ...rows.filter((row) => isVoidIn(row, this.#options.tests)),
    ];
    const counts = {
      runs: rows.length,
      changed: rows.filter((row) => row.traceHash !== this.#baseline.get(nameOf(row))?.traceHash).length,
      voids: Object.fromEntries(voids.map(({ test }) => [test, 1])),
    };
    const killer = killerOf(rows);
    if (killer !== undefined) return { fate: 'killed', ...counts, killer };
    return { fate: runs.length === 0 ? 'unreached' : 'survived', ...counts };
  }

  async #build({ file, edit }: Mutant): Promise<Bundle | undefined> {
    const { sources } = this.#options;
    const text = applyEdit(sources.files.get(file) ?? '', edit);
    const built = await sources.bundleWith(`changed in ${file}`, new Map([[file, text]]));
    return built.ok && built.bundle.js !== this.#original.js ? built.bundle : undefined;
  }

  /** Returns `undefined` if interrupted. */
  async #job(
    job: Pick<Job, 'implementation' | 'runs' | 'tellPlaces'>,
    keeper: ChildKeeper,
  ): Promise<readonly Row[] | undefined> {
    const { base, signal } = this.#options;
    const { rows, internalError } = await runJob({ ...base, ...job, untilFailure: true }, () => undefined, {
      keeper,
      ...(signal === undefined ? {} : { signal }),
    });
    if (signal?.aborted === true) return undefined;
    if (internalError !== undefined && killerOf(rows) === undefined)
      throw new UnusableSuiteError(internalError);
    return rows;
  }

  /** Distributes the items among the child processes. Each idle process takes the next one. */
  async #share<T>(items: readonly T[], work: (item: T, keeper: ChildKeeper) => Promise<void>): Promise<void> {
    const waiting = items.values();
    await Promise.all(
      this.#keepers.map(async (keeper) => {
        for (const item of waiting) {
          if (this.#options.signal?.aborted === true) return;
          await work(item, keeper);
        }
      }),
    );
  }
}

/** Adds the result of one more seed to that of the earlier ones. */
function sumOf(earlier: Result | undefined, next: Result): Result {
  if (earlier === undefined) return next;
  const voids = { ...earlier.voids };
  for (const test of Object.keys(next.voids)) voids[test] = (voids[test] ?? 0) + 1;
  const fate = next.fate === 'unreached' ? earlier.fate : next.fate;
  return { ...next, fate, runs: earlier.runs + next.runs, changed: earlier.changed + next.changed, voids };
}

function nameOf({ test, seed }: { readonly test: string; readonly seed: string }): string {
  return `${test} ${seed}`;
}

function killerOf(rows: readonly Row[]): Killer | undefined {
  const row = rows.find(({ verdict }) => verdict.status === 'fail');
  if (row?.verdict.status !== 'fail') return undefined;
  const { kind, property, message } = row.verdict;
  return { test: row.test, seed: row.seed, kind, property, message };
}
