import { EventEmitter, once } from 'node:events';
import type { NodeId } from '@lockstep/api';
import type { Applier } from './applier.ts';
import type { Log, LogEntry } from './log.ts';
import type { Peer } from './peer.ts';
import type { Conflict, ReplicationReply } from './rpc.ts';

/** Splits a long backlog, so that each call can finish before it times out. */
const MAX_ENTRIES_PER_CALL = 1000;

/** What a replicator needs from its leader. */
export interface Leader {
  readonly id: NodeId;
  readonly term: number;
  readonly log: Log;
  readonly applier: Applier;
  /** Aborts when the leader steps down. */
  readonly signal: AbortSignal;
}

/**
 * Keeps one follower up to date for one term, and emits `reply` whenever the follower accepts that term.
 *
 * Only one call with entries or a snapshot is in flight, so commands that arrive meanwhile share the next call.
 * If that call fails, only heartbeats go out until the follower replies again. That reply restarts the
 * transfer, so a follower recovers without a new command, and a dead follower costs little traffic.
 */
export class Replicator extends EventEmitter<{ reply: []; wake: [] }> {
  readonly #leader: Leader;
  readonly #peer: Peer;
  #nextIndex: number;
  #matchIndex = 0;
  #reachable = true;
  #confirmedRound = 0;

  constructor(leader: Leader, peer: Peer) {
    super();
    this.#leader = leader;
    this.#peer = peer;
    this.#nextIndex = leader.log.lastIndex + 1;
  }

  get matchIndex(): number {
    return this.#matchIndex;
  }

  /** The latest round of heartbeats in which the follower accepted our term. */
  get confirmedRound(): number {
    return this.#confirmedRound;
  }

  /** Sends whatever the follower lacks. Rejects with an `AbortError` when the leader steps down. */
  async run(): Promise<never> {
    const { log, signal } = this.#leader;
    while (true) {
      signal.throwIfAborted();
      if (this.#reachable && this.#nextIndex <= log.lastIndex) await this.#sendBacklog();
      else await once(this, 'wake', { signal });
    }
  }

  wake(): void {
    this.emit('wake');
  }

  async sendHeartbeat(round: number): Promise<void> {
    // The terms before the snapshot's last entry are gone, so a heartbeat can't probe further back.
    const prevLogIndex = Math.max(this.#nextIndex - 1, this.#leader.log.snapshot.index);
    const reply = await this.#appendEntries(prevLogIndex, []);
    if (reply === undefined || reply.outcome === 'stale-term') return;
    this.#confirmedRound = Math.max(this.#confirmedRound, round);
    this.#handleReply(reply);
  }

  async #sendBacklog(): Promise<void> {
    const { id, term, log } = this.#leader;
    const from = this.#nextIndex;
    const reply =
      from < log.firstIndex
        ? await this.#peer.installSnapshot({ term, leaderId: id, snapshot: log.snapshot })
        : await this.#appendEntries(from - 1, log.entriesFrom(from, MAX_ENTRIES_PER_CALL));
    if (reply === undefined) this.#reachable = false;
    else this.#handleReply(reply);
  }

  #appendEntries(prevLogIndex: number, entries: readonly LogEntry[]): Promise<ReplicationReply | undefined> {
    const { id, term, log, applier } = this.#leader;
    return this.#peer.appendEntries({
      term,
      leaderId: id,
      prevLogIndex,
      prevLogTerm: log.termAt(prevLogIndex),
      entries,
      leaderCommit: applier.commitIndex,
    });
  }

  #handleReply(reply: ReplicationReply): void {
    if (this.#leader.signal.aborted || reply.outcome === 'stale-term') return;
    if (reply.outcome === 'accepted') this.#matchIndex = Math.max(this.#matchIndex, reply.matchIndex);
    else this.#nextIndex = Math.min(this.#nextIndex, this.#indexToRetry(reply.conflict));
    // Replies arrive in any order, and an old rejection must not undo what the follower has confirmed since.
    this.#nextIndex = Math.max(this.#nextIndex, this.#matchIndex + 1);

    this.#reachable = true;
    this.wake();
    this.emit('reply');
  }

  #indexToRetry(conflict: Conflict): number {
    if (conflict.term === undefined) return conflict.index;
    // If we have entries of the follower's term, the logs match up to our last one. If not, skip that whole term.
    const lastShared = this.#leader.log.lastIndexOfTerm(conflict.term);
    return lastShared === undefined ? conflict.index : lastShared + 1;
  }
}
