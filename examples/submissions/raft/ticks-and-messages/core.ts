import type { NodeId } from '@lockstep/api';
import { Log } from './log.ts';
import type { Snapshot } from './log.ts';
import type { Append, Ask, Entry, Install, Message, Missing } from './messages.ts';

/** In ticks. */
const HEARTBEAT = 3;
const ELECTION_LEAST = 10;
const ELECTION_SPREAD = 10;
/** After this many ticks without a reply, the leader asks the follower what it has. */
const PATIENCE = 6;
/** A snapshot may take longer. */
const INSTALL_PATIENCE = 24;

/** The leader's state for a follower, including how long it has waited for a reply (0 if it isn't waiting). */
interface Follower {
  next: number;
  stored: number;
  waited: number;
  /** The index that the expected reply will acknowledge. */
  asked: number;
}

/** A message and its recipient. */
export interface Letter {
  readonly to: NodeId;
  readonly message: Message;
}

/** What a server has stored. */
export interface Stored {
  readonly term: number;
  readonly votedFor: NodeId | null;
  readonly snapshot: Snapshot | null;
  readonly entries: readonly Entry[];
}

/**
 * The Raft algorithm without any I/O. It handles one event at a time, and reports what to store and send. It has no
 * disk, network or clock, only ticks.
 */
export class Core {
  readonly #id: NodeId;
  readonly #others: readonly NodeId[];
  readonly #chance: () => number;
  readonly log: Log;
  snapshot: Snapshot | null;
  term: number;
  votedFor: NodeId | null;
  leader: NodeId | undefined;
  commit: number;
  role: 'follower' | 'candidate' | 'leader' = 'follower';
  #votes = new Set<NodeId>();
  #followers = new Map<NodeId, Follower>();
  /** Ticks since the last leader message, vote or election start. For a leader, ticks since the last heartbeat. */
  #elapsed = 0;
  #patience = 0;

  /** The log has changed from this index on since it was last stored. */
  changedFrom = Infinity;
  isStateChanged = false;
  isSnapshotChanged = false;
  /** The disk matches the log up to this index. */
  durable: number;
  /** Messages that can be sent immediately, because they promise nothing. */
  news: Letter[] = [];
  /** Messages that must wait until all changes so far are on disk. */
  promises: Letter[] = [];

  constructor(id: NodeId, others: readonly NodeId[], stored: Stored, chance: () => number) {
    this.#id = id;
    this.#others = others;
    this.#chance = chance;
    this.term = stored.term;
    this.votedFor = stored.votedFor;
    this.snapshot = stored.snapshot;
    this.log = new Log(stored.snapshot ?? { index: 0, term: 0 }, stored.entries);
    this.commit = this.log.base;
    this.durable = this.log.last;
    this.#rest();
  }

  /** Starts a new timeout. */
  #rest(): void {
    this.#elapsed = 0;
    this.#patience = ELECTION_LEAST + Math.floor(this.#chance() * ELECTION_SPREAD);
  }

  tick(): void {
    this.#elapsed++;
    if (this.role !== 'leader') {
      if (this.#elapsed >= this.#patience) this.#stand();
      return;
    }
    for (const follower of this.#followers.values()) if (follower.waited > 0) follower.waited++;
    if (this.#elapsed < HEARTBEAT) return;
    this.#elapsed = 0;
    for (const [peer, follower] of this.#followers) this.#beat(peer, follower);
  }

  #stand(): void {
    this.#enter(this.term + 1);
    this.role = 'candidate';
    this.votedFor = this.#id;
    this.#votes = new Set([this.#id]);
    this.#rest();
    const { last: lastIndex, lastTerm } = this.log;
    for (const to of this.#others) this.#promise(to, { ...this.#head(), kind: 'ask', lastIndex, lastTerm });
  }

  /** Call this when all changes are on disk. A cluster of one needs only its own vote. */
  stored(): void {
    if (this.role === 'candidate' && !this.isStateChanged) this.#votedBy(this.#id);
  }

  #enter(term: number): void {
    this.term = term;
    this.votedFor = null;
    this.leader = undefined;
    this.role = 'follower';
    this.isStateChanged = true;
  }

  #head(): { readonly from: NodeId; readonly term: number } {
    return { from: this.#id, term: this.term };
  }

  #promise(to: NodeId, message: Message): void {
    this.promises.push({ to, message });
  }

  step(message: Message): void {
    if (message.term > this.term) {
      const wasLeader = this.role === 'leader';
      this.#enter(message.term);
      if (wasLeader) this.#rest();
    }
    switch (message.kind) {
      case 'ask':
        return this.#asked(message);
      case 'vote':
        if (message.term === this.term && this.role === 'candidate' && message.isGiven) this.#votedBy(message.from);
        return;
      case 'append':
      case 'install':
        return this.#heardLeader(message);
      case 'stored':
      case 'missing': {
        const follower = this.#followers.get(message.from);
        if (message.term !== this.term || this.role !== 'leader' || follower === undefined) return;
        if (message.kind === 'missing') this.#fallBack(follower, message);
        else this.#advance(follower, message.upTo);
        this.#feed(message.from, follower);
      }
    }
  }

  #asked({ from, term, lastIndex, lastTerm }: Ask): void {
    const { log } = this;
    const isGoodEnough = lastTerm > log.lastTerm || (lastTerm === log.lastTerm && lastIndex >= log.last);
    const isGiven = term === this.term && isGoodEnough && (this.votedFor === null || this.votedFor === from);
    if (isGiven && this.votedFor === null) {
      this.votedFor = from;
      this.isStateChanged = true;
      this.#rest();
    }
    this.#promise(from, { ...this.#head(), kind: 'vote', isGiven });
  }

  #votedBy(voter: NodeId): void {
    this.#votes.add(voter);
    if (2 * this.#votes.size <= this.#others.length + 1) return;
    this.role = 'leader';
    this.leader = this.#id;
    this.#elapsed = 0;
    const next = this.log.last + 1;
    this.#followers = new Map(this.#others.map((peer) => [peer, { next, stored: 0, waited: 0, asked: 0 }]));
    for (const [peer, follower] of this.#followers) this.#beat(peer, follower);
  }

  #heardLeader(message: Append | Install): void {
    if (message.term < this.term) {
      // This tells the leader of an earlier term that its term is over.
      const { previous, hint, hintTerm } = { previous: -1, hint: 0, hintTerm: 0 };
      this.#promise(message.from, { ...this.#head(), kind: 'missing', previous, hint, hintTerm });
      return;
    }
    this.role = 'follower';
    this.leader = message.from;
    this.#rest();
    if (message.kind === 'install') this.#install(message);
    else this.#append(message);
  }

  #append({ from, previous, previousTerm, entries, commit, wantsAnswer }: Append): void {
    const { log } = this;
    if (previous >= log.base && log.termAt(previous) !== previousTerm) {
      const hint = log.lastUpTo(previous, previousTerm);
      const hintTerm = log.termAt(hint) ?? 0;
      this.#promise(from, { ...this.#head(), kind: 'missing', previous, hint, hintTerm });
      return;
    }
    for (const [i, entry] of entries.entries()) {
      const index = previous + 1 + i;
      if (index <= log.base || log.termAt(index) === entry.term) continue;
      log.cutFrom(index);
      log.push(entry);
      this.#changed(index);
    }
    const upTo = previous + entries.length;
    this.commit = Math.max(this.commit, Math.min(commit, upTo));
    if (wantsAnswer) this.#promise(from, { ...this.#head(), kind: 'stored', upTo });
  }

  #install({ from, index, indexTerm, data }: Install): void {
    if (index > this.commit) {
      this.#compact({ index, term: indexTerm, data });
      this.commit = index;
    }
    this.#promise(from, { ...this.#head(), kind: 'stored', upTo: index });
  }

  #changed(index: number): void {
    this.changedFrom = Math.min(this.changedFrom, index);
    this.durable = Math.min(this.durable, index - 1);
  }

  #compact(snapshot: Snapshot): void {
    this.log.compact(snapshot);
    this.snapshot = snapshot;
    this.isSnapshotChanged = true;
    this.durable = Math.min(this.durable, this.log.last);
  }

  // The leader's side.

  propose(command: unknown): number {
    const index = this.log.push({ term: this.term, command });
    this.#changed(index);
    return index;
  }

  /** Sends pending entries to the followers that aren't busy. */
  feedAll(): void {
    if (this.role === 'leader') for (const [peer, follower] of this.#followers) this.#feed(peer, follower);
  }

  #feed(peer: NodeId, follower: Follower): void {
    if (follower.waited > 0 || follower.next > this.log.last) return;
    follower.waited = 1;
    if (follower.next > this.log.base) return this.#send(peer, follower, this.log.from(follower.next), true);
    if (this.snapshot === null) return;
    const { index, term: indexTerm, data } = this.snapshot;
    follower.asked = index;
    this.news.push({ to: peer, message: { ...this.#head(), kind: 'install', index, indexTerm, data } });
  }

  #beat(peer: NodeId, follower: Follower): void {
    const isInstalling = follower.next <= this.log.base;
    // A reply is overdue. Probe the follower before resending everything.
    const isLate = follower.waited > (isInstalling ? INSTALL_PATIENCE : PATIENCE);
    if (isLate) follower.waited = 0;
    const isBehind = follower.stored < this.log.last && (isLate || follower.waited === 0);
    if (isBehind) follower.waited = 1;
    this.#send(peer, follower, [], isBehind);
  }

  #send(to: NodeId, follower: Follower, entries: readonly Entry[], wantsAnswer: boolean): void {
    const previous = Math.max(follower.next - 1, this.log.base);
    if (wantsAnswer) follower.asked = previous + entries.length;
    const previousTerm = this.log.termAt(previous) ?? 0;
    const content = { previous, previousTerm, entries, commit: this.commit, wantsAnswer };
    this.news.push({ to, message: { ...this.#head(), kind: 'append', ...content } });
  }

  #fallBack(follower: Follower, { previous, hint, hintTerm }: Missing): void {
    // Ignore late and duplicate replies.
    if (previous !== Math.max(follower.next - 1, this.log.base) || previous <= follower.stored) return;
    follower.next = Math.max(follower.stored, Math.min(previous - 1, this.log.lastUpTo(hint, hintTerm))) + 1;
    if (hint < this.log.base) follower.next = Math.min(follower.next, this.log.base);
    follower.waited = 0;
  }

  #advance(follower: Follower, upTo: number): void {
    // Only the expected reply frees the follower. Otherwise each duplicate would trigger another message, forever.
    if (upTo === follower.asked) follower.waited = 0;
    follower.stored = Math.max(follower.stored, upTo);
    follower.next = Math.max(follower.next, follower.stored + 1);
    this.count();
  }

  /** Commits what a majority has on disk, if it's from this term (Raft §5.4.2). */
  count(): void {
    if (this.role !== 'leader') return;
    const copies = [this.durable, ...[...this.#followers.values()].map(({ stored }) => stored)];
    const common = copies.sort((a, b) => b - a)[Math.floor(copies.length / 2)] ?? 0;
    if (common > this.commit && this.log.termAt(common) === this.term) this.commit = common;
  }

  // Called by the service.

  take(index: number, data: unknown): void {
    const term = this.log.termAt(index);
    if (index > this.log.base && term !== undefined) this.#compact({ index, term, data });
  }
}
