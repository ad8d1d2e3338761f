import { outputPath } from '@lockstep/api';
import type { Job, JobProgress, NodeId } from '@lockstep/api';
import {
  BaseCluster,
  invokeWhenBooted,
  nodeAt,
  noteScales,
  rejectInOwnTest,
  type Milestone,
  type QuietOptions,
} from '@lockstep/test-harness/services';
import {
  noteHeadroom,
  type NetworkControl,
  type ScriptWorld,
  type Sentence,
} from '@lockstep/test-harness/suite';
import { textOf } from '@lockstep/test-harness/suite';
import type { PendingWork, Violation } from '@lockstep/test-harness/suite';
import { makeApp } from './apps.ts';
import { COORDINATOR } from './boot.ts';
import type { Driver } from './driver.ts';
import { BLOCK_BYTES } from './file-stores.ts';
import type { Held } from './held-bytes.ts';
import { outputFolder, SMALL_JOB, type ExpectedResult, type JobOptions } from './job-options.ts';
import { asLabDevices } from './lab-devices.ts';
import type { LabDevices } from './lab-devices.ts';
import * as N from './numbers.ts';
import { recordsOf, runSequentially } from './sequential.ts';
import type { SequentialResult } from './sequential.ts';
import {
  staleWorkerCount,
  describeProgress,
  lingeringWorker,
  unfinishedJob,
  type JobState,
} from './undone.ts';
import type { Watch } from './watch.ts';
import { broken, say } from './words.ts';

/** The default time limit for a job. */
const JOB_MS = 60_000;

/** No message of the playground travels for this long. */
const IN_FLIGHT_MS = 100;

/** The options of {@link Cluster.settle}. */
export interface SettleOptions {
  /** The job's workers. Default: all. */
  readonly workers?: readonly NodeId[];
  /** Those that stay paused, or cut off from the coordinator. Workers that are down needn't be listed. */
  readonly without?: readonly NodeId[];
  /** How long the workers may take to exit once the job is over. */
  readonly exitMs?: number;
  readonly mayFail?: boolean;
}

/**
 * Lets a test's script drive a coordinator and the workers `n1`, `n2`, … A helper that times out ends the run with a
 * liveness violation. This class doesn't check safety.
 */
export class Cluster extends BaseCluster<Driver> {
  readonly workers: readonly NodeId[];
  readonly devices: LabDevices;
  readonly watch: Watch;
  #jobs = 0;
  #replacements = 0;
  /** The keys in each output of the latest job. */
  #keys: SequentialResult['keys'] = [];

  constructor(world: ScriptWorld<Driver>, watch: Watch) {
    super(world);
    this.workers = world.servers;
    this.devices = asLabDevices(world.devices);
    this.watch = watch;
  }

  get network(): NetworkControl {
    return this.world.network;
  }

  /** Returns the worker at a position, wrapping around. */
  worker(position: number): NodeId {
    return nodeAt(this.workers, position, 'worker');
  }

  /** Posts a job: creates its inputs and announces it to the machines. The default is a small word count. */
  post(given: Partial<JobOptions> = {}): ExpectedResult {
    const options = {
      ...(given.inputs === undefined ? SMALL_JOB : { app: SMALL_JOB.app, inputs: [] }),
      ...given,
    };
    const { inputs, isBad, app, recordMs = 0, keyMs = 0 } = options;
    const number = ++this.#jobs;
    const job: Job = {
      id: `job-${number}`,
      inputs: inputs.map(({ path }) => path),
      output: `out-${number}`,
      reduceTasks: 4,
      ...(options.usesDefaults === true
        ? {}
        : { splitBytes: N.SPLIT_BYTES, workerTimeoutMs: N.WORKER_TIMEOUT_MS }),
      ...options.job,
    };
    for (const { path, text } of inputs) this.devices.shared.put(path, text);
    const application = makeApp(app, { draw: () => 0, failures: 0 });
    const sequential = runSequentially(application, job, inputs, isBad);
    const { outputs, counters, mapTasks } = sequential;
    const { memoryBytes, pace, longCalls, blockBytes } = options;
    this.devices.shared.limitBlocks(blockBytes?.shared ?? BLOCK_BYTES);
    this.devices.local.limitBlocks(blockBytes?.local ?? BLOCK_BYTES);
    this.devices.board.post(
      {
        job,
        app,
        recordMs,
        keyMs,
        ...(memoryBytes === undefined ? {} : { memoryBytes }),
        ...(pace === undefined ? {} : { pace }),
        ...(longCalls === undefined ? {} : { longCalls }),
        ...(blockBytes === undefined ? {} : { blockBytes }),
      },
      {
        kind: 'job-posted',
        text: say('job', { job: job.id, app, maps: mapTasks, reduces: job.reduceTasks }),
        reduceTasks: job.reduceTasks,
        mapTasks,
        output: job.output,
        records: Object.fromEntries(inputs.map((input) => [input.path, recordsOf(input)])),
        expected: outputs,
        counters,
        isTagged: app === 'tagged',
      },
    );
    this.#keys = sequential.keys;
    const lines = outputs.join('').split('\n').length - 1;
    const keys = Math.max(lines, sequential.keys.flat().length);
    return { ...sequential, mapMs: sequential.records * recordMs, reduceMs: keys * keyMs };
  }

  /**
   * Posts a job, and starts the coordinator and the given workers with empty disks. The other workers stay down.
   *
   * @param drawn the numbers that make this job unusual. Failure messages list the nonzero numbers.
   */
  launch(
    options: JobOptions,
    workers: readonly NodeId[],
    drawn: Readonly<Record<string, number>>,
  ): ExpectedResult {
    this.stop();
    const id = `Big_job-${this.#jobs + 1}`;
    const output = outputFolder(this.#jobs + 1);
    this.devices.shared.temporaryPrefix = `${output}/tmp-`;
    // These files belong to another job, whose folder has a similar name.
    for (const name of ['tmp-1', 'part-00000']) this.devices.shared.put(`${output}-old/${name}`, '');
    const unusual = Object.entries(drawn).filter(([, value]) => value > 0);
    noteScales(this.world, { ...Object.fromEntries(unusual), workers: workers.length });
    const expected = this.post({ usesDefaults: true, ...options, job: { id, output, ...options.job } });
    for (const node of [COORDINATOR, ...workers]) this.restart(node);
    // A job's first boots don't count as restarts.
    this.watch.forgetRestarts();
    return expected;
  }

  /** Creates unrelated files whose names resemble the outputs of the next jobs. The jobs must leave them alone. */
  addNeighbours(): void {
    for (const job of [1, 2, 3, 4, 5]) {
      for (const folder of [`out-${job}0`, `out-${job}.old`]) {
        this.devices.shared.put(outputPath(folder, 0), 'a 1\n');
        this.devices.shared.put(outputPath(folder, 1), '');
      }
    }
  }

  /** The coordinator's progress, or `undefined` while it's down or booting. */
  get progress(): JobProgress | undefined {
    const driver = this.world.driver(COORDINATOR);
    return driver?.role === 'coordinator' ? driver.progress : undefined;
  }

  /** Returns the most intermediate data that a running worker has buffered between two disk writes, in bytes. */
  mostHeldBytes(): number {
    return this.#fullestWorker()?.bytes ?? 0;
  }

  /** Checks that no worker has buffered more than four times its memory limit. */
  boundMemory(memoryBytes: number): void {
    const held = this.#fullestWorker();
    this.world.bound('bytes of buffered map output', this.mostHeldBytes(), {
      atMost: N.MEMORY_FACTOR * memoryBytes,
      ...(held === undefined ? {} : { why: say('held', { ...held, memoryBytes }) }),
    });
  }

  /** Checks how often the average record was mapped. */
  boundMapCalls(records: number, atMost: number): void {
    this.world.bound('map calls per record', this.watch.mapCalls / records, { atMost });
  }

  /** Checks that no record was mapped twice. */
  boundExtraMapCalls(records: number): void {
    const extra = this.watch.mapCalls - records;
    this.world.bound('repeated map calls', extra, { atMost: 0 });
  }

  #fullestWorker(): (Held & { readonly node: NodeId }) | undefined {
    const peaks = this.workers.flatMap((node) => {
      const driver = this.world.driver(node);
      return driver?.role === 'worker' ? [{ ...driver.mostHeld, node }] : [];
    });
    return peaks.sort((a, b) => b.bytes - a.bytes)[0];
  }

  /** The attempts that the coordinator has started in both phases. */
  get attempts(): number {
    return (this.progress?.map.attempts ?? 0) + (this.progress?.reduce.attempts ?? 0);
  }

  get isOver(): boolean {
    const state = this.progress?.state;
    return state === 'succeeded' || state === 'failed';
  }

  /** Waits until the job is over, and returns how long that took. */
  async finish(withinMs: number = JOB_MS, everyMs?: number): Promise<number> {
    const from = this.world.now;
    await this.world.until(() => this.isOver, {
      withinMs,
      ...(everyMs === undefined ? {} : { everyMs }),
      violation: () => this.#late(withinMs),
    });
    return this.world.now - from;
  }

  /** Waits until the job has succeeded and all running workers have finished. */
  async succeed(withinMs: number = JOB_MS): Promise<number> {
    const tookMs = await this.finish(withinMs);
    this.#rejectFailure();
    await this.exit();
    return tookMs;
  }

  /**
   * Waits until the job has succeeded. Unlike {@link succeed}, it polls rarely and doesn't wait for the workers.
   *
   * The time counts from `sinceMs`, which is now by default. After `mostAttempts` attempts, we declare the job stuck
   * in a loop. Waiting for the deadline would take minutes of real time.
   */
  async succeedEventually(
    withinMs: number,
    { sinceMs = this.world.now, mostAttempts = Infinity } = {},
  ): Promise<void> {
    await this.poll(() => this.attempts > mostAttempts, sinceMs + withinMs - this.world.now);
    const lead = { kind: 'stall', sinceMs } as const;
    if (!this.isOver) {
      const violation = this.attempts > mostAttempts ? this.#looping() : this.#late(this.world.now - sinceMs);
      this.world.fail({ lead, ...violation });
    }
    noteHeadroom('ms until the job is over', this.world.now - sinceMs, withinMs);
    this.#rejectFailure();
  }

  /**
   * Waits until `condition` holds, the job is over or `withinMs` have passed. The polling interval grows with the
   * wait, up to `longestStepMs`, so that idle minutes take few events.
   */
  async poll(condition: () => boolean, withinMs: number, longestStepMs = Infinity): Promise<void> {
    for (let waitedMs = 0; waitedMs < withinMs && !condition() && !this.isOver;) {
      const stepMs = Math.min(Math.max(10, Math.floor(waitedMs / 4)), longestStepMs, withinMs - waitedMs);
      await this.sleep(stepMs);
      waitedMs += stepMs;
    }
  }

  #rejectFailure(): void {
    if (this.progress?.state !== 'failed') return;
    const failure = this.progress.failure ?? 'undefined';
    this.world.fail(broken('job completion/failed', { failure }, { kind: 'liveness', node: COORDINATOR }));
  }

  /** Waits until all running workers have finished. */
  async exit(workers: readonly NodeId[] = this.workers, withinMs = N.EXIT_MS): Promise<void> {
    const working = (): NodeId[] => workers.filter((node) => this.world.isUp(node) && !this.isFinished(node));
    await this.world.until(() => working().length === 0, {
      withinMs,
      everyMs: (10 * withinMs) / N.EXIT_MS,
      violation: () =>
        broken('worker exit/late', { waited: withinMs, workers: working() }, { kind: 'liveness' }),
    });
  }

  /**
   * Has a quiet period in which the job must end, and then one in which its workers must exit. Unlike `quiet`, it
   * repairs nothing. A worker that is down stays down, because its first request could wake the coordinator.
   */
  async settle(withinMs: number, options: SettleOptions = {}): Promise<void> {
    const { workers = this.workers, without: away = [], exitMs = N.EXIT_MS, mayFail = false } = options;
    const without = workers.filter((node) => away.includes(node) || !this.world.isUp(node));
    const present = [COORDINATOR, ...workers.filter((node) => !without.includes(node))];
    if (!this.isOver)
      await this.world.quiet({ without, withinMs, undone: () => unfinishedJob(this.#stateOf(present)) });
    if (!mayFail) this.#rejectFailure();
    await this.world.quiet({ without, withinMs: exitMs, undone: () => this.undone(present) });
  }

  override quiet(options: QuietOptions = {}): Promise<void> {
    if (this.#jobs === 0) rejectInOwnTest('call post() before quiet(), or there is no work to do');
    if (options.without?.includes(COORDINATOR) === true)
      rejectInOwnTest('`without` must leave the coordinator, or nobody can do the work');
    return super.quiet(options);
  }

  protected override undone(present: readonly NodeId[]): PendingWork | undefined {
    // Only the coordinator hands out tasks, and knows that the job is over.
    if (!present.includes(COORDINATOR)) return undefined;
    const state = this.#stateOf(present);
    const showsProgress = this.world.settings['showsProgress'] === true;
    return (
      unfinishedJob(state) ?? lingeringWorker(state) ?? (showsProgress ? staleWorkerCount(state) : undefined)
    );
  }

  protected override get recoveryMs(): number {
    return JOB_MS + N.EXIT_MS;
  }

  override drawMinority(among: readonly NodeId[] = this.workers): NodeId[] {
    return super.drawMinority(among);
  }

  #stateOf(machines: readonly NodeId[]): JobState {
    const present = machines.filter((node) => node !== COORDINATOR);
    const working = present.filter((node) => !this.isFinished(node));
    const hasAllOutputs = this.watch.committed.size >= this.#keys.length;
    return { progress: this.progress, present, working, hasAllOutputs };
  }

  /** True if a worker is up and reports that it's finished. */
  isFinished(node: NodeId): boolean {
    const driver = this.world.driver(node);
    return driver?.role === 'worker' && driver.isFinished;
  }

  /** Waits until `condition` holds or the job is over. */
  when(what: string | Sentence, condition: () => boolean, everyMs = 1, withinMs = 60_000): Promise<boolean> {
    const violation = (): Violation => {
      const values = { what: textOf(what), waited: withinMs, progress: describeProgress(this.progress) };
      return broken('job completion/never', values, { kind: 'liveness' });
    };
    return this.untilMilestone(() => condition() || this.isOver, { withinMs, everyMs, violation }, false);
  }

  override milestones(): Milestone[] {
    const counts = {
      mappersStarted: this.watch.mappers.size,
      mapsDone: this.progress?.map.done ?? 0,
      committed: this.watch.committed.size,
    };
    return Object.entries(counts).filter(([, count]) => count > 0);
  }

  /** Waits until `n` workers have begun to map. */
  mappersStarted(n: number): Promise<boolean> {
    return this.when(say('mappers started', { count: n }), () => this.watch.mappers.size >= n);
  }

  /** Waits until `n` map tasks are done. */
  mapsDone(n: number): Promise<boolean> {
    return this.when(say('maps done', { count: n }), () => (this.progress?.map.done ?? 0) >= n);
  }

  /** Waits until the coordinator notices that it has lost the output of finished map tasks. */
  mapsUndone(mapTasks: number): Promise<boolean> {
    const isUndone = (): boolean => (this.progress?.map.done ?? 0) < mapTasks;
    const what = say('maps undone', {});
    if (!this.workers.every((node) => this.world.isUp(node)))
      return this.when(what, isUndone, 1, N.PER_FAILURE_MS);
    // A worker that is back never times out. Only a failed fetch has to reveal its loss, and none may be due yet.
    const latest = this.world.now + N.PER_FAILURE_MS;
    return this.when(what, () => isUndone() || this.world.now >= latest);
  }

  committed(n: number): Promise<boolean> {
    return this.when(say('outputs committed', { count: n }), () => this.watch.committed.size >= n);
  }

  /** Returns the keys in all committed outputs. */
  committedKeys(): string[] {
    return [...this.watch.committed].flatMap((path) => this.#keys[Number(path.slice(-5))] ?? []);
  }

  /** Returns how many times reduce was called for these keys. */
  reduceCallsOn(keys: readonly string[]): number {
    return keys.reduce((sum, key) => sum + (this.watch.reduced.get(key) ?? 0), 0);
  }

  /** Crashes a machine. With `disk: 'lost'`, its local disk is wiped too. */
  override crash(node: NodeId, disk: 'kept' | 'lost' = 'kept'): void {
    if (this.world.isUp(node)) this.world.crash(node);
    this.watch.mapping.delete(node);
    this.watch.reducing.delete(node);
    if (disk === 'lost') this.devices.local.lose(node);
  }

  override restart(node: NodeId): void {
    if (this.world.isUp(node)) return;
    this.watch.restarted(node);
    this.world.restart(node);
  }

  /** Slows the application down on one machine. */
  async setPace(node: NodeId, pace: number): Promise<void> {
    await invokeWhenBooted(this.world, node, `pace ${pace}`, (driver) => {
      if (driver.role === 'worker') driver.setPace(pace);
    });
  }

  protected override async endAllFaults(): Promise<void> {
    await super.endAllFaults();
    for (const node of this.workers) await this.setPace(node, 1);
  }

  /** Crashes all machines and wipes their disks. */
  stop(): void {
    for (const node of [COORDINATOR, ...this.workers]) this.crash(node, 'lost');
  }

  /** Restarts all machines with empty disks, ready for another job. */
  renew(): void {
    this.stop();
    for (const node of [COORDINATOR, ...this.workers]) this.restart(node);
  }

  /**
   * Posts the playground's job: a word count with four map tasks and two reduce tasks. The first job is posted at once.
   * A later one replaces its predecessor, which takes a moment.
   */
  startJob(): Promise<void> | void {
    return this.#jobs === 0 ? this.#postPlaygroundJob() : this.#replaceJob();
  }

  /** A solution may assume that all messages belong to its job. So no machine boots while old ones are in flight. */
  async #replaceJob(): Promise<void> {
    const replacement = ++this.#replacements;
    this.devices.board.withdraw();
    this.renew();
    await this.sleep(IN_FLIGHT_MS);
    if (replacement === this.#replacements) this.#postPlaygroundJob();
  }

  #postPlaygroundJob(): void {
    const inputs = ['to be', 'or not', 'to be', 'that is'].map((words, i) => ({
      path: `in/${i}`,
      text: `${3 * i} ${words}\n${3 * i + 1} the question\n${3 * i + 2} ${words}\n`,
    }));
    this.post({ app: 'word-count', inputs, recordMs: 100, keyMs: 60, job: { reduceTasks: 2 } });
  }

  #looping(): Violation {
    const values = { attempts: this.attempts, progress: describeProgress(this.progress) };
    return broken('job completion/too many attempts', values, { kind: 'liveness' });
  }

  #late(withinMs: number): Violation {
    const values = { waited: Math.round(withinMs), progress: describeProgress(this.progress) };
    return broken('job completion/late', values, { kind: 'liveness' });
  }
}
