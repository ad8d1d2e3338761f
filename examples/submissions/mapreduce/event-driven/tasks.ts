/* The work of a map task and of a reduce task (§3.1). */
import { FileError, outputPath } from '@lockstep/api';
import type { FileStore, Json, NodeId, WorkerDeps } from '@lockstep/api';
import { LineWriter, readSplit } from './files.ts';
import type { GuardedApp } from './guarded-app.ts';
import type { MapAssignment, ReduceAssignment, Run } from './rpc.ts';
import { mergeRuns, type Fetcher, type Group } from './shuffle.ts';

const DEFAULT_MEMORY_BYTES = 64 * 1024 * 1024;

export async function runMap(
  { split, reduceTasks }: MapAssignment,
  app: GuardedApp,
  { shared, local, memoryBytes = DEFAULT_MEMORY_BYTES }: WorkerDeps,
  source: NodeId,
): Promise<Run[]> {
  await using file = new DraftFile(local, 'map-');
  const runs: Run[] = [];
  let buffer = new PairBuffer();

  async function spill(): Promise<void> {
    const partitions = Map.groupBy(buffer.keys(), (key) => app.partition(key, reduceTasks));
    for (const [partition, keys] of partitions) {
      const start = file.size;
      for (const key of keys.toSorted(app.compare)) {
        const group: Group = [key, app.combine(key, buffer.valuesOf(key))];
        await file.write(JSON.stringify(group));
      }
      runs.push({ source, partition, path: file.path, start, end: file.size });
    }
    // Otherwise the pairs would only move into the file's own buffer, which can be far larger than memoryBytes.
    await file.flush();
    buffer = new PairBuffer();
  }

  for await (const line of readSplit(shared, split.path, split.start, split.end)) {
    await app.map(split.path, line, (key, value) => buffer.add(key, value));
    if (buffer.bytes >= memoryBytes) await spill();
  }
  await spill();
  file.keep();
  return runs;
}

export async function runReduce(
  { partition, runs, output }: ReduceAssignment,
  app: GuardedApp,
  fetcher: Fetcher,
  shared: FileStore,
  signal: AbortSignal,
): Promise<void> {
  await using file = new DraftFile(shared, `${output}/tmp-`);
  const streams = runs.map((run) => fetcher.read(run));
  for await (const [key, values] of mergeRuns(streams, app.compare)) {
    for (const line of await app.reduce(key, values)) await file.write(line);
  }
  await file.flush();

  // The job may have failed during the last write.
  signal.throwIfAborted();
  try {
    await shared.rename(file.path, outputPath(output, partition));
    file.keep();
  } catch (error) {
    // If another attempt has committed the output, this task is done too.
    if (!(error instanceof FileError && error.code === 'exists')) throw error;
  }
}

/** Holds values as JSON, which measures them and protects them from an application that reuses an object. */
class PairBuffer {
  readonly #values = new Map<string, string[]>();
  /** An estimate. */
  bytes = 0;

  add(key: string, value: Json): void {
    const json = JSON.stringify(value);
    this.bytes += key.length + json.length;
    this.#values.getOrInsert(key, []).push(json);
  }

  keys(): Iterable<string> {
    return this.#values.keys();
  }

  valuesOf(key: string): Json[] {
    return (this.#values.get(key) ?? []).map((json): Json => JSON.parse(json));
  }
}

/** A new file that is removed at the end of its scope, unless `keep` was called. */
class DraftFile extends LineWriter implements AsyncDisposable {
  #isKept = false;

  constructor(store: FileStore, prefix: string) {
    // The attempt's id wouldn't be unique enough: a worker that restarts runs the same attempt again.
    super(store, prefix + crypto.randomUUID());
  }

  keep(): void {
    this.#isKept = true;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    if (this.#isKept) return;
    try {
      await this.store.remove(this.path);
    } catch (error) {
      // A leftover file only wastes space, so this must not hide the error that ended the attempt.
      if (!(error instanceof FileError)) throw error;
    }
  }
}
