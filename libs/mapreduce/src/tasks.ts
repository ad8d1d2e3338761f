import { MAX_TASK_FAILURES } from '@lockstep/api';
import type { NodeId, PhaseProgress } from '@lockstep/api';
import type { FailedReport, Tally } from './messages.ts';
import type { MapOutput } from './sources.ts';
import { addUp } from './tally.ts';

/** An attempt at a task that the coordinator believes is still running. */
export interface Attempt {
  readonly id: string;
  readonly worker: NodeId;
  readonly startedAt: number;
}

/** A map or reduce task. It is idle, in progress (if it has attempts) or done (paper §3.2). */
export class Task {
  readonly index: number;
  readonly attempts = new Map<string, Attempt>();
  isDone = false;
  /** The location of a finished map task's output. */
  output: MapOutput | undefined;
  /** The counts from the first attempt that finished. They stay if its output is lost (paper §4.9). */
  tally: Tally | undefined;
  /** The records or keys to skip (paper §4.6). */
  readonly skip = new Set<number | string>();
  /** How often the application has failed on each record or key. */
  readonly #failuresOn = new Map<number | string, number>();
  #failures = 0;

  constructor(index: number) {
    this.index = index;
  }

  get isIdle(): boolean {
    return !this.isDone && this.attempts.size === 0;
  }

  /** Records an application failure. Returns true if the job should fail. */
  failed({ record }: FailedReport, skipBadRecords: boolean): boolean {
    if (!skipBadRecords || record === undefined) {
      this.#failures++;
      return this.#failures >= MAX_TASK_FAILURES;
    }
    // One failure may be the worker's fault. A record that fails twice is skipped (paper §4.6).
    const failures = (this.#failuresOn.get(record) ?? 0) + 1;
    this.#failuresOn.set(record, failures);
    if (failures >= 2) this.skip.add(record);
    return false;
  }
}

/** A task must run for at least this long before it gets a backup. */
const MIN_BACKUP_MS = 1_000;
/** It must also run this many times longer than the average finished task. */
const BACKUP_FACTOR = 2;
/** The threshold to use until the first task in the phase finishes. */
const FIRST_BACKUP_MS = 10_000;

/** The tasks of one phase. There may be a million, so no step that happens for each task looks at all of them. */
export class Phase {
  readonly tasks: readonly Task[];
  /** The sum of the tasks' tallies. */
  tally: Tally = { counters: {}, skipped: 0 };
  /** The total input of the finished tasks. */
  doneBytes = 0;
  readonly #bytesOf: (task: number) => number;
  /** The tasks that have an attempt. */
  readonly #running = new Set<Task>();
  /** No task before this index is idle. */
  #searchFrom = 0;
  #done = 0;
  #attempts = 0;
  #backups = 0;
  /** The total duration and number of finished attempts. */
  #totalDurationMs = 0;
  #timedAttempts = 0;

  constructor(count: number, bytesOf: (task: number) => number = () => 0) {
    this.#bytesOf = bytesOf;
    this.tasks = Array.from({ length: count }, (_, index) => new Task(index));
  }

  get isDone(): boolean {
    return this.#done === this.tasks.length;
  }

  /** Returns a task that no worker is running. */
  idle(): Task | undefined {
    while (this.tasks[this.#searchFrom]?.isIdle === false) this.#searchFrom++;
    return this.tasks[this.#searchFrom];
  }

  /** Returns the longest-running task, if it is unusually slow and has no backup yet (paper §3.6). */
  straggler(now: number, worker: NodeId): Task | undefined {
    // An attempt is slow if it started at this time or earlier. Each find moves the time back, so the oldest one wins.
    let oldest = now - this.#backupAfterMs();
    let found: Task | undefined;
    for (const task of this.#running) {
      const [attempt] = task.attempts.values();
      if (task.isDone || attempt === undefined) continue;
      const hasBackup = task.attempts.size > 1;
      if (hasBackup || attempt.worker === worker) continue;
      if (attempt.startedAt > oldest) continue;
      oldest = attempt.startedAt;
      found = task;
    }
    return found;
  }

  /** Returns how long an attempt must have run before it gets a backup. */
  #backupAfterMs(): number {
    if (this.#timedAttempts === 0) return FIRST_BACKUP_MS;
    const meanMs = this.#totalDurationMs / this.#timedAttempts;
    return Math.max(MIN_BACKUP_MS, BACKUP_FACTOR * meanMs);
  }

  begin(task: Task, attempt: Attempt): void {
    this.#attempts++;
    if (task.attempts.size > 0) this.#backups++;
    this.addAttempt(task, attempt);
  }

  /** Records that an attempt is running, without counting it as a new one. */
  addAttempt(task: Task, attempt: Attempt): void {
    task.attempts.set(attempt.id, attempt);
    this.#running.add(task);
  }

  /** Ends an attempt that has no result. The task becomes idle unless it has another. */
  endAttempt(task: Task, attempt: string): void {
    task.attempts.delete(attempt);
    if (task.attempts.size > 0) return;
    this.#running.delete(task);
    this.#searchFrom = Math.min(this.#searchFrom, task.index);
  }

  /** Ends every attempt that a worker is running. */
  endAttemptsOf(worker: NodeId): void {
    for (const task of this.#running) {
      for (const attempt of task.attempts.values()) {
        if (attempt.worker === worker) this.endAttempt(task, attempt.id);
      }
    }
  }

  /** Records a finished attempt. Only a task's first finished attempt counts, so this returns false for later ones. */
  complete(task: Task, attempt: string, tally: Tally, now: number): boolean {
    const begun = task.attempts.get(attempt);
    if (task.isDone) return false;
    // We have no start time if we had given up on the attempt, or have restarted since.
    if (begun !== undefined) {
      this.#timedAttempts++;
      this.#totalDurationMs += now - begun.startedAt;
    }
    task.isDone = true;
    task.attempts.clear();
    this.#running.delete(task);
    // A map task whose output was lost finishes twice, but counts only once.
    if (task.tally === undefined) this.#add(tally);
    task.tally ??= tally;
    this.#done++;
    this.doneBytes += this.#bytesOf(task.index);
    return true;
  }

  #add(tally: Tally): void {
    this.tally = { counters: addUp([this.tally, tally]), skipped: this.tally.skipped + tally.skipped };
  }

  /** Marks a task as unfinished because its output was lost. */
  undo(task: Task): void {
    if (!task.isDone) return;
    task.isDone = false;
    task.output = undefined;
    this.#done--;
    this.doneBytes -= this.#bytesOf(task.index);
    this.#searchFrom = Math.min(this.#searchFrom, task.index);
  }

  progress(): PhaseProgress {
    return {
      total: this.tasks.length,
      done: this.#done,
      running: this.#running.size,
      backups: this.#backups,
      attempts: this.#attempts,
    };
  }
}
