/*
 * A line that every run needs can be explained from the line alone. So a question is about a line that most tests
 * pass without, and that matters only under some fault.
 */
import { MessageError } from '@lockstep/sentences';
import { solutionSources } from '@lockstep/mutants';
import {
  engine,
  localSeed,
  jobBase,
  recordFailures,
  runMany,
  type LoadedImplementation,
} from '@lockstep/runs';
import {
  changedStatements,
  ChildKeeper,
  type LabInfo,
  type Row,
  type TestInfo,
} from '@lockstep/test-harness/runner';
import type { Failure } from '@lockstep/test-harness/trace';
import { removalsIn, type Removal } from './removals.ts';

/** The questions for each student and lab. */
export const QUESTIONS = 3;
/** How many tests the search takes from the graded ones, and then from the others. */
const TESTS = { least: 4, most: 40, shareOfBudget: 1 / 10 };
/** A removal that passes this many runs with faults is probably harmless. */
const PROBES = 6;
/** Each removal needs a build. */
const MAX_REMOVALS = 120;
/** Questions about neighbouring lines would have the same answer. */
const LINES_APART = 8;
/** The kinds of failure that make a question, starting with the best. An exception or a cost shows in the line. */
const KINDS = ['safety', 'liveness', 'contract'];
/** A line that more of the tests need matters under any fault of some kind, so its purpose is easy to guess. */
const RARE = 1 / 8;
/** A mutant that hangs or floods the network takes seconds, so the search ends after this many. */
const MAX_RUNAWAYS = 5;
/** A longer run takes too long to repeat for every removal, and is hard to explain. */
const MAX_EVENTS = 5000;
/** Some mutants loop forever, and the grader's limits would spend most of the time on those. */
const IMPATIENT = { tellLoops: true, limits: { eventSteps: 5_000_000, eventCpuMs: 1000 } };
/** A mutant that is stuck retries until the test's deadline, so its run is cut off at this multiple of the original. */
const MAX_GROWTH = 3;
/** The search goes on for this many runs while it has no question, because most removals make none. */
const RUNS_FOR_FIRST = 150;
const SEED = localSeed(0);

/** A student's solution to one lab. */
export interface Work {
  readonly name: string;
  readonly lab: LabInfo;
  readonly files: ReadonlyMap<string, string>;
  readonly layers: LoadedImplementation['layers'];
  /** The graded tests that it passed. */
  readonly tests: readonly TestInfo[];
  /** The lab's tests that weren't graded. */
  readonly others: readonly TestInfo[];
}

/** A statement, and a run that fails without it. */
export interface Finding {
  readonly removal: Removal;
  readonly failure: Failure;
  /** How many of the tried tests pass without the statement. */
  readonly passed: number;
  readonly tried: number;
}

/** The findings in one solution, and the runs that they took. */
export interface Findings {
  readonly findings: readonly Finding[];
  readonly runs: number;
}

interface Candidate extends Omit<Finding, 'failure'> {
  /** The test that shows the failure best, and its verdict. */
  readonly test: string;
  readonly rank: number;
  readonly property: string;
  /** An assignment that matters whenever it's executed says what it's for. */
  readonly isPlain: boolean;
}

/** A removal that no test has failed yet. */
interface Trial {
  readonly removal: Removal;
  readonly loaded: LoadedImplementation;
  /** The runs that the removal changes. */
  readonly exposed: readonly Row[];
  /** The simplest run that reaches the statement. It shows whether a condition has an effect. */
  readonly control: Row | undefined;
  readonly tried: Set<string>;
}

/** Finds statements that only a fault makes necessary. The same code and budget always give the same findings. */
export async function findQuestions(work: Work, budget: number, signal: AbortSignal): Promise<Findings> {
  const size = Math.min(TESTS.most, Math.max(TESTS.least, Math.ceil(budget * TESTS.shareOfBudget)));
  const search = new Search(work, budget, signal);
  try {
    await search.addTests(spread(work.tests, size), size);
    await search.tryRemovals();
    if (!search.isDone) {
      await search.addTests(work.others, size);
      await search.tryRemovals();
    }
    return { findings: await search.record(), runs: search.runs };
  } finally {
    await search.keeper.close();
  }
}

class Search {
  readonly keeper = new ChildKeeper();
  runs = 0;
  readonly #work: Work;
  readonly #budget: number;
  readonly #signal: AbortSignal;
  /** The passing runs of the unchanged code, starting with the fewest faults. */
  readonly #baseline: Row[] = [];
  /** The removals that no test has failed yet, each with the tests that it has passed. */
  readonly #open: Map<Removal, Set<string>>;
  readonly #built = new Map<Removal | undefined, LoadedImplementation | undefined>();
  readonly #candidates: Candidate[] = [];
  #runaways = 0;

  constructor(work: Work, budget: number, signal: AbortSignal) {
    this.#work = work;
    this.#budget = budget;
    this.#signal = signal;
    this.#open = new Map(removalsIn(work.files).map((removal) => [removal, new Set()]));
  }

  get chosen(): Candidate[] {
    return choose(this.#candidates);
  }

  get isDone(): boolean {
    return this.chosen.filter(isSubtle).length === QUESTIONS;
  }

  /** Each answer takes one run to repeat and one to record. */
  #canAfford(runs: number): boolean {
    const cost = this.runs + runs + 2 * Math.min(QUESTIONS, this.#candidates.length + 1);
    const budget = Math.max(this.#budget, this.#candidates.length === 0 ? RUNS_FOR_FIRST : 0);
    return cost <= budget && this.#runaways < MAX_RUNAWAYS && !this.#signal.aborted;
  }

  /** The grader used other seeds, so a test that passed there may fail here. */
  async addTests(tests: readonly TestInfo[], most: number): Promise<void> {
    const original = await this.#load();
    let [passed, failed] = [0, 0];
    for (const { id } of tests) {
      if (original === undefined || Math.max(passed, failed) === most || !this.#canAfford(1)) break;
      const row = await this.#run(original, id, MAX_EVENTS, true);
      if (row?.verdict.status === 'pass') {
        this.#baseline.push(row);
        passed++;
      } else failed++;
    }
    this.#baseline.sort((a, b) => faultsIn(a) - faultsIn(b) || a.counters.events - b.counters.events);
  }

  /** Starts with the statements that the fewest runs execute. They handle rare events, and are quick to try. */
  async tryRemovals(): Promise<void> {
    const isGraded = ({ test }: Row): number => Number(this.#work.tests.some(({ id }) => id === test));
    const costOf = (row: Row): number => row.counters.events / faultsIn(row) ** 2;
    for (const trial of await this.#trials()) {
      const { removal, loaded, exposed, tried } = trial;
      const probes = exposed.filter((row) => faultsIn(row) > 0 && !tried.has(row.test));
      probes.sort((a, b) => isGraded(b) - isGraded(a) || costOf(a) - costOf(b));
      for (const probe of probes.slice(0, PROBES)) {
        if (!this.#canAfford(1) || this.isDone) return;
        const row = await this.#run(loaded, probe.test, mostEvents(probe));
        tried.add(probe.test);
        if (row?.verdict.status === 'pass') continue;
        this.#open.delete(removal);
        if (row !== undefined && rankOf(row) !== -1) await this.#confirm(trial, row);
        break;
      }
    }
  }

  async #trials(): Promise<Trial[]> {
    const original = await this.#load();
    if (original === undefined || this.#baseline.length < 3) return [];
    const placesOf = changedStatements(original.bundle);
    const trials: Trial[] = [];
    for (const [removal, tried] of [...this.#open].slice(0, MAX_REMOVALS)) {
      const loaded = this.#signal.aborted ? undefined : await this.#load(removal);
      if (loaded === undefined) continue;
      const places = placesOf(loaded.bundle);
      // Removing `if (…) return` changes only the runs in which it returned, unless the condition has an effect.
      const body = removal.isPlainIf === true ? places?.slice(1) : places;
      const exposed = this.#baseline.filter((row) => executes(row, body));
      const control = this.#baseline.find((row) => executes(row, places));
      trials.push({ removal, loaded, exposed, control, tried });
    }
    const costOf = ({ removal, exposed }: Trial): number =>
      exposed.length + (removal.operator === 'guard' ? 0 : this.#baseline.length / 2);
    return trials.sort((a, b) => costOf(a) - costOf(b));
  }

  /** Keeps a removal if it passes every test without faults, and most of the others. */
  async #confirm({ removal, loaded, exposed, control, tried: known }: Trial, first: Row): Promise<void> {
    const rest = this.#baseline.filter(
      (row) => !known.has(row.test) && (row === control || exposed.includes(row)),
    );
    const failed: (Row | undefined)[] = [first];
    const tried = this.#baseline.length;
    for (const original of rest) {
      if (!this.#canAfford(1)) return;
      const row = await this.#run(loaded, original.test, mostEvents(original));
      if (row?.verdict.status === 'pass') continue;
      if (faultsIn(original) === 0 || 3 * failed.push(row) > tried) return;
    }
    const [best = first] = failed
      .flatMap((row) => (row === undefined || rankOf(row) === -1 ? [] : row))
      .sort((a, b) => rankOf(a) - rankOf(b) || faultsIn(a) - faultsIn(b));
    const property = best.verdict.status === 'fail' ? best.verdict.property : '';
    this.#candidates.push({
      removal,
      test: best.test,
      rank: rankOf(best),
      property,
      isPlain: removal.operator !== 'guard' && 2 * failed.length > exposed.length,
      passed: tried - failed.length,
      tried,
    });
  }

  async record(): Promise<Finding[]> {
    const findings: Finding[] = [];
    const [tests, options] = [[...this.#work.tests, ...this.#work.others], { signal: this.#signal }];
    for (const { removal, test, passed, tried } of this.chosen) {
      const loaded = await this.#load(removal);
      if (loaded === undefined) continue;
      const { rows } = await runMany(engine, jobBase(loaded), [{ test, seed: SEED }], options);
      const { failures } = await recordFailures(engine, loaded, tests, rows, options);
      findings.push(...failures.map((failure) => ({ removal, failure, passed, tried })));
      this.runs += 2;
    }
    return findings;
  }

  /** Returns `undefined` if the run was cut off. */
  async #run(
    loaded: LoadedImplementation,
    test: string,
    maxEvents: number,
    tellPlaces = false,
  ): Promise<Row | undefined> {
    const base = { ...jobBase(loaded), ...IMPATIENT, tellPlaces };
    const options = { signal: this.#signal, keepers: [this.keeper] };
    const run = { test, seed: SEED, maxEvents };
    const [row] = (await runMany(engine, base, [run], options)).rows;
    this.runs++;
    if (row !== undefined && row.counters.events >= maxEvents) return undefined;
    if (
      row?.verdict.status === 'fail' &&
      (row.verdict.kind === 'hang' || row.verdict.property.startsWith('bounded'))
    )
      this.#runaways++;
    return row;
  }

  /** Builds the code without a statement, or unchanged. */
  async #load(removal?: Removal): Promise<LoadedImplementation | undefined> {
    if (this.#built.has(removal)) return this.#built.get(removal);
    const { name, lab, files, layers } = this.#work;
    const changed = new Map<string, string>();
    if (removal !== undefined) {
      const [text = '', { start, end, text: gap }] = [files.get(removal.file), removal.edit];
      changed.set(removal.file, text.slice(0, start) + gap + text.slice(end));
    }
    const built = await solutionSources({ name, root: name, files, unread: new Map() }, lab).bundleWith(
      name,
      changed,
    );
    if (!built.ok && removal === undefined) throw new MessageError(built.message);
    const source = { kind: 'folder', path: name } as const;
    this.#built.set(
      removal,
      built.ok ? { lab, source, bundle: built.bundle, layers, suites: [] } : undefined,
    );
    return this.#built.get(removal);
  }
}

function mostEvents({ counters }: Row): number {
  return MAX_GROWTH * Math.max(counters.events, 1000);
}

function executes(row: Row, places: readonly number[] | undefined): boolean {
  return places?.some((place) => row.places?.includes(place)) ?? true;
}

/** Counts the kinds of faults in a run. */
function faultsIn({ faults }: Row): number {
  return Object.keys(faults).length;
}

/** The place of a run's failure in {@link KINDS}, or -1. */
function rankOf({ verdict }: Row): number {
  if (verdict.status !== 'fail') return -1;
  return KINDS.indexOf(verdict.property === 'contract' ? verdict.property : verdict.kind);
}

/** Picks tests from all parts. General tests come last, because their runs are long. */
function spread(tests: readonly TestInfo[], most: number): TestInfo[] {
  const targeted = tests.filter(({ general }) => general !== true);
  const among = targeted.length >= most ? targeted : tests;
  const size = Math.min(most, among.length);
  return Array.from({ length: size }, (_, i) => among[Math.floor((i * among.length) / size)] ?? []).flat();
}

function isSubtle({ rank, isPlain, passed, tried }: Candidate): boolean {
  return !isPlain && KINDS[rank] !== 'contract' && tried - passed <= Math.max(1, RARE * tried);
}

/** Prefers lines that few tests need, and then different properties. */
function choose(candidates: readonly Candidate[]): Candidate[] {
  const chosen: Candidate[] = [];
  const costOf = (one: Candidate): number =>
    (isSubtle(one) ? 0 : 1) +
    (chosen.some(({ property }) => property === one.property) ? RARE : 0) -
    one.passed / one.tried;
  const isApart = ({ removal }: Candidate): boolean =>
    chosen.every(
      ({ removal: other }) =>
        other.before !== removal.before &&
        (other.file !== removal.file || Math.abs(other.line - removal.line) >= LINES_APART),
    );
  while (chosen.length < QUESTIONS) {
    const [best] = candidates.filter(isApart).sort((a, b) => costOf(a) - costOf(b));
    if (best === undefined) break;
    chosen.push(best);
  }
  return chosen;
}
