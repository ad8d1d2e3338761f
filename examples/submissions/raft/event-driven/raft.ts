/**
 * Raft, as in Figures 2 and 13 of the extended paper, with `readIndex` and without leases.
 *
 * - This file holds the elections and the RPC handlers. Each role is a new object, so code that resumes after an
 *   `await` can check whether its role has ended.
 * - Handlers change the `Ballot` and the `Log` synchronously, in memory. The `WriteBuffer` collects those changes,
 *   and the server flushes it before it replies, asks for votes, or counts its own copy of an entry.
 * - A `Leadership` lasts one term. It sends heartbeats, commits entries, and runs a `Replicator` for each follower.
 * - The `Applier` delivers committed entries at the service's pace, whatever the role.
 */
import assert from 'node:assert/strict';
import { RAFT_CONTRACT } from '@lockstep/api';
import type {
  Apply,
  Host,
  NodeId,
  Raft,
  RaftInspection,
  RaftOptions,
  RaftStatus,
  StartResult,
  Timer,
} from '@lockstep/api';
import { Applier } from './applier.ts';
import { Ballot } from './ballot.ts';
import { Leadership } from './leadership.ts';
import { Log } from './log.ts';
import { Peer } from './peer.ts';
import { winsMajority } from './quorum.ts';
import type {
  AppendEntriesArgs,
  Conflict,
  InstallSnapshotArgs,
  RaftRpc,
  ReplicationReply,
  RequestVoteArgs,
  RequestVoteReply,
} from './rpc.ts';
import { WriteBuffer } from './write-buffer.ts';

export const contract = RAFT_CONTRACT;

/** Long enough to miss a few heartbeats, and to collect votes over slow links. */
const MIN_ELECTION_TIMEOUT_MS = 400;
const MAX_ELECTION_TIMEOUT_MS = 800;

type Role =
  | { readonly name: 'follower'; readonly leaderId?: NodeId }
  | { readonly name: 'candidate'; readonly leaderId?: never }
  | { readonly name: 'leader'; readonly leaderId: NodeId; readonly leadership: Leadership };

interface PersistentState {
  readonly ballot: Ballot;
  readonly log: Log;
  readonly buffer: WriteBuffer;
}

export default async function createRaft(
  host: Host,
  peers: readonly NodeId[],
  apply: Apply,
  options: RaftOptions,
): Promise<Raft> {
  const buffer = new WriteBuffer(host.disk);
  const ballot = await Ballot.load(host.disk, buffer);
  const log = await Log.load(host.disk, buffer);
  return new RaftServer(host, peers, apply, options, { ballot, log, buffer });
}

class RaftServer implements Raft {
  readonly #host: Host;
  readonly #peers: readonly Peer[];
  readonly #options: RaftOptions;
  readonly #ballot: Ballot;
  readonly #log: Log;
  readonly #buffer: WriteBuffer;
  readonly #applier: Applier;
  #role: Role = { name: 'follower' };
  #electionTimer: Timer | undefined;

  constructor(
    host: Host,
    peers: readonly NodeId[],
    apply: Apply,
    options: RaftOptions,
    state: PersistentState,
  ) {
    this.#host = host;
    this.#peers = peers.map((id) => new Peer(host.peer<RaftRpc>(id), (term) => this.#observeReplyTerm(term)));
    this.#options = options;
    this.#ballot = state.ballot;
    this.#log = state.log;
    this.#buffer = state.buffer;
    this.#applier = new Applier(state.log);

    host.serve({
      requestVote: (args) => this.#replyWhenDurable(this.#requestVote(args)),
      appendEntries: (args) => this.#replyWhenDurable(this.#appendEntries(args)),
      installSnapshot: (args) => this.#replyWhenDurable(this.#installSnapshot(args)),
    } satisfies RaftRpc);
    this.#restartElectionTimer();
    void this.#applier.run(apply);
  }

  // ---- What the service calls ----

  start(command: unknown): StartResult | undefined {
    if (this.#role.name !== 'leader') return undefined;
    return this.#role.leadership.propose(structuredClone(command));
  }

  async readIndex(): Promise<number> {
    if (this.#role.name !== 'leader') throw new Error('this server is not the leader');
    return this.#role.leadership.readIndex();
  }

  snapshot(index: number, data: unknown): void {
    if (index <= this.#log.snapshot.index) return;
    assert(index <= this.#applier.lastApplied, `the snapshot covers entry ${index}, which isn't applied yet`);
    this.#log.compact({ index, term: this.#log.termAt(index), data: structuredClone(data) });
    void this.#buffer.flush();
  }

  status(): RaftStatus {
    const { name, leaderId } = this.#role;
    return { term: this.#ballot.term, isLeader: name === 'leader', leaderHint: leaderId };
  }

  inspect(): RaftInspection {
    return {
      role: this.#role.name,
      currentTerm: this.#ballot.term,
      votedFor: this.#ballot.votedFor,
      commitIndex: this.#applier.commitIndex,
      lastApplied: this.#applier.lastApplied,
      lastIncludedIndex: this.#log.snapshot.index,
      lastIncludedTerm: this.#log.snapshot.term,
      lastIndex: this.#log.lastIndex,
      entry: (index) => this.#log.entryAt(index),
    };
  }

  // ---- What the other servers call ----

  /** Even a request that changed nothing must wait: it may repeat a request whose write is still in flight. */
  async #replyWhenDurable<Reply>(reply: Reply): Promise<Reply> {
    await this.#buffer.flush();
    return reply;
  }

  #requestVote(args: RequestVoteArgs): RequestVoteReply {
    this.#observeTerm(args.term);
    const { term } = this.#ballot;
    if (args.term < term || !this.#isUpToDate(args)) return { term, voteGranted: false };

    const voteGranted = this.#ballot.voteFor(args.candidateId);
    // If a denied request restarted the timer too, a candidate that can't win could block every election.
    if (voteGranted) this.#restartElectionTimer();
    return { term, voteGranted };
  }

  /** A candidate whose log is behind ours may lack a committed entry (§5.4.1). */
  #isUpToDate({ lastLogIndex, lastLogTerm }: RequestVoteArgs): boolean {
    if (lastLogTerm !== this.#log.lastTerm) return lastLogTerm > this.#log.lastTerm;
    return lastLogIndex >= this.#log.lastIndex;
  }

  #appendEntries(args: AppendEntriesArgs): ReplicationReply {
    const { term, leaderId, prevLogIndex, prevLogTerm, entries, leaderCommit } = args;
    if (term < this.#ballot.term) return { term: this.#ballot.term, outcome: 'stale-term' };
    this.#follow(leaderId, term);

    if (!this.#log.matches(prevLogIndex, prevLogTerm)) {
      return { term, outcome: 'mismatch', conflict: this.#conflictAt(prevLogIndex) };
    }
    this.#log.merge(prevLogIndex, entries);
    const matchIndex = prevLogIndex + entries.length;
    // Our entries after `matchIndex` may still differ from the leader's.
    this.#applier.commitUpTo(Math.min(leaderCommit, matchIndex));
    return { term, outcome: 'accepted', matchIndex };
  }

  #conflictAt(index: number): Conflict {
    if (index > this.#log.lastIndex) return { term: undefined, index: this.#log.lastIndex + 1 };
    const term = this.#log.termAt(index);
    return { term, index: this.#log.firstIndexOfTerm(term) ?? index };
  }

  #installSnapshot({ term, leaderId, snapshot }: InstallSnapshotArgs): ReplicationReply {
    if (term < this.#ballot.term) return { term: this.#ballot.term, outcome: 'stale-term' };
    this.#follow(leaderId, term);

    // A late snapshot must not roll the service back.
    if (snapshot.index > this.#applier.commitIndex) {
      this.#log.compact(snapshot);
      this.#applier.commitUpTo(snapshot.index);
    }
    return { term, outcome: 'accepted', matchIndex: snapshot.index };
  }

  // ---- Terms and roles ----

  #observeTerm(term: number): void {
    if (term <= this.#ballot.term) return;
    this.#ballot.advanceTo(term);
    // A follower's timer keeps running, because a newer term alone doesn't show that there is a leader.
    if (this.#role.name !== 'follower') this.#restartElectionTimer();
    this.#changeRole({ name: 'follower' });
  }

  #observeReplyTerm(term: number): void {
    if (term <= this.#ballot.term) return;
    this.#observeTerm(term);
    void this.#buffer.flush();
  }

  #follow(leaderId: NodeId, term: number): void {
    this.#observeTerm(term);
    assert(this.#role.name !== 'leader', `term ${term} has two leaders`);
    this.#changeRole({ name: 'follower', leaderId });
    this.#restartElectionTimer();
  }

  async #standForElection(): Promise<void> {
    const candidacy: Role = { name: 'candidate' };
    this.#changeRole(candidacy);
    this.#ballot.advanceTo(this.#ballot.term + 1);
    this.#ballot.voteFor(this.#host.id);
    await this.#buffer.flush();
    if (this.#role !== candidacy) return;

    // The timer starts after the write, or a server with a slow disk would time out before it ever asked for votes.
    this.#restartElectionTimer();
    const won = await this.#collectVotes();
    if (won && this.#role === candidacy) this.#lead();
  }

  #collectVotes(): Promise<boolean> {
    const args: RequestVoteArgs = {
      term: this.#ballot.term,
      candidateId: this.#host.id,
      lastLogIndex: this.#log.lastIndex,
      lastLogTerm: this.#log.lastTerm,
    };
    const ownVote = Promise.resolve(true);
    const peerVotes = this.#peers.map(async (peer) => (await peer.requestVote(args))?.voteGranted ?? false);
    return winsMajority([ownVote, ...peerVotes]);
  }

  #lead(): void {
    const { id } = this.#host;
    const { term } = this.#ballot;
    this.#electionTimer?.cancel();
    const leadership = new Leadership({
      id,
      term,
      peers: this.#peers,
      log: this.#log,
      buffer: this.#buffer,
      applier: this.#applier,
    });
    this.#changeRole({ name: 'leader', leaderId: id, leadership });
    this.#options.onLeader?.(term);
  }

  #changeRole(role: Role): void {
    if (this.#role.name === 'leader') this.#role.leadership.stop();
    this.#role = role;
  }

  #restartElectionTimer(): void {
    this.#electionTimer?.cancel();
    const timeoutMs = this.#host.random.integer(MIN_ELECTION_TIMEOUT_MS, MAX_ELECTION_TIMEOUT_MS);
    this.#electionTimer = this.#host.clock.after(timeoutMs, () => void this.#standForElection());
  }
}
