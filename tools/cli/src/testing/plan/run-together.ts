import { runMany, type Engine, type RunRequest, type RunsOutcome } from '@lockstep/runs';
import type { ChildKeeper, Job, Row, RunJobOptions } from '@lockstep/test-harness/runner';

/** The runs of one lab, and the code to test. */
export interface LabRuns {
  readonly base: Omit<Job, 'runs'>;
  readonly requests: readonly RunRequest[];
}

/** The outcome of a lab's runs. */
export interface LabOutcome extends Pick<RunsOutcome, 'rows' | 'defects' | 'internalError'> {
  /** A step has failed, and has skipped its other runs because of a flood. */
  readonly isFlooded?: boolean;
}

/** Callbacks for the start and the result of each run. */
export interface RunListeners extends Pick<RunJobOptions, 'onRepeat'> {
  readonly onStart?: (run: RunRequest) => void;
  readonly onRow: (row: Row) => void;
  /** A step has stopped this run without a result, and may start it again later. */
  readonly onStop?: (run: RunRequest) => void;
  /** A step's other runs wait for this, which explains the failure to start with. */
  readonly onFirstFailure?: (row: Row) => Promise<void>;
}

/**
 * Executes the runs of several labs, with one child process for each keeper. Half of the children start with the
 * first lab and half with the last, and they work toward each other. That way V8 optimizes each lab's code in fewer
 * children, and no child sits idle at the end of a lab.
 *
 * The batches get smaller as the work runs out, so the children finish together (guided self-scheduling).
 */
export async function runTogether(
  queues: readonly LabQueue[],
  keepers: readonly ChildKeeper[],
): Promise<void> {
  const work = async (keeper: ChildKeeper, index: number): Promise<void> => {
    for (;;) {
      const next = queues.filter(({ left }) => left > 0).at(index % 2 === 0 ? 0 : -1);
      if (next === undefined) return;
      const left = queues.reduce((sum, queue) => sum + queue.left, 0);
      await next.runBatch(Math.ceil(left / (2 * keepers.length)), keeper);
    }
  };
  await Promise.all(keepers.map(work));
}

/** Hands out the runs of one lab in batches, and collects their rows. */
export class LabQueue {
  readonly #engine: Engine;
  readonly #base: LabRuns['base'];
  readonly #waiting: RunRequest[];
  readonly #bail: boolean;
  readonly #stopped = new AbortController();
  readonly #signal: AbortSignal;
  /** In the order of their runs. */
  readonly #batches: { readonly outcome: Promise<RunsOutcome>; readonly dropped: AbortController }[] = [];
  readonly #rows: Row[] = [];
  readonly #started: RunRequest[] = [];
  #listeners: RunListeners | undefined;
  /** Resolves when no more runs need a child. */
  readonly #handedOut = Promise.withResolvers<void>();

  /** @param bail stop at the first run that fails, in the order of the runs. */
  constructor(engine: Engine, { base, requests }: LabRuns, signal: AbortSignal, bail: boolean) {
    this.#engine = engine;
    this.#base = base;
    this.#waiting = [...requests];
    this.#bail = bail;
    this.#signal = AbortSignal.any([signal, this.#stopped.signal]);
    this.#signal.addEventListener('abort', () => this.#handedOut.resolve());
  }

  /** The number of runs that still need a child. */
  get left(): number {
    return this.#signal.aborted ? 0 : this.#waiting.length;
  }

  /** Executes the next `size` runs in the keeper's child. */
  async runBatch(size: number, keeper: ChildKeeper): Promise<void> {
    // If the code keeps killing its child, each batch takes seconds to give up. So that code gets only one more
    // batch.
    const killsChildren = this.#rows.some(({ traceHash }) => traceHash === '');
    const requests = this.#waiting.splice(0, killsChildren ? Infinity : size);
    const position = this.#batches.length;
    const dropped = new AbortController();
    const batch = runMany(this.#engine, this.#base, requests, {
      signal: AbortSignal.any([this.#signal, dropped.signal]),
      bail: this.#bail,
      keepers: [keeper],
      onStart: (run) => {
        this.#started.push(run);
        this.#listeners?.onStart?.(run);
      },
      onRepeat: (repeat) => this.#listeners?.onRepeat?.(repeat),
      onRow: (row) => this.#take(row, position),
    });
    this.#batches.push({ outcome: batch, dropped });
    if (this.left === 0) this.#handedOut.resolve();
    if ((await batch).internalError !== undefined) this.stop();
  }

  /** Aborts the current runs and drops the others. */
  stop(): void {
    this.#stopped.abort();
  }

  /** Resolves when the runs are done. The listeners also get the runs that came before the call. */
  async outcome(listeners: RunListeners): Promise<LabOutcome> {
    for (const run of this.#started) listeners.onStart?.(run);
    for (const row of this.#rows) listeners.onRow(row);
    this.#listeners = listeners;
    if (this.left > 0) await this.#handedOut.promise;
    const all = await Promise.all(this.#batches.map(({ outcome }) => outcome));
    const batches = all.filter((_, i) => this.#batches[i]?.dropped.signal.aborted === false);
    const { internalError } = batches.find((batch) => batch.internalError !== undefined) ?? {};
    return {
      rows: batches.flatMap(({ rows }) => rows),
      defects: batches.flatMap(({ defects }) => defects),
      ...(internalError === undefined ? {} : { internalError }),
    };
  }

  #take(row: Row, batch: number): void {
    this.#rows.push(row);
    this.#listeners?.onRow(row);
    if (!this.#bail || row.verdict.status === 'pass') return;
    this.#waiting.length = 0;
    this.#handedOut.resolve();
    for (const { dropped } of this.#batches.slice(batch + 1)) dropped.abort();
  }
}
