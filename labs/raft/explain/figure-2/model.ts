/* What the messages of a run prove about its servers. */
import type { NodeId } from '@lockstep/api';
import type { Sentence } from '@lockstep/sentences';
import type { Fact, Received } from '@lockstep/test-harness/explain';
import type { RaftSeen } from '../../src/seen.ts';
import { canCause, type Title } from '../causes.ts';
import { LogTree, START, type EntryId } from './log-tree.ts';
import type { Request } from './messages.ts';
import { say } from './words.ts';

/** Something that a server did, or that happened to it. */
export type Step = Fact<RaftSeen>;

/** A step that Figure 2 doesn't allow. */
export interface Breach {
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
export interface Handling extends Pick<Server, 'term' | 'atLeast' | 'atMost'> {
  readonly request: Request;
}

/** What a leader has sent to one follower, and what it got back. */
export interface Progress {
  match: number;
  sent: Step;
  /** The kind and position of the latest request, and when they last changed. */
  shape?: string;
  variedMs?: number;
  /** When a request last went beyond `match`. */
  offeredMs?: number;
  /** The first of the latest replies that all had the same outcome for the same request. */
  repeated?: { readonly key: string; readonly at: Step; count: number };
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
  /** A lower bound on its term. */
  term = 0;
  /** The highest term that it has ever reported. Faulty code may go back from it. */
  highestTerm = 0;
  /** The highest term of a leader that has reached it. */
  offeredTerm = 0;
  isLeader = false;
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
  readonly handling = new Map<Received, Handling>();
  readonly votes = new Map<number, { readonly to: NodeId; readonly at: Step }>();
  readonly candidacies = new Map<number, { last: EntryId | undefined; readonly voters: Set<NodeId> }>();
  led: Leadership | undefined;
  /** The reply that last raised `durable`, and a later accepted request that ended before it. */
  acknowledged: Step | undefined;
  shorter: { readonly at: Step; readonly index: number } | undefined;
  /** The latest reply that it got, if that was positive. */
  latestYes: { readonly at: Step; readonly isVote: boolean } | undefined;
  /** The latest positive reply to a request of an earlier term, and the term in which it arrived. */
  staleYes: (Server['latestYes'] & { readonly term: number }) | undefined;
  /** The latest request that it has accepted from a leader. */
  accepted: Received | undefined;
  /** Its replies to stale requests with entries, and where those ended. It may have taken them all the same. */
  readonly staleOffers: { readonly at: Step; readonly end: EntryId }[] = [];
  crash: Step | undefined;
  /** Since when it has run with no pause, slow disk or wrong clock. Rules about time apply only then. */
  steadySinceMs = Infinity;
  hasWrongClock = false;
  /** The latest reason to restart its election timer, and the requests that it has rejected since. */
  timer: { readonly since: Step; readonly rejected: Step[] } | undefined;

  readonly id: NodeId;

  constructor(id: NodeId) {
    this.id = id;
  }

  restartTimer(since: Step): void {
    this.timer = { since, rejected: [] };
  }

  /** How much of a period it has run undisturbed. */
  steadyMs(fromMs: number, toMs: number): number {
    return this.hasWrongClock ? -1 : toMs - Math.max(fromMs, this.steadySinceMs);
  }

  /** Returns its crash after `earlier`, if there was one. */
  crashSince(earlier: Step | undefined): Step | undefined {
    return earlier && this.crash && this.crash.atMs >= earlier.atMs ? this.crash : undefined;
  }
}

/** The state of the check. */
export class Model {
  readonly servers: ReadonlyMap<NodeId, Server>;
  readonly tree = new LogTree();
  readonly leaderships = new Map<number, Leadership>();
  /** The last entry that a leader has had the right to commit. */
  committed = START;
  /** False once a request has left out its log positions, or a breach has damaged a log. The other rules go on. */
  knowsLogs = true;
  /** The index that stands for an empty log in messages: 0, or -1. */
  origin = 0;
  /** The `leaderCommit` that stands for no committed entry. Some solutions send the first uncommitted index. */
  commitOrigin: number | undefined;
  /** The time of the latest fact. */
  nowMs = 0;
  /** Every rule relies on terms or on logs, so the check ends once a breach has damaged both. */
  isStopped = false;
  readonly #breaches = new Map<string, Breach>();

  constructor(ids: readonly NodeId[]) {
    this.servers = new Map(ids.map((id) => [id, new Server(id)]));
  }

  /** The steps from which the cluster hasn't recovered, oldest first. */
  breachesAt(endMs: number): Breach[] {
    return [...this.#breaches.values()]
      .filter(({ isOver }) => isOver?.() !== true)
      .filter(
        ({ at, graceMs }) =>
          graceMs === undefined || (this.servers.get(at.node)?.steadyMs(at.atMs, endMs) ?? 0) > graceMs,
      )
      .sort((a, b) => a.at.atMs - b.at.atMs);
  }

  report(breach: Breach): void {
    const key = `${breach.at.node} ${breach.title}`;
    const known = this.#breaches.get(key);
    if (known === undefined || known.isOver?.() === true) this.#breaches.set(key, breach);
    if (breach.isOver !== undefined || !canCause(breach.title, 'log')) return;
    this.knowsLogs = false;
    this.isStopped ||= canCause(breach.title, 'terms');
  }

  isMajority(count: number): boolean {
    return 2 * count > this.servers.size;
  }

  /** Notes that a server may now have this log. */
  allow(server: Server, log: EntryId): void {
    if (this.mayHave(server, log)) return;
    server.atMost = [...server.atMost.filter((old) => !this.tree.has(log, old)), log];
  }

  mayHave({ atMost }: Pick<Server, 'atMost'>, entry: EntryId): boolean {
    return atMost.some((log) => this.tree.has(log, entry));
  }

  /** Names an entry with the index that the messages use. */
  show({ index, term }: EntryId): Sentence {
    return say('position', { index: index + this.origin, term });
  }

  /** Says what a log has instead of this entry. */
  showInstead(log: EntryId, { index }: EntryId): Sentence {
    return log.index < index
      ? say('ends', { last: this.show(log) })
      : say('has another term', { term: this.tree.at(log, index).term });
  }
}
