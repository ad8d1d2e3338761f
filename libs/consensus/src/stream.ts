import type { CallOptions } from '@lockstep/api';
import { MAX_BATCH_BYTES, Progress, replyOf, type Channel } from '@lockstep/raft';
import type { Journal } from './journal.ts';
import { REPAIR_TIMEOUT_MS, SEND_TIMEOUT_MS } from './timing.ts';

/** A message from a leader to a follower. With no entries, it's a heartbeat. */
export interface Run<Entry> {
  /** The position of the first entry. */
  readonly from: number;
  readonly entries: readonly Entry[];
  /** Everything up to this position is committed. */
  readonly committed: number;
}

/** A follower's reply. */
export interface Answer {
  /** If this is later than the leader's term, the rest of the reply is ignored. */
  readonly term: number;
  /**
   * The follower has the leader's entries on disk up to this position. `undefined` means that the follower must be
   * repaired before it can accept this leader's entries.
   */
  readonly held: number | undefined;
}

/** A connection to one follower, using the algorithm's own messages. */
export interface Follower<Entry> {
  /** True if the leader knows from the start of its term that this follower's log needs a repair. */
  readonly needsRepair: boolean;
  send(run: Run<Entry>, options: CallOptions): Promise<Answer>;
  /** Sends what the follower needs to catch up, such as a snapshot. Entries up to `committed` are committed. */
  repair(committed: number, options: CallOptions): Promise<Answer>;
}

/** What a stream needs from its leader. */
export interface LeaderTerm {
  readonly term: number;
  /** Once true, the leader sends no more messages for this term and ignores all replies. */
  readonly isOver: boolean;
  /** Everything up to here is committed. */
  readonly committed: number;
  readonly now: number;
  /** Returns the next call number. All followers share one sequence. */
  nextCall(): number;
  /** A reply carried this later term. */
  termSeen(term: number): void;
  /** A follower has replied. */
  progressed(): void;
}

/**
 * Replicates a leader's entries to one follower. `progress` advances when entries are sent, without waiting for
 * replies. Every reply reports the follower's position, so the next heartbeat detects a lost message without a retry
 * timer.
 *
 * Followers are independent, so a slow or dead one doesn't delay the others. The number of pending calls to each is
 * limited.
 */
export class Stream<Entry> implements Channel {
  /** Tracks log positions, although its fields use Raft's term "index". */
  readonly progress: Progress;
  readonly #journal: Journal<unknown, Entry>;
  readonly #leader: LeaderTerm;
  readonly #follower: Follower<Entry>;
  #needsRepair: boolean;
  /** The number of the latest call to this follower, and the value of that number when the last repair finished. */
  #lastCall = 0;
  #repairedAfter = 0;

  /** @param last the position up to which the follower is assumed to be up to date. */
  constructor(journal: Journal<unknown, Entry>, leader: LeaderTerm, follower: Follower<Entry>, last: number) {
    this.#journal = journal;
    this.#leader = leader;
    this.#follower = follower;
    this.progress = new Progress(last);
    this.#needsRepair = follower.needsRepair;
  }

  /** Called when the leader starts. The follower has just replied, so it's worth sending a repair. */
  begin(): void {
    if (this.#needsRepair) void this.#repair();
    else this.heartbeat();
  }

  heartbeat(): void {
    if (!this.replicate()) void this.#send('heartbeat');
  }

  /** Returns whether anything was sent. */
  replicate(): boolean {
    const { progress } = this;
    let isSent = false;
    while (progress.hasRoom && !this.#isBehind && this.#journal.at(progress.nextIndex) !== undefined) {
      void this.#send('counted');
      isSent = true;
    }
    return isSent;
  }

  announceCommit(): void {
    if (this.progress.announcedCommit < this.#leader.committed) this.ask();
  }

  ask(): void {
    if (this.progress.hasRoom) void this.#send('counted');
  }

  /** True if the follower can't use entries, because it needs a repair or its missing entries are compacted. */
  get #isBehind(): boolean {
    return this.#needsRepair || this.progress.nextIndex <= this.#journal.base.position;
  }

  async #send(kind: 'heartbeat' | 'counted'): Promise<void> {
    const { progress } = this;
    const from = Math.max(progress.nextIndex, this.#journal.base.position + 1);
    const entries = this.#isBehind ? [] : this.#journal.runFrom(from, MAX_BATCH_BYTES);
    const { committed, now: sentAt } = this.#leader;
    const call = this.#leader.nextCall();
    this.#lastCall = call;
    progress.sent(from + entries.length - 1, committed);
    if (kind === 'counted') progress.inFlight++;
    const sent = this.#follower.send({ from, entries, committed }, { timeoutMs: SEND_TIMEOUT_MS });
    const answer = await replyOf(sent);
    if (kind === 'counted') progress.inFlight--;

    if (this.#leader.isOver) return;
    if (answer === undefined) return progress.unanswered();
    if (answer.term > this.#leader.term) return this.#leader.termSeen(answer.term);
    progress.answered(call, sentAt);
    this.#learn(answer, from, call);
    this.#leader.progressed();
    if (this.#isBehind) void this.#repair();
    else this.replicate();
  }

  /** Handles the reply to a message that started at `from`. Replies can be reordered, so it may be stale. */
  #learn({ held }: Answer, from: number, call: number): void {
    if (held === undefined) {
      this.#needsRepair ||= call > this.#repairedAfter;
      return;
    }
    this.progress.matched(held);
    // The follower is missing entries from an earlier message.
    if (held < from - 1) this.progress.lacks(held + 1);
  }

  /**
   * Repairs are large, so we send one only after a reply shows that it's needed. Otherwise we would keep sending them
   * to a dead server. If the repair is lost, the reply to the next heartbeat triggers another.
   */
  async #repair(): Promise<void> {
    const { progress } = this;
    if (progress.isInstalling) return;
    progress.isInstalling = true;
    const { committed } = this.#leader;
    progress.announcedCommit = committed;
    const answer = await replyOf(this.#follower.repair(committed, { timeoutMs: REPAIR_TIMEOUT_MS }));
    progress.isInstalling = false;

    if (this.#leader.isOver || answer === undefined) return;
    if (answer.term > this.#leader.term) return this.#leader.termSeen(answer.term);
    if (answer.held !== undefined) {
      this.#needsRepair = false;
      this.#repairedAfter = this.#lastCall;
      progress.matched(answer.held);
      progress.lacks(answer.held + 1);
    }
    this.#leader.progressed();
    this.replicate();
  }
}
