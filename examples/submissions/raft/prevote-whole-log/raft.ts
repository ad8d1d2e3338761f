/**
 * Raft as a state machine, without background loops. Each method handles one event, updates the state and returns. An
 * event is an RPC, a reply, a timer, a finished write or a call from the service.
 *
 * After waiting for a reply or the disk, a callback first checks that the term and role haven't changed. State is
 * always durable before another server learns about it.
 */
import { RAFT_CONTRACT, RpcError } from '@lockstep/api';
import type {
  Apply,
  ApplyMessage,
  Client,
  Host,
  NodeId,
  Raft,
  RaftInspection,
  RaftOptions,
  RaftStatus,
  StartResult,
  Timer,
} from '@lockstep/api';
import { Store } from './store.ts';
import type {
  AppendArgs,
  AppendReply,
  Conflict,
  RaftRpc,
  SnapshotArgs,
  SnapshotReply,
  VoteArgs,
  VoteReply,
} from './rpc.ts';

export const contract = RAFT_CONTRACT;

/** The longest gap between messages to a follower. That makes just under ten per second. */
const HEARTBEAT_MS = 105;
/** Each election timeout is picked at random from this range (§5.2). */
const ELECTION_MIN_MS = 350;
const ELECTION_MAX_MS = 700;
/** A server rejects PreVote for this long after a message from the leader (dissertation, §9.6). */
const LEADER_ALIVE_MS = 300;
/** A candidate retries if a server hasn't replied for this long. */
const ASK_AGAIN_MS = 150;
/** A leader steps down if a majority hasn't replied for this long (dissertation, §6.2). */
const QUORUM_MS = 2000;
/** Calls have a long timeout, because late replies are still useful and nothing blocks on them. */
const CALL = { timeoutMs: 2000 };

/** Another server, and what a leader knows about it. */
interface Peer {
  readonly id: NodeId;
  readonly client: Client<RaftRpc>;
  nextIndex: number;
  matchIndex: number;
  /** The number of the last message sent to it. */
  sent: number;
  /** Messages since its last reply. While this isn't 0, new entries wait for a reply or the next heartbeat. */
  unanswered: number;
  heardAt: number;
  /** The next heartbeat. */
  timer: Timer | undefined;
}

/**
 * One round of PreVote or RequestVote. Every change of term or role replaces `RaftServer.#round`, which ends the
 * round. So a reply counts only if its round is still the current one.
 */
interface Round {
  readonly pre: boolean;
  /** The election's term. For a PreVote, this is the next term, which hasn't started. */
  readonly term: number;
  readonly answered: Set<NodeId>;
  readonly granted: Set<NodeId>;
}

type Role = 'follower' | 'candidate' | 'leader';

export default function createRaft(
  host: Host,
  peers: readonly NodeId[],
  apply: Apply,
  options: RaftOptions,
): Promise<Raft> {
  return Store.load(host).then((store) => {
    const server = new RaftServer(host, peers, apply, options, store);
    const service: RaftRpc = {
      preVote: (args) => server.preVote(args),
      requestVote: (args) => server.requestVote(args),
      appendEntries: (args) => server.appendEntries(args),
      installSnapshot: (args) => server.installSnapshot(args),
    };
    host.serve(service);
    return server;
  });
}

class RaftServer implements Raft, RaftRpc {
  readonly #host: Host;
  readonly #peers: readonly Peer[];
  readonly #majority: number;
  readonly #apply: Apply;
  readonly #options: RaftOptions;

  /** currentTerm, votedFor, log[] and the snapshot. */
  readonly #store: Store;

  /** A server stays a follower during PreVote, because it hasn't started a new term. */
  #role: Role = 'follower';
  #leader: NodeId | undefined;
  #leaderHeardAt = -Infinity;
  #round: Round | undefined;
  /** The role's only timer: the election timeout, or a leader's check that a majority still replies. */
  #timer: Timer | undefined;

  #commitIndex: number;
  #lastApplied = 0;
  /** True while the service is handling a message or the server is booting. The next message must wait. */
  #applying = true;

  /** For a leader: its own last durable index, which acts as its matchIndex. */
  #ownMatch = 0;
  /** True if a microtask is already scheduled to handle the entries added by `start`. */
  #gathering = false;

  constructor(host: Host, peers: readonly NodeId[], apply: Apply, options: RaftOptions, store: Store) {
    this.#host = host;
    this.#store = store;
    this.#apply = apply;
    this.#options = options;
    this.#majority = Math.floor((peers.length + 1) / 2) + 1;
    this.#peers = peers.map((id) => ({
      id,
      client: host.peer<RaftRpc>(id),
      nextIndex: 0,
      matchIndex: 0,
      sent: 0,
      unanswered: 0,
      heardAt: 0,
      timer: undefined,
    }));
    // A snapshot holds committed entries only (§7).
    this.#commitIndex = store.log.base;
    this.#restartElectionTimer();
    // Deliver any stored snapshot only after the service has this object and can call `snapshot` on it.
    host.clock.after(0, () => {
      this.#applying = false;
      this.#pump();
    });
  }

  // ---- The service above -------------------------------------------------------------------------------

  status(): RaftStatus {
    const { term } = this.#store;
    const isLeader = this.#role === 'leader';
    return this.#leader === undefined ? { term, isLeader } : { term, isLeader, leaderHint: this.#leader };
  }

  start(command: unknown): StartResult | undefined {
    if (this.#role !== 'leader') return undefined;
    const { term, log } = this.#store;
    const index = log.append({ term, command: structuredClone(command) });
    this.#store.changed();
    this.#gather();
    return { index, term };
  }

  snapshot(index: number, data: unknown): void {
    const { log } = this.#store;
    if (index <= log.base || index > this.#lastApplied) return;
    const term = log.term(index);
    if (term === undefined) return;
    this.#store.replaceBy({ index, term, data: structuredClone(data) });
  }

  inspect(): RaftInspection {
    const { term, vote, log } = this.#store;
    return {
      role: this.#role,
      currentTerm: term,
      votedFor: vote,
      commitIndex: this.#commitIndex,
      lastApplied: this.#lastApplied,
      lastIncludedIndex: log.base,
      lastIncludedTerm: log.baseTerm,
      lastIndex: log.lastIndex,
      entry: (index) => log.entry(index),
    };
  }

  /**
   * Delivers pending messages to the service, one at a time. It's called whenever there may be a new one, and again
   * when the service finishes a message.
   */
  #pump(): void {
    while (!this.#applying) {
      const message = this.#nextMessage();
      if (message === undefined) return;
      this.#lastApplied = message.index;
      // Set this even for a synchronous `apply`, which may call `snapshot` or `start`.
      this.#applying = true;
      const busy = this.#apply(structuredClone(message));
      if (busy !== undefined) {
        void busy.then(() => {
          this.#applying = false;
          this.#pump();
        });
        return;
      }
      this.#applying = false;
    }
  }

  #nextMessage(): ApplyMessage | undefined {
    const { log, snapshot } = this.#store;
    // The entries that the service is missing have been compacted, so deliver the snapshot instead.
    if (this.#lastApplied < log.base && snapshot !== undefined) return { kind: 'snapshot', ...snapshot };
    if (this.#lastApplied >= this.#commitIndex) return undefined;
    const index = this.#lastApplied + 1;
    const entry = log.entry(index);
    return entry && { kind: 'command', index, term: entry.term, command: entry.command };
  }

  // ---- Terms and roles ---------------------------------------------------------------------------------

  /** Figure 2, "All servers": a newer term in any request or reply makes this server a follower. */
  #observe(term: number): void {
    if (term <= this.#store.term) return;
    this.#store.term = term;
    this.#store.vote = undefined;
    this.#store.changed();
    this.#leader = undefined;
    this.#round = undefined;
    // Don't reset a follower's election timer, because a new term doesn't mean that there is a leader.
    if (this.#role !== 'follower') this.#becomeFollower();
  }

  /** Becomes a follower in the current term. `#observe` calls this after it has entered a newer one. */
  #becomeFollower(): void {
    for (const peer of this.#peers) peer.timer?.cancel();
    this.#role = 'follower';
    this.#leader = undefined;
    this.#round = undefined;
    this.#restartElectionTimer();
  }

  /** Handles a message from the current term's leader (§5.2). */
  #hearLeader(leader: NodeId): void {
    this.#becomeFollower();
    this.#leader = leader;
    this.#leaderHeardAt = this.#host.clock.now();
  }

  #restartElectionTimer(): void {
    const timeout = this.#host.random.integer(ELECTION_MIN_MS, ELECTION_MAX_MS);
    this.#setTimer(timeout, () => this.#beginPreVote());
  }

  #setTimer(ms: number, run: () => void): void {
    this.#timer?.cancel();
    this.#timer = this.#host.clock.after(ms, run);
  }

  // ---- Elections: the candidate's side -------------------------------------------------------------------

  /**
   * Dissertation, §9.6: check whether a majority would vote for this server before increasing the term. That way, a
   * server that was disconnected doesn't come back with a term that deposes a working leader.
   */
  #beginPreVote(): void {
    // A candidate whose election failed starts over with a PreVote.
    this.#becomeFollower();
    const round: Round = { pre: true, term: this.#store.term + 1, answered: new Set(), granted: new Set() };
    this.#round = round;
    this.#canvass(round);
    this.#countVote(round, this.#host.id);
  }

  /** §5.2: to begin an election, a server increments its term and votes for itself. */
  #beginElection(): void {
    this.#role = 'candidate';
    this.#leader = undefined;
    this.#store.term++;
    this.#store.vote = this.#host.id;
    this.#store.changed();
    this.#restartElectionTimer();
    const round: Round = { pre: false, term: this.#store.term, answered: new Set(), granted: new Set() };
    this.#round = round;
    // Its own vote must be durable before it counts, and before other servers see the new term.
    void this.#store.durable().then(() => {
      if (this.#round !== round) return;
      this.#canvass(round);
      this.#countVote(round, this.#host.id);
    });
  }

  /** Asks every server that hasn't replied yet, and keeps retrying until the round ends. */
  #canvass(round: Round): void {
    if (this.#round !== round) return;
    const { log } = this.#store;
    const args: VoteArgs = {
      term: round.term,
      candidate: this.#host.id,
      lastIndex: log.lastIndex,
      lastTerm: log.lastTerm,
    };
    for (const peer of this.#peers) {
      if (round.answered.has(peer.id)) continue;
      const call = round.pre ? peer.client.preVote(args, CALL) : peer.client.requestVote(args, CALL);
      void call.then((reply) => this.#onVoteReply(round, peer, reply), ignoreLostCall);
    }
    this.#host.clock.after(ASK_AGAIN_MS, () => this.#canvass(round));
  }

  #onVoteReply(round: Round, peer: Peer, reply: VoteReply): void {
    this.#observe(reply.term);
    if (this.#round !== round) return;
    round.answered.add(peer.id);
    if (reply.granted) this.#countVote(round, peer.id);
  }

  #countVote(round: Round, from: NodeId): void {
    round.granted.add(from);
    if (round.granted.size < this.#majority) return;
    if (round.pre) this.#beginElection();
    else this.#becomeLeader();
  }

  // ---- Elections: the voter's side -----------------------------------------------------------------------

  /** Would this server vote for the sender? This changes no term, vote or election timer. */
  preVote(args: VoteArgs): Promise<VoteReply> {
    const leaderAlive =
      this.#role === 'leader' || this.#host.clock.now() - this.#leaderHeardAt < LEADER_ALIVE_MS;
    const granted = !leaderAlive && this.#mayVoteFor(args);
    return this.#whenDurable(() => ({ term: this.#store.term, granted }));
  }

  requestVote(args: VoteArgs): Promise<VoteReply> {
    this.#observe(args.term);
    const granted = this.#mayVoteFor(args);
    if (granted) {
      this.#store.vote = args.candidate;
      this.#store.changed();
      // Candidates and leaders never get here, because they voted for themselves. This ends any PreVote of our own.
      this.#becomeFollower();
    }
    return this.#whenDurable(() => ({
      term: this.#store.term,
      granted: granted && this.#store.term === args.term,
    }));
  }

  #mayVoteFor(args: VoteArgs): boolean {
    const { term, vote, log } = this.#store;
    if (args.term < term) return false;
    // Vote once per term, and give a retry the same answer (Figure 2, RequestVote, step 2).
    if (args.term === term && vote !== undefined && vote !== args.candidate) return false;
    // §5.4.1: the log with the later last term is more up to date. If the terms are equal, the longer log is.
    if (args.lastTerm !== log.lastTerm) return args.lastTerm > log.lastTerm;
    return args.lastIndex >= log.lastIndex;
  }

  /**
   * Figure 2: persistent state is updated on stable storage before responding. If the term changed during the write,
   * the reply must also wait until the new term is durable.
   */
  #whenDurable<Reply>(answer: () => Reply): Promise<Reply> {
    const { term } = this.#store;
    return this.#store
      .durable()
      .then(() => (this.#store.term === term ? answer() : this.#whenDurable(answer)));
  }

  // ---- The leader's side -----------------------------------------------------------------------------------

  #becomeLeader(): void {
    const { term, log } = this.#store;
    const now = this.#host.clock.now();
    this.#role = 'leader';
    this.#leader = this.#host.id;
    this.#round = undefined;
    this.#ownMatch = 0;
    for (const peer of this.#peers) {
      peer.nextIndex = log.lastIndex + 1;
      peer.matchIndex = 0;
      peer.unanswered = 0;
      peer.heardAt = now;
    }
    this.#setTimer(QUORUM_MS, () => this.#checkQuorum());
    // If the service submits a command here, it goes out with the first heartbeats.
    this.#options.onLeader?.(term);
    this.#gather();
    for (const peer of this.#peers) this.#send(peer);
  }

  /**
   * With PreVote, followers never depose a leader whose heartbeats they receive, even if it can't receive their
   * replies. So a leader steps down by itself if a majority stops replying (dissertation, §6.2).
   */
  #checkQuorum(): void {
    const since = this.#host.clock.now() - QUORUM_MS;
    const heard = this.#peers.filter((peer) => peer.heardAt >= since).length;
    if (heard + 1 < this.#majority) this.#becomeFollower();
    else this.#setTimer(QUORUM_MS, () => this.#checkQuorum());
  }

  /**
   * Handles new entries at the end of the current event, so that many calls to `start` share a write and messages.
   */
  #gather(): void {
    if (this.#gathering) return;
    this.#gathering = true;
    queueMicrotask(() => {
      this.#gathering = false;
      if (this.#role !== 'leader') return;
      const { term, log } = this.#store;
      const { lastIndex } = log;
      // The leader's own copy counts once it's durable. The followers write theirs in parallel.
      void this.#store.durable().then(() => {
        if (this.#role !== 'leader' || this.#store.term !== term) return;
        this.#ownMatch = Math.max(this.#ownMatch, lastIndex);
        this.#advanceCommit();
      });
      for (const peer of this.#peers) this.#sendRest(peer);
    });
  }

  /** Sends the peer's missing entries, unless an earlier message is still unanswered. */
  #sendRest(peer: Peer): void {
    if (peer.unanswered === 0 && peer.nextIndex <= this.#store.log.lastIndex) this.#send(peer);
  }

  /** Sends the peer whatever it needs next, or just a heartbeat, and schedules the next heartbeat. */
  #send(peer: Peer): void {
    peer.timer?.cancel();
    peer.timer = this.#host.clock.after(HEARTBEAT_MS, () => this.#send(peer));
    // Two messages in a row may get lost. After that we assume the peer is down, and send empty ones until it
    // replies.
    const away = peer.unanswered >= 2;
    peer.unanswered++;
    peer.sent++;
    if (peer.nextIndex <= this.#store.log.base && !away) this.#sendSnapshot(peer);
    else this.#sendEntries(peer, away);
  }

  #sendEntries(peer: Peer, away: boolean): void {
    const { term, log } = this.#store;
    const prevIndex = Math.max(peer.nextIndex - 1, log.base);
    const args: AppendArgs = {
      term,
      leader: this.#host.id,
      prevIndex,
      prevTerm: log.term(prevIndex) ?? 0,
      entries: away ? [] : log.from(prevIndex + 1),
      commit: this.#commitIndex,
    };
    const { sent } = peer;
    const call = peer.client.appendEntries(args, CALL);
    void call.then((reply) => this.#onAppendReply(peer, sent, args, reply), ignoreLostCall);
  }

  #onAppendReply(peer: Peer, sent: number, args: AppendArgs, reply: AppendReply): void {
    if (!this.#isAnswerToLeader(peer, sent, args.term, reply.term)) return;
    if (reply.success) {
      this.#onMatch(peer, args.prevIndex + args.entries.length);
      return;
    }
    // Ignore the reply to an older request if nextIndex has changed since.
    if (args.prevIndex === peer.nextIndex - 1) this.#backUp(peer, args.prevIndex, reply.conflict);
    // A peer that needs the snapshot has just replied to an empty message, so it's back up.
    else if (peer.nextIndex > this.#store.log.base) return;
    this.#sendRest(peer);
  }

  #sendSnapshot(peer: Peer): void {
    const { term, snapshot } = this.#store;
    if (snapshot === undefined) return;
    const args: SnapshotArgs = {
      term,
      leader: this.#host.id,
      index: snapshot.index,
      lastTerm: snapshot.term,
      data: snapshot.data,
    };
    const { sent } = peer;
    void peer.client.installSnapshot(args, CALL).then((reply) => {
      if (this.#isAnswerToLeader(peer, sent, term, reply.term)) this.#onMatch(peer, args.index);
    }, ignoreLostCall);
  }

  /** The first check for every reply: are we still the leader of the term in which we sent the request? */
  #isAnswerToLeader(peer: Peer, sent: number, askedIn: number, term: number): boolean {
    this.#observe(term);
    if (this.#role !== 'leader' || this.#store.term !== askedIn) return false;
    peer.heardAt = this.#host.clock.now();
    // A late reply shows that the peer is alive, but a newer message is still in flight.
    peer.unanswered = sent === peer.sent ? 0 : Math.min(peer.unanswered, 1);
    return true;
  }

  /** Replies can be reordered, so never move these indexes back. */
  #onMatch(peer: Peer, index: number): void {
    peer.matchIndex = Math.max(peer.matchIndex, index);
    peer.nextIndex = Math.max(peer.nextIndex, index + 1);
    this.#advanceCommit();
    this.#sendRest(peer);
  }

  /**
   * The end of §5.3: skip the whole conflicting term. If the leader also has entries from that term, the logs may
   * match up to the last of them. Otherwise all of the follower's entries from that term are wrong.
   */
  #backUp(peer: Peer, prevIndex: number, conflict: Conflict | undefined): void {
    let next = conflict?.index ?? prevIndex;
    if (conflict?.term !== undefined) {
      const last = this.#store.log.lastOfTerm(conflict.term, prevIndex - 1);
      if (last !== undefined) next = last + 1;
    }
    // Go back by at least one, but never past the entries that are known to match.
    peer.nextIndex = Math.max(Math.min(next, prevIndex), peer.matchIndex + 1);
  }

  /**
   * Figure 2, leaders: N is the highest index that a majority has. Entries from earlier terms are never committed by
   * counting replicas (§5.4.2, Figure 8). They are committed along with the first entry from this term.
   */
  #advanceCommit(): void {
    const match = [this.#ownMatch, ...this.#peers.map((peer) => peer.matchIndex)].sort((a, b) => b - a);
    const index = match[this.#majority - 1] ?? 0;
    if (index <= this.#commitIndex || this.#store.log.term(index) !== this.#store.term) return;
    this.#commitIndex = index;
    this.#pump();
  }

  // ---- The follower's side ---------------------------------------------------------------------------------

  appendEntries(args: AppendArgs): Promise<AppendReply> {
    this.#observe(args.term);
    let matches = false;
    let conflict: Conflict | undefined;
    if (args.term === this.#store.term) {
      this.#hearLeader(args.leader);
      conflict = this.#conflictAt(args.prevIndex, args.prevTerm);
      matches = conflict === undefined;
      if (matches) this.#accept(args);
    }
    return this.#whenDurable(() => {
      const { term } = this.#store;
      // If the term is unchanged, the entries are still there, because its leader's log only grows. A newer leader
      // may have overwritten them.
      if (term !== args.term) return { term, success: false };
      return conflict === undefined ? { term, success: matches } : { term, success: false, conflict };
    });
  }

  /** The consistency check (§5.3). Returns `undefined` on success. Entries in the snapshot always match. */
  #conflictAt(prevIndex: number, prevTerm: number): Conflict | undefined {
    const { log } = this.#store;
    if (prevIndex <= log.base) return undefined;
    const term = log.term(prevIndex);
    if (term === undefined) return { index: log.lastIndex + 1 };
    return term === prevTerm ? undefined : { index: log.startOfRun(prevIndex), term };
  }

  #accept(args: AppendArgs): void {
    if (this.#store.log.merge(args.prevIndex, args.entries)) this.#store.changed();
    // Figure 2, step 5: the log is known to match the leader's only up to this message's last entry.
    const commit = Math.min(args.commit, args.prevIndex + args.entries.length);
    if (commit <= this.#commitIndex) return;
    this.#commitIndex = commit;
    this.#pump();
  }

  installSnapshot(args: SnapshotArgs): Promise<SnapshotReply> {
    this.#observe(args.term);
    if (args.term === this.#store.term) {
      this.#hearLeader(args.leader);
      // Ignore a snapshot of entries that are already committed here, because the service gets them from the log.
      if (args.index > this.#commitIndex) {
        this.#store.replaceBy({ index: args.index, term: args.lastTerm, data: args.data });
        this.#commitIndex = args.index;
        this.#pump();
      }
    }
    return this.#whenDurable(() => ({ term: this.#store.term }));
  }
}

/** A failed call tells us nothing. If we still need a reply, a timer will retry. */
function ignoreLostCall(error: unknown): void {
  if (!(error instanceof RpcError)) throw error;
}
