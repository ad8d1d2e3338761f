import type { Host, StartResult } from '@lockstep/api';
import { Followers, leaseMs, NotLeaderError, reachedByMajority, type Storage } from '@lockstep/raft';
import type { Journal } from './journal.ts';
import type { Place } from './place.ts';
import { Stream } from './stream.ts';
import type { Follower, LeaderTerm } from './stream.ts';

/** A leader's host, journal and disk. */
export interface LeaderNode<Entry> {
  readonly host: Host;
  readonly journal: Journal<unknown, Entry>;
  readonly storage: Storage;
  /** Builds the entry for a command that this leader appends after `last`. */
  entryFor(command: unknown, last: Place): Entry;
}

/** What a leader needs from its server. */
export interface LeadershipEvents {
  /** Everything up to here is committed. */
  readonly committedPlace: Place;
  committed(position: number): void;
  /** The leader has committed all inherited entries, and now accepts commands. */
  established(): void;
  /** A reply carried this later term. */
  termSeen(term: number): void;
  /** A majority has stopped replying. */
  quorumLost(): void;
}

/**
 * One server's time as leader of one term. Each term gets a new object, so a late reply goes to the old object, which
 * ignores it.
 *
 * The leader starts with a log that contains everything that may have been committed. It commits that whole log
 * before it accepts commands, so it can tell right away which index its first command gets.
 */
export class Leadership<Entry> implements LeaderTerm {
  readonly kind = 'leader';
  readonly term: number;
  readonly #node: LeaderNode<Entry>;
  readonly #events: LeadershipEvents;
  readonly #streams: readonly Stream<Entry>[];
  readonly #followers: Followers;
  /** The end of the log when this server became the leader. */
  readonly #inherited: number;
  /** The place of the last accepted command. Undefined until the leader is established. */
  #last: Place | undefined;

  constructor(
    node: LeaderNode<Entry>,
    term: number,
    followers: readonly Follower<Entry>[],
    events: LeadershipEvents,
  ) {
    this.term = term;
    this.#node = node;
    this.#events = events;
    this.#inherited = node.journal.end;
    const { position } = events.committedPlace;
    this.#streams = followers.map((follower) => new Stream(node.journal, this, follower, position));
    this.#followers = new Followers(node.host.clock, this.#streams, () => events.quorumLost());
  }

  /** Call this once, after the server has switched to the leader role. */
  begin(): void {
    void this.#node.storage.persisted();
    this.advance();
    if (this.isOver) return;
    for (const stream of this.#streams) stream.begin();
    this.#followers.begin();
  }

  end(): void {
    this.#followers.end();
  }

  get isOver(): boolean {
    return this.#followers.isOver;
  }

  /** True once the leader accepts commands. */
  get isEstablished(): boolean {
    return this.#last !== undefined;
  }

  get committed(): number {
    return this.#events.committedPlace.position;
  }

  get now(): number {
    return this.#node.host.clock.now();
  }

  nextCall(): number {
    return this.#followers.nextCall();
  }

  termSeen(term: number): void {
    this.#events.termSeen(term);
  }

  /** Appends a command, then writes it to disk and sends it to the followers in parallel. */
  propose(command: unknown): StartResult | undefined {
    const last = this.#last;
    if (last === undefined) return undefined;
    const { journal, storage } = this.#node;
    this.#last = { position: last.position + 1, index: last.index + 1, term: this.term };
    journal.put(this.#last.position, this.#node.entryFor(command, last));
    void storage.persisted();
    void this.#followers.replicate();
    return { index: this.#last.index, term: this.term };
  }

  /** Commits the entries that a majority has on disk. The leader's own disk counts like any other. */
  advance(): void {
    const position = reachedByMajority(
      this.#followers.ofAll(this.#node.journal.durable, ({ matchIndex }) => matchIndex),
    );
    if (position > this.committed) {
      this.#events.committed(position);
      this.#followers.announceCommit();
    }
    if (this.#last === undefined && this.committed >= this.#inherited) {
      this.#last = this.#events.committedPlace;
      this.#events.established();
    }
  }

  progressed(): void {
    this.advance();
    this.#followers.confirmReads();
  }

  /**
   * Resolves with the commit index once a majority confirms that this server is the leader (Raft dissertation §6.4).
   */
  readIndex(): Promise<number> {
    if (!this.isEstablished) {
      return Promise.reject(
        new NotLeaderError('this leader does not know yet what earlier ones have committed'),
      );
    }
    return this.#followers.confirmed(this.#events.committedPlace.index);
  }

  /** Returns the commit index, as long as there can't be another leader (Raft dissertation §6.4.1). */
  leaseReadIndex(clockDriftBound: number): number | undefined {
    const isHeld = this.isEstablished && this.#followers.silenceMs() < leaseMs(clockDriftBound);
    return isHeld ? this.#events.committedPlace.index : undefined;
  }
}
