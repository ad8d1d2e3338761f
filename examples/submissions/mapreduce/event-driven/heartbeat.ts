/* Repeats a worker's status to the coordinator, and emits the orders that come back. */
import { EventEmitter } from 'node:events';
import { DEFAULT_WORKER_TIMEOUT_MS, type Client } from '@lockstep/api';
import { ignoreRpcError, type CoordinatorRpc, type Order, type Status } from './rpc.ts';

const BEATS_PER_TIMEOUT = 6;
/** Even if the timeout is long, an idle worker should learn of new work soon. */
const MAX_INTERVAL_MS = 200;
/** A round trip may take 1.5 s. Beats overlap, so a lost one doesn't delay the next. */
const REPLY_TIMEOUT_MS = 2_000;

export class Heartbeat extends EventEmitter<{ order: [order: Order] }> {
  readonly #coordinator: Client<CoordinatorRpc>;
  #workerTimeoutMs = DEFAULT_WORKER_TIMEOUT_MS;
  #status: Status | undefined;
  #timer: ReturnType<typeof setInterval> | undefined;

  constructor(coordinator: Client<CoordinatorRpc>) {
    super();
    this.#coordinator = coordinator;
  }

  get workerTimeoutMs(): number {
    return this.#workerTimeoutMs;
  }

  /** Takes a new object each time, because replies are matched to a status by its identity. */
  report(status: Status): void {
    this.#status = status;
    this.#restartTimer(status);
    // The coordinator already expects a running attempt, so that status can wait for the next beat.
    if (status.kind !== 'running') void this.#send(status);
  }

  stop(): void {
    this.#status = undefined;
    clearInterval(this.#timer);
  }

  #restartTimer(status: Status): void {
    clearInterval(this.#timer);
    const intervalMs = Math.min(this.#workerTimeoutMs / BEATS_PER_TIMEOUT, MAX_INTERVAL_MS);
    this.#timer = setInterval(() => void this.#send(status), intervalMs);
  }

  async #send(status: Status): Promise<void> {
    const reply = await this.#coordinator.sync(status, { timeoutMs: REPLY_TIMEOUT_MS }).catch(ignoreRpcError);
    // A reply to an earlier status could repeat an order, or cancel the wrong attempt.
    if (!reply || status !== this.#status) return;

    if (reply.workerTimeoutMs !== this.#workerTimeoutMs) {
      this.#workerTimeoutMs = reply.workerTimeoutMs;
      this.#restartTimer(status);
    }
    if (reply.order) this.emit('order', reply.order);
  }
}
