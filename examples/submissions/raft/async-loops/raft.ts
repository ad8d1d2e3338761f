import { RAFT_CONTRACT, RpcError } from '@lockstep/api';
import type {
  Apply,
  ApplyMessage,
  CallContext,
  Client,
  Host,
  NodeId,
  Raft,
  RaftFactory,
  RaftOptions,
  RaftStatus,
  StartResult,
} from '@lockstep/api';
import type {
  AppendEntriesArgs,
  AppendEntriesReply,
  Conflict,
  InstallSnapshotArgs,
  InstallSnapshotReply,
  RaftRpc,
  RequestVoteArgs,
  RequestVoteReply,
} from './messages.ts';
import { Signal } from './signal.ts';
import { PersistentState } from './state.ts';

export const contract = RAFT_CONTRACT;

/** Eight heartbeats a second. */
const HEARTBEAT_MS = 120;
/** An election starts only after four heartbeats in a row are lost. */
const ELECTION_TIMEOUT_MS = { min: 500, max: 1000 };
/** How long a candidate waits for a reply before it retries. */
const VOTE_RETRY_MS = 200;
/** This is long because late replies are still useful, and no loop blocks on a call. */
const CALL_TIMEOUT_MS = 2500;
/** After this many unanswered calls in a row, a follower gets only empty heartbeats until it replies. */
const UNANSWERED_LIMIT = 5;

/** The leader's state for one follower: `nextIndex` and `matchIndex` from Figure 2, plus its loop's state. */
interface Follower {
  readonly rpc: Client<RaftRpc>;
  nextIndex: number;
  matchIndex: number;
  /** The number of calls since the last reply. */
  unanswered: number;
  /** Raised for each new entry. */
  readonly news: Signal;
}

/**
 * One server, built from long-running async loops:
 * - The election loop waits for the election timeout.
 * - The apply loop delivers committed entries to the service.
 * - A leader has a replication loop for each follower, and a candidate has a loop for each vote.
 *
 * Anything can change during an `await`, so the code checks the term and role after each one. The server doesn't
 * reply, ask for votes or count itself toward a majority until the relevant state is durable.
 */
class Server implements Raft, RaftRpc {
  readonly #host: Host;
  readonly #peers: readonly NodeId[];
  readonly #apply: Apply;
  readonly #onLeader: RaftOptions['onLeader'];
  readonly #state: PersistentState;

  #role: 'follower' | 'candidate' | 'leader' = 'follower';
  #leader: NodeId | undefined;
  #electionDeadline = 0;
  #commitIndex: number;
  #lastApplied = 0;
  readonly #committed: Signal;
  /** For a candidate: the servers that voted for it, including itself. */
  #votes = new Set<NodeId>();
  /** For a leader: its followers, and the last durable entry in its own log. */
  #followers: Follower[] = [];
  #ownMatchIndex = 0;

  constructor(
    host: Host,
    peers: readonly NodeId[],
    apply: Apply,
    options: RaftOptions,
    state: PersistentState,
  ) {
    this.#host = host;
    this.#peers = peers;
    this.#apply = apply;
    this.#onLeader = options.onLeader;
    this.#state = state;
    // A snapshot covers only committed entries. None are applied yet, so the apply loop delivers the snapshot first.
    this.#commitIndex = state.snapshot.index;
    this.#committed = new Signal(host.clock);
  }

  run(): void {
    this.#resetElectionTimer();
    this.#host.serve({
      requestVote: (args: RequestVoteArgs, context: CallContext) => this.requestVote(args, context),
      appendEntries: (args: AppendEntriesArgs, context: CallContext) => this.appendEntries(args, context),
      installSnapshot: (args: InstallSnapshotArgs, context: CallContext) =>
        this.installSnapshot(args, context),
    });
    // Wait until the service has its Raft instance, because it may call `snapshot` from inside `apply`.
    this.#host.clock.after(0, () => {
      void this.#electionLoop();
      void this.#applyLoop();
    });
  }

  // ---------------------------------------------------------------- the service's side

  start(command: unknown): StartResult | undefined {
    if (this.#role !== 'leader') return undefined;
    const term = this.#state.term;
    this.#state.append([{ term, command: structuredClone(command) }]);
    const index = this.#state.lastIndex;
    for (const follower of this.#followers) follower.news.raise();
    void this.#countOwnEntries(term, index);
    return { index, term };
  }

  status(): RaftStatus {
    const status = { term: this.#state.term, isLeader: this.#role === 'leader' };
    return this.#leader === undefined ? status : { ...status, leaderHint: this.#leader };
  }

  snapshot(index: number, data: unknown): void {
    // The service's state can't include entries that haven't been applied.
    if (index <= this.#state.snapshot.index || index > this.#lastApplied) return;
    const term = this.#state.termAt(index);
    if (term === undefined) return;
    // There is no need to wait. Until this batch is durable, the disk still has the old snapshot and entries.
    this.#state.installSnapshot({ index, term, data: structuredClone(data) });
    void this.#state.saved();
  }

  async #applyLoop(): Promise<never> {
    for (;;) {
      const message = this.#nextToApply();
      if (message === undefined) {
        await this.#committed.wait();
      } else {
        // Update this first, in case `apply` takes a snapshot that includes this message.
        this.#lastApplied = message.index;
        await this.#apply(message);
      }
    }
  }

  /** Returns a copy, so that the service can keep or modify it without affecting the log. */
  #nextToApply(): ApplyMessage | undefined {
    if (this.#lastApplied >= this.#commitIndex) return undefined;
    const { snapshot } = this.#state;
    if (this.#lastApplied < snapshot.index) {
      return {
        kind: 'snapshot',
        index: snapshot.index,
        term: snapshot.term,
        data: structuredClone(snapshot.data),
      };
    }
    const index = this.#lastApplied + 1;
    const entry = this.#state.entryAt(index);
    if (entry === undefined) return undefined;
    return { kind: 'command', index, term: entry.term, command: structuredClone(entry.command) };
  }

  #commitUpTo(index: number): void {
    if (index <= this.#commitIndex) return;
    this.#commitIndex = index;
    this.#committed.raise();
  }

  // ---------------------------------------------------------------- terms and roles

  /** Rules for all servers: on seeing a newer term, adopt it and become a follower. */
  #observeTerm(term: number): void {
    if (term <= this.#state.term) return;
    this.#state.enterTerm(term);
    this.#leader = undefined;
    this.#becomeFollower();
  }

  #becomeFollower(): void {
    // A leader's election timer isn't running.
    if (this.#role === 'leader') this.#resetElectionTimer();
    this.#role = 'follower';
    this.#followers = [];
  }

  #isCandidateIn(term: number): boolean {
    return this.#role === 'candidate' && this.#state.term === term;
  }

  #leads(term: number): boolean {
    return this.#role === 'leader' && this.#state.term === term;
  }

  /** Returns true for a majority of all servers, including this one. */
  #isMajority(count: number): boolean {
    return count * 2 > this.#peers.length + 1;
  }

  #resetElectionTimer(): void {
    const { min, max } = ELECTION_TIMEOUT_MS;
    this.#electionDeadline = this.#host.clock.now() + this.#host.random.integer(min, max);
  }

  // ---------------------------------------------------------------- elections (§5.2)

  async #electionLoop(): Promise<never> {
    for (;;) {
      if (this.#role === 'leader') {
        await this.#host.clock.sleep(ELECTION_TIMEOUT_MS.min);
        continue;
      }
      const left = this.#electionDeadline - this.#host.clock.now();
      if (left > 0) await this.#host.clock.sleep(Math.ceil(left));
      else await this.#startElection();
    }
  }

  async #startElection(): Promise<void> {
    const { id, log } = this.#host;
    const term = this.#state.term + 1;
    this.#state.enterTerm(term, id);
    this.#role = 'candidate';
    this.#leader = undefined;
    this.#votes = new Set();
    this.#resetElectionTimer();
    log.debug(`runs for term ${term}`);

    // Otherwise a crash could make this server vote twice in one term: once for itself and once for another server.
    await this.#state.saved();
    if (!this.#isCandidateIn(term)) return;
    this.#countVote(term, id);
    for (const peer of this.#peers) void this.#voteLoop(term, peer);
  }

  /** Asks one server for its vote until it replies or the election ends. */
  async #voteLoop(term: number, peer: NodeId): Promise<void> {
    while (this.#isCandidateIn(term)) {
      const askAgainAt = this.#host.clock.now() + VOTE_RETRY_MS;
      if (await this.#within(VOTE_RETRY_MS, this.#askForVote(term, peer))) return;
      await this.#sleepUntil(askAgainAt);
    }
  }

  /** Resolves with true if the server replied. */
  async #askForVote(term: number, peer: NodeId): Promise<boolean> {
    const args: RequestVoteArgs = {
      term,
      lastLogIndex: this.#state.lastIndex,
      lastLogTerm: this.#state.lastTerm,
    };
    const reply = await this.#answerOf(
      this.#host.peer<RaftRpc>(peer).requestVote(args, { timeoutMs: CALL_TIMEOUT_MS }),
    );
    if (reply === undefined) return false;
    this.#observeTerm(reply.term);
    if (reply.voteGranted && this.#isCandidateIn(term)) this.#countVote(term, peer);
    return true;
  }

  #countVote(term: number, voter: NodeId): void {
    this.#votes.add(voter);
    if (this.#isMajority(this.#votes.size)) this.#becomeLeader(term);
  }

  async requestVote(args: RequestVoteArgs, { from }: CallContext): Promise<RequestVoteReply> {
    this.#observeTerm(args.term);
    if (args.term === this.#state.term && this.#mayVoteFor(from, args)) {
      this.#state.voteFor(from);
      this.#resetElectionTimer();
    }
    await this.#state.saved();
    const { term, votedFor } = this.#state;
    return { term, voteGranted: term === args.term && votedFor === from };
  }

  #mayVoteFor(candidate: NodeId, { lastLogIndex, lastLogTerm }: RequestVoteArgs): boolean {
    const { votedFor, lastIndex, lastTerm } = this.#state;
    if (votedFor !== undefined) return votedFor === candidate;
    // §5.4.1: the log with the later last term is more up to date. If the terms are equal, the longer log is.
    return lastLogTerm > lastTerm || (lastLogTerm === lastTerm && lastLogIndex >= lastIndex);
  }

  // ---------------------------------------------------------------- the leader (§5.3)

  #becomeLeader(term: number): void {
    this.#host.log.info(`leads term ${term}`);
    this.#role = 'leader';
    this.#leader = this.#host.id;
    const { lastIndex } = this.#state;
    // The whole log was durable before this server asked for votes.
    this.#ownMatchIndex = lastIndex;
    this.#followers = this.#peers.map((peer) => ({
      rpc: this.#host.peer<RaftRpc>(peer),
      nextIndex: lastIndex + 1,
      matchIndex: 0,
      unanswered: 0,
      news: new Signal(this.#host.clock),
    }));
    for (const follower of this.#followers) void this.#replicationLoop(term, follower);
    this.#onLeader?.(term);
  }

  /**
   * Keeps one follower up to date. It sends immediately if there are new entries and the last call got a reply, and
   * otherwise when a heartbeat is due. So entries that arrive during a call share the next one, and a call that hangs
   * delays things only until the next heartbeat.
   */
  async #replicationLoop(term: number, follower: Follower): Promise<void> {
    while (this.#leads(term)) {
      const heartbeatAt = this.#host.clock.now() + HEARTBEAT_MS;
      const answered = await this.#within(HEARTBEAT_MS, this.#replicate(term, follower));
      while (this.#leads(term) && !(answered && follower.nextIndex <= this.#state.lastIndex)) {
        const left = heartbeatAt - this.#host.clock.now();
        if (left <= 0) break;
        await follower.news.wait(Math.ceil(left));
      }
    }
  }

  /** Makes one call, and resolves with true if the follower replied. */
  async #replicate(term: number, follower: Follower): Promise<boolean> {
    follower.unanswered++;
    const silent = follower.unanswered > UNANSWERED_LIMIT;
    const compacted = follower.nextIndex <= this.#state.snapshot.index;
    const answered =
      compacted && !silent
        ? await this.#sendSnapshot(term, follower)
        : await this.#sendEntries(term, follower, silent);
    if (answered) follower.unanswered = 0;
    return answered;
  }

  async #sendEntries(term: number, follower: Follower, heartbeatOnly: boolean): Promise<boolean> {
    // Only an empty heartbeat can fall before the snapshot. It then checks the snapshot's last entry.
    const prevLogIndex = Math.max(follower.nextIndex - 1, this.#state.snapshot.index);
    const args: AppendEntriesArgs = {
      term,
      prevLogIndex,
      prevLogTerm: this.#state.termAt(prevLogIndex) ?? 0,
      entries: heartbeatOnly ? [] : this.#state.entriesFrom(prevLogIndex + 1),
      leaderCommit: this.#commitIndex,
    };
    const reply = await this.#answerOf(
      follower.rpc.appendEntries(args, { timeoutMs: CALL_TIMEOUT_MS }),
    );
    if (reply === undefined) return false;
    this.#observeTerm(reply.term);
    if (!this.#leads(term)) return true;
    if (reply.success) this.#noteMatch(term, follower, prevLogIndex + args.entries.length);
    else if (reply.conflict !== undefined) this.#backUp(follower, prevLogIndex, reply.conflict);
    return true;
  }

  async #sendSnapshot(term: number, follower: Follower): Promise<boolean> {
    const { snapshot } = this.#state;
    const reply = await this.#answerOf(
      follower.rpc.installSnapshot({ term, snapshot }, { timeoutMs: CALL_TIMEOUT_MS }),
    );
    if (reply === undefined) return false;
    this.#observeTerm(reply.term);
    if (this.#leads(term)) this.#noteMatch(term, follower, snapshot.index);
    return true;
  }

  /** Replies can be reordered, so never move these indexes back. */
  #noteMatch(term: number, follower: Follower, index: number): void {
    follower.matchIndex = Math.max(follower.matchIndex, index);
    follower.nextIndex = Math.max(follower.nextIndex, follower.matchIndex + 1);
    this.#advanceCommitIndex(term);
  }

  #backUp(follower: Follower, prevLogIndex: number, conflict: Conflict): void {
    // Ignore a stale reply that doesn't match the current nextIndex.
    if (prevLogIndex !== follower.nextIndex - 1) return;
    // If we have entries from the follower's term, the logs may match up to the last of them. Otherwise skip that
    // term.
    const shared =
      conflict.term === undefined ? undefined : this.#state.lastIndexOfTerm(conflict.term, prevLogIndex);
    const next = shared === undefined ? conflict.index : shared + 1;
    follower.nextIndex = Math.max(follower.matchIndex + 1, Math.min(next, prevLogIndex));
  }

  async #countOwnEntries(term: number, index: number): Promise<void> {
    await this.#state.saved();
    if (!this.#leads(term)) return;
    this.#ownMatchIndex = Math.max(this.#ownMatchIndex, index);
    this.#advanceCommitIndex(term);
  }

  #advanceCommitIndex(term: number): void {
    const matches = [this.#ownMatchIndex, ...this.#followers.map(({ matchIndex }) => matchIndex)];
    matches.sort((a, b) => b - a);
    const index = matches.find((_, position) => this.#isMajority(position + 1));
    // §5.4.2: entries of earlier terms are committed only along with one of the current term.
    if (index !== undefined && this.#state.termAt(index) === term) this.#commitUpTo(index);
  }

  // ---------------------------------------------------------------- the follower (§5.3, §7)

  async appendEntries(args: AppendEntriesArgs, { from }: CallContext): Promise<AppendEntriesReply> {
    const conflict = this.#follow(args.term, from) ? this.#takeEntries(args) : undefined;
    await this.#state.saved();
    const { term } = this.#state;
    // A newer term may have started during the write, and its leader may have overwritten these entries.
    if (term !== args.term) return { term, success: false };
    if (conflict !== undefined) return { term, success: false, conflict };
    // Commit only as far as this request proves that the logs match.
    this.#commitUpTo(Math.min(args.leaderCommit, args.prevLogIndex + args.entries.length));
    return { term, success: true };
  }

  /** Follows the caller unless its term is stale, and returns whether it did. */
  #follow(term: number, leader: NodeId): boolean {
    if (term < this.#state.term) return false;
    this.#observeTerm(term);
    this.#becomeFollower();
    this.#leader = leader;
    this.#resetElectionTimer();
    return true;
  }

  #takeEntries({ prevLogIndex, prevLogTerm, entries }: AppendEntriesArgs): Conflict | undefined {
    const state = this.#state;
    const compacted = state.snapshot.index;
    // Entries in the snapshot are committed, so they match every leader's log.
    if (prevLogIndex >= compacted) {
      const term = state.termAt(prevLogIndex);
      if (term === undefined) return { index: state.lastIndex + 1, term };
      if (term !== prevLogTerm) return { index: state.firstIndexOfTermAt(prevLogIndex), term };
    }
    for (const [i, entry] of entries.entries()) {
      const index = prevLogIndex + 1 + i;
      if (index <= compacted) continue;
      const term = state.termAt(index);
      if (term === entry.term) continue;
      // Truncate only on a conflict. This request may be stale and have fewer entries than we've received since.
      if (term !== undefined) state.truncateFrom(index);
      state.append(entries.slice(i));
      break;
    }
    return undefined;
  }

  async installSnapshot(
    { term, snapshot }: InstallSnapshotArgs,
    { from }: CallContext,
  ): Promise<InstallSnapshotReply> {
    // Ignore a snapshot that we have already committed past, or that is older than the one being written.
    const known = Math.max(this.#commitIndex, this.#state.snapshot.index);
    if (this.#follow(term, from) && snapshot.index > known) this.#state.installSnapshot(snapshot);
    await this.#state.saved();
    if (this.#state.term === term) this.#commitUpTo(snapshot.index);
    return { term: this.#state.term };
  }

  // ---------------------------------------------------------------- calls and time

  /** Returns the reply, or `undefined` if the call failed. A failed request may or may not have run. */
  async #answerOf<T>(call: Promise<T>): Promise<T | undefined> {
    try {
      return await call;
    } catch (error) {
      if (!(error instanceof RpcError)) throw error;
      if (error.code !== 'unavailable') this.#host.log.warn('a call failed', `${error.code}: ${error.message}`);
      return undefined;
    }
  }

  /** Resolves like `answer`, or with `false` if that takes longer than `ms`. */
  #within(ms: number, answer: Promise<boolean>): Promise<boolean> {
    return new Promise((resolve, reject) => {
      const timer = this.#host.clock.after(ms, () => resolve(false));
      answer.then((answered) => {
        timer.cancel();
        resolve(answered);
      }, reject);
    });
  }

  async #sleepUntil(time: number): Promise<void> {
    const left = time - this.#host.clock.now();
    if (left > 0) await this.#host.clock.sleep(Math.ceil(left));
  }
}

const makeRaft: RaftFactory = async (host, peers, apply, options) => {
  const server = new Server(host, peers, apply, options, await PersistentState.load(host));
  server.run();
  return server;
};

export default makeRaft;
