import { encode } from '@lockstep/api';
import type { ApplyMessage, Host, NodeId, Raft, StartRaft } from '@lockstep/api';

import { Watch } from './watch.ts';

/** A deterministic state machine whose entire state can be saved as plain data. */
export interface StateMachine<Command, Result> {
  apply(command: Command): Result;
  save(): unknown;
  restore(data: unknown): void;
}

/** Raft's approximate overhead per entry. */
const ENTRY_OVERHEAD_BYTES = 24;
/** Unapplied proposals may take this many times `maxLogBytes`. Further ones have to wait. */
const BACKLOG_FACTOR = 3;
/** A disconnected leader may never learn that it was deposed, so proposals time out after about this long. */
const PROPOSAL_TIMEOUT_MS = 1500;
/** How often waiting proposals check that this server is still the leader. */
const LEADERSHIP_CHECK_MS = 50;

/** A proposal that is waiting for the entry at its index to be applied. */
interface Proposal<Result> {
  readonly term: number;
  readonly bytes: number;
  readonly settle: (result: Result | undefined) => void;
}

/** A state machine on Raft. The leader accepts proposals, and every server applies entries and compacts its log. */
export class Replica<Command, Result> {
  /** Lets callers wait for the machine's state to change. */
  readonly watch: Watch;
  /** Called after every change of the machine's state. */
  onApplied: () => void = () => undefined;
  readonly #host: Host;
  readonly #machine: StateMachine<Command, Result>;
  readonly #maxLogBytes: number | undefined;
  readonly #proposals = new Map<number, Proposal<Result>>();
  #raft: Raft | undefined;
  #lastApplied = 0;
  /** Bytes of the entries that were applied since the last snapshot. */
  #logBytes = 0;
  #isChecking = false;

  constructor(host: Host, machine: StateMachine<Command, Result>, maxLogBytes: number | undefined) {
    this.watch = new Watch(host.clock);
    this.#host = host;
    this.#machine = machine;
    this.#maxLogBytes = maxLogBytes;
  }

  /** Starts Raft. A new leader submits an empty entry, which commits the entries from earlier terms. */
  async start(startRaft: StartRaft): Promise<void> {
    const raft = await startRaft((message) => this.#take(message), {
      onLeader: () => this.#raft?.start(null),
    });
    this.#raft = raft;
    if (raft.status().isLeader) raft.start(null);
    this.#compact();
  }

  get isLeader(): boolean {
    return this.#raft?.status().isLeader ?? false;
  }

  get leaderHint(): NodeId | undefined {
    return this.#raft?.status().leaderHint;
  }

  /**
   * Proposes a command and resolves with its result. Resolves with `undefined` if this server isn't the leader or
   * can't know the outcome. The command may still be applied in that case, so it must be safe to propose again.
   */
  propose(command: Command): Promise<Result | undefined> {
    const bytes = this.#maxLogBytes === undefined ? 0 : encode(command).length + ENTRY_OVERHEAD_BYTES;
    if (!this.#hasRoom(bytes)) return Promise.resolve(undefined);
    const started = this.#raft?.start(command);
    if (started === undefined) return Promise.resolve(undefined);
    return new Promise((resolve) => {
      const timer = this.#host.clock.after(PROPOSAL_TIMEOUT_MS, () => resolve(undefined));
      const settle = (result: Result | undefined): void => {
        timer.cancel();
        resolve(result);
      };
      this.#proposals.get(started.index)?.settle(undefined);
      this.#proposals.set(started.index, { term: started.term, bytes, settle });
      this.#checkLeadership();
    });
  }

  /** A leader that can't commit must not fill its disk with clients' retries. */
  #hasRoom(bytes: number): boolean {
    if (this.#maxLogBytes === undefined || this.#proposals.size === 0) return true;
    let backlog = bytes;
    for (const proposal of this.#proposals.values()) backlog += proposal.bytes;
    return backlog <= BACKLOG_FACTOR * this.#maxLogBytes;
  }

  /** While proposals are waiting, fails those from terms that this server no longer leads. */
  #checkLeadership(): void {
    if (this.#isChecking || this.#proposals.size === 0) return;
    this.#isChecking = true;
    this.#host.clock.after(LEADERSHIP_CHECK_MS, () => {
      this.#isChecking = false;
      const status = this.#raft?.status();
      for (const [index, proposal] of this.#proposals) {
        if (status?.isLeader === true && status.term === proposal.term) continue;
        this.#proposals.delete(index);
        proposal.settle(undefined);
      }
      this.#checkLeadership();
    });
  }

  #take(message: ApplyMessage): void {
    this.#lastApplied = message.index;
    if (message.kind === 'snapshot') {
      this.#machine.restore(message.data);
      this.#logBytes = 0;
      for (const [index, proposal] of this.#proposals) {
        if (index > message.index) continue;
        this.#proposals.delete(index);
        proposal.settle(undefined);
      }
    } else {
      const result = this.#carryOut(message.command);
      if (this.#maxLogBytes !== undefined) {
        this.#logBytes += encode(message.command).length + ENTRY_OVERHEAD_BYTES;
      }
      const proposal = this.#proposals.get(message.index);
      this.#proposals.delete(message.index);
      // Index and term together identify an entry. If the term differs, our entry was lost.
      proposal?.settle(proposal.term === message.term ? result : undefined);
    }
    this.#compact();
    this.watch.poke();
    this.onApplied();
  }

  #carryOut(command: unknown): Result | undefined {
    return command === null ? undefined : this.#machine.apply(command as Command);
  }

  #compact(): void {
    if (this.#raft === undefined || this.#maxLogBytes === undefined) return;
    if (this.#logBytes < this.#maxLogBytes) return;
    this.#raft.snapshot(this.#lastApplied, this.#machine.save());
    this.#logBytes = 0;
  }
}
