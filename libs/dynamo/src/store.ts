import { encode, MESSAGE_LIFETIME_MS } from '@lockstep/api';
import type { DynamoOptions, Host, NodeId } from '@lockstep/api';
import { digestOf, MerkleTree, pathOf } from './merkle.ts';
import { Ring } from './ring.ts';
import type { Membership } from './ring.ts';
import { isSame, merge, NOTHING } from './versions.ts';
import type { Dot, Versions } from './versions.ts';

/** One server's state for a key, in the form that it sends to other servers. */
export interface Copy extends Versions {
  /** For a removed key, the servers that are known to have the tombstone. */
  readonly knownBy: readonly NodeId[];
}

/** A key and its state. */
export type KeyCopy = readonly [key: string, copy: Copy];

/** The state of a key that this server doesn't hold. */
export const UNKNOWN: Copy = { ...NOTHING, knownBy: [] };

/** A copy as stored on disk, with this server's latest dot for the key. The next write uses the following number. */
interface Stored {
  readonly copy: Copy;
  readonly latest: Dot | undefined;
}

/** How long a tombstone is kept after all servers have it. By then, all older messages have expired. */
const REMEMBER_MS = 2 * MESSAGE_LIFETIME_MS;
const KEY = 'key/';

/** One server's keys, in memory and on disk. */
export class Store {
  readonly #trees: ReadonlyMap<NodeId, MerkleTree>;
  /** The keys that belong on other servers, each with the home servers that already have it. */
  readonly #strays = new Map<string, Set<NodeId>>();
  readonly #host: Host;
  readonly #copies: DynamoOptions['copies'];
  #ring: Ring;
  readonly #stored = new Map<string, Stored>();
  /** The tombstones that all members have, and how long this server has known that. */
  readonly #settledMs = new Map<string, number>();
  #written: Promise<unknown> = Promise.resolve();

  /** Loads the store from disk. */
  static async open(host: Host, peers: readonly NodeId[], options: DynamoOptions): Promise<Store> {
    const { members = [host.id, ...peers].toSorted(), copies } = options;
    const membership = (await host.disk.read<Membership>('members')) ?? { change: 0, members };
    const store = new Store(host, peers, new Ring(membership, copies), copies);
    for (const [name, stored] of await host.disk.entries<Stored>(KEY)) {
      store.#hold(name.slice(KEY.length), stored);
    }
    return store;
  }

  private constructor(host: Host, peers: readonly NodeId[], ring: Ring, copies: DynamoOptions['copies']) {
    this.#trees = new Map(peers.map((peer) => [peer, new MerkleTree()]));
    this.#host = host;
    this.#ring = ring;
    this.#copies = copies;
  }

  get ring(): Ring {
    return this.#ring;
  }

  /** Returns the tree of keys that this server and `peer` must keep in sync. */
  tree(peer: NodeId): MerkleTree {
    return this.#trees.get(peer) ?? new MerkleTree();
  }

  /** Returns the keys that we hold for `peer` and that it doesn't have yet (Dynamo §4.6, hinted handoff). */
  straysOf(peer: NodeId): string[] {
    const isMissing = ([key, having]: readonly [string, Set<NodeId>]): boolean =>
      !having.has(peer) && this.#ring.homes(key).includes(peer);
    return [...this.#strays].filter(isMissing).map(([key]) => key);
  }

  /** Adopts a membership if it's newer than ours. Many keys may then belong on other servers. */
  async setMembers(membership: Membership): Promise<void> {
    if (membership.change <= this.#ring.membership.change) return;
    this.#ring = new Ring(membership, this.#copies);
    for (const [key, stored] of this.#stored) this.#hold(key, stored);
    await this.#write({ members: membership });
  }

  /** Returns a key's state once it's on disk, so that nobody sees state that a crash could undo. */
  async read(key: string): Promise<Copy> {
    const copy = this.#copy(key);
    await this.#written;
    return copy;
  }

  /**
   * Updates a key with a new dot from this server. If the server has no state for the key, it uses a new actor name.
   * It may have forgotten its writes under the old name, or lost its disk.
   */
  async write(key: string, change: (known: Versions, event: Dot) => Versions): Promise<void> {
    const { actor, count } = this.#stored.get(key)?.latest ?? {
      actor: `${this.#host.id}.${this.#host.random.integer(0, 0xffffffff).toString(36)}`,
      count: 0,
    };
    const latest = { actor, count: count + 1 };
    this.#keep([[key, { copy: this.#signed(change(this.#copy(key), latest)), latest }]]);
    await this.#written;
  }

  /** Merges in another server's state. */
  async learn(news: readonly KeyCopy[]): Promise<void> {
    this.#keep(
      news.map(([key, theirs]) => {
        const ours = this.#copy(key);
        const merged = merge(ours, theirs);
        const knownBy = [ours, theirs].filter((copy) => isSame(copy, merged)).flatMap((copy) => copy.knownBy);
        return [key, { copy: this.#signed(merged, knownBy), latest: this.#stored.get(key)?.latest }];
      }),
    );
    await this.#written;
  }

  /** Records that a home server has this copy of a stray key. Once all of them do, we drop our copy. */
  given([key, copy]: KeyCopy, to: NodeId): void {
    const having = this.#strays.get(key);
    if (having === undefined || !isEqual(copy, this.#copy(key))) return;
    having.add(to);
    if (!this.#ring.homes(key).every((home) => having.has(home))) return;
    const latest = this.#stored.get(key)?.latest;
    if (latest === undefined) return this.#drop(key);
    const stored = { copy: UNKNOWN, latest };
    this.#hold(key, stored);
    void this.#write({ [KEY + key]: stored });
  }

  /** Deletes tombstones that all servers have had for long enough. `ms` is the time since the previous call. */
  forget(ms: number): void {
    for (const [key, settledMs] of this.#settledMs) {
      this.#settledMs.set(key, settledMs + ms);
      if (settledMs >= REMEMBER_MS) this.#drop(key);
    }
  }

  #copy(key: string): Copy {
    return this.#stored.get(key)?.copy ?? UNKNOWN;
  }

  /** Adds this server to a tombstone's `knownBy` list. */
  #signed({ clock, versions }: Versions, knownBy: readonly NodeId[] = []): Copy {
    const signers = versions.length > 0 ? [] : [...new Set([...knownBy, this.#host.id])].toSorted();
    return { clock, versions, knownBy: signers };
  }

  #keep(all: readonly (readonly [key: string, stored: Stored])[]): void {
    const changed = all.filter(([key, { copy }]) => !isUnknown(copy) && !isEqual(copy, this.#copy(key)));
    if (changed.length === 0) return;
    for (const [key, stored] of changed) this.#hold(key, stored);
    const batch = Object.fromEntries(changed.map(([key, stored]) => [KEY + key, stored]));
    void this.#write(batch);
  }

  #write(batch: Readonly<Record<string, unknown>>): Promise<unknown> {
    return (this.#written = Promise.all([this.#written, this.#host.disk.write(batch)]));
  }

  #drop(key: string): void {
    this.#hold(key, { copy: UNKNOWN, latest: undefined });
    this.#stored.delete(key);
    void this.#write({ [KEY + key]: undefined });
  }

  #hold(key: string, stored: Stored): void {
    const { id } = this.#host;
    const { members } = this.#ring;
    const { copy } = stored;
    const homes = this.#ring.homes(key);
    const isRemoved = copy.versions.length === 0;
    // Leave settled tombstones out of the trees, because servers delete them at different times.
    const isSettled = isRemoved && members.every((server) => copy.knownBy.includes(server));
    const digest = isSettled || isUnknown(copy) ? undefined : digestOfCopy([key, copy]);
    this.#stored.set(key, stored);
    const path = pathOf(key);
    for (const [peer, tree] of this.#trees) {
      // All members must learn of a removal, because any of them may hold an old version as a stand-in.
      const isShared = isRemoved
        ? members.includes(id) && members.includes(peer) && (homes.includes(id) || homes.includes(peer))
        : homes.includes(id) && homes.includes(peer);
      tree.set(key, isShared ? digest : undefined, path);
    }
    const isStray = !isUnknown(copy) && !homes.includes(id) && (!isRemoved || !members.includes(id));
    if (isStray) this.#strays.set(key, new Set());
    else this.#strays.delete(key);
    if (!isSettled || isUnknown(copy)) this.#settledMs.delete(key);
    else if (!this.#settledMs.has(key)) this.#settledMs.set(key, 0);
  }
}

/** Returns a digest of a key's state, for detecting differences between servers. */
export function digestOfCopy([key, copy]: KeyCopy): number {
  return digestOf(encode([key, copy]));
}

/** Returns true if two copies have the same state. */
export function isEqual(a: Copy, b: Copy): boolean {
  return isSame(a, b) && a.knownBy.length === b.knownBy.length;
}

function isUnknown({ clock }: Copy): boolean {
  return Object.keys(clock).length === 0;
}
