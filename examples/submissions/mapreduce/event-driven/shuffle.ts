/* Streams a partition's runs from their sources, and merges them. Only about a block of each run is in memory. */
import { setTimeout as sleep } from 'node:timers/promises';
import PQueue from 'p-queue';
import type { Host, Json, NodeId } from '@lockstep/api';
import { readLines } from './files.ts';
import { ignoreRpcError, type Run, type WorkerRpc } from './rpc.ts';

/** A partition can have thousands of runs, and requesting them all at once would flood their sources. */
const FETCHES_PER_SOURCE = 4;

/** A line of a run. */
export type Group = readonly [key: string, values: readonly Json[]];

/** Groups in key order, with each key at most once. */
type Groups = AsyncGenerator<Group, void>;

export class FetchError extends Error {
  override readonly name = 'FetchError';
  readonly run: Run;

  constructor(run: Run) {
    super(`Can't fetch ${run.path} from ${run.source}.`);
    this.run = run;
  }
}

/** Fetches for one attempt. Disposal cancels the fetches that remain after one of them has failed. */
export class Fetcher implements Disposable {
  readonly #host: Host;
  readonly #workerTimeoutMs: number;
  readonly #queues = new Map<NodeId, PQueue>();
  readonly #disposal = new AbortController();
  readonly #signal: AbortSignal;

  constructor(host: Host, workerTimeoutMs: number, signal: AbortSignal) {
    this.#host = host;
    this.#workerTimeoutMs = workerTimeoutMs;
    this.#signal = AbortSignal.any([signal, this.#disposal.signal]);
  }

  async *read(run: Run): Groups {
    const queue = this.#queues.getOrInsertComputed(
      run.source,
      () => new PQueue({ concurrency: FETCHES_PER_SOURCE }),
    );
    const readBlock = (start: number): Promise<Uint8Array> =>
      queue.add(() => this.#fetchBlock(run, start), { signal: this.#signal });
    for await (const line of readLines(readBlock, run.start, run.end)) yield JSON.parse(line.text);
  }

  [Symbol.dispose](): void {
    this.#disposal.abort();
  }

  /** Only time tells a short break from a lost disk, so this retries for at least a worker timeout. */
  async #fetchBlock(run: Run, start: number): Promise<Uint8Array> {
    const source = this.#host.peer<WorkerRpc>(run.source);
    const signal = this.#signal;
    // A fetch takes at most a quarter of the worker timeout. Waiting much longer would leave no time for retries.
    const timeoutMs = this.#workerTimeoutMs / 3;
    const pauseMs = this.#workerTimeoutMs / 10;
    const deadline = performance.now() + 1.5 * this.#workerTimeoutMs;

    while (performance.now() < deadline) {
      const range = { path: run.path, start, end: run.end };
      const bytes = await source.fetch(range, { timeoutMs, signal }).catch(ignoreRpcError);
      // An empty block means that the file is too short, and must not pass for the end of the run.
      if (bytes && bytes.length > 0) return bytes;
      await sleep(pauseMs, undefined, { signal });
    }
    throw new FetchError(run);
  }
}

/** Merges in a balanced tree, as merge sort does, so that a key passes through few comparisons. */
export async function* mergeRuns(runs: readonly Groups[], compare: (a: string, b: string) => number): Groups {
  if (runs.length <= 1) {
    for (const run of runs) yield* run;
    return;
  }
  const middle = Math.floor(runs.length / 2);
  const left = mergeRuns(runs.slice(0, middle), compare);
  const right = mergeRuns(runs.slice(middle), compare);

  // Starting both sides together fetches the first blocks of all runs in parallel.
  let [a, b] = await Promise.all([left.next(), right.next()]);
  while (!a.done && !b.done) {
    const [leftKey, leftValues] = a.value;
    const [rightKey, rightValues] = b.value;
    if (leftKey === rightKey) {
      yield [leftKey, leftValues.concat(rightValues)];
      [a, b] = await Promise.all([left.next(), right.next()]);
    } else if (compare(leftKey, rightKey) < 0) {
      yield a.value;
      a = await left.next();
    } else {
      yield b.value;
      b = await right.next();
    }
  }
  for (; !a.done; a = await left.next()) yield a.value;
  for (; !b.done; b = await right.next()) yield b.value;
}
