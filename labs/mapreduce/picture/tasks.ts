import { outputPath, type Job, type JobProgress, type NodeId } from '@lockstep/api';
import type { Fact, Scene } from '@lockstep/test-harness/explain';
import { makeApp } from '../src/apps.ts';
import type { JobPosted, MapReduceObservation } from '../src/seen.ts';
import { partitionOf, splitsOf } from '../src/sequential.ts';
import type { TraceObservation } from '../src/trace-observations.ts';
import { say } from './words.ts';

/** A map task or a reduce task. */
export interface Task {
  /** Such as `M0` or `R2`. */
  readonly name: string;
  /** The input or the output. */
  readonly path: string;
  /** For a map task: where its split starts, and how many records it has. */
  readonly split?: { readonly offset: number; records: number };
  readonly attempts: Attempt[];
  isCommitted?: boolean;
}

/** One execution of a task. */
export interface Attempt {
  readonly task: Task;
  readonly node: NodeId;
  state: 'running' | 'ended' | 'cut short';
  /** The calls of the application that have begun, and their first argument. */
  calls: number;
  readonly first: string;
  /** True if another attempt was running when this one began. */
  readonly isBackup: boolean;
  /** True if its worker has crashed since. */
  isLost?: boolean;
}

/** A worker's state. */
export interface Worker {
  readonly attempts: Attempt[];
  /** The workers from which it has fetched for its current task. */
  readonly sources: Set<NodeId>;
  lastPath?: string;
  isFinished?: boolean;
}

/** Follows a job's tasks. The protocol is up to the student, so we tell tasks by the records and keys that they use. */
export class Tasks {
  maps: Task[] = [];
  reduces: Task[] = [];
  progress: JobProgress | undefined;
  readonly workers = new Map<NodeId, Worker>();
  #posted: JobPosted | undefined;
  #taskOfLine = new Map<string, Map<string, Task[]>>();
  #partition: (key: string) => number = () => -1;
  readonly #scene: Scene;

  constructor(scene: Scene) {
    this.#scene = scene;
    this.#post(undefined);
  }

  /** Returns true if the state may have changed. */
  see(fact: Fact<MapReduceObservation | TraceObservation>): boolean {
    const worker = this.workers.get(fact.node);
    if (fact.kind === 'seen') return this.#observe(fact.node, fact.seen, worker);
    if (worker === undefined) return false;
    if (fact.kind === 'crash') {
      this.#stop(worker);
      worker.sources.clear();
      worker.isFinished = false;
      for (const attempt of worker.attempts) attempt.isLost = true;
    }
    // A worker may also call itself.
    if (
      fact.kind !== 'returned' ||
      fact.call.to === fact.node ||
      !this.workers.has(fact.call.to) ||
      worker.sources.has(fact.call.to)
    )
      return false;
    worker.sources.add(fact.call.to);
    this.#scene.tell(say('fetches', { node: fact.node, from: fact.call.to }));
    return true;
  }

  #observe(
    node: NodeId,
    observation: MapReduceObservation | TraceObservation,
    worker: Worker | undefined,
  ): boolean {
    if (observation.kind === 'job-posted') this.#post(observation);
    else if (observation.kind === 'posting') this.#plan(observation);
    else if (observation.kind === 'progressed') this.#progress(observation.progress);
    else if (observation.kind === 'file-changed') this.#commit(observation);
    else if (worker === undefined) return false;
    else if (observation.kind === 'mapping') {
      // Equal lines may be in several splits.
      const tasks = this.#taskOfLine.get(observation.path)?.get(observation.line) ?? [];
      const current = runningOn(worker)?.task;
      this.#call(node, worker, tasks.find((task) => task === current) ?? tasks[0], observation.line);
    } else if (observation.kind === 'reducing')
      this.#call(node, worker, this.reduces[this.#partition(observation.key)], observation.key);
    else if (observation.kind === 'mapped') {
      const attempt = runningOn(worker);
      if (attempt?.calls === attempt?.task.split?.records) this.#end(worker, attempt);
    } else if (observation.kind === 'renaming') {
      if (runningOn(worker)?.task.path === observation.path) this.#end(worker, runningOn(worker));
    } else if (observation.kind === 'appending') worker.lastPath = observation.path;
    else if (observation.kind === 'worker-finished') {
      this.#stop(worker);
      worker.isFinished = true;
    } else return false;
    return true;
  }

  #post(posted: JobPosted | undefined): void {
    this.#posted = posted;
    this.maps = [];
    this.reduces = [];
    this.progress = undefined;
    for (const node of this.#scene.servers) this.workers.set(node, { attempts: [], sources: new Set() });
  }

  /** Each machine reads the job when it boots. */
  #plan({ job, app }: TraceObservation & { kind: 'posting' }): void {
    if (this.reduces.length > 0 || this.#posted?.output !== job.output) return;
    this.#split(job, this.#posted);
    const count = job.reduceTasks;
    this.reduces = Array.from({ length: count }, (_, i) => ({
      name: `R${i}`,
      path: outputPath(job.output, i),
      attempts: [],
    }));
    const application = makeApp(app, { draw: () => 0, failures: 0 });
    this.#partition = (key) => partitionOf(application, key, job);
  }

  #split(job: Job, { records }: JobPosted): void {
    this.#taskOfLine = new Map();
    this.maps = splitsOf(job, records).map(({ path, start: offset, lines }, i) => {
      const task = { name: `M${i}`, path, split: { offset, records: lines.length }, attempts: [] };
      const byLine = this.#taskOfLine.getOrInsertComputed(path, () => new Map());
      for (const line of new Set(lines.map(({ text }) => text))) byLine.getOrInsert(line, []).push(task);
      return task;
    });
  }

  #call(node: NodeId, worker: Worker, task: Task | undefined, argument: string): void {
    const current = runningOn(worker);
    if (task === undefined) return;
    // A task that fails starts again at its first record or key. Only empty lines repeat within a split.
    if (current?.task === task && (argument !== current.first || argument === ''))
      return void current.calls++;
    this.#stop(worker);
    if (task.split !== undefined) worker.sources.clear();
    const isBackup = task.attempts.some(({ state }) => state === 'running');
    const attempt: Attempt = { task, node, state: 'running', calls: 1, first: argument, isBackup };
    const count = task.attempts.push(attempt);
    worker.attempts.push(attempt);
    const values = { node, task: task.name, count };
    this.#scene.tell(say(count > 1 ? 'starts again' : 'starts', values), count > 1 ? 'warn' : 'plain');
  }

  #stop(worker: Worker): void {
    const attempt = runningOn(worker);
    if (attempt !== undefined) attempt.state = 'cut short';
  }

  #end(worker: Worker, attempt: Attempt | undefined): void {
    if (attempt === undefined) return;
    const { node, task, isBackup } = attempt;
    const earlier = task.attempts.find(({ state }) => state === 'ended');
    attempt.state = 'ended';
    worker.sources.clear();
    if (earlier === undefined) this.#scene.tell(say('ends', { node, task: task.name }), 'good');
    else this.#scene.tell(say('ends again', { node, task: task.name, first: earlier.node }), 'warn');
    if (earlier !== undefined) this.#scene.reach(earlier.isLost === true ? 'lost-work' : 'finished-twice');
    else if (isBackup && task.attempts.some(({ state }) => state === 'running'))
      this.#scene.reach('backup-task');
  }

  #commit({ path, by, content }: MapReduceObservation & { kind: 'file-changed' }): void {
    const task = this.reduces.find((one) => one.path === path);
    if (task === undefined) return;
    if (task.isCommitted !== true) this.#scene.tell(say('commits', { node: by, path }), 'good');
    task.isCommitted = content !== undefined;
  }

  #progress(progress: JobProgress): void {
    const { state } = progress;
    if (state !== 'running' && state !== this.progress?.state)
      this.#scene.tell(say(`job has ${state}`, {}), state === 'failed' ? 'bad' : 'good');
    this.progress = progress;
  }
}

/** Returns the attempt that a worker is running. */
export function runningOn({ attempts }: Worker): Attempt | undefined {
  const last = attempts.at(-1);
  return last?.state === 'running' ? last : undefined;
}
