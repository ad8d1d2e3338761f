import { FileError, outputPath } from '@lockstep/api';
import type { Application, Json, WorkerDeps } from '@lockstep/api';
import { ApplicationFailed, guarded } from './errors.ts';
import type { Cancellation } from './cancellation.ts';
import { byCodeUnits, Merge } from './merge.ts';
import type { ReduceAssignment, ReducedReport, Source } from './messages.ts';
import { RunCursor, TextWriter } from './runs.ts';
import { AttemptTally } from './tally.ts';

/** The default limit on the total size of fetched and prefetched blocks. */
const DEFAULT_MEMORY_BYTES = 64 * 1_048_576;

/** The minimum size of a fetch, no matter how many runs there are. */
const MIN_FETCH_BYTES = 16_384;

/** How many keys a task reduces between checks that it is still needed. */
const KEYS_BETWEEN_CHECKS = 256;

/** Fetches bytes of a map task's output, whether local or remote. */
export type Fetch = (source: Source, offset: number, length: number) => Promise<Uint8Array>;

/**
 * Runs a reduce task (paper §3.1, steps 5 and 6). It fetches its partition from every map task and merges the data by
 * key. It then passes each key and its values to the application, and writes the output to a temporary file. Renaming
 * that file commits it atomically and only once, even if another worker runs the same task (paper §3.3).
 */
export class ReduceTask {
  readonly #app: Application;
  readonly #assignment: ReduceAssignment;
  readonly #deps: WorkerDeps;
  readonly #fetch: Fetch;
  readonly #temporary: string;
  readonly #tally = new AttemptTally();

  constructor(app: Application, assignment: ReduceAssignment, deps: WorkerDeps, fetch: Fetch) {
    this.#app = app;
    this.#assignment = assignment;
    this.#deps = deps;
    this.#fetch = fetch;
    this.#temporary = `${assignment.output}/tmp-${assignment.attempt}`;
  }

  /** @throws {@link ApplicationFailed}, {@link Abandoned}, {@link OutputLost}, or an error from a file store. */
  async run(cancellation: Cancellation): Promise<ReducedReport> {
    const { task, attempt, output } = this.#assignment;
    const { shared } = this.#deps;
    try {
      const app = this.#app;
      const merge = new Merge(
        app.compare === undefined ? byCodeUnits : (a, b) => guarded(() => app.compare?.(a, b) ?? 0),
      );
      await merge.open(this.#cursors());
      await this.#reduceAll(merge, cancellation);
      cancellation.check();
      await shared.rename(this.#temporary, outputPath(output, task));
    } catch (error) {
      await shared.remove(this.#temporary);
      // If another attempt committed first, its output is just as good.
      if (!(error instanceof FileError) || error.code !== 'exists') throw error;
    }
    return { kind: 'reduced', task, attempt, ...this.#tally.result() };
  }

  async #reduceAll(merge: Merge, cancellation: Cancellation): Promise<void> {
    const app = this.#app;
    const skip = new Set(this.#assignment.skip);
    const writer = new TextWriter(this.#deps.shared, this.#temporary);
    const context = { write: (line: string): void => writer.add(`${line}\n`), count: this.#tally.count };
    let keys = 0;
    for (let key = merge.key; key !== undefined; key = merge.key) {
      const values: Json[] = [];
      // `take` and `reduce` rarely have to wait, and an `await` for each key would slow them down.
      const fetching = merge.take(values);
      if (fetching !== undefined) await fetching;
      if (keys++ % KEYS_BETWEEN_CHECKS === 0) cancellation.check();
      if (skip.has(key)) {
        this.#tally.skipped++;
        continue;
      }
      try {
        const pending = app.reduce(key, values, context);
        if (pending !== undefined) await pending;
      } catch (error) {
        throw new ApplicationFailed(error, key);
      }
      if (writer.isFull) await writer.flush();
    }
    await writer.flush();
  }

  /** Returns a cursor for each run. The memory limit is divided among them. */
  #cursors(): RunCursor[] {
    const { sources } = this.#assignment;
    const { local, memoryBytes = DEFAULT_MEMORY_BYTES } = this.#deps;
    const runs = sources.reduce((sum, { ranges }) => sum + ranges.length, 0);
    // Each run needs two blocks: the current one and the prefetched one.
    const share = Math.floor(memoryBytes / Math.max(1, 2 * runs));
    const blockBytes = Math.min(local.blockBytes, Math.max(MIN_FETCH_BYTES, share));
    return sources.flatMap((source) =>
      source.ranges.map(
        (range) => new RunCursor((offset, length) => this.#fetch(source, offset, length), range, blockBytes),
      ),
    );
  }
}
