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
}

/** The RPCs that the servers of a group use to track each other's disks. */
export interface DisksRpc {
  greet(request: Demand & { readonly disk: string }): Answer;
  /** The id of a server's disk, if this server knows it. */
  diskOf(server: NodeId): string | undefined;
  /** Returns the cluster's unique id. If the server has no id yet, it adopts the proposed one. */
  identity(proposal?: string): string | undefined;
}

/** The scope for these calls and their stored data. */
export const DISKS = 'disks';

const OWN = 'own';
const OF = 'of ';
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
    for (const [name, known] of await disk.entries<string>(OF)) this.disks.set(name.slice(OF.length), known);
    this.disks.set(this.host.id, own?.id ?? id);
    // Persist the id before any server sees it, so that it is the same after a crash.
    if (own === undefined) await this.become(state);
    else this.#state = own.isLost === true ? 'lost' : own.isKnown ? 'member' : 'new';
    serve({
      greet: (request: Demand & { disk: string }, { from }: CallContext) => this.#answer(from, request),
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

  /** Exchanges disks with a peer. Returns undefined if it doesn't respond. */
  async greet(id: NodeId, demand: Demand = {}): Promise<Answer | undefined> {
    const peer = this.host.peer<DisksRpc>(id);
    const before = this.disks.get(id);
    const answer = await peer.greet({ ...demand, disk: this.own }).catch(() => undefined);
    const disk = answer?.disks[id];
    if (answer === undefined || disk === undefined) return undefined;
    // A lost server may have recorded a peer's replaced disk, so a later answer overwrites that record.
    this.#accept(id, disk, this.#state === 'lost' ? before : undefined);
    return answer;
  }

  async #answer(from: NodeId, { disk, replaces, lastTerm }: Demand & { disk: string }): Promise<Answer> {
    this.#accept(from, disk, replaces);
    const now = this.host.clock.now();
    const isDue = now > this.#silence.since + SILENT_EVERY_MS;
    if (lastTerm !== undefined && (isDue || lastTerm > this.#silence.lastTerm))
      this.#silence = { lastTerm, since: now };
    const disks = Object.fromEntries(this.disks);
    const answer = { disks, state: this.#state, setup: this.setup, log: this.log() };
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

  #store(batch: Record<string, unknown>): Promise<void> {
    return (this.#stored = this.#stored.then(() => this.host.disk.write(batch)));
  }
}
