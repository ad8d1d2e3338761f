import { RpcError } from '@lockstep/api';
import type { Apply, CallContext, Host, NodeId, Raft, RaftOptions, RaftStatus, StartResult } from '@lockstep/api';
import type { Storage, Tail } from './storage.ts';

/*
 * What a plain Paxos and a plain Zab have in common. A candidate collects promises, each with the end of a log, and
 * recovers the past from them. It then sends each follower everything after that follower's position, one call at a
 * time. "Ballot" stands for Zab's epoch too.
 */

const HEARTBEAT_MS = 120;
const TIMEOUT_MIN_MS = 500;
const TIMEOUT_MAX_MS = 1000;
/** The pause before a candidate asks a server again. */
const RETRY_MS = 200;
const CALL_TIMEOUT_MS = 2000;

export interface Promised {
  readonly currentEpoch: number;
  readonly last: number;
  readonly tail: Tail;
}

export interface Proposal {
  readonly ballot: number;
  readonly tail: Tail;
  readonly committed: number;
}

/** The follower has the leader's log up to `held`. If `counts` is false, it hasn't joined the ballot yet. */
export interface Position {
  readonly held: number;
  readonly counts: boolean;
}

/** The rules in which the two algorithms differ. */
export interface Rules {
  nextBallot(): number;
  /** Makes the candidate's log the one that it must propose. */
  recover(ballot: number, promises: readonly Promised[]): void;
  accept(proposal: Proposal): Position;
}

interface Rpc {
  prepare(args: { ballot: number; committed: number }, context: CallContext): Promise<{ ballot: number; promise?: Promised }>;
  propose(args: Proposal, context: CallContext): Promise<{ ballot: number; position?: Position }>;
}

interface Follower {
  readonly id: NodeId;
  /** How much of the log it has on disk, or -1 before it has joined the ballot. */
  stored: number;
  /** Where the next call with entries starts. */
  next: number;
  calls: number;
  /** The number of the latest call that it answered, and when the latest answer came. */
  answered: number;
  answeredAt: number;
  isSending: boolean;
  /** After a failed call, the follower gets only heartbeats until it answers one. */
  isSilent: boolean;
}

interface Leadership {
  readonly ballot: number;
  /** The length of the log that the leader recovered. */
  readonly past: number;
  readonly followers: readonly Follower[];
  stored: number;
  isEstablished: boolean;
}

export class Server implements Raft {
  readonly #host: Host;
  readonly #peers: readonly NodeId[];
  readonly #apply: Apply;
  readonly #options: RaftOptions;
  readonly #storage: Storage;
  readonly #rules: Rules;
  /** The ballot that this server is collecting promises for. */
  #candidacy: number | undefined;
  #leadership: Leadership | undefined;
  #heardAt = -Infinity;
  #timer: { cancel(): void } | undefined;
  #applied = 0;
  #isApplying = false;

  constructor(host: Host, peers: readonly NodeId[], apply: Apply, options: RaftOptions, storage: Storage, rules: Rules) {
    this.#host = host;
    this.#peers = peers;
    this.#apply = apply;
    this.#options = options;
    this.#storage = storage;
    this.#rules = rules;
    const service: Rpc = {
      prepare: (args, { from }) => this.#prepare(args.ballot, args.committed, from),
      propose: (args, { from }) => this.#propose(args, from),
    };
    host.serve(service);
    host.clock.after(0, () => void this.#applyAll());
    this.#resetTimer();
  }

  status(): RaftStatus {
    return { term: this.#storage.promised, isLeader: this.#leadership?.isEstablished === true };
  }

  start(command: unknown): StartResult | undefined {
    const leadership = this.#leadership;
    if (leadership?.isEstablished !== true) return undefined;
    const [index, term] = [this.#storage.last + 1, leadership.ballot];
    this.#storage.put(index, [term, structuredClone(command), term]);
    this.#replicate(leadership);
    return { index, term };
  }

  snapshot(index: number, data: unknown): void {
    const term = this.#storage.termAt(index);
    if (term !== undefined) this.#storage.compact({ index, term, data: structuredClone(data) });
  }

  async #applyAll(): Promise<void> {
    if (this.#isApplying) return;
    this.#isApplying = true;
    while (this.#applied < this.#storage.committed) {
      const { snapshot } = this.#storage;
      const entry = this.#storage.at(this.#applied + 1);
      const index = (this.#applied = entry === undefined ? snapshot.index : this.#applied + 1);
      if (entry === undefined) await this.#apply({ kind: 'snapshot', ...structuredClone(snapshot) });
      else await this.#apply({ kind: 'command', index, term: entry[0], command: structuredClone(entry[1]) });
    }
    this.#isApplying = false;
  }

  #commit(index: number): void {
    this.#storage.committed = Math.max(this.#storage.committed, index);
    void this.#applyAll();
  }

  #resetTimer(): void {
    this.#timer?.cancel();
    const ms = this.#host.random.integer(TIMEOUT_MIN_MS, TIMEOUT_MAX_MS);
    this.#timer = this.#host.clock.after(ms, () => void this.#campaign());
  }

  /** Steps down for a higher ballot. `to` is empty if its owner is unknown. */
  #observe(ballot: number, to: NodeId): void {
    if (ballot <= this.#storage.promised) return;
    this.#storage.promise(ballot, to);
    this.#stepDown();
  }

  #stepDown(): void {
    if (this.#leadership !== undefined || this.#candidacy !== undefined) this.#resetTimer();
    this.#leadership = this.#candidacy = undefined;
  }

  #isMajority(count: number): boolean {
    return 2 * count > this.#peers.length + 1;
  }

  // Phase 1

  async #campaign(): Promise<void> {
    const storage = this.#storage;
    const ballot = (this.#candidacy = this.#rules.nextBallot());
    storage.promise(ballot, this.#host.id);
    await storage.saved();
    if (this.#candidacy !== ballot) return;
    this.#resetTimer();
    const args = { ballot, committed: storage.committed };
    const promises: Promised[] = [];
    const count = (promise: Promised): void => {
      if (this.#candidacy === ballot && this.#isMajority(promises.push(promise))) this.#lead(ballot, promises);
    };
    const ask = async (peer: NodeId): Promise<void> => {
      while (this.#candidacy === ballot) {
        const reply = await replyOf(this.#host.peer<Rpc>(peer).prepare(args, { timeoutMs: CALL_TIMEOUT_MS }));
        if (reply?.promise !== undefined) return count(reply.promise);
        this.#observe(reply?.ballot ?? 0, '');
        await this.#host.clock.sleep(RETRY_MS);
      }
    };
    count(this.#promise(args.committed));
    for (const peer of this.#peers) void ask(peer);
  }

  #promise(committed: number): Promised {
    const { currentEpoch, last } = this.#storage;
    return { currentEpoch, last, tail: this.#storage.tailAfter(committed) };
  }

  async #prepare(ballot: number, committed: number, from: NodeId): ReturnType<Rpc['prepare']> {
    const storage = this.#storage;
    // A server that can't receive messages must not depose a working leader.
    const hasLeader = this.#leadership !== undefined || this.#host.clock.now() - this.#heardAt < TIMEOUT_MIN_MS;
    if (!hasLeader) this.#observe(ballot, from);
    const isGranted = storage.promised === ballot && storage.promisedTo === from;
    if (isGranted) this.#resetTimer();
    const reply = { ballot: storage.promised, ...(isGranted ? { promise: this.#promise(committed) } : {}) };
    await storage.saved();
    return reply;
  }

  // Phase 2

  #lead(ballot: number, promises: readonly Promised[]): void {
    const { clock } = this.#host;
    this.#timer?.cancel();
    this.#candidacy = undefined;
    this.#rules.recover(ballot, promises);
    const fresh = { stored: -1, next: this.#storage.committed, calls: 0, answered: 0, answeredAt: clock.now() };
    const followers = this.#peers.map((id) => ({ id, ...fresh, isSending: false, isSilent: false }));
    const leadership = { ballot, past: this.#storage.last, followers, stored: -1, isEstablished: false };
    this.#leadership = leadership;
    const beat = (): void => {
      if (this.#leadership !== leadership) return;
      const heard = followers.filter(({ answeredAt }) => clock.now() - answeredAt < 2 * TIMEOUT_MAX_MS);
      if (!this.#isMajority(heard.length + 1)) return this.#stepDown();
      for (const follower of followers) void this.#call(leadership, follower, this.#storage.last);
      clock.after(HEARTBEAT_MS, beat);
    };
    clock.after(HEARTBEAT_MS, beat);
    this.#replicate(leadership);
  }

  #replicate(leadership: Leadership): void {
    const { last } = this.#storage;
    for (const follower of leadership.followers) void this.#send(leadership, follower);
    void this.#storage.saved().then(() => {
      leadership.stored = last;
      this.#countCopies(leadership);
    });
  }

  async #send(leadership: Leadership, follower: Follower): Promise<void> {
    if (follower.isSending) return;
    follower.isSending = true;
    const isBehind = (): boolean => follower.stored < 0 || follower.next < this.#storage.last;
    while (this.#leadership === leadership && !follower.isSilent && isBehind())
      follower.isSilent = !(await this.#call(leadership, follower, follower.next));
    follower.isSending = false;
  }

  /** Sends the entries after an index, and returns whether the follower answered. */
  async #call(leadership: Leadership, follower: Follower, after: number): Promise<boolean> {
    const { ballot } = leadership;
    const number = ++follower.calls;
    const args = { ballot, committed: this.#storage.committed, tail: this.#storage.tailAfter(after) };
    const reply = await replyOf(this.#host.peer<Rpc>(follower.id).propose(args, { timeoutMs: CALL_TIMEOUT_MS }));
    this.#observe(reply?.ballot ?? 0, '');
    if (reply?.position === undefined || this.#leadership !== leadership) return false;
    const { held, counts } = reply.position;
    // A follower's position can drop after a restart, but an overtaken reply is no sign of that.
    follower.next = number > follower.answered ? held : Math.max(follower.next, held);
    follower.answered = Math.max(follower.answered, number);
    follower.answeredAt = this.#host.clock.now();
    follower.isSilent = false;
    if (counts) follower.stored = Math.max(follower.stored, held);
    this.#countCopies(leadership);
    void this.#send(leadership, follower);
    return true;
  }

  #countCopies(leadership: Leadership): void {
    if (this.#leadership !== leadership) return;
    const copies = [leadership, ...leadership.followers].map(({ stored }) => stored).sort((a, b) => b - a);
    const index = copies[copies.length >> 1] ?? -1;
    if (index < leadership.past) return;
    this.#commit(index);
    if (leadership.isEstablished) return;
    leadership.isEstablished = true;
    this.#options.onLeader?.(leadership.ballot);
  }

  async #propose(proposal: Proposal, from: NodeId): ReturnType<Rpc['propose']> {
    const { ballot, committed } = proposal;
    if (ballot < this.#storage.promised) return { ballot: this.#storage.promised };
    this.#observe(ballot, from);
    this.#stepDown();
    this.#resetTimer();
    this.#heardAt = this.#host.clock.now();
    const position = this.#rules.accept(proposal);
    this.#commit(Math.min(committed, position.held));
    await this.#storage.saved();
    return { ballot, position };
  }
}

/** Returns the reply, or `undefined` if the call failed. */
async function replyOf<T>(call: Promise<T>): Promise<T | undefined> {
  try {
    return await call;
  } catch (error) {
    if (error instanceof RpcError) return undefined;
    throw error;
  }
}
