/* Makes one attempt's calls to the application. It skips bad records, keeps the counters and labels the errors. */
import assert from 'node:assert/strict';
import type { Application, Json } from '@lockstep/api';
import type { Line } from './files.ts';
import { defaultPartition } from './partition.ts';
import type { RecordId, Result } from './rpc.ts';

export class ApplicationError extends Error {
  override readonly name = 'ApplicationError';
  /** Null if the error didn't come from `map` or `reduce`, so that no record is to blame. */
  readonly record: RecordId | null;

  constructor(cause: unknown, record: RecordId | null) {
    super(String(cause), { cause });
    this.record = record;
  }
}

export class GuardedApp {
  readonly #app: Application;
  readonly #skip: ReadonlySet<RecordId>;
  readonly #signal: AbortSignal;
  readonly #counters = new Map<string, number>();
  #skipped = 0;

  constructor(app: Application, skip: readonly RecordId[], signal: AbortSignal) {
    this.#app = app;
    this.#skip = new Set(skip);
    this.#signal = signal;
  }

  counts(): Omit<Result, 'runs'> {
    return { counters: [...this.#counters], skipped: this.#skipped };
  }

  async map(path: string, line: Line, emit: (key: string, value: Json) => void): Promise<void> {
    await this.#process(line.offset, () => this.#app.map(line.text, { path, emit, count: this.#count }));
  }

  /** Returns the key's lines of output. */
  async reduce(key: string, values: readonly Json[]): Promise<string[]> {
    const lines: string[] = [];
    const write = (line: string): void => void lines.push(line);
    await this.#process(key, () => this.#app.reduce(key, values, { write, count: this.#count }));
    return lines;
  }

  combine(key: string, values: readonly Json[]): readonly Json[] {
    // This is called for each key of a spill, so an aborted attempt stops in the middle of one.
    this.#signal.throwIfAborted();
    return guard(() => (this.#app.combine ? [this.#app.combine(key, values)] : values));
  }

  partition(key: string, reduceTasks: number): number {
    return guard(() => {
      const partition = this.#app.partition
        ? this.#app.partition(key, reduceTasks)
        : defaultPartition(key, reduceTasks);
      // No reduce task would read any other partition, so the key would silently disappear.
      const exists = Number.isInteger(partition) && partition >= 0 && partition < reduceTasks;
      assert(exists, `partition returned ${partition}, but there are ${reduceTasks} reduce tasks`);
      return partition;
    });
  }

  readonly compare = (a: string, b: string): number =>
    guard(() => (this.#app.compare ? this.#app.compare(a, b) : compareCodeUnits(a, b)));

  readonly #count = (name: string, by = 1): void => {
    this.#counters.set(name, (this.#counters.get(name) ?? 0) + by);
  };

  async #process(record: RecordId, call: () => void | Promise<void>): Promise<void> {
    this.#signal.throwIfAborted();
    if (this.#skip.has(record)) {
      this.#skipped += 1;
      return;
    }
    try {
      await call();
    } catch (error) {
      throw new ApplicationError(error, record);
    }
    // The call may have taken minutes, and an attempt that was aborted meanwhile shouldn't write anything.
    this.#signal.throwIfAborted();
  }
}

function guard<T>(call: () => T): T {
  try {
    return call();
  } catch (error) {
    throw new ApplicationError(error, null);
  }
}

function compareCodeUnits(a: string, b: string): number {
  if (a === b) return 0;
  return a < b ? -1 : 1;
}
