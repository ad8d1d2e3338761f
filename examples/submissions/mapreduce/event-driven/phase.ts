/* The table of one phase's tasks, and of the attempts at them (§3.2). */
import assert from 'node:assert/strict';
import { EventEmitter } from 'node:events';
import type { NodeId, PhaseProgress } from '@lockstep/api';
import type { RecordId, Result } from './rpc.ts';

const MIN_SLOW_MS = 1_000;
const SLOW_WITHOUT_AVERAGE_MS = 10_000;

export class Task<Input> {
  /** The latest result. It stays when the task is reopened, because the job may end before the task runs again. */
  result?: Result;
  failures = 0;
  readonly failedOnce = new Set<RecordId>();
  readonly skip = new Set<RecordId>();

  /** A map task's split, or a reduce task's partition. */
  readonly input: Input;

  constructor(input: Input) {
    this.input = input;
  }

  /** One failure may be the machine's fault, so a record is skipped only after its second (§4.6). */
  blame(record: RecordId): void {
    if (this.failedOnce.has(record)) this.skip.add(record);
    else this.failedOnce.add(record);
  }
}

export interface Attempt<Input> {
  /** Random, so that it can't match an attempt from before the coordinator restarted. */
  readonly id: string;
  readonly task: Task<Input>;
  readonly startedAt: number;
}

interface PhaseEvents<Input> {
  finish: [input: Input, result: Result, replaced: Result | undefined];
  reopen: [input: Input];
}

/** A task that is neither idle nor done has at least one attempt. */
export class Phase<Input> extends EventEmitter<PhaseEvents<Input>> {
  readonly tasks: readonly Task<Input>[];
  readonly #idle: Set<Task<Input>>;
  readonly #done: Set<Task<Input>>;
  readonly #attempts = new Map<NodeId, Attempt<Input>>();
  readonly #started = { attempts: 0, backups: 0 };
  readonly #winners = { count: 0, totalMs: 0 };

  constructor(inputs: readonly Input[], alreadyDone: ReadonlySet<Input> = new Set()) {
    super();
    this.tasks = inputs.map((input) => new Task(input));
    this.#done = new Set(this.tasks.filter((task) => alreadyDone.has(task.input)));
    this.#idle = new Set(this.tasks).difference(this.#done);
  }

  get isDone(): boolean {
    return this.#done.size === this.tasks.length;
  }

  progress(): PhaseProgress {
    const total = this.tasks.length;
    const done = this.#done.size;
    return { total, done, running: total - done - this.#idle.size, ...this.#started };
  }

  doneTasks(): Task<Input>[] {
    return [...this.#done];
  }

  attemptOf(worker: NodeId): Attempt<Input> | undefined {
    return this.#attempts.get(worker);
  }

  /** Starts an attempt at an idle task, or else a backup of a slow task (§3.6), if there is one. */
  assign(worker: NodeId, allowBackup: boolean): void {
    assert(!this.#attempts.has(worker), `${worker} already has an attempt`);
    const [idle] = this.#idle;
    const task = idle ?? (allowBackup ? this.#findSlowTask() : undefined);
    if (!task) return;

    this.#idle.delete(task);
    this.#attempts.set(worker, { id: crypto.randomUUID(), task, startedAt: performance.now() });
    this.#started.attempts += 1;
    if (!idle) this.#started.backups += 1;
  }

  /** Accepts an attempt's result, and ends all attempts at its task. */
  finish({ task, startedAt }: Attempt<Input>, result: Result): void {
    assert(!this.#done.has(task), 'a finished task still had an attempt');
    for (const [worker, attempt] of this.#attempts) {
      if (attempt.task === task) this.#attempts.delete(worker);
    }
    this.#winners.count += 1;
    this.#winners.totalMs += performance.now() - startedAt;

    const replaced = task.result;
    task.result = result;
    this.#done.add(task);
    this.emit('finish', task.input, result, replaced);
  }

  /** Ends the worker's attempt, if it has one, without a result. */
  release(worker: NodeId): void {
    const task = this.#attempts.get(worker)?.task;
    if (!task) return;
    this.#attempts.delete(worker);
    if (!this.#attempts.values().some((other) => other.task === task)) this.#idle.add(task);
  }

  releaseAll(): void {
    for (const worker of this.#attempts.keys()) this.release(worker);
  }

  reopen(task: Task<Input>): void {
    assert(this.#done.has(task), 'only a finished task can be reopened');
    this.#done.delete(task);
    this.#idle.add(task);
    this.emit('reopen', task.input);
  }

  #findSlowTask(): Task<Input> | undefined {
    const { count, totalMs } = this.#winners;
    const slowMs = count === 0 ? SLOW_WITHOUT_AVERAGE_MS : Math.max(MIN_SLOW_MS, (2 * totalMs) / count);
    const isSlow = (attempt: Attempt<Input>): boolean => performance.now() - attempt.startedAt >= slowMs;

    // The latest attempt must be slow too, or every free worker would back up the same task.
    const attemptsByTask = Map.groupBy(this.#attempts.values(), (attempt) => attempt.task);
    return attemptsByTask.entries().find(([, attempts]) => attempts.every(isSlow))?.[0];
  }
}
