/* Carries out the coordinator's latest order. */
import { FileError } from '@lockstep/api';
import type { Application, Host, MapReduceWorker, NodeId, WorkerDeps } from '@lockstep/api';
import { ApplicationError, GuardedApp } from './guarded-app.ts';
import { Heartbeat } from './heartbeat.ts';
import type { Assignment, CoordinatorRpc, Order, Outcome, Result } from './rpc.ts';
import { Fetcher, FetchError } from './shuffle.ts';
import { runMap, runReduce } from './tasks.ts';

export class Worker implements MapReduceWorker {
  readonly #host: Host;
  readonly #app: Application;
  readonly #deps: WorkerDeps;
  readonly #heartbeat: Heartbeat;
  #attempt: AbortController | undefined;
  #isFinished = false;

  constructor(host: Host, coordinator: NodeId, app: Application, deps: WorkerDeps) {
    this.#host = host;
    this.#app = app;
    this.#deps = deps;
    this.#heartbeat = new Heartbeat(host.peer<CoordinatorRpc>(coordinator));
    this.#heartbeat.on('order', (order) => this.#onOrder(order));
    this.#heartbeat.report({ kind: 'idle' });
  }

  status(): 'working' | 'finished' {
    return this.#isFinished ? 'finished' : 'working';
  }

  #onOrder(order: Order): void {
    // The old attempt stops before its next record, key or commit. We don't wait for it, because `map` may hang.
    this.#attempt?.abort();
    switch (order.kind) {
      case 'wait':
        return this.#heartbeat.report({ kind: 'idle' });
      case 'exit':
        this.#isFinished = true;
        return this.#heartbeat.stop();
      default:
        void this.#runAttempt(order);
    }
  }

  async #runAttempt(assignment: Assignment): Promise<void> {
    const { attemptId } = assignment;
    this.#attempt = new AbortController();
    const { signal } = this.#attempt;
    this.#heartbeat.report({ kind: 'running', attemptId });

    let outcome: Outcome;
    try {
      outcome = { kind: 'done', result: await this.#runTask(assignment, signal) };
    } catch (error) {
      if (signal.aborted) return;
      outcome = outcomeOf(error);
    }
    if (!signal.aborted) this.#heartbeat.report({ kind: 'ended', attemptId, outcome });
  }

  async #runTask(assignment: Assignment, signal: AbortSignal): Promise<Result> {
    const app = new GuardedApp(this.#app, assignment.skip, signal);
    if (assignment.kind === 'map') {
      const runs = await runMap(assignment, app, this.#deps, this.#host.id);
      return { runs, ...app.counts() };
    }
    using fetcher = new Fetcher(this.#host, this.#heartbeat.workerTimeoutMs, signal);
    await runReduce(assignment, app, fetcher, this.#deps.shared, signal);
    return { runs: [], ...app.counts() };
  }
}

/** Rethrows an unexpected error, because that is a bug in this code. */
function outcomeOf(error: unknown): Outcome {
  if (error instanceof ApplicationError) {
    return { kind: 'task-failed', message: error.message, record: error.record };
  }
  if (error instanceof FetchError) return { kind: 'fetch-failed', run: error.run };
  if (!(error instanceof FileError)) throw error;
  // A failed append may have happened anyway, so only a new attempt with a new file is safe.
  if (error.code === 'failed') return { kind: 'disk-failed' };
  // For example, someone deleted an input.
  return { kind: 'task-failed', message: error.message, record: null };
}
