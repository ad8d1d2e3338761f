import { randomUUID } from 'node:crypto';
import type { CallContext, Host, NodeId } from '@lockstep/api';
import type { View } from './disputes.ts';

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
export interface DiskRecoveryRequest {
  /** Accept the caller's disk instead of this one. Naming it makes a late request from an earlier disk harmless. */
  readonly replaces?: string | undefined;
  /** A leader of this term or an earlier one must give way. */
  readonly lastTerm?: number | undefined;
}

/** A server's state at one moment. */
export interface ServerState {
  /** The disk that it accepts for each server, including its own. */
  readonly disks: Readonly<Record<NodeId, string | undefined>>;
  readonly state: DiskState;
  readonly setup: string;
  /** Absent until its log runs. */
  readonly log?: LogStatus | undefined;
  /** The last mark that it has seen of the caller's disk, if any. marks.ts explains marks. */
  readonly seenMark?: number | undefined;
  /** The boot that raised that mark. */
  readonly seenBoot?: string | undefined;
  /** True if its disk lacks the mark that the caller has seen of it. */
  readonly lacksMark?: boolean;
  /** The random id of its current boot. */
  readonly boot?: string;
  /** How it relates to each peer that it has met in this boot. */
  readonly views?: Readonly<Record<NodeId, View>>;
}

/** How far a disk has come. */
export interface Mark {
  readonly count: number;
  /** The boot that raised the mark. Releases up to 2.0.0 name none. */
  readonly boot?: string | undefined;
}

/** What a server tells a peer about its disk. */
export interface DiskHandshake extends DiskRecoveryRequest {
  readonly disk: string;
  /** The last mark that the caller has seen of the peer's disk. */
  readonly seen?: Mark;
  /** The caller's new mark, and the boot that raised it. */
  readonly mark?: number;
  readonly boot?: string;
  /** The mark that the new one replaces. If the peer has seen another, it keeps that as evidence. */
  readonly after?: Mark;
}

/** The RPCs that the servers of a group use to track each other's disks. */
export interface DisksRpc {
  greet(request: DiskHandshake): ServerState;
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
const BOOT_MARK = 'boot mark ';
const SEEN_BOOT = 'seen boot of ';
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
  /** How this server relates to each peer that it has met in this boot. */
  readonly views = new Map<NodeId, View>();
  /** True while a dispute keeps the log from all peers. */
  isPaused = false;
  /** The number of writes that the log has started in this boot. */
  logWrites = 0;
  /** This disk's stored marks, by peer. */
  readonly #marks = new Map<NodeId, number>();
  /** The highest marks of other disks, by their ids. */
  readonly #seenMarks = new Map<string, number>();
  /** The last mark that each boot of this disk has raised, by peer and boot. */
  readonly #bootMarks = new Map<string, number>();
  /** The last marks of other disks that named their boot, by the disks' ids. */
  readonly #seenBoots = new Map<string, Mark>();
  readonly #boot = randomUUID();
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
      load(BOOT_MARK, this.#bootMarks),
      load(SEEN_BOOT, this.#seenBoots),
    ]);
    this.disks.set(this.host.id, own?.id ?? id);
    // Persist the id before any server sees it, so that it is the same after a crash.
    if (own === undefined) await this.become(state);
    else this.#state = own.isLost === true ? 'lost' : own.isKnown ? 'member' : 'new';
    serve({
      greet: (request: DiskHandshake, { from }: CallContext) => this.#answer(from, request),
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

  /** True if this disk has raised a mark that a peer has seen. */
  hasMark(peer: NodeId, { count, boot }: Mark): boolean {
    const reached = boot === undefined ? this.#marks.get(peer) : this.#bootMarks.get(`${peer} ${boot}`);
    return count <= (reached ?? 0);
  }

  /** True if this server has worked with that disk of a peer, and has accepted another one since. */
  hasRetired(peer: NodeId, disk: string | undefined): boolean {
    return disk !== undefined && disk !== this.disks.get(peer) && this.#seenMarks.has(disk);
  }

  /** Greetings carry the new mark only once it's stored. Otherwise a crash would look like an old copy. */
  async raiseMark(peer: NodeId): Promise<void> {
    const mark = this.markFor(peer) + 1;
    const key = `${peer} ${this.#boot}`;
    await this.#store({ [MARK_FOR + peer]: mark, [BOOT_MARK + key]: mark });
    this.#marks.set(peer, mark);
    this.#bootMarks.set(key, mark);
  }

  /**
   * Exchanges disks with a peer. Returns undefined if it doesn't respond.
   *
   * @param after shows the peer the mark that this boot has raised, as the successor of this one.
   */
  async greet(id: NodeId, request: DiskRecoveryRequest = {}, after?: Mark): Promise<ServerState | undefined> {
    const peer = this.host.peer<DisksRpc>(id);
    const before = this.disks.get(id);
    const shown = after && { mark: this.markFor(id), boot: this.#boot, after };
    const greeting = { ...request, ...shown, disk: this.own, seen: this.#seenOf(before ?? '') };
    const state = await peer.greet(greeting).catch(() => undefined);
    const disk = state?.disks[id];
    if (state === undefined || disk === undefined) return undefined;
    // A lost server may have recorded a peer's replaced disk, so a later answer overwrites that record.
    this.#accept(id, disk, this.#state === 'lost' ? before : undefined);
    return state;
  }

  async #answer(from: NodeId, handshake: DiskHandshake): Promise<ServerState> {
    const { disk, seen, replaces, lastTerm } = handshake;
    this.#accept(from, disk, replaces);
    const lacksMark = seen !== undefined && !this.hasMark(from, seen);
    if (!lacksMark && disk === this.disks.get(from)) this.#noteMark(handshake);
    const { count: seenMark, boot: seenBoot } = this.#seenOf(disk);
    const now = this.host.clock.now();
    const isDue = now > this.#silence.since + SILENT_EVERY_MS;
    if (lastTerm !== undefined && (isDue || lastTerm > this.#silence.lastTerm))
      this.#silence = { lastTerm, since: now };
    const disks = Object.fromEntries(this.disks);
    const marks = { seenMark, seenBoot, lacksMark, boot: this.#boot, views: Object.fromEntries(this.views) };
    const answer = { disks, state: this.#state, setup: this.setup, log: this.log(), ...marks };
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

  #seenOf(disk: string): Mark {
    const count = this.#seenMarks.get(disk) ?? 0;
    const named = this.#seenBoots.get(disk);
    // After a downgrade, the count may have gone on without its boot.
    return named?.count === count ? named : { count };
  }

  #noteMark({ disk, mark = 0, boot, after }: DiskHandshake): void {
    const seen = this.#seenOf(disk);
    const follows = after === undefined || (after.count === seen.count && after.boot === seen.boot);
    if (mark <= seen.count || !follows) return;
    const named = { count: mark, boot };
    this.#seenMarks.set(disk, mark);
    this.#seenBoots.set(disk, named);
    this.#store({ [SEEN_MARK + disk]: mark, [SEEN_BOOT + disk]: named }).catch(() => undefined);
  }

  #store(batch: Record<string, unknown>): Promise<void> {
    return (this.#stored = this.#stored.then(() => this.host.disk.write(batch)));
  }
}
