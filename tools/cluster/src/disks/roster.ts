import { randomUUID } from 'node:crypto';
import type { CallContext, Host, NodeId } from '@lockstep/api';

/** A `new` disk doesn't know yet whether it replaces a `lost` one. Only a `member` runs its log. */
export type DiskState = 'new' | 'lost' | 'member';

/** What any replicated log shows through its contract. */
export interface LogStatus {
  readonly term: number;
  readonly isLeader: boolean;
  /** The term of the last applied entry. */
  readonly appliedTerm: number;
}

/** What a server that has lost its disk can ask of a peer. */
export interface Demand {
  /** Accept the caller's disk instead of this one. Naming it makes a late request from an earlier disk harmless. */
  readonly replaces?: string | undefined;
  /** A leader of this term or an earlier one must give way. */
  readonly lastTerm?: number | undefined;
}

/** A server's state at one moment. */
export interface Answer {
  /** The disk that it accepts for each server, including its own. */
  readonly disks: Readonly<Record<NodeId, string | undefined>>;
  readonly state: DiskState;
  readonly setup: string;
  /** Absent until its log runs. */
  readonly log?: LogStatus | undefined;
  /** The highest mark that it has seen of the caller's disk, if any. marks.ts explains marks. */
  readonly seenMark?: number | undefined;
  /** True if the caller's mark doesn't follow the last one that this server has seen of that disk. */
  readonly isForked?: boolean;
}

/** The random tag of a mark, which a clone of the disk can't draw again. */
export interface MarkTag {
  readonly mark: number;
  readonly tag: string;
  /** The tag of the mark before it. */
  readonly previous: string | undefined;
}

/** What a server tells a peer about its disk. */
export interface Greeting extends Demand {
  readonly disk: string;
  readonly mark?: number;
  readonly tag?: MarkTag | undefined;
}

/** The RPCs that the servers of a group use to track each other's disks. */
export interface DisksRpc {
  greet(request: Greeting): Answer;
  /** The id of a server's disk, if this server knows it. */
  diskOf(server: NodeId): string | undefined;
  /** Returns the cluster's unique id. If the server has no id yet, it adopts the proposed one. */
  identity(proposal?: string): string | undefined;
}

/** The scope for these calls and their stored data. */
export const DISKS = 'disks';

const OWN = 'own';
const OF = 'of ';
const MARK_FOR = 'mark for ';
const SEEN_MARK = 'seen mark of ';
const TAG_FOR = 'tag for ';
const SEEN_TAG = 'seen tag of ';
const IDENTITY = 'identity';

/** A leader gives way by falling silent. It then serves again for a while, in case its log never replaces it. */
const SILENT_MS = 5_000;
const SILENT_EVERY_MS = 30_000;

/** Remembers which disk each server of a group has. Each disk has a random id. */
export class Roster {
  /** Set this once the log runs. */
  log: () => LogStatus | undefined = () => undefined;
  readonly host: Host;
  /** The options that all servers must share, as text for the user. */
  readonly setup: string;
  readonly disks = new Map<NodeId, string>();
  /** The peers that lack an RPC that this server needs. Its log treats them as down. */
  readonly refused = new Set<NodeId>();
  /** The peers that have found no sign that this disk is an old copy. Its log treats the others as down. */
  readonly checkedBy = new Set<NodeId>();
  /** The number of writes that the log has started in this boot. */
  logWrites = 0;
  /** This disk's stored marks, by peer. */
  readonly #marks = new Map<NodeId, number>();
  /** The highest marks of other disks, by their ids. */
  readonly #seenMarks = new Map<string, number>();
  readonly #tags = new Map<NodeId, MarkTag>();
  readonly #seenTags = new Map<string, MarkTag>();
  #state: DiskState = 'new';
  #stored = Promise.resolve();
  #silence = { lastTerm: -1, since: -Infinity };

  constructor(host: Host, setup: string) {
    this.host = host.scope(DISKS);
    this.setup = setup;
  }

  /** Loads the roster and starts answering. The arguments apply only to a disk that has no id yet. */
  async open(id: string, state: DiskState): Promise<void> {
    const { disk, serve } = this.host;
    const own = await disk.read<{ id: string; isKnown: boolean; isLost?: boolean }>(OWN);
    const load = async <T>(prefix: string, into: Map<string, T>): Promise<void> => {
      for (const [name, value] of await disk.entries<T>(prefix)) into.set(name.slice(prefix.length), value);
    };
    await Promise.all([
      load(OF, this.disks),
      load(MARK_FOR, this.#marks),
      load(SEEN_MARK, this.#seenMarks),
      load(TAG_FOR, this.#tags),
      load(SEEN_TAG, this.#seenTags),
    ]);
    this.disks.set(this.host.id, own?.id ?? id);
    // Persist the id before any server sees it, so that it is the same after a crash.
    if (own === undefined) await this.become(state);
    else this.#state = own.isLost === true ? 'lost' : own.isKnown ? 'member' : 'new';
    serve({
      greet: (request: Greeting, { from }: CallContext) => this.#answer(from, request),
      identity: async (proposal?: string): Promise<string | undefined> => {
        const known = await disk.read<string>(IDENTITY);
        if (known === undefined && proposal !== undefined) await disk.write({ [IDENTITY]: proposal });
        return known ?? proposal;
      },
      diskOf: (server: NodeId) => this.disks.get(server),
    });
  }

  get own(): string {
    return this.disks.get(this.host.id) ?? '';
  }

  get state(): DiskState {
    return this.#state;
  }

  /** True while a returning server waits for this one to leave its term. */
  get wantsElection(): boolean {
    const { lastTerm, since } = this.#silence;
    return this.host.clock.now() < since + SILENT_MS && (this.log()?.term ?? 0) <= lastTerm;
  }

  become(state: DiskState): Promise<void> {
    this.#state = state;
    return this.#store({ [OWN]: { id: this.own, isKnown: state === 'member', isLost: state === 'lost' } });
  }

  markFor(peer: NodeId): number {
    return this.#marks.get(peer) ?? 0;
  }

  /** Greetings carry the new mark only once it's stored. Otherwise a crash would look like an old copy. */
  async raiseMark(peer: NodeId): Promise<void> {
    const mark = this.markFor(peer) + 1;
    const tag = { mark, tag: randomUUID(), previous: tagOf(mark - 1, this.#tags.get(peer))?.tag };
    await this.#store({ [MARK_FOR + peer]: mark, [TAG_FOR + peer]: tag });
    this.#marks.set(peer, mark);
    this.#tags.set(peer, tag);
  }

  /** Exchanges disks with a peer. Returns undefined if it doesn't respond. */
  async greet(id: NodeId, demand: Demand = {}): Promise<Answer | undefined> {
    const peer = this.host.peer<DisksRpc>(id);
    const before = this.disks.get(id);
    const mark = this.markFor(id);
    const greeting = { ...demand, disk: this.own, mark, tag: tagOf(mark, this.#tags.get(id)) };
    const answer = await peer.greet(greeting).catch(() => undefined);
    const disk = answer?.disks[id];
    if (answer === undefined || disk === undefined) return undefined;
    // A lost server may have recorded a peer's replaced disk, so a later answer overwrites that record.
    this.#accept(id, disk, this.#state === 'lost' ? before : undefined);
    return answer;
  }

  async #answer(from: NodeId, { disk, mark = 0, tag, replaces, lastTerm }: Greeting): Promise<Answer> {
    this.#accept(from, disk, replaces);
    const isForked = !follows(tag, tagOf(this.#seenMarks.get(disk), this.#seenTags.get(disk)));
    const seenMark = isForked ? this.#seenMarks.get(disk) : this.#noteMark(disk, mark, tag);
    const now = this.host.clock.now();
    const isDue = now > this.#silence.since + SILENT_EVERY_MS;
    if (lastTerm !== undefined && (isDue || lastTerm > this.#silence.lastTerm))
      this.#silence = { lastTerm, since: now };
    const disks = Object.fromEntries(this.disks);
    const answer = { disks, state: this.#state, setup: this.setup, log: this.log(), seenMark, isForked };
    await this.#stored;
    return answer;
  }

  #accept(id: NodeId, disk: string, replaces: string | undefined): void {
    const known = this.disks.get(id);
    if (known === disk || (known !== undefined && known !== replaces)) return;
    this.disks.set(id, disk);
    // The host reports a failed write, and this server then stops answering.
    this.#store({ [OF + id]: disk }).catch(() => undefined);
  }

  /** Returns the highest mark of that disk. */
  #noteMark(disk: string, mark: number, tag: MarkTag | undefined): number {
    const seen = this.#seenMarks.get(disk) ?? 0;
    if (mark <= seen) return seen;
    this.#seenMarks.set(disk, mark);
    if (tag !== undefined) this.#seenTags.set(disk, tag);
    this.#store({ [SEEN_MARK + disk]: mark, [SEEN_TAG + disk]: tag }).catch(() => undefined);
    return mark;
  }

  #store(batch: Record<string, unknown>): Promise<void> {
    return (this.#stored = this.#stored.then(() => this.host.disk.write(batch)));
  }
}

/** Returns the tag if it belongs to this mark. A release without tags raises only the mark. */
function tagOf(mark: number | undefined, tag: MarkTag | undefined): MarkTag | undefined {
  return tag?.mark === mark ? tag : undefined;
}

/** A disk raises a mark only once the peer has stored it. So it shows the mark that the peer has seen, or the next. */
function follows(shown: MarkTag | undefined, seen: MarkTag | undefined): boolean {
  // A lower mark comes from a delayed greeting, or from an old copy that will learn of the higher one.
  if (shown === undefined || seen === undefined || shown.mark < seen.mark) return true;
  return seen.tag === (shown.mark === seen.mark ? shown.tag : shown.previous);
}
