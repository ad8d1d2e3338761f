import type { Engine } from '@lockstep/runs';
import { availableParallelism, hostname } from 'node:os';
import type { Job, LabInfo } from '@lockstep/test-harness/runner';
import { Queue, QueueEvents } from 'bullmq';
import type { Redis } from 'ioredis';
import PQueue from 'p-queue';
import { differenceOf, localIdentity, queueOf, type Identity } from './identity.ts';
import {
  ATTEMPTS,
  QUEUE_PREFIX,
  resultOf,
  packJob,
  type JobData,
  type QueuedOutcome,
  type PackedJob,
} from './packed-job.ts';
import { Presence, type QueueMember } from './presence.ts';
import { connect, onReconnect, addressOf, refusalOf, untilDisconnect } from './redis.ts';
import { KEEP_SECONDS, Store } from './store.ts';

/** How often to poll pending jobs in case an event was lost, in ms. */
const CHECK_MS = 30_000;

/** Options for {@link queuedEngine}. */
export interface QueuedOptions {
  readonly url: string;
  readonly labs: readonly LabInfo[];
  /** Receives messages for the teacher. */
  readonly onNote: (sentence: string) => void;
  /** The heartbeat interval, in ms. */
  readonly beatMs?: number;
}

/** An engine that sends its runs to workers. */
export interface QueuedEngine extends Engine {
  /** Reports how many submissions to grade at once, now and whenever a worker joins or leaves. */
  watchJobs(onChange: (jobs: number) => void): void;
  /** The sandbox layers that all workers seen so far have in common. */
  walls(): readonly string[];
  /** Aborts with a `QueueProblem` once Redis refuses to write. Stop the grading with it, because no job will end. */
  readonly refused: AbortSignal;
  close(): Promise<void>;
}

/**
 * Wraps an engine so that workers execute its runs. Submissions are still read and bundled locally. Rejects with a
 * `QueueProblem` if the queue is unusable.
 */
export async function queuedEngine(engine: Engine, options: QueuedOptions): Promise<QueuedEngine> {
  const identity = await localIdentity(engine, options.labs);
  const queue = new QueuedRuns(await connect(options.url, options.onNote), identity, options);
  try {
    await queue.start();
  } catch (error) {
    await queue.close();
    throw refusalOf(error, options.url) ?? error;
  }
  // Each build starts a process, and we have more submissions in flight than cores. So limit concurrent builds to the
  // number of cores.
  const here = new PQueue({ concurrency: availableParallelism() });
  return {
    ...engine,
    buildSources: (sources, lab) => here.add(() => engine.buildSources(sources, lab)),
    runJob: async (job, onRow, how) => {
      const outcome = await queue.run(job, how.signal);
      if (outcome === undefined) return here.add(() => engine.runJob(job, onRow, how));
      for (const row of outcome.rows) onRow(row);
      return outcome;
    },
    watchJobs: (onChange) => queue.watchJobs(onChange),
    walls: () => queue.walls,
    refused: queue.refused.signal,
    close: () => queue.close(),
  };
}

/** A pending job. */
interface Awaited extends PackedJob {
  readonly job: Job;
  readonly settle: (outcome: QueuedOutcome | undefined) => void;
}

const INTERRUPTED: QueuedOutcome = { rows: [], wallMs: 0 };

class QueuedRuns {
  readonly refused = new AbortController();
  readonly #redis: Redis;
  readonly #store: Store;
  readonly #queue: Queue;
  readonly #events: QueueEvents;
  readonly #eventsRedis: Redis;
  readonly #presence: Presence;
  readonly #identity: Identity;
  readonly #options: QueuedOptions;
  readonly #awaited = new Map<string, Awaited>();
  readonly #outcomes = new Map<string, Promise<QueuedOutcome | undefined>>();
  readonly #reported = new Set<string>();
  /** Total capacity of all workers, or -1 before the first heartbeat. */
  #slots = -1;
  /** Undefined until the first worker appears. */
  #walls: readonly string[] | undefined;
  #onJobs: (jobs: number) => void = () => undefined;
  #timer: NodeJS.Timeout | undefined;

  constructor(redis: Redis, identity: Identity, options: QueuedOptions) {
    this.#redis = redis;
    this.#options = options;
    this.#identity = identity;
    this.#store = new Store(redis);
    this.#eventsRedis = redis.duplicate({ lazyConnect: false });
    this.#eventsRedis.on('error', () => undefined);
    const names = { prefix: QUEUE_PREFIX };
    this.#queue = new Queue(queueOf(identity), { ...names, connection: redis });
    // Start at the oldest event so that we miss none during startup.
    const from = { lastEventId: '0' };
    this.#events = new QueueEvents(queueOf(identity), { ...names, ...from, connection: this.#eventsRedis });
    const self: QueueMember = { role: 'grader', host: hostname(), slots: 0, walls: [], identity };
    this.#presence = new Presence(redis, self, options.beatMs);
  }

  async start(): Promise<void> {
    const place = addressOf(this.#options.url);
    // `onReconnect` reports lost connections.
    this.#queue.on('error', () => undefined);
    this.#events.on('error', () => undefined);
    const collect = ({ jobId }: { readonly jobId: string }): void =>
      void this.#collect(jobId).catch((error: unknown) => this.#stopIfRefused(error));
    this.#events.on('completed', collect);
    this.#events.on('failed', collect);
    // Another grading may be waiting for the same job, and may remove it before we do.
    this.#events.on('removed', collect);
    onReconnect(this.#redis, place, this.#options.onNote, () => this.#check());
    this.#timer = setInterval(() => this.#check(), CHECK_MS);
    await this.#presence.start(
      (others) => this.#updateWorkers(others),
      (error) => this.#stopIfRefused(error),
    );
  }

  get walls(): readonly string[] {
    return this.#walls ?? [];
  }

  watchJobs(onChange: (jobs: number) => void): void {
    this.#onJobs = onChange;
    this.#reportCapacity();
  }

  /** Returns the job's outcome, or `undefined` if no worker could run it. */
  async run(job: Job, signal: AbortSignal | undefined): Promise<QueuedOutcome | undefined> {
    // Redis may never reconnect, so an abort must not wait for it.
    const ended = AbortSignal.any([this.refused.signal, ...(signal ? [signal] : [])]);
    const stop = new AbortController();
    const stopped = new Promise<QueuedOutcome>((resolve) => {
      if (ended.aborted) resolve(INTERRUPTED);
      ended.addEventListener('abort', () => resolve(INTERRUPTED), { signal: stop.signal });
    });
    const running = this.#run(job, ended).catch((error: unknown) => {
      this.#stopIfRefused(error);
      if (ended.aborted) return INTERRUPTED;
      throw error;
    });
    const outcome = await Promise.race([stopped, running]).finally(() => stop.abort());
    // A caller that isn't stopping would take the missing runs for failed ones.
    if (outcome === INTERRUPTED && signal?.aborted !== true) this.refused.signal.throwIfAborted();
    return outcome;
  }

  #stopIfRefused(error: unknown): void {
    const problem = refusalOf(error, this.#options.url);
    if (problem !== undefined) this.refused.abort(problem);
  }

  async #run(job: Job, signal: AbortSignal): Promise<QueuedOutcome | undefined> {
    if (signal.aborted) return INTERRUPTED;
    const packed = await packJob(this.#store, job);
    // Many submissions may need the same reference runs.
    return this.#outcomes.getOrInsertComputed(packed.id, () => this.#ask(packed, job, signal));
  }

  async close(): Promise<void> {
    clearInterval(this.#timer);
    await this.#presence.end();
    await untilDisconnect(this.#eventsRedis, this.#events.close());
    await untilDisconnect(this.#redis, this.#queue.close());
    this.#eventsRedis.disconnect();
    this.#redis.disconnect();
  }

  async #ask(packed: PackedJob, job: Job, signal: AbortSignal): Promise<QueuedOutcome | undefined> {
    const { id } = packed;
    const { promise, resolve, reject } = Promise.withResolvers<QueuedOutcome | undefined>();
    const stop = (): void => resolve(INTERRUPTED);
    signal.addEventListener('abort', stop);
    this.#awaited.set(id, { ...packed, job, settle: resolve });
    try {
      this.#send(id, job)
        .then(() => this.#collect(id))
        .catch(reject);
      return await promise;
    } finally {
      signal.removeEventListener('abort', stop);
      this.#awaited.delete(id);
      await this.#forget(id);
      // Remove the outcome last. Until the job's data is deleted, any other caller with the same job must reuse this
      // outcome.
      this.#outcomes.delete(id);
    }
  }

  async #send(id: string, { spentMs = 0 }: Job): Promise<void> {
    // Keep the result in Redis for as long as the code.
    const keep = { age: KEEP_SECONDS };
    await this.#queue.add('runs', { spentMs } satisfies JobData, {
      jobId: id,
      attempts: ATTEMPTS,
      removeOnComplete: keep,
      removeOnFail: keep,
    });
  }

  /** Collects a finished job's outcome, or resubmits the job if Redis has lost it. */
  async #collect(id: string): Promise<void> {
    const awaited = this.#awaited.get(id);
    if (awaited === undefined) return;
    const state = await this.#queue.getJobState(id);
    if (state === 'failed') {
      const { failedReason = '' } = (await this.#queue.getJob(id)) ?? {};
      this.#noteOnce(`No worker could run some of the jobs, so they run on this machine (${failedReason}).`);
      return awaited.settle(undefined);
    }
    if (state !== 'completed' && state !== 'unknown') return;
    const text = await this.#store.get(resultOf(id));
    if (text !== undefined) return awaited.settle(JSON.parse(text) as QueuedOutcome);
    if (!this.#awaited.has(id)) return;
    await this.#queue.remove(id);
    this.#store.forget();
    await packJob(this.#store, awaited.job);
    await this.#send(id, awaited.job);
  }

  /** Polls all pending jobs in case an event was lost, and keeps their data from expiring. */
  #check(): void {
    const check = async (): Promise<void> => {
      const all = [...this.#awaited.values()];
      await this.#store.keep(new Set(all.flatMap(({ id, needs }) => [id, ...needs])));
      for (const { id } of all) await this.#collect(id);
    };
    if (this.#redis.status === 'ready') check().catch((error: unknown) => this.#stopIfRefused(error));
  }

  /** Removes a job unless it's active. A resumed grading can then pick up the result of an active job. */
  async #forget(id: string): Promise<void> {
    if (this.#redis.status !== 'ready') return;
    try {
      const state = await this.#queue.getJobState(id);
      if (state === 'active') return;
      await this.#queue.remove(id);
      await this.#store.drop(id, resultOf(id));
    } catch {
      // The keys expire anyway.
    }
  }

  #updateWorkers(others: readonly QueueMember[]): void {
    const workers = others.filter(({ role }) => role === 'worker');
    let slots = 0;
    for (const { host, slots: own, walls, identity } of workers) {
      const difference = differenceOf(identity, this.#identity);
      if (difference === undefined) {
        slots += own;
        this.#walls = (this.#walls ?? walls).filter((wall) => walls.includes(wall));
      } else this.#noteOnce(`The worker on ${host} can't take these jobs: it has ${difference}.`);
    }
    if (slots === this.#slots) return;
    this.#slots = slots;
    const place = addressOf(this.#options.url);
    if (slots === 0)
      this.#options.onNote(
        `No workers are connected. Start one with "lockstep worker --queue …" for ${place}.`,
      );
    this.#reportCapacity();
  }

  /**
   * Keep twice as many submissions in flight as the workers can run, so that no worker idles while we read the next
   * one.
   */
  #reportCapacity(): void {
    this.#onJobs(Math.max(2, 2 * this.#slots));
  }

  #noteOnce(sentence: string): void {
    if (this.#reported.has(sentence)) return;
    this.#reported.add(sentence);
    this.#options.onNote(sentence);
  }
}
