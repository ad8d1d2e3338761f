/* Decides what each worker should be doing, and what follows from each outcome. */
import assert from 'node:assert/strict';
import { DEFAULT_WORKER_TIMEOUT_MS, MAX_TASK_FAILURES } from '@lockstep/api';
import type { Coordinator, Job, JobProgress, NodeId } from '@lockstep/api';
import { Phase, type Task } from './phase.ts';
import type { Plan } from './plan.ts';
import { Roster } from './roster.ts';
import type { Assignment, FileRange, Order, Outcome, RecordId, Run, Status, SyncReply } from './rpc.ts';
import { Totals } from './totals.ts';

export class JobCoordinator implements Coordinator {
  readonly #job: Job;
  readonly #workerTimeoutMs: number;
  readonly #maps: Phase<FileRange>;
  readonly #reduces: Phase<number>;
  readonly #totals: Totals;
  readonly #roster: Roster;
  #failure: string | undefined;

  constructor(job: Job, plan: Plan) {
    this.#job = job;
    this.#workerTimeoutMs = job.workerTimeoutMs ?? DEFAULT_WORKER_TIMEOUT_MS;
    this.#failure = plan.failure;
    this.#maps = new Phase(plan.splits);
    this.#reduces = new Phase(plan.partitions, plan.committed);
    this.#totals = new Totals(this.#maps, this.#reduces);
    this.#roster = new Roster(this.#workerTimeoutMs);
    this.#roster.on('timeout', (worker) => this.#onTimeout(worker));
  }

  get #state(): JobProgress['state'] {
    if (this.#failure !== undefined) return 'failed';
    return this.#reduces.isDone ? 'succeeded' : 'running';
  }

  progress(): JobProgress {
    return {
      state: this.#state,
      ...(this.#failure !== undefined && { failure: this.#failure }),
      map: this.#maps.progress(),
      reduce: this.#reduces.progress(),
      workers: this.#roster.size,
      ...this.#totals.progress(),
    };
  }

  sync(worker: NodeId, status: Status): SyncReply {
    this.#roster.keepAlive(worker);
    if (status.kind === 'ended') {
      // The attempt's id matches in at most one phase.
      this.#settle(this.#maps, worker, status.attemptId, status.outcome);
      this.#settle(this.#reduces, worker, status.attemptId, status.outcome);
    }
    if (this.#state === 'running') {
      this.#assignIfFree(worker);
    } else {
      // With no attempts left, no late outcome can change the job's final state.
      this.#maps.releaseAll();
      this.#reduces.releaseAll();
    }
    return { workerTimeoutMs: this.#workerTimeoutMs, order: this.#orderFor(worker, status) };
  }

  #settle<Input>(phase: Phase<Input>, worker: NodeId, attemptId: string, outcome: Outcome): void {
    const attempt = phase.attemptOf(worker);
    // This ignores duplicates, and attempts that timed out or lost to a backup.
    if (attempt?.id !== attemptId) return;
    this.#roster.noteProgress(worker);
    if (outcome.kind === 'done') return phase.finish(attempt, outcome.result);

    phase.release(worker);
    switch (outcome.kind) {
      case 'task-failed':
        return this.#onTaskFailed(attempt.task, outcome.message, outcome.record);
      case 'fetch-failed':
        return this.#onFetchFailed(worker, outcome.run);
      case 'disk-failed':
        return this.#roster.pause(worker);
    }
  }

  #onTaskFailed(task: Task<unknown>, message: string, record: RecordId | null): void {
    if (this.#job.skipBadRecords && record !== null) return task.blame(record);
    task.failures += 1;
    if (task.failures >= MAX_TASK_FAILURES) {
      this.#failure = `A task failed ${task.failures} times. The last error was: ${message}`;
    }
  }

  #onFetchFailed(reporter: NodeId, { source, path }: Run): void {
    // Several reduce tasks may report the same loss. Only the first report finds the file still in use.
    if (this.#mapsWithRun((run) => run.path === path).length === 0) return;
    this.#redoMapsOf(source);
    this.#roster.suspend(reporter, source);
  }

  #onTimeout(worker: NodeId): void {
    // Workers go silent once the job is over, and that loses no work.
    if (this.#state !== 'running') return;
    this.#maps.release(worker);
    this.#reduces.release(worker);
    this.#redoMapsOf(worker);
  }

  /** Finished reduce tasks stay done, because their outputs are in the shared file system (§3.3). */
  #redoMapsOf(source: NodeId): void {
    for (const task of this.#mapsWithRun((run) => run.source === source)) this.#maps.reopen(task);
  }

  #mapsWithRun(matches: (run: Run) => boolean): Task<FileRange>[] {
    return this.#maps.doneTasks().filter((task) => task.result?.runs.some(matches));
  }

  #assignIfFree(worker: NodeId): void {
    if (this.#attemptIdOf(worker) !== undefined || !this.#roster.mayWork(worker)) return;
    const phase = this.#maps.isDone ? this.#reduces : this.#maps;
    phase.assign(worker, this.#job.backupTasks ?? true);
  }

  #attemptIdOf(worker: NodeId): string | undefined {
    return (this.#maps.attemptOf(worker) ?? this.#reduces.attemptOf(worker))?.id;
  }

  #orderFor(worker: NodeId, status: Status): Order | null {
    if (this.#state !== 'running') return { kind: 'exit' };
    const reportedId = status.kind === 'idle' ? undefined : status.attemptId;
    if (reportedId === this.#attemptIdOf(worker)) return null;
    return this.#assignmentOf(worker) ?? { kind: 'wait' };
  }

  #assignmentOf(worker: NodeId): Assignment | undefined {
    const { reduceTasks, output } = this.#job;
    const map = this.#maps.attemptOf(worker);
    if (map) {
      return { kind: 'map', attemptId: map.id, skip: [...map.task.skip], split: map.task.input, reduceTasks };
    }

    const reduce = this.#reduces.attemptOf(worker);
    if (!reduce) return undefined;
    const partition = reduce.task.input;
    const runs = this.#runsOf(partition);
    return { kind: 'reduce', attemptId: reduce.id, skip: [...reduce.task.skip], partition, runs, output };
  }

  #runsOf(partition: number): Run[] {
    return this.#maps.tasks.flatMap(({ result }) => {
      assert(result, 'a reduce task started before every map task had finished');
      return result.runs.filter((run) => run.partition === partition);
    });
  }
}
