import { scoreLab } from '@lockstep/grader';
import {
  localSeed,
  isVoid,
  jobBase,
  ReferenceCache,
  type Engine,
  type LoadedImplementation,
  type TestScore,
} from '@lockstep/runs';
import type { Files } from '@lockstep/handouts/files';
import { ChildKeeper, type LabInfo, type Row, type TestInfo } from '@lockstep/test-harness/runner';

/** A void run is replaced by another seed this many times at most. */
const SPARE_SEEDS = 10;

/** A failed run. */
export interface FailedRun {
  readonly property: string;
  /** Names the test and the seed, and quotes the violation. */
  readonly text: string;
  readonly row: Row;
}

/** Runs versions of one lab's solution, one run at a time in one child. No run is executed twice. */
export class Trials {
  readonly #engine: Engine;
  readonly #lab: LabInfo;
  readonly #references: ReferenceCache;
  readonly #keeper = new ChildKeeper();
  readonly #loaded = new Map<string, LoadedImplementation>();
  readonly #rows = new Map<string, Row>();

  constructor(engine: Engine, labs: readonly LabInfo[], lab: LabInfo) {
    this.#engine = engine;
    this.#lab = lab;
    this.#references = new ReferenceCache(engine, labs);
  }

  /** Tries each seed on all tests, and stops at the first failure. */
  async firstFailure(
    files: Files,
    tests: readonly TestInfo[],
    seeds: number,
  ): Promise<FailedRun | undefined> {
    for (let i = 0; i < seeds; i++) {
      for (const test of tests) {
        const row = await this.run(files, test, i);
        const { verdict, seed } = row;
        if (verdict.status === 'pass') continue;
        const { property, message } = verdict;
        return { property, row, text: `${test.id} with seed ${seed} (${property}): ${message}` };
      }
    }
    return undefined;
  }

  /** True if some run reaches the situations without which a pass doesn't count. */
  async reaches(files: Files, test: TestInfo): Promise<boolean> {
    for (let i = 0; i <= SPARE_SEEDS; i++) if (!isVoid(test, await this.run(files, test, i))) return true;
    return false;
  }

  /** Scores the code as the grader does by default, but with the seeds of `lockstep test`. */
  async scores(files: Files, tests: readonly TestInfo[], seeds: number): Promise<readonly TestScore[]> {
    const { scores, internalError } = await scoreLab(this.#engine, await this.load(files), {
      tests,
      seedsOf: () => seeds,
      seedAt: (_, index) => localSeed(index),
      credit: 'all-seeds',
      untilDecided: true,
      references: this.#references,
    });
    if (internalError !== undefined) throw new Error(String(internalError));
    return scores;
  }

  async close(): Promise<void> {
    await this.#keeper.close();
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  /** Returns the run of a test with the seed at this index. */
  async run(files: Files, test: TestInfo, index: number): Promise<Row> {
    const loaded = await this.load(files);
    const key = `${loaded.bundle.hash} ${test.id} ${index}`;
    const known = this.#rows.get(key);
    if (known !== undefined) return known;
    const job = { ...jobBase(loaded), runs: [{ test: test.id, seed: localSeed(index) }] };
    const { rows, internalError } = await this.#engine.runJob(job, () => undefined, { keeper: this.#keeper });
    const [row] = rows;
    if (row === undefined) throw new Error(internalError ?? `${test.id} gave no result`);
    this.#rows.set(key, row);
    return row;
  }

  /** Builds the code, with the references below it. */
  async load(files: Files): Promise<LoadedImplementation> {
    const key = JSON.stringify(files);
    const known = this.#loaded.get(key);
    if (known !== undefined) return known;
    const lab = this.#lab;
    const sources = {
      name: 'solution',
      root: lab.folder,
      files: new Map(Object.entries(files)),
      unread: new Map(),
    };
    const built = await this.#engine.buildSources(sources, lab);
    if (!built.ok) throw new Error(String(built.message));
    const layers = await this.#references.layersOf(lab);
    const loaded: LoadedImplementation = {
      lab,
      source: { kind: 'folder', path: lab.folder },
      bundle: built.bundle,
      layers,
      suites: [],
    };
    this.#loaded.set(key, loaded);
    return loaded;
  }
}
