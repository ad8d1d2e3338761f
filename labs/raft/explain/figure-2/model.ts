/*
 * What the messages of a run prove about its servers. We can't see a server's log, so we keep two bounds on it. If n2
 * has acknowledged index 5, and a request for indexes 6 to 8 has just arrived, its log has at least five entries and at
 * most eight.
 */
import type { NodeId } from '@lockstep/api';
import type { Sentence } from '@lockstep/sentences';
import type { Fact, ReceivedFact } from '@lockstep/test-harness/explain';
import type { RaftObservation } from '../../src/seen.ts';
import { canCause, type Title } from '../causes.ts';
import { LogTree, START, type EntryId } from './log-tree.ts';
import type { Request } from './messages.ts';
import { say } from './words.ts';

/** Something that a server did, or that happened to it. */
export type Step = Fact<RaftObservation>;

/** A step that Figure 2 doesn't allow. */
export interface RuleViolation {
  readonly title: Title;
  /** True if the mistake lies in a request itself. */
  readonly blame?: boolean | undefined;
  readonly at: Step;
  readonly summary: Sentence;
  readonly rule?: Sentence;
  /** The other steps that show why it was wrong. */
  readonly steps?: readonly (Step | undefined)[];
  readonly remark?: Sentence | false;
  /** Whether the cluster has recovered from the step. Without this, the damage is permanent. */
  readonly isOver?: () => boolean;
  /** The step counts only if the server has run for this long afterwards. */
  readonly graceMs?: number;
}

/** A request takes effect between its arrival and its reply. This has the server's bounds at the arrival. */
export interface RequestInProgress extends Pick<Server, 'term' | 'atLeast' | 'atMost'> {
  readonly request: Request;
}

/** What a leader has sent to one follower, and what it got back. */
export interface Progress {
  /** The highest matchIndex that the replies justify. */
  match: number;
  /** The latest request, or the leader's victory if it has sent none. */
  sent: Step;
  /** The kind and position of the latest request, and when they last changed. */
  shape?: string;
  variedMs?: number;
  /** When a request last went beyond `match`. */
  offeredMs?: number;
  repeated?: Repetition;
}

/** A follower's latest replies that all had the same outcome for the same request. */
export interface Repetition {
  /** Identifies the request and the outcome. */
  readonly key: string;
  /** The first of these replies. */
  readonly at: Step;
  count: number;
}

/** The arrival of a granted vote, or of an acknowledgement. */
interface PositiveReply {
  readonly at: Step;
  readonly isVote: boolean;
}

/** A term that a server has won. */
export interface Leadership {
  readonly leader: NodeId;
  readonly term: number;
  /** The last entry that we know it has. It may append entries that we never see. */
  last: EntryId;
  readonly followers: Map<NodeId, Progress>;
  /** The highest `leaderCommit` that it has sent. */
  announced: number;
  /** The oldest commit that it hasn't announced. */
  due?: { readonly index: number; readonly at: Step } | undefined;
}

/** Bounds on one server's state. A rule reports a step only if it's wrong for every state within them. */
export class Server {
  readonly id: NodeId;

  /** A lower bound on its term. */
  term = 0;
  /** The highest term that it has ever reported. Faulty code may go back from it. */
  highestTerm = 0;
  /** The highest term of a leader that has reached it. */
  offeredTerm = 0;
  isLeader = false;
  /** The latest term that it has won. */
  leadership: Leadership | undefined;

  /** Its log contains this entry. */
  atLeast = START;
  /** Its disk contains this entry, because it has acknowledged it. */
  durable = START;
  /** Its log is a prefix of one of these logs, apart from entries that it has appended as a leader and never sent. */
  atMost: readonly EntryId[] = [START];
  /** Its log as its latest RequestVote described it, unless the log may have changed since. */
  exactly: EntryId | undefined;
  /** It may ignore requests about entries before this index, which are committed or compacted. */
  settled = 0;

  /** The requests that it has received, and hasn't replied to yet. */
  readonly handling = new Map<ReceivedFact, RequestInProgress>();
  /** Its first vote in each term. */
  readonly votes = new Map<number, { readonly to: NodeId; readonly at: Step }>();
  /** The terms in which it has asked for votes since it booted, with the log that it claimed and the votes it got. */
  readonly candidacies = new Map<number, { last: EntryId | undefined; readonly voters: Set<NodeId> }>();

  /** The reply that last raised `durable`. */
  acknowledged: Step | undefined;
  /** A request that it accepted after `acknowledged`, and that ended before `durable`. */
  shorter: { readonly at: Step; readonly index: number } | undefined;
  /** The latest reply that it got, if that was positive. */
  latestYes: PositiveReply | undefined;
  /** The latest positive reply to a request of an earlier term, and the term in which it arrived. */
  staleYes: (PositiveReply & { readonly term: number }) | undefined;
  /** The latest request that it has accepted from a leader. */
  accepted: ReceivedFact | undefined;
  /** Its replies to stale requests with entries, and where those ended. It may have taken them all the same. */
  readonly staleOffers: { readonly at: Step; readonly end: EntryId }[] = [];

  /** Its latest crash. */
  crash: Step | undefined;
  /** Since when it has run with no pause, slow disk or wrong clock. Rules about time apply only then. */
  steadySinceMs = Infinity;
  hasWrongClock = false;
  /** The latest reason to restart its election timer, and the requests that it has rejected since. */
  timer: { readonly since: Step; readonly rejected: Step[] } | undefined;

  constructor(id: NodeId) {
    this.id = id;
  }

  restartTimer(since: Step): void {
    this.timer = { since, rejected: [] };
  }

  /** After a crash, we can count only on what the server has acknowledged, and on its votes. */
  loseVolatileState(crash: Step): void {
    this.crash = crash;
    this.steadySinceMs = Infinity;
    this.term = 0;
    this.isLeader = false;
    this.atLeast = this.durable;
    this.exactly = undefined;
    this.latestYes = undefined;
    this.handling.clear();
    this.candidacies.clear();
  }

  /** How much of a period it has run undisturbed. The result is negative if none of the period counts. */
  steadyMs(fromMs: number, toMs: number): number {
    if (this.hasWrongClock) return -1;
    return toMs - Math.max(fromMs, this.steadySinceMs);
  }

  /** Returns its crash after `earlier`, if there was one. */
  crashSince(earlier: Step | undefined): Step | undefined {
    if (earlier === undefined || this.crash === undefined) return undefined;
    return this.crash.atMs >= earlier.atMs ? this.crash : undefined;
  }
}

/** The state of the check. */
export class Model {
  readonly servers: ReadonlyMap<NodeId, Server>;
  readonly tree = new LogTree();
  readonly leaderships = new Map<number, Leadership>();
  /** The last entry that a leader has had the right to commit. */
  committed = START;
  /** False once a request has left out its log positions, or a violation has damaged a log. The other rules go on. */
  knowsLogs = true;
  /** The index that stands for an empty log in messages: 0, or -1. */
  origin = 0;
  /** The `leaderCommit` that stands for no committed entry. Some solutions send the first uncommitted index. */
  commitOrigin: number | undefined;
  /** The time of the latest fact. */
  nowMs = 0;
  /** Every rule relies on terms or on logs, so the check ends once a violation has damaged both. */
  isStopped = false;
  readonly #breaches = new Map<string, RuleViolation>();

  constructor(ids: readonly NodeId[]) {
    this.servers = new Map(ids.map((id) => [id, new Server(id)]));
  }

  /** The steps from which the cluster hasn't recovered, oldest first. */
  breachesAt(endMs: number): RuleViolation[] {
    const lasting = [...this.#breaches.values()].filter((violation) => !hasRecoveredFrom(violation));
    const certain = lasting.filter((violation) => this.#isPastGrace(violation, endMs));
    return certain.sort((a, b) => a.at.atMs - b.at.atMs);
  }

  #isPastGrace({ at, graceMs }: RuleViolation, endMs: number): boolean {
    if (graceMs === undefined) return true;
    const steadyMs = this.servers.get(at.node)?.steadyMs(at.atMs, endMs) ?? 0;
    return steadyMs > graceMs;
  }

  /** Records a violation. A mistake tends to repeat, so we keep only a server's first lasting one of each kind. */
  report(violation: RuleViolation): void {
    const key = `${violation.at.node} ${violation.title}`;
    const known = this.#breaches.get(key);
    if (known === undefined || hasRecoveredFrom(known)) this.#breaches.set(key, violation);
    // Our bounds assume that the servers follow the rules. After permanent damage, they would accuse correct steps.
    const isPermanent = violation.isOver === undefined;
    if (!isPermanent || !canCause(violation.title, 'log')) return;
    this.knowsLogs = false;
    if (canCause(violation.title, 'terms')) this.isStopped = true;
  }

  isMajority(count: number): boolean {
    return 2 * count > this.servers.size;
  }

  /** Notes that a server may now have this log. */
  allow(server: Server, log: EntryId): void {
    if (this.mayHave(server, log)) return;
    // The new bound covers those that are a prefix of it.
    const otherBranches = server.atMost.filter((old) => !this.tree.has(log, old));
    server.atMost = [...otherBranches, log];
  }

  /** Reports whether any log within the upper bound has this entry. */
  mayHave({ atMost }: Pick<Server, 'atMost'>, entry: EntryId): boolean {
    return atMost.some((log) => this.tree.has(log, entry));
  }

  /** Names an entry with the index that the messages use. */
  show({ index, term }: EntryId): Sentence {
    return say('position', { index: index + this.origin, term });
  }

  /** Says what a log has instead of this entry. */
  showInstead(log: EntryId, { index }: EntryId): Sentence {
    if (log.index < index) return say('ends', { last: this.show(log) });
    return say('has another term', { term: this.tree.at(log, index).term });
  }
}

function hasRecoveredFrom({ isOver }: RuleViolation): boolean {
  return isOver?.() === true;
}
