import { msg } from '@lockstep/sentences';
import { messageOf } from '@lockstep/files';
import type { Engine } from '@lockstep/runs';
import { mkdtempDisposableSync } from 'node:fs';
import { hostname, tmpdir } from 'node:os';
import { join } from 'node:path';
import { sandboxLayers, type LabInfo } from '@lockstep/test-harness/runner';
import { UnrecoverableError, WaitingError, Worker, type Job as Queued } from 'bullmq';
import type { Redis } from 'ioredis';
import { differenceOf, localIdentity, queueOf, type Identity } from './identity.ts';
import { QUEUE_PREFIX, resultOf, unpackJob, type JobData, type QueuedOutcome } from './packed-job.ts';
import { Presence, type QueueMember } from './presence.ts';
import { connect, onReconnect, addressOf, QueueProblem, refusalOf, untilDisconnect } from './redis.ts';
import { Store } from './store.ts';

/** If a job's worker dies more often than this, the grader runs the job itself. */
const MAX_DEATHS = 2;

/** After this many internal errors in a row, the worker assumes that its machine is broken. */
const MAX_FAULTS = 3;

/** How often to check for jobs whose worker has stopped responding, in ms. */
const STALLED_MS = 30_000;

/** Options for {@link work}. */
export interface WorkOptions {
  readonly url: string;
  readonly labs: readonly LabInfo[];
  /** How many jobs to run at once. */
  readonly jobs: number;
  /** Stops the worker. Unfinished jobs go back to the queue. */
  readonly signal: AbortSignal;
  /** Receives messages for the operator. */
  readonly onNote: (sentence: string) => void;
  /** Called once the worker is ready for jobs. */
  readonly onReady?: () => void;
  /** Called after each finished job. */
  readonly onDone?: (runs: number, wallMs: number) => void;
  /** Defaults to this machine's identity. */
  readonly identity?: Identity;
  /** How often to check for jobs whose worker has died, in ms. */
  readonly stalledMs?: number;
  /** The heartbeat interval, in ms. */
  readonly beatMs?: number;
}

/**
 * Runs jobs from the queue until the signal aborts. Rejects with a `QueueProblem` if the queue is unusable or this
 * machine can't run any job.
 */
export async function work(engine: Engine, options: WorkOptions): Promise<void> {
  const redis = await connect(options.url, options.onNote);
  using folder = mkdtempDisposableSync(join(tmpdir(), 'lockstep-worker-'));
  const identity = options.identity ?? (await localIdentity(engine, options.labs));
  const slots = options.jobs;
  const self: QueueMember = {
    role: 'worker',
    host: hostname(),
    slots,
    walls: [...sandboxLayers()],
    identity,
  };
  const presence = new Presence(redis, self, options.beatMs);
  const refused = new AbortController();
  const stopIfRefused = (error: unknown): void => {
    const problem = refusalOf(error, options.url);
    if (problem !== undefined) refused.abort(problem);
  };
  try {
    const reported = new Set<string>();
    await presence.start((others) => {
      for (const { role, host, identity: wanted } of others) {
        const difference = role === 'grader' ? differenceOf(identity, wanted) : undefined;
        if (difference === undefined || reported.has(host + difference)) continue;
        reported.add(host + difference);
        options.onNote(`This worker can't take jobs from the grading on ${host}: it has ${difference}.`);
      }
    }, stopIfRefused);
    onReconnect(redis, addressOf(options.url), options.onNote);
    const signal = AbortSignal.any([options.signal, refused.signal]);
    await new QueueWorker(engine, redis, identity, folder.path, { ...options, signal }).run();
    refused.signal.throwIfAborted();
  } catch (error) {
    throw refusalOf(error, options.url) ?? error;
  } finally {
    await presence.end();
    redis.disconnect();
  }
}

class QueueWorker {
  readonly #engine: Engine;
  readonly #redis: Redis;
  readonly #store: Store;
  readonly #folder: string;
  readonly #options: WorkOptions;
  readonly #worker: Worker<JobData, void>;
  readonly #broken = new AbortController();
  readonly #signal: AbortSignal;
  #faults = 0;

  constructor(engine: Engine, redis: Redis, identity: Identity, folder: string, options: WorkOptions) {
    this.#engine = engine;
    this.#redis = redis;
    this.#store = new Store(redis);
    this.#folder = folder;
    this.#options = options;
    this.#signal = AbortSignal.any([options.signal, this.#broken.signal]);
    this.#worker = new Worker(queueOf(identity), (job, token) => this.#do(job, token), {
      connection: redis,
      prefix: QUEUE_PREFIX,
      autorun: false,
      concurrency: options.jobs,
      stalledInterval: options.stalledMs ?? STALLED_MS,
      maxStalledCount: MAX_DEATHS,
      runRetryDelay: 1000,
    });
    this.#worker.on('error', () => undefined);
  }

  async run(): Promise<void> {
    await this.#connect();
    const stopped = new Promise<void>((resolve) => {
      if (this.#signal.aborted) resolve();
      this.#signal.addEventListener('abort', () => resolve(), { once: true });
    });
    const running = this.#worker.run();
    this.#options.onReady?.();
    await Promise.race([stopped, running]);
    const closed = Promise.all([this.#worker.close(), running]);
    await untilDisconnect(this.#redis, closed);
    if (this.#redis.status !== 'ready') {
      // Otherwise `close` waits for Redis to reconnect, possibly forever.
      this.#redis.disconnect();
      await this.#worker.disconnect();
    }
    await closed;
    if (this.#broken.signal.aborted) throw this.#broken.signal.reason;
  }

  /** BullMQ opens a second connection. If Redis goes down during that handshake, it neither works nor stops. */
  async #connect(): Promise<void> {
    try {
      await untilDisconnect(this.#redis, this.#worker.waitUntilReady());
      if (this.#redis.status !== 'ready') throw new Error('Connection is closed.');
    } catch (cause) {
      await this.#worker.close(true);
      throw new QueueProblem(
        msg`The Redis at ${addressOf(this.#options.url)} cannot be used: ${messageOf(cause)}`,
        {
          cause,
        },
      );
    }
  }

  async #do(queued: Queued<JobData>, token: string | undefined): Promise<void> {
    const { id = '', data } = queued;
    const job = await unpackJob(this.#store, id, this.#options.labs, this.#folder);
    if (job === undefined) throw new UnrecoverableError('its code has expired from Redis');
    const started = performance.now();
    const outcome = await this.#engine.runJob({ ...job, spentMs: data.spentMs }, () => undefined, {
      signal: this.#signal,
    });
    if (this.#signal.aborted) {
      // If Redis is down, another worker picks the job up when its lock expires.
      if (this.#redis.status === 'ready') await queued.moveToWait(token);
      throw new WaitingError();
    }
    if (outcome.internalError !== undefined && outcome.isOfRun !== true) this.#fail(outcome.internalError);
    this.#faults = 0;
    const wallMs = Math.round(performance.now() - started);
    await this.#store.putAs(resultOf(id), JSON.stringify({ ...outcome, wallMs } satisfies QueuedOutcome));
    this.#options.onDone?.(outcome.search?.runs ?? outcome.rows.length, wallMs);
  }

  /** Fails the job so that another worker can try it. Repeated failures stop this worker. */
  #fail(reason: string): never {
    this.#faults++;
    if (this.#faults >= MAX_FAULTS) {
      const problem = `${MAX_FAULTS} jobs in a row could not be run on this machine: ${reason}`;
      this.#broken.abort(new QueueProblem(problem));
    }
    throw new Error(reason);
  }
}
