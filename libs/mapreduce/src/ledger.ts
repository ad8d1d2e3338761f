import type { JobProgress, NodeId } from '@lockstep/api';
import type {
  AbandonedReport,
  FailedReport,
  HeartbeatArgs,
  LostReport,
  MappedReport,
  ReducedReport,
  Report,
  Source,
} from './messages.ts';
import { sourcesOf } from './sources.ts';
import type { MapOutput } from './sources.ts';
import type { Split } from './splits.ts';
import { addUp } from './tally.ts';
import { Phase } from './tasks.ts';
import type { Attempt, Task } from './tasks.ts';

/** A task for a worker. */
export interface TaskChoice {
  readonly kind: 'map' | 'reduce';
  readonly task: Task;
}

/**
 * The coordinator's record of the job (paper §3.2): the state of each task, and the location of each finished map
 * task's output. It doesn't use the clock or the network.
 */
export class JobState {
  readonly splits: readonly Split[];
  readonly #maps: Phase;
  readonly #reduces: Phase;
  readonly #options: { readonly backupTasks: boolean; readonly skipBadRecords: boolean };
  readonly #inputBytes: number;
  #failure: string | undefined;

  /** @param committed the reduce tasks whose output already exists. */
  constructor(
    splits: readonly Split[],
    reduceTasks: number,
    committed: ReadonlySet<number>,
    options: { readonly backupTasks: boolean; readonly skipBadRecords: boolean },
  ) {
    this.splits = splits;
    this.#options = options;
    this.#maps = new Phase(splits.length, (map) => this.#bytesOf(map));
    this.#reduces = new Phase(reduceTasks);
    this.#inputBytes = splits.reduce((sum, { start, end }) => sum + end - start, 0);
    for (const task of this.#reduces.tasks) {
      if (committed.has(task.index)) this.#reduces.complete(task, '', { counters: {}, skipped: 0 }, 0);
    }
  }

  get isOver(): boolean {
    return this.#reduces.isDone || this.#failure !== undefined;
  }

  /** Picks a worker's next task, if any: an idle task, or a backup for one that is taking too long. */
  choose(worker: NodeId, now: number): TaskChoice | undefined {
    if (this.isOver) return undefined;
    const kind = this.#maps.isDone ? 'reduce' : 'map';
    const phase = this.#phase(kind);
    const idle = phase.idle();
    if (idle !== undefined) return { kind, task: idle };
    const straggler = this.#options.backupTasks ? phase.straggler(now, worker) : undefined;
    return straggler === undefined ? undefined : { kind, task: straggler };
  }

  begin({ kind, task }: TaskChoice, attempt: Attempt): void {
    this.#phase(kind).begin(task, attempt);
  }

  /** Returns the current locations of a reduce task's input. */
  sources(reduce: Task): Source[] {
    const outputs = this.#maps.tasks.flatMap(({ output }) => (output === undefined ? [] : [output]));
    return sourcesOf(reduce.index, outputs);
  }

  /** Applies a worker's report. */
  applyReport(report: Report, worker: NodeId, now: number): void {
    switch (report.kind) {
      case 'mapped':
        return this.#mapped(report, worker, now);
      case 'reduced':
        return this.#reduced(report, now);
      case 'failed':
        return this.#failed(report);
      case 'lost':
        return this.#lost(report);
      case 'abandoned':
        return this.#abandoned(report);
      case 'recalled':
        for (const output of report.outputs) this.#mapped(output, worker, now);
    }
  }

  /**
   * Returns true if an attempt is still needed. If we had already given up on the attempt, we record it as running
   * again. So call this only for the worker's current attempt, or a late heartbeat would revive an ended one.
   */
  isWanted({ phase, task: index, attempt }: HeartbeatArgs, worker: NodeId, now: number): boolean {
    const task = this.#phase(phase).tasks[index];
    if (task === undefined || task.isDone || this.isOver) return false;
    if (!task.attempts.has(attempt))
      this.#phase(phase).addAttempt(task, { id: attempt, worker, startedAt: now });
    return true;
  }

  /**
   * Handles a machine that appears to have failed. Its running tasks become idle again, and so do the map tasks whose
   * output was on its disk. Committed reduce outputs are safe in the shared file system (paper §3.3).
   */
  loseWorker(worker: NodeId): void {
    this.endAttemptsOf(worker);
    // Workers go silent when they exit. That mustn't reopen the tasks of a job that is over.
    if (this.isOver) return;
    for (const task of this.#maps.tasks) if (task.output?.node === worker) this.#maps.undo(task);
  }

  /** Records that a worker isn't running any task. */
  endAttemptsOf(worker: NodeId): void {
    this.#maps.endAttemptsOf(worker);
    this.#reduces.endAttemptsOf(worker);
  }

  /** Marks the job as failed. */
  fail(why: string): void {
    this.#failure ??= why;
  }

  progress(workers: number): JobProgress {
    const tallies = [this.#maps.tally, this.#reduces.tally];
    return {
      state: this.#state(),
      ...(this.#failure === undefined ? {} : { failure: this.#failure }),
      map: this.#maps.progress(),
      reduce: this.#reduces.progress(),
      inputBytes: { total: this.#inputBytes, done: this.#maps.doneBytes },
      counters: addUp(tallies),
      skipped: tallies.reduce((sum, { skipped }) => sum + skipped, 0),
      workers,
    };
  }

  #state(): JobProgress['state'] {
    if (this.#failure !== undefined) return 'failed';
    return this.#reduces.isDone ? 'succeeded' : 'running';
  }

  #bytesOf(map: number): number {
    const split = this.splits[map];
    return split === undefined ? 0 : split.end - split.start;
  }

  #phase(kind: 'map' | 'reduce'): Phase {
    return kind === 'map' ? this.#maps : this.#reduces;
  }

  #mapped(
    { task: index, attempt, file, runs, counters, skipped }: MappedReport,
    node: NodeId,
    now: number,
  ): void {
    const task = this.#maps.tasks[index];
    if (task === undefined) return;
    // Reduce tasks may already be reading the first attempt's output, so a later one doesn't replace it (paper §3.3).
    const isFirst = this.#maps.complete(task, attempt, { counters, skipped }, now);
    if (!isFirst) return;
    const output: MapOutput = { task: index, attempt, node, file, runs };
    task.output = output;
  }

  #reduced({ task: index, attempt, counters, skipped }: ReducedReport, now: number): void {
    const task = this.#reduces.tasks[index];
    if (task !== undefined) this.#reduces.complete(task, attempt, { counters, skipped }, now);
  }

  #failed(report: FailedReport): void {
    const task = this.#end(report.phase, report);
    if (task === undefined) return;
    const isFatal = task.failed(report, this.#options.skipBadRecords);
    if (isFatal) this.fail(describeFailure(report));
  }

  #lost(report: LostReport): void {
    this.#end('reduce', report);
    for (const { task: index, attempt } of report.maps) {
      const task = this.#maps.tasks[index];
      // Another attempt may already have replaced the output that the reduce task couldn't fetch.
      if (task?.output?.attempt === attempt) this.#maps.undo(task);
    }
  }

  #abandoned(report: AbandonedReport): void {
    this.#end(report.phase, report);
  }

  /** Ends an unsuccessful attempt. Returns its task, unless the task is already done. */
  #end(
    phase: 'map' | 'reduce',
    { task: index, attempt }: { task: number; attempt: string },
  ): Task | undefined {
    const task = this.#phase(phase).tasks[index];
    if (task === undefined || task.isDone) return undefined;
    this.#phase(phase).endAttempt(task, attempt);
    return task;
  }
}

function describeFailure({ phase, task, record, message }: FailedReport): string {
  const what = `${phase} task ${task} failed too often`;
  if (record === undefined) return `${what}: ${message}`;
  const noun = typeof record === 'number' ? 'record' : 'key';
  return `${what} on ${noun} ${record}: ${message}`;
}
