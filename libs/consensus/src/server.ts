import { copyOf } from '@lockstep/api';
import type {
  Apply,
  Host,
  NodeId,
  Raft,
  RaftInspection,
  RaftOptions,
  RaftStatus,
  StartResult,
} from '@lockstep/api';
import { ELECTION_TIMEOUT_MIN_MS, ElectionTimer, NotLeaderError, type Storage } from '@lockstep/raft';
import type { Poll, PreVoteOptions } from '@lockstep/raft';
import { Applier } from './applier.ts';
import { Commands } from './commands.ts';
import { VisibleLog } from './inspection.ts';
import type { Journal } from './journal.ts';
import { Leadership } from './leadership.ts';
import type { Command, Place } from './place.ts';
import type { Follower } from './stream.ts';

/** A server's attempt to become the leader of a new term. */
export interface Candidacy {
  readonly kind: 'candidate';
  /** Ends the candidacy. Later replies are ignored. */
  end(): void;
}

/** Events that a candidacy reports to its server. */
export interface CandidacyEvents extends Pick<ServerEvents, 'committedPlace' | 'committed' | 'termSeen'> {
  /** The candidate is sending its requests and starts waiting for replies. */
  asking(): void;
  /** This server now has everything that may have been committed, and earlier leaders can't make progress. */
  won(): void;
}

/** The parts that each consensus algorithm must supply. */
export interface Algorithm<Entry> {
  /** The latest term that this server has seen. */
  readonly term: number;
  /** The only server that this server will follow in that term, if it has made a promise. */
  readonly votedFor: NodeId | undefined;
  /**
   * Enters a later term, in which this server hasn't promised anything yet.
   *
   * @param committed the position up to which the server knows that everything is committed.
   */
  enterTerm(term: number, committed: number): void;
  stand(events: CandidacyEvents): Candidacy;
  /** Returns the other servers as followers of the current leader. */
  followers(): readonly Follower<Entry>[];
  /** Builds the entry for a command that the current leader appends after `last`. */
  entryFor(command: unknown, last: Place): Entry;
  /** See `ReadCommand`. */
  commandOf(entry: Entry, last: Place): Command | undefined;
}

/** How an incoming message affects the server, apart from the algorithm's persistent state. */
export interface ServerEvents {
  /** Everything up to here is committed. */
  readonly committedPlace: Place;
  /** True while this server must not support a candidate, because it has a leader and uses leases or PreVote. */
  readonly isBarred: boolean;
  /** A message carried `term`. If it is later than this server's, adopt it and become a follower. */
  termSeen(term: number): void;
  /** A request arrived from `leader`, the leader of the current term or a later one. */
  leaderHeard(leader: NodeId, term: number): void;
  /** This server has supported a candidate, so it resets its election timer. */
  candidateHelped(): void;
  committed(position: number): void;
}

/** The parts of a server. */
export interface ServerParts<Entry> {
  readonly host: Host;
  readonly journal: Journal<unknown, Entry>;
  readonly storage: Storage;
  readonly apply: Apply;
  readonly options: RaftOptions & PreVoteOptions;
  /** For PreVote: the server supports no candidate while it has a leader, even without leases. */
  readonly isSticky?: boolean;
  /** For PreVote: creates a poll that the server must win before it becomes a candidate. */
  readonly createPoll?: (won: (latestTerm: number) => void) => Poll;
}

const FOLLOWER = { kind: 'follower', end: () => undefined } as const;

type Role<Entry> = typeof FOLLOWER | Poll | Candidacy | Leadership<Entry>;

/** One server of a replicated log. It tracks the current role and the commit position. */
export class Server<Entry> implements ServerEvents, Required<Raft> {
  readonly #parts: ServerParts<Entry>;
  readonly #algorithm: Algorithm<Entry>;
  readonly #commands: Commands<Entry>;
  readonly #log: VisibleLog;
  readonly #applier: Applier;
  readonly #electionTimer: ElectionTimer;
  #role: Role<Entry> = FOLLOWER;
  #leader: NodeId | undefined;
  /** Starts at boot time, because the leader may have been in contact just before the crash. */
  #leaderHeardAt: number;
  #committed: Place;

  constructor(parts: ServerParts<Entry>, algorithm: Algorithm<Entry>) {
    const { host, journal, apply } = parts;
    this.#parts = parts;
    this.#algorithm = algorithm;
    this.#commands = new Commands(journal, (entry, last) => algorithm.commandOf(entry, last));
    this.#log = new VisibleLog(journal, this.#commands as Commands<unknown>);
    this.#applier = new Applier(journal, this.#commands, apply);
    this.#electionTimer = new ElectionTimer(host, () => this.#timedOut());
    this.#leaderHeardAt = host.clock.now();
    this.#committed = journal.base;
  }

  /** Starts as a follower, and delivers any stored snapshot to the service. */
  boot(): void {
    this.#electionTimer.restart();
    this.#applier.applyUpTo(this.#committed.position);
  }

  // ---- Roles --------------------------------------------------------------------------------------

  termSeen(term: number): void {
    if (term <= this.#algorithm.term) return;
    this.#algorithm.enterTerm(term, this.#committed.position);
    void this.#parts.storage.persisted();
    this.#follow();
  }

  leaderHeard(leader: NodeId, term: number): void {
    this.termSeen(term);
    this.#follow();
    this.#leader = leader;
    this.#leaderHeardAt = this.#parts.host.clock.now();
    this.#electionTimer.restart();
  }

  candidateHelped(): void {
    this.#electionTimer.restart();
  }

  #follow(): void {
    this.#enter(FOLLOWER);
    this.#leader = undefined;
    // Don't reset a running timer. An unsuccessful candidate must not postpone the next election.
    this.#electionTimer.ensureRunning();
  }

  /** Becomes a candidate. If the algorithm has a poll, the server must win that first. */
  #timedOut(): void {
    const { createPoll } = this.#parts;
    if (createPoll === undefined) return this.#stand();
    const poll = createPoll((latestTerm) => {
      this.termSeen(latestTerm);
      this.#electionTimer.stop();
      this.#stand();
    });
    this.#follow();
    this.#enter(poll);
    poll.run();
  }

  #stand(): void {
    const place = (): Place => this.#committed;
    const candidacy = this.#algorithm.stand({
      get committedPlace() {
        return place();
      },
      committed: (position) => this.committed(position),
      termSeen: (term) => this.termSeen(term),
      // Start the timer only when the requests go out, so that a slow local disk doesn't cause another election.
      asking: () => this.#electionTimer.restart(),
      won: () => this.#lead(),
    });
    this.#enter(candidacy);
    this.#leader = undefined;
  }

  #lead(): void {
    const { host, journal, storage } = this.#parts;
    const algorithm = this.#algorithm;
    const leadership = new Leadership<Entry>(
      { host, journal, storage, entryFor: (command, last) => algorithm.entryFor(command, last) },
      algorithm.term,
      algorithm.followers(),
      this.#leadershipEvents(),
    );
    this.#enter(leadership);
    this.#electionTimer.stop();
    leadership.begin();
  }

  #leadershipEvents(): ConstructorParameters<typeof Leadership<Entry>>[3] {
    const place = (): Place => this.#committed;
    return {
      get committedPlace() {
        return place();
      },
      committed: (position) => this.committed(position),
      established: () => {
        this.#leader = this.#parts.host.id;
        this.#parts.options.onLeader?.(this.#algorithm.term);
      },
      termSeen: (term) => this.termSeen(term),
      quorumLost: () => this.#follow(),
    };
  }

  #enter(role: Role<Entry>): void {
    const isNews = role.kind !== this.#role.kind || role.kind === 'candidate';
    if (isNews) this.#parts.host.log.info(`${role.kind} in term ${this.#algorithm.term}`);
    this.#role.end();
    this.#role = role;
  }

  /**
   * With leases or PreVote, a server must not support a candidate within the minimum election timeout of its last
   * contact with a leader, even across a restart. It ignores the request, including its term.
   */
  get isBarred(): boolean {
    const { host, options, isSticky } = this.#parts;
    if (options.clockDriftBound === undefined && !isSticky) return false;
    if (this.#role.kind === 'leader') return true;
    return host.clock.now() - this.#leaderHeardAt < ELECTION_TIMEOUT_MIN_MS;
  }

  // ---- Commitment ---------------------------------------------------------------------------------

  get committedPlace(): Place {
    return this.#committed;
  }

  /** Advances the commit position. Late or reordered messages never move it back. */
  committed(position: number): void {
    if (position <= this.#committed.position) return;
    this.#committed = this.#commands.placeAt(position, this.#committed);
    this.#applier.applyUpTo(this.#committed.position);
  }

  /** Call this after each batch is written, before replying to the requests that waited for it. */
  stored(): void {
    if (this.#role.kind === 'leader') this.#role.advance();
  }

  // ---- Called by the service: see `Raft` ----------------------------------------------------------

  start(command: unknown): StartResult | undefined {
    return this.#role.kind === 'leader' ? this.#role.propose(copyOf(command, 'command')) : undefined;
  }

  status(): RaftStatus {
    const { term } = this.#algorithm;
    const isLeader = this.#role.kind === 'leader' && this.#role.isEstablished;
    const leaderHint = this.#leader;
    return leaderHint === undefined ? { term, isLeader } : { term, isLeader, leaderHint };
  }

  snapshot(index: number, data: unknown): void {
    const { journal, storage } = this.#parts;
    if (index <= journal.base.index) return;
    const { applied } = this.#applier;
    if (index > applied.index) {
      throw new RangeError(`snapshot(${index}), but commands are applied only up to ${applied.index}`);
    }
    journal.install({ ...this.#commands.placeOf(index), data: copyOf(data, 'snapshot') });
    void storage.persisted();
  }

  readIndex(): Promise<number> {
    if (this.#role.kind === 'leader') return this.#role.readIndex();
    return Promise.reject(new NotLeaderError('this server is not the leader'));
  }

  leaseReadIndex(): number | undefined {
    const { clockDriftBound } = this.#parts.options;
    if (clockDriftBound === undefined || this.#role.kind !== 'leader') return undefined;
    return this.#role.leaseReadIndex(clockDriftBound);
  }

  /**
   * Returns the state in terms of Raft's Figure 2. It shows the commands that the log would deliver if all of its
   * entries were committed.
   */
  inspect(): RaftInspection {
    const { base } = this.#parts.journal;
    const { commands } = this.#log;
    const { term: currentTerm, votedFor } = this.#algorithm;
    const isWaiting = this.#role.kind === 'leader' && !this.#role.isEstablished;
    return {
      role: isWaiting ? 'candidate' : this.#role.kind,
      currentTerm,
      votedFor,
      commitIndex: this.#committed.index,
      lastApplied: this.#applier.applied.index,
      lastIncludedIndex: base.index,
      lastIncludedTerm: base.term,
      lastIndex: base.index + commands.length,
      entry: (index) => commands[index - base.index - 1],
    };
  }
}
