import { FileError, RpcError } from '@lockstep/api';
import type { Application, Client, Host, MapReduceWorker, NodeId, WorkerDeps } from '@lockstep/api';
import { ApplicationFailed, OutputLost } from './errors.ts';
import { makeFetch, serveFetch } from './fetch.ts';
import { Cancellation } from './cancellation.ts';
import { mapFile, MapTask, memoryOf } from './map-task.ts';
import type {
  CoordinatorRpc,
  MapAssignment,
  MappedReport,
  NextReply,
  ReduceAssignment,
  Report,
  WorkerRpc,
} from './messages.ts';
import { PairBuffer } from './pairs.ts';
import { ReduceTask } from './reduce-task.ts';

/** The delay before retrying a call to an unreachable coordinator. */
const RETRY_MS = 100;

/** The timeout for requesting a task. The coordinator delays its reply while it has no task to give. */
const NEXT_TIMEOUT_MS = 2_000;

/** The worker timeout is this many heartbeat intervals. The coordinator's replies have only the interval. */
const HEARTBEATS_TO_DEATH = 4;

/**
 * A worker asks for a task, runs it and reports the result, until the job is over. It also serves its map output to
 * other workers.
 */
export class Worker implements MapReduceWorker {
  readonly #host: Host;
  readonly #coordinator: Client<CoordinatorRpc>;
  readonly #app: Application;
  readonly #deps: WorkerDeps;
  #incarnation: string;
  #turn = 0;
  #heartbeatMs = 500;
  #isFinished = false;
  /** The map outputs on the local disk. */
  readonly #outputs: MappedReport[] = [];
  /** The previous map task's buffer, if that task succeeded. */
  #buffer: PairBuffer | undefined;

  constructor(host: Host, coordinator: NodeId, app: Application, deps: WorkerDeps) {
    this.#host = host;
    this.#coordinator = host.peer<CoordinatorRpc>(coordinator);
    this.#app = app;
    this.#deps = deps;
    this.#incarnation = this.#newIncarnation();
    const service: WorkerRpc = { fetch: (args) => serveFetch(deps.local, args) };
    host.serve(service);
  }

  status(): 'working' | 'finished' {
    return this.#isFinished ? 'finished' : 'working';
  }

  /** Runs tasks until the job is over. */
  async run(): Promise<void> {
    await this.#clearDisk();
    let report: Report | undefined;
    for (;;) {
      const { assignment, heartbeatMs } = await this.#next(report);
      if (assignment.kind === 'rename') {
        // The coordinator has ignored our report, so we keep it for the next request.
        this.#incarnation = this.#newIncarnation();
        continue;
      }
      report = undefined;
      this.#heartbeatMs = heartbeatMs;
      if (assignment.kind === 'exit') break;
      if (assignment.kind === 'recall') report = { kind: 'recalled', outputs: this.#outputs };
      else if (assignment.kind !== 'wait') report = await this.#execute(assignment);
    }
    this.#isFinished = true;
  }

  #newIncarnation(): string {
    return `${this.#host.id}-${this.#host.random.integer(0, 0x7fffffff)}`;
  }

  /** Deletes the files from an earlier boot, which the coordinator already treats as lost. */
  async #clearDisk(): Promise<void> {
    for (const path of await this.#deps.local.list('map-')) await this.#deps.local.remove(path);
  }

  /** Asks for a task, and retries until the coordinator replies. */
  async #next(report: Report | undefined): Promise<NextReply> {
    const turn = ++this.#turn;
    const args = { incarnation: this.#incarnation, turn, ...(report === undefined ? {} : { report }) };
    for (;;) {
      try {
        return await this.#coordinator.next(args, { timeoutMs: NEXT_TIMEOUT_MS });
      } catch (error) {
        if (!(error instanceof RpcError)) throw error;
      }
      await this.#host.clock.sleep(RETRY_MS);
    }
  }

  /** Runs one attempt, and turns each expected way for it to end into a report. */
  async #execute(assignment: MapAssignment | ReduceAssignment): Promise<Report> {
    const { kind: phase, task, attempt } = assignment;
    const cancellation = new Cancellation();
    using _heartbeats = this.#startHeartbeats(assignment, cancellation);
    try {
      // Don't let an application that hangs block this worker forever.
      return await Promise.race([this.#attempt(assignment, cancellation), cancellation.cancelled]);
    } catch (error) {
      if (phase === 'map') await this.#deps.local.remove(mapFile(attempt));
      if (error instanceof OutputLost) {
        const { maps, unreachable } = error;
        return { kind: 'lost', task, attempt, maps, ...(unreachable === undefined ? {} : { unreachable }) };
      }
      if (error instanceof ApplicationFailed) {
        const { message, record } = error;
        return { kind: 'failed', phase, task, attempt, message, ...(record === undefined ? {} : { record }) };
      }
      // A cancellation gets here too, because `cancelled` rejects. No other error matters after it.
      if (!cancellation.isCancelled) {
        if (!(error instanceof FileError)) throw error;
        // The file store may recover, so wait briefly before the task is retried here or elsewhere.
        await this.#host.clock.sleep(RETRY_MS);
      }
      return { kind: 'abandoned', phase, task, attempt };
    }
  }

  #attempt(assignment: MapAssignment | ReduceAssignment, cancellation: Cancellation): Promise<Report> {
    if (assignment.kind === 'map') return this.#map(assignment, cancellation);
    const workerTimeoutMs = this.#heartbeatMs * HEARTBEATS_TO_DEATH;
    const fetch = makeFetch(this.#host, this.#deps.local, assignment, workerTimeoutMs, cancellation);
    return new ReduceTask(this.#app, assignment, this.#deps, fetch).run(cancellation);
  }

  async #map(assignment: MapAssignment, cancellation: Cancellation): Promise<Report> {
    const buffer = this.#buffer ?? new PairBuffer(this.#app, memoryOf(this.#deps));
    // An abandoned attempt may keep running for a while, so the next attempt must not share its buffer.
    this.#buffer = undefined;
    const report = await new MapTask(this.#app, assignment, this.#deps, buffer).run(cancellation);
    this.#buffer = buffer;
    this.#outputs.push(report);
    return report;
  }

  /**
   * Sends heartbeats during an attempt, and cancels the attempt if the coordinator says so (paper §3.3). Disposing of
   * the result stops the heartbeats.
   */
  #startHeartbeats(assignment: MapAssignment | ReduceAssignment, cancellation: Cancellation): Disposable {
    const { kind: phase, task, attempt } = assignment;
    let isOver = false;
    const beat = async (): Promise<void> => {
      while (!isOver) {
        await this.#host.clock.sleep(this.#heartbeatMs);
        if (isOver) return;
        const args = { incarnation: this.#incarnation, phase, task, attempt };
        // Don't await the reply. A slow reply must not delay the next heartbeat.
        this.#coordinator.heartbeat(args, { timeoutMs: 2 * this.#heartbeatMs }).then(
          ({ abandon }) => {
            if (abandon && !isOver) cancellation.cancel();
          },
          () => {}, // The next heartbeat replaces a lost one.
        );
      }
    };
    void beat();
    return {
      [Symbol.dispose]() {
        isOver = true;
      },
    };
  }
}
