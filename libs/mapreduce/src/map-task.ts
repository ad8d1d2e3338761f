import type { Application, FileStore, Json, WorkerDeps } from '@lockstep/api';
import { ApplicationFailed, guarded } from './errors.ts';
import type { Cancellation } from './cancellation.ts';
import { readLines } from './lines.ts';
import { byCodeUnits } from './merge.ts';
import type { MapAssignment, MappedReport, RunIndex } from './messages.ts';
import { PairBuffer } from './pairs.ts';
import { hashPartition } from './partition.ts';
import { TextWriter, writeRun } from './runs.ts';
import { AttemptTally } from './tally.ts';

/** The default limit on intermediate data in a worker's memory. */
const DEFAULT_MEMORY_BYTES = 64 * 1_048_576;

/** How many records a task maps between checks that it is still needed. */
const RECORDS_BETWEEN_CHECKS = 256;

/**
 * Runs a map task (paper §3.1, steps 3 and 4). It passes each record in the split to the application and buffers the
 * emitted pairs. Whenever the buffer is full, it partitions and sorts the pairs and writes them to the local disk.
 * Each attempt has its own file, so attempts at the same task never interfere.
 */
export class MapTask {
  readonly #app: Application;
  readonly #assignment: MapAssignment;
  readonly #shared: FileStore;
  readonly #memoryBytes: number;
  readonly #buffer: PairBuffer;
  readonly #writer: TextWriter;
  readonly #file: string;
  readonly #runs: RunIndex[] = [];
  readonly #tally = new AttemptTally();

  /** @param buffer must be empty. It's empty again after a successful run. */
  constructor(app: Application, assignment: MapAssignment, deps: WorkerDeps, buffer: PairBuffer) {
    this.#app = app;
    this.#assignment = assignment;
    this.#shared = deps.shared;
    this.#memoryBytes = memoryOf(deps);
    this.#buffer = buffer;
    this.#file = mapFile(assignment.attempt);
    this.#writer = new TextWriter(deps.local, this.#file);
  }

  /** @throws {@link ApplicationFailed}, {@link Abandoned}, or an error from a file store. */
  async run(cancellation: Cancellation): Promise<MappedReport> {
    const { split, task, attempt } = this.#assignment;
    let first = 0;
    for await (const lines of readLines(this.#shared, split)) {
      cancellation.check();
      await this.#mapLines(lines, first, cancellation);
      first += lines.length;
    }
    if (!this.#buffer.isEmpty) await this.#spill();
    cancellation.check();
    return { kind: 'mapped', task, attempt, file: this.#file, runs: this.#runs, ...this.#tally.result() };
  }

  /** Maps a batch of lines. `first` is the first line's record number in the split. */
  async #mapLines(lines: readonly string[], first: number, cancellation: Cancellation): Promise<void> {
    const app = this.#app;
    const buffer = this.#buffer;
    const skip = new Set(this.#assignment.skip);
    const emit = (key: string, value: Json): void => buffer.add(key, value);
    const context = { path: this.#assignment.split.path, emit, count: this.#tally.count };
    for (let i = 0; i < lines.length; i++) {
      if (skip.size > 0 && skip.has(first + i)) {
        this.#tally.skipped++;
        continue;
      }
      try {
        // Most applications are synchronous, and an `await` for each line would slow them down.
        const pending = app.map(lines[i] ?? '', context);
        if (pending !== undefined) await pending;
      } catch (error) {
        throw new ApplicationFailed(error, first + i);
      }
      const isFull = buffer.bytes >= this.#memoryBytes;
      if (isFull || i % RECORDS_BETWEEN_CHECKS === 0) cancellation.check();
      if (isFull) await this.#spill();
    }
  }

  /** Empties the buffer into one run on the local disk. */
  async #spill(): Promise<void> {
    const groups = guarded(() => this.#buffer.take());
    const partitions = guarded(() => this.#partition([...groups.keys()]));
    this.#runs.push(await writeRun(this.#writer, partitions, groups));
  }

  /** Returns the sorted keys of each partition. */
  #partition(keys: readonly string[]): string[][] {
    const { reduceTasks } = this.#assignment;
    const app = this.#app;
    const partitions = Array.from({ length: reduceTasks }, (): string[] => []);
    for (const key of keys) {
      const number =
        app.partition === undefined ? hashPartition(key, reduceTasks) : app.partition(key, reduceTasks);
      const partition = partitions[number];
      if (partition === undefined) {
        throw new RangeError(
          `partition gave ${number} for "${key.slice(0, 40)}"; there are ${reduceTasks} reduce tasks`,
        );
      }
      partition.push(key);
    }
    const compare =
      app.compare === undefined ? byCodeUnits : (a: string, b: string) => app.compare?.(a, b) ?? 0;
    for (const partition of partitions) partition.sort(compare);
    return partitions;
  }
}

/** Returns the limit on intermediate data in a worker's memory. */
export function memoryOf({ memoryBytes = DEFAULT_MEMORY_BYTES }: WorkerDeps): number {
  return memoryBytes;
}

/** Returns the name of the local file for a map attempt's output. */
export function mapFile(attempt: string): string {
  return `map-${attempt}`;
}
