import { FileError, RpcError } from '@lockstep/api';
import type { Application, Client, Host, MapReduceWorker, NodeId, WorkerDeps } from '@lockstep/api';
import { ApplicationFailed, OutputLost } from './errors.ts';
import { makeFetch, serveFetch } from './fetch.ts';
import { Lease } from './lease.ts';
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

/** The coordinator treats a worker as dead after it misses this many heartbeats. */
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
    this.#incarnation = this.#newName();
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
        this.#incarnation = this.#newName();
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

  #newName(): string {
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

  async #execute(assignment: MapAssignment | ReduceAssignment): Promise<Report> {
    const { kind: phase, task, attempt } = assignment;
    const lease = new Lease();
    const heartbeats = this.#beat(assignment, lease);
    try {
      // Don't let an application that hangs block this worker forever.
      return await Promise.race([this.#attempt(assignment, lease), lease.lost]);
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
      if (!lease.isLost) {
        if (!(error instanceof FileError)) throw error;
        // The file store may recover, so wait briefly before the task is retried here or elsewhere.
        await this.#host.clock.sleep(RETRY_MS);
      }
      return { kind: 'abandoned', phase, task, attempt };
    } finally {
      heartbeats.stop();
    }
  }

  #attempt(assignment: MapAssignment | ReduceAssignment, lease: Lease): Promise<Report> {
    if (assignment.kind === 'map') return this.#map(assignment, lease);
    const patienceMs = this.#heartbeatMs * HEARTBEATS_TO_DEATH;
    const fetch = makeFetch(this.#host, this.#deps.local, assignment, patienceMs, lease);
    return new ReduceTask(this.#app, assignment, this.#deps, fetch).run(lease);
  }

  async #map(assignment: MapAssignment, lease: Lease): Promise<Report> {
    const buffer = this.#buffer ?? new PairBuffer(this.#app, memoryOf(this.#deps));
    // An abandoned attempt may keep running for a while, so the next attempt must not share its buffer.
    this.#buffer = undefined;
    const report = await new MapTask(this.#app, assignment, this.#deps, buffer).run(lease);
    this.#buffer = buffer;
    this.#outputs.push(report);
    return report;
  }

  /** Sends heartbeats during an attempt, and abandons the attempt if the coordinator says so (paper §3.3). */
  #beat({ kind: phase, task, attempt }: MapAssignment | ReduceAssignment, lease: Lease): { stop(): void } {
    let isOver = false;
    const beat = async (): Promise<void> => {
      while (!isOver) {
        await this.#host.clock.sleep(this.#heartbeatMs);
        if (isOver) return;
        const args = { incarnation: this.#incarnation, phase, task, attempt };
        // Don't await the reply. A slow reply must not delay the next heartbeat.
        this.#coordinator.heartbeat(args, { timeoutMs: 2 * this.#heartbeatMs }).then(
          ({ abandon }) => {
            if (abandon && !isOver) lease.giveUp();
          },
          () => {},
        );
      }
    };
    void beat();
    return { stop: () => void (isOver = true) };
  }
}
