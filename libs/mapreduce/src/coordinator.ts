import { DEFAULT_SPLIT_BYTES, DEFAULT_WORKER_TIMEOUT_MS, FileError, outputPath } from '@lockstep/api';
import type { Coordinator, CoordinatorDeps, FileStore, Host, Job, JobProgress, NodeId } from '@lockstep/api';
import { JobState } from './ledger.ts';
import type { TaskChoice } from './ledger.ts';
import type {
  Assignment,
  CoordinatorRpc,
  HeartbeatArgs,
  HeartbeatReply,
  NextArgs,
  NextReply,
  Report,
} from './messages.ts';
import { Roster } from './roster.ts';
import type { Member } from './roster.ts';
import { makeSplits } from './splits.ts';
import { Suspicion } from './suspicion.ts';

/** How many heartbeats a worker sends per timeout. */
const HEARTBEATS_PER_TIMEOUT = 4;

/** A random id of the coordinator's boot is part of every attempt id, so a restart doesn't reuse one. */
const MAX_BOOT_ID = 0x7fffffff;

/** An output's name ends with its task's number, as in `part-00007`. */
const OUTPUT_DIGITS = 5;

/**
 * The coordinator of a job (the "master" in the paper, §3.2). It hands out tasks, tracks them, and reassigns them
 * when workers stop responding. It stores nothing on disk. After a restart, it finds the committed outputs in the
 * shared file system and asks the workers which map outputs they have.
 *
 * This class handles messages and time. The {@link JobState} tracks the tasks, the {@link Roster} tracks the workers,
 * and {@link Suspicion} tracks failed fetches. A request stays open for a while if there is no task for it. After each
 * change, `#dispatch` answers the open requests that it can.
 */
export class JobCoordinator implements Coordinator, CoordinatorRpc {
  readonly #host: Host;
  readonly #job: Job;
  readonly #shared: FileStore;
  readonly #timeoutMs: number;
  readonly #heartbeatMs: number;
  readonly #bootId: number;
  readonly #roster = new Roster();
  readonly #suspicion: Suspicion;
  #ledger: JobState;
  #attempts = 0;
  /** A cache, which each change clears. */
  #progress: JobProgress | undefined;
  #isCleanedUp = false;

  constructor(host: Host, job: Job, { shared }: CoordinatorDeps) {
    this.#host = host;
    this.#job = job;
    this.#shared = shared;
    this.#timeoutMs = job.workerTimeoutMs ?? DEFAULT_WORKER_TIMEOUT_MS;
    this.#heartbeatMs = this.#timeoutMs / HEARTBEATS_PER_TIMEOUT;
    this.#suspicion = new Suspicion(this.#timeoutMs);
    this.#bootId = host.random.integer(0, MAX_BOOT_ID);
    this.#ledger = this.#makeLedger([], new Set());
  }

  /** Examines the inputs and existing outputs, and then starts serving workers. */
  async start(): Promise<void> {
    try {
      const { inputs, splitBytes = DEFAULT_SPLIT_BYTES, output } = this.#job;
      const splits = await makeSplits(this.#shared, inputs, splitBytes);
      const outputPrefix = outputPath(output, 0).slice(0, -OUTPUT_DIGITS);
      const outputs = await this.#shared.list(outputPrefix);
      const committed = outputs.map((path) => Number(path.slice(-OUTPUT_DIGITS)));
      this.#ledger = this.#makeLedger(splits, new Set(committed));
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
      this.#ledger.fail(`the inputs can't be read: ${error.message}`);
    }
    this.#afterChange();
    this.#host.serve({
      next: (args: NextArgs, { from }: { from: NodeId }) => this.next(args, from),
      heartbeat: (args: HeartbeatArgs, { from }: { from: NodeId }) => this.heartbeat(args, from),
    });
    for (;;) {
      await this.#host.clock.sleep(this.#heartbeatMs);
      this.#checkTimeouts();
    }
  }

  progress(): JobProgress {
    return (this.#progress ??= this.#ledger.progress(this.#roster.alive));
  }

  /** Takes a worker's report and returns its next task. If there is no task, the reply waits a while for one. */
  next({ incarnation, turn, report }: NextArgs, from: NodeId = ''): Promise<NextReply> {
    const member = this.#heard(from, incarnation);
    // The request seems to come from an earlier boot of the worker, so usually nobody is waiting for the reply. But
    // after a coordinator restart, a late message can make us mistake the worker's current boot for the old one. So
    // we ask the worker to pick a new id.
    if (member === undefined) return Promise.resolve(this.#reply({ kind: 'rename' }));
    // A newer request has already arrived, so the worker isn't waiting for this reply.
    if (turn < member.turn) return Promise.resolve(this.#reply({ kind: 'wait' }));
    if (turn > member.turn) this.#beginTurn(member, turn, report);
    // A retry gets the same reply. If it got another task, the first one would never run.
    if (member.reply !== undefined) return Promise.resolve(member.reply);
    return this.#holdRequest(member);
  }

  /** Keeps a busy worker from timing out, and tells it whether its attempt is still needed. */
  heartbeat(args: HeartbeatArgs, from: NodeId = ''): HeartbeatReply {
    const member = this.#heard(from, args.incarnation);
    const assignment = member?.reply?.assignment;
    // A late heartbeat must not revive an attempt that has already ended.
    const isCurrent =
      assignment !== undefined && 'attempt' in assignment && assignment.attempt === args.attempt;
    const isWanted = isCurrent && this.#ledger.isWanted(args, from, this.#host.clock.now());
    this.#afterChange();
    return { abandon: !isWanted };
  }

  /** Handles the first arrival of a request. */
  #beginTurn(member: Member, turn: number, report: Report | undefined): void {
    // If the first request that we see isn't the worker's first, we have restarted and don't know its map outputs.
    const isUnknown = member.turn === 0 && turn > 1;
    member.turn = turn;
    member.reply = isUnknown ? this.#reply({ kind: 'recall' }) : undefined;
    if (report !== undefined) this.#applyReport(report, member.node);
    // A worker asks only when it isn't running anything.
    this.#ledger.endAttemptsOf(member.node);
    this.#afterChange();
  }

  /** Keeps a request open until there is a task for it, but at most for one heartbeat interval. */
  #holdRequest(member: Member): Promise<NextReply> {
    return new Promise((resolve) => {
      // A worker has only one open request, so end any earlier one.
      member.answer?.({ kind: 'wait' });
      const answer = (assignment: Assignment): void => {
        holdTimer.cancel();
        member.answer = undefined;
        resolve(this.#reply(assignment));
      };
      // After `wait`, the worker asks again at once. That keeps an idle worker from timing out.
      const holdTimer = this.#host.clock.after(this.#heartbeatMs, () => answer({ kind: 'wait' }));
      member.answer = answer;
      this.#dispatch();
    });
  }

  #applyReport(report: Report, from: NodeId): void {
    const now = this.#host.clock.now();
    this.#ledger.applyReport(report, from, now);
    if (report.kind === 'lost' && report.unreachable !== undefined) {
      this.#suspicion.complain(from, report.unreachable, now);
    }
  }

  #makeLedger(splits: JobState['splits'], committed: ReadonlySet<number>): JobState {
    const { reduceTasks, backupTasks = true, skipBadRecords = false } = this.#job;
    return new JobState(splits, reduceTasks, committed, { backupTasks, skipBadRecords });
  }

  /** Records a sign of life. Returns `undefined` if the message is from a boot that has ended. */
  #heard(from: NodeId, incarnation: string): Member | undefined {
    const { member, replaced } = this.#roster.heard(from, incarnation, this.#host.clock.now());
    // The machine rebooted before it timed out.
    if (replaced !== undefined) {
      this.#ledger.loseWorker(from);
      this.#suspicion.forget(from);
    }
    return member;
  }

  /** Checks for workers that have timed out and for tasks that are taking too long. */
  #checkTimeouts(): void {
    for (const { node } of this.#roster.silentSince(this.#host.clock.now() - this.#timeoutMs)) {
      this.#host.log.info(`${node} has been silent for ${this.#timeoutMs} ms`);
      this.#ledger.loseWorker(node);
    }
    this.#afterChange();
  }

  #afterChange(): void {
    this.#progress = undefined;
    this.#dispatch();
    if (this.#ledger.isOver && !this.#isCleanedUp) void this.#cleanUp();
  }

  /** Assigns tasks to the workers that are waiting for one. */
  #dispatch(): void {
    for (const member of this.#roster.members) {
      const { answer } = member;
      if (answer === undefined) continue;
      const assignment = this.#assign(member);
      if (assignment === undefined) continue;
      member.reply = this.#reply(assignment);
      answer(assignment);
    }
  }

  /** Starts an attempt for a worker. Returns `undefined` if the worker has to keep waiting. */
  #assign({ node }: Member): Assignment | undefined {
    if (this.#ledger.isOver) return { kind: 'exit' };
    const now = this.#host.clock.now();
    const others = this.#roster.members.filter((other) => other.isAlive && other.node !== node);
    const names = others.map((other) => other.node);
    if (this.#suspicion.isSuspended(node, names, now)) return undefined;
    const choice = this.#ledger.choose(node, now);
    if (choice === undefined) return undefined;
    const id = `${this.#bootId}-${choice.kind}-${choice.task.index}-${++this.#attempts}`;
    this.#ledger.begin(choice, { id, worker: node, startedAt: now });
    this.#progress = undefined;
    return this.#assignment(choice, id);
  }

  #assignment({ kind, task }: TaskChoice, attempt: string): Assignment {
    const { reduceTasks, output } = this.#job;
    // A reduce task skips keys, and a map task skips record numbers. The filters only narrow the type.
    const skip = [...task.skip];
    if (kind === 'reduce') {
      const sources = this.#ledger.sources(task);
      const keys = skip.filter((record) => typeof record === 'string');
      return { kind, task: task.index, attempt, output, sources, skip: keys };
    }
    const split = this.#ledger.splits[task.index];
    if (split === undefined) throw new RangeError(`there is no split ${task.index}`);
    const records = skip.filter((record) => typeof record === 'number');
    return { kind, task: task.index, attempt, reduceTasks, split, skip: records };
  }

  #reply(assignment: Assignment): NextReply {
    return { assignment, heartbeatMs: this.#heartbeatMs };
  }

  /** Removes the temporary files of attempts that didn't finish. */
  async #cleanUp(): Promise<void> {
    this.#isCleanedUp = true;
    try {
      for (const path of await this.#shared.list(`${this.#job.output}/tmp-`)) await this.#shared.remove(path);
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
      this.#host.log.warn(`temporary files are left: ${error.message}`);
    }
  }
}
