import type { ApplyMessage, Host, Raft, ShardDeps, ShardOptions } from '@lockstep/api';

/* Runs a state machine on Raft. This file is complete, and you may replace it with your own. */

/** The state that a group replicates. It must be deterministic, and never waits or makes calls. */
export interface StateMachine<Command, Result> {
  apply(command: Command): Result;
  /** Returns the whole state as plain data. */
  snapshot(): unknown;
  /** Replaces the whole state with data from `snapshot`. */
  restore(data: unknown): void;
}

/** The outcome of a submitted command. A lost command may still take effect. */
export type Submitted<Result> =
  | { readonly kind: 'applied'; readonly result: Result }
  | { readonly kind: 'not-leader' }
  | { readonly kind: 'lost' };

/** A leader that is cut off may never learn what became of a command, so it stops waiting. */
const WAIT_MS = 1000;
/** Roughly what Raft stores for an entry besides its command. */
const ENTRY_BYTES = 30;

interface Waiter<Result> {
  readonly term: number;
  readonly resolve: (outcome: Submitted<Result>) => void;
}

/** One server's copy of a state machine. */
export class Replica<Command, Result> {
  readonly host: Host;
  readonly machine: StateMachine<Command, Result>;
  /** Keyed by the index of the command in the log. */
  readonly waiters = new Map<number, Waiter<Result>>();
  raft: Raft | undefined;
  maxLogBytes = Infinity;
  logBytes = 0;

  constructor(host: Host, machine: StateMachine<Command, Result>) {
    this.host = host;
    this.machine = machine;
  }

  /** Starts Raft, which applies its snapshot and its log to the machine. */
  async start(deps: ShardDeps, options: ShardOptions = {}): Promise<void> {
    this.maxLogBytes = options.maxLogBytes ?? Infinity;
    // A new leader commits older entries only with one of its own, so it appends an empty one.
    const onLeader = (): void => void this.host.clock.after(0, () => void this.raft?.start(null));
    this.raft = await deps.raft((message) => this.apply(message), { onLeader });
  }

  /** Puts a command into the log, and waits until the machine has applied it. */
  async submit(command: Command): Promise<Submitted<Result>> {
    const started = this.raft?.start(command);
    if (started === undefined) return { kind: 'not-leader' };
    const { promise, resolve } = Promise.withResolvers<Submitted<Result>>();
    this.waiters.set(started.index, { term: started.term, resolve });
    const timer = this.host.clock.after(WAIT_MS, () => resolve({ kind: 'lost' }));
    const outcome = await promise;
    timer.cancel();
    if (this.waiters.get(started.index)?.resolve === resolve) this.waiters.delete(started.index);
    return outcome;
  }

  apply(message: ApplyMessage): void {
    if (message.kind === 'snapshot') {
      this.machine.restore(message.data);
      this.logBytes = 0;
      return;
    }
    if (message.command !== null) {
      const result = this.machine.apply(message.command as Command);
      const waiter = this.waiters.get(message.index);
      // Another leader may have put a different command at this index.
      waiter?.resolve(waiter.term === message.term ? { kind: 'applied', result } : { kind: 'lost' });
    }
    this.logBytes += ENTRY_BYTES + JSON.stringify(message.command).length;
    if (this.raft !== undefined && this.logBytes >= this.maxLogBytes) {
      this.raft.snapshot(message.index, this.machine.snapshot());
      this.logBytes = 0;
    }
  }
}
