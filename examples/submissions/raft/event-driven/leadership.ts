import { EventEmitter, once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import type { NodeId, StartResult } from '@lockstep/api';
import type { Applier } from './applier.ts';
import type { Log } from './log.ts';
import type { Peer } from './peer.ts';
import { reachedByMajority } from './quorum.ts';
import { Replicator } from './replicator.ts';
import type { Leader } from './replicator.ts';
import type { WriteBuffer } from './write-buffer.ts';

const HEARTBEAT_MS = 100;

interface LeadershipOptions {
  readonly id: NodeId;
  readonly term: number;
  readonly peers: readonly Peer[];
  readonly log: Log;
  readonly buffer: WriteBuffer;
  readonly applier: Applier;
}

/** One term as the leader. Its loops and its knowledge of the followers end with `stop`. */
export class Leadership {
  readonly #stopped = new AbortController();
  /** Each pending read adds a listener, so their number has no limit. */
  readonly #events = new EventEmitter<{ reply: [] }>().setMaxListeners(0);
  readonly #leader: Leader;
  readonly #buffer: WriteBuffer;
  readonly #replicators: readonly Replicator[];
  /** Our own `matchIndex`: the last entry of this term that is on our disk. */
  #durableIndex = 0;
  #heartbeatRound = 0;

  constructor({ id, term, peers, log, buffer, applier }: LeadershipOptions) {
    this.#leader = { id, term, log, applier, signal: this.#stopped.signal };
    this.#buffer = buffer;
    this.#replicators = peers.map((peer) => new Replicator(this.#leader, peer));

    for (const replicator of this.#replicators) {
      replicator.on('reply', () => {
        this.#advanceCommitIndex();
        this.#events.emit('reply');
      });
      replicator.run().catch(ignoreAbort);
    }
    this.#runHeartbeats().catch(ignoreAbort);
  }

  stop(): void {
    this.#stopped.abort();
  }

  propose(command: unknown): StartResult {
    const { term, log } = this.#leader;
    const index = log.append({ term, command });
    // Our disk and the followers work in parallel. That's safe because our copy counts only once it's durable.
    void this.#persistUpTo(index);
    for (const replicator of this.#replicators) replicator.wake();
    return { index, term };
  }

  /** See §6.4 of Ongaro's dissertation. */
  async readIndex(): Promise<number> {
    const { term, log, applier } = this.#leader;
    const index = applier.commitIndex;
    // A new leader's `commitIndex` can lag behind its predecessor's until it commits an entry of its own.
    if (log.termAt(index) !== term) throw new Error('the leader has not yet committed an entry in its term');

    // We may have been replaced without knowing it. Only heartbeats sent after the read began can rule that out.
    const nextRound = this.#heartbeatRound + 1;
    // Let the current round finish first, so that all reads that arrive meanwhile share the next one.
    await this.#waitForRound(this.#heartbeatRound);
    if (this.#heartbeatRound < nextRound) this.#broadcastHeartbeat();
    await this.#waitForRound(nextRound);
    return index;
  }

  async #runHeartbeats(): Promise<never> {
    while (true) {
      this.#broadcastHeartbeat();
      await sleep(HEARTBEAT_MS, undefined, { signal: this.#leader.signal });
    }
  }

  #broadcastHeartbeat(): void {
    this.#leader.signal.throwIfAborted();
    this.#heartbeatRound += 1;
    for (const replicator of this.#replicators) void replicator.sendHeartbeat(this.#heartbeatRound);
  }

  /** Resolves once a majority has accepted our term in this round of heartbeats, or in a later one. */
  async #waitForRound(round: number): Promise<void> {
    while (this.#confirmedRound() < round) await once(this.#events, 'reply', { signal: this.#leader.signal });
  }

  #confirmedRound(): number {
    const rounds = this.#replicators.map((replicator) => replicator.confirmedRound);
    return reachedByMajority([this.#heartbeatRound, ...rounds]);
  }

  async #persistUpTo(index: number): Promise<void> {
    await this.#buffer.flush();
    if (this.#leader.signal.aborted) return;
    this.#durableIndex = index;
    this.#advanceCommitIndex();
  }

  #advanceCommitIndex(): void {
    const { term, log, applier } = this.#leader;
    const matchIndexes = this.#replicators.map((replicator) => replicator.matchIndex);
    const index = reachedByMajority([this.#durableIndex, ...matchIndexes]);
    // An entry from an earlier term can be overwritten even if a majority has it (Figure 8).
    if (log.entryAt(index)?.term === term) applier.commitUpTo(index);
  }
}

function ignoreAbort(error: unknown): void {
  if (!(error instanceof Error && error.name === 'AbortError')) throw error;
}
