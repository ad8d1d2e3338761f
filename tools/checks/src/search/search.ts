import {
  jobBase,
  nextTurn,
  SeedTurns,
  testsOf,
  type Engine,
  type LoadedImplementation,
} from '@lockstep/runs';
import { ChildKeeper } from '@lockstep/test-harness/runner';
import { createHash } from 'node:crypto';
import { SHARES, type Design } from './designs.ts';
import { ENOUGH_FAILURES, Tally, type Finding } from './tally.ts';

/** What to search, and for how long. */
export interface SearchOptions {
  readonly engine: Pick<Engine, 'runJob'>;
  readonly tests: RegExp;
  /** Each test counts its seeds up from this one. It also decides which designs and tests come first. */
  readonly firstSeed: number;
  /** Gives each test exactly this many seeds. */
  readonly seeds?: number | undefined;
  readonly jobs: number;
  /** Ends the search. */
  readonly signal: AbortSignal;
  readonly onFinding: (finding: Finding) => void;
}

/** A design keeps its child for this long, because a new child is slow until V8 has optimized its code. */
const DESIGN_TURN_MS = 20_000;
const TEST_TURN_MS = 300;
const REQUESTS_PER_CHILD = 2_000;

/** Runs correct designs with new seeds. Returns a tally for each test of each design that got a turn. */
export async function search(designs: readonly Design[], options: SearchOptions): Promise<Tally[]> {
  const all = shuffled(designs, options.firstSeed).map((one) => new DesignSearch(one, options));
  const work = async (): Promise<void> => {
    await using keeper = new ChildKeeper(REQUESTS_PER_CHILD);
    for (let next = nextDesign(all); next && !options.signal.aborted; next = nextDesign(all))
      await next.takeTurn(keeper);
  };
  await Promise.all(Array.from({ length: options.jobs }, work));
  return all.flatMap(({ tallies }) => tallies);
}

/** Picks a kind first. Otherwise a kind with many designs would get no turn in a short search. */
function nextDesign(all: readonly DesignSearch[]): DesignSearch | undefined {
  const kinds = Object.entries(SHARES).map(([kind, share]) => {
    const own = all.filter(({ design }) => design.kind === kind);
    const next = nextTurn(own, DESIGN_TURN_MS);
    return { next, weight: next ? share : 0, spentMs: own.reduce((sum, { spentMs }) => sum + spentMs, 0) };
  });
  return nextTurn(kinds, DESIGN_TURN_MS)?.next;
}

/** The search of one design. Several jobs can work on it at once. */
class DesignSearch {
  readonly design: Design;
  tallies: readonly Tally[] = [];
  /** Includes the turns that are under way. */
  spentMs = 0;
  weight = 1;
  readonly #options: SearchOptions;
  readonly #turns: SeedTurns;

  constructor(design: Design, options: SearchOptions) {
    this.design = design;
    this.#options = options;
    this.#turns = new SeedTurns(options.firstSeed, TEST_TURN_MS, options.seeds);
  }

  async takeTurn(keeper: ChildKeeper): Promise<void> {
    const { design } = this;
    const { tests, firstSeed, seeds, signal } = this.#options;
    this.spentMs += DESIGN_TURN_MS;
    const loaded = await design.load();
    if (this.tallies.length === 0)
      this.tallies = shuffled(testsOf(loaded.lab), firstSeed)
        .filter(({ id }) => tests.test(id) && design.only?.test(id) !== false)
        .map((test) => new Tally(design, test));
    // If all seeds must run anyway, changing designs would only cost time.
    const limitMs = seeds === undefined ? DESIGN_TURN_MS : Infinity;
    const isDone = await this.#turns.play(
      () => this.tallies.filter(({ findings }) => seeds !== undefined || findings.length < ENOUGH_FAILURES),
      (tally, next) => this.#run(loaded, tally, next, keeper),
      (spentMs) => spentMs >= limitMs || signal.aborted,
    );
    if (isDone) this.weight = 0;
  }

  /** Runs a test's next seeds, and returns their time in ms. */
  async #run(
    loaded: LoadedImplementation,
    tally: Tally,
    seeds: readonly string[],
    keeper: ChildKeeper,
  ): Promise<number> {
    const { engine, signal, onFinding } = this.#options;
    const runs = seeds.map((seed) => ({ test: tally.test.id, seed, measuresHeadroom: true }));
    const outcome = await engine.runJob({ ...jobBase(loaded), runs }, () => undefined, { signal, keeper });
    const { rows, defects = [], internalError, isOfRun } = outcome;
    if (internalError !== undefined && isOfRun !== true && !signal.aborted) throw new Error(internalError);
    const known = tally.findings.length;
    for (const row of rows) if (row.notRun !== true) tally.add(row);
    for (const { seed, message } of defects) tally.fail(seed, `the test threw: ${message}`);
    for (const finding of tally.findings.slice(known)) onFinding(finding);
    return rows.reduce((sum, { wallMs }) => sum + wallMs, 1);
  }
}

/** A short search reaches only some designs and tests, so each search starts with others. */
function shuffled<T extends { readonly id: string }>(items: readonly T[], seed: number): T[] {
  const rank = ({ id }: T): number => createHash('sha256').update(`${seed} ${id}`).digest().readUInt32BE();
  return items.toSorted((a, b) => rank(a) - rank(b));
}
