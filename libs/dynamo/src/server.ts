/*
 * One server's protocol. It spreads data in two ways:
 *
 * - A client's request goes to the key's owners, and waits for a quorum of replies (Dynamo §4.5). If an owner doesn't
 *   reply, another server stands in for it (§4.6).
 * - Anti-entropy runs in the background, and repairs whatever those requests missed (§4.7). It also passes on the
 *   membership, and hands off the hints.
 *
 * store.ts decides what this server keeps, and which keys it shares with each peer.
 */
import { RpcError } from '@lockstep/api';
import type {
  CallContext,
  Client,
  Dynamo,
  DynamoData,
  DynamoUpdate,
  DynamoVersions,
  Host,
  NodeId,
  Value,
} from '@lockstep/api';
import { DEPTH } from './merkle.ts';
import type { Membership } from './ring.ts';
import { digestOfCopy, isEqual, UNKNOWN } from './store.ts';
import type { Copy, KeyCopy, Store } from './store.ts';
import { dataOf, update, versionsOfMember } from './types.ts';
import { clockOf, merge, put, removal } from './versions.ts';
import type { Clock, Versions } from './versions.ts';

/** The RPCs between servers. */
export interface DynamoRpc {
  /** Returns this server's state for a key. */
  read(key: string): Promise<Copy>;
  /** Merges in the caller's copies, and returns this server's copies where they differ. */
  exchange(copies: readonly KeyCopy[]): Promise<readonly KeyCopy[]>;
  /** Returns the keys whose digests differ on this server. */
  differing(keys: readonly KeyDigest[]): Promise<readonly string[]>;
  /** Returns the membership, and the root digest of the keys shared with the caller. */
  root(args: undefined, context: CallContext): { readonly membership: Membership; readonly digest: number };
  /** Returns the digests of these nodes' children. */
  digests(paths: readonly string[], context: CallContext): readonly (readonly number[])[];
  /** Returns the keys and digests in these leaves. */
  leaves(paths: readonly string[], context: CallContext): readonly KeyDigest[];
}

type KeyDigest = readonly [key: string, digest: number];

interface QuorumOptions {
  /** How many servers to call at once. Default: as many as own the key. */
  readonly width?: number | undefined;
  /** When the client's request arrived. Default: now. */
  readonly since?: number | undefined;
}

/** The interval between comparisons with another server, in ms. */
const COMPARE_MS = 100;
/** The delay before trying another server after a failed call, in ms. */
const RETRY_MS = 5;
/** The maximum number of keys in one message. */
const KEYS_PER_MESSAGE = 50;
/** A server that doesn't reply in this time counts as unreachable. */
const CALL = { timeoutMs: 150 };
/** After this long, a request has time for only one more round of calls, so we send it to all remaining servers. */
const HURRY_MS = 2 * CALL.timeoutMs;

/** One server. It replies to clients as soon as it has a quorum, and synchronizes the replicas in the background. */
export class Server implements Dynamo {
  readonly #host: Host;
  readonly #store: Store;
  readonly #quorum: number;

  constructor(host: Host, store: Store, quorum: number) {
    this.#host = host;
    this.#store = store;
    this.#quorum = quorum;
  }

  // Clients' requests

  async get(key: string): Promise<DynamoVersions> {
    const { clock, versions } = await this.#readQuorum(key);
    return { values: versions.map(({ value }) => String(value)), context: clock };
  }

  async put(key: string, value: string, context: Value = {}): Promise<void> {
    await this.#store.write(key, (known, dot) => put(known, context as Clock, dot, value));
    await this.#writeQuorum(key);
  }

  async remove(key: string, context: Value): Promise<void> {
    await this.#learn(key, removal(context as Clock));
    await this.#writeQuorum(key);
  }

  async update(key: string, change: DynamoUpdate): Promise<void> {
    // The read and the write share one deadline.
    const since = this.#host.clock.now();
    // We may not own the key, so first find out which versions there are to replace.
    const known = await this.#readQuorum(key);
    await this.#learn(key, known);
    if (change.kind === 'erase') {
      // An erase adds no version, so it needs no dot.
      const erased = versionsOfMember(known, change.member);
      await this.#learn(key, removal(clockOf(erased)));
    } else {
      await this.#store.write(key, (latest, dot) => update(latest, dot, change));
    }
    await this.#writeQuorum(key, since);
  }

  async read(key: string): Promise<DynamoData> {
    return dataOf(await this.#readQuorum(key));
  }

  setMembers(members: readonly NodeId[], change: number): Promise<void> {
    return this.#store.setMembers({ members, change });
  }

  // Quorums

  /** Reads a key from a quorum and merges the results. */
  async #readQuorum(key: string): Promise<Versions> {
    const readFrom = (server: NodeId): Promise<Copy> =>
      server === this.#host.id ? this.#store.read(key) : this.#peer(server).read(key, CALL);
    const isOwnCopyEnough = this.#quorum === 1 && this.#isOwner(key);
    const copies = await this.#callQuorum(key, readFrom, { width: isOwnCopyEnough ? 1 : undefined });
    // Even if we weren't part of the quorum, we may hold a hint that the others don't have yet.
    return copies.reduce<Versions>(merge, await this.#store.read(key));
  }

  /** Waits until a quorum has this server's state for a key. */
  async #writeQuorum(key: string, since?: number): Promise<void> {
    const send = async (server: NodeId): Promise<void> => {
      // The caller has already stored the state here.
      if (server !== this.#host.id) await this.#exchangeWith(server, [key]);
    };
    await this.#callQuorum(key, send, { since });
  }

  /**
   * Calls servers for a key until a quorum has replied, and returns the replies. It never gives up.
   *
   * The servers wait in a queue, in the order of the key's preference list. Several calls run at once. When one fails,
   * its server goes to the back of the queue, and the next server stands in for it (Dynamo §4.6, sloppy quorum).
   */
  #callQuorum<T>(
    key: string,
    call: (server: NodeId) => Promise<T>,
    { width = this.#store.ring.ownersOf(key).length, since = this.#host.clock.now() }: QuorumOptions,
  ): Promise<T[]> {
    const { id } = this.#host;
    const others = this.#store.ring.preferenceList(key).filter((server) => server !== id);
    // If we don't own the key, we go last. Counting ourselves early would keep read and write quorums from overlapping.
    const waiting = this.#isOwner(key) ? [id, ...others] : [...others, id];
    const untried = new Set(waiting);
    const answers: T[] = [];
    return new Promise((resolve) => {
      const callNext = async (): Promise<void> => {
        const server = waiting.shift();
        if (server === undefined || answers.length >= this.#quorum) return;
        untried.delete(server);
        // In a large cluster, one timeout after another would miss the deadline. So a late call also starts the next.
        if (untried.size > 0 && this.#host.clock.now() - since >= HURRY_MS) void callNext();
        try {
          answers.push(await call(server));
        } catch (error) {
          if (!(error instanceof RpcError)) throw error;
          waiting.push(server);
          // Calls can fail immediately, so wait before retrying.
          await this.#host.clock.sleep(RETRY_MS);
          return callNext();
        }
        if (answers.length === this.#quorum) resolve([...answers]);
      };
      const calls = Math.max(width, this.#quorum);
      for (let i = 0; i < calls; i++) void callNext();
    });
  }

  // Other servers' requests

  readonly service: DynamoRpc = {
    read: (key) => this.#store.read(key),
    exchange: async (copies) => {
      await this.#store.learn(copies);
      const ours = await this.#copies(copies.map(([key]) => key));
      const theirs = new Map(copies);
      return ours.filter(([key, copy]) => !isEqual(copy, theirs.get(key) ?? UNKNOWN));
    },
    differing: async (keys) => {
      const ours = await this.#copies(keys.map(([key]) => key));
      const theirs = new Map(keys);
      const differing = ours.filter(([key, copy]) => digestOfCopy([key, copy]) !== theirs.get(key));
      return differing.map(([key]) => key);
    },
    root: (_, { from }) => ({ membership: this.#store.ring.membership, digest: this.#store.tree(from).root }),
    digests: (paths, { from }) => paths.map((path) => this.#store.tree(from).children(path)),
    leaves: (paths, { from }) => paths.flatMap((path) => this.#store.tree(from).leaf(path)),
  };

  // Anti-entropy

  /** Compares this server with each peer in turn, forever, so every missed write arrives eventually. */
  async runAntiEntropy(peers: readonly NodeId[]): Promise<void> {
    for (let turn = this.#host.random.integer(0, peers.length); ; turn++) {
      await this.#host.clock.sleep(COMPARE_MS);
      this.#store.ageTombstones(COMPARE_MS);
      const peer = peers[turn % peers.length];
      const began = this.#host.clock.now();
      if (peer !== undefined) await ignoringRpcErrors(this.#compareWith(peer));
      // A server that has left may never reply. Waiting for it to time out must not delay the deletion of tombstones.
      const hasLeft = !this.#store.ring.members.includes(peer ?? this.#host.id);
      const hasTimedOut = this.#host.clock.now() - began > CALL.timeoutMs - 1; // The 1 ms allows for rounding.
      if (hasLeft && hasTimedOut) this.#store.ageTombstones(CALL.timeoutMs);
    }
  }

  /** Descends the Merkle tree where the digests differ, and exchanges the keys that it finds. */
  async #compareWith(id: NodeId): Promise<void> {
    const peer = this.#peer(id);
    const { membership, digest } = await peer.root(undefined, CALL);
    // Adopt the membership first. With different rings, two servers could hand a key to each other, and both delete it.
    await this.#store.setMembers(membership);
    await this.#handOff(id);
    const tree = this.#store.tree(id);
    if (digest === tree.root) return;
    // These are the tree's nodes that differ on the current level. The root's path is empty.
    let paths = [''];
    for (let level = 0; level < DEPTH && paths.length > 0; level++) {
      const theirs = await peer.digests(paths, CALL);
      paths = paths.flatMap((path, i) => tree.differing(path, theirs[i] ?? []));
    }
    if (paths.length === 0) return;
    const theirs = new Map(await peer.leaves(paths, CALL));
    const ours = new Map(paths.flatMap((path) => tree.leaf(path)));
    const keys = [...new Set([...theirs.keys(), ...ours.keys()])];
    const differing = keys.filter((key) => theirs.get(key) !== ours.get(key));
    await this.#exchangeWith(id, differing);
  }

  /** Sends a peer the hints that we hold for it. It may have got them from another server, so we ask first. */
  async #handOff(id: NodeId): Promise<void> {
    const hints = await this.#copies(this.#store.hintsFor(id));
    if (hints.length === 0) return;
    const digests = hints.map(([key, copy]): KeyDigest => [key, digestOfCopy([key, copy])]);
    const missing = await this.#peer(id).differing(digests, CALL);
    const present = hints.filter(([key]) => !missing.includes(key));
    for (const copy of present) this.#store.acknowledge(copy, id);
    await this.#exchangeWith(id, missing);
  }

  // Shared by requests and anti-entropy

  /** Sends a peer our copies of these keys, and merges in its copies. */
  async #exchangeWith(id: NodeId, keys: readonly string[]): Promise<void> {
    for (let from = 0; from < keys.length; from += KEYS_PER_MESSAGE) {
      const copies = await this.#copies(keys.slice(from, from + KEYS_PER_MESSAGE));
      const theirs = await this.#peer(id).exchange(copies, CALL);
      await this.#store.learn(theirs);
      for (const copy of copies) this.#store.acknowledge(copy, id);
    }
  }

  /** Merges a state into this server's copy of a key. */
  #learn(key: string, { clock, versions }: Versions): Promise<void> {
    return this.#store.learn([[key, { clock, versions, knownBy: [] }]]);
  }

  /** Returns our copies of these keys, once they're on disk. */
  #copies(keys: readonly string[]): Promise<KeyCopy[]> {
    return Promise.all(keys.map(async (key) => [key, await this.#store.read(key)] as const));
  }

  #isOwner(key: string): boolean {
    return this.#store.ring.ownersOf(key).includes(this.#host.id);
  }

  #peer(id: NodeId): Client<DynamoRpc> {
    return this.#host.peer<DynamoRpc>(id);
  }
}

/** Awaits `work` and ignores RPC errors. An unreachable server will catch up in a later comparison. */
async function ignoringRpcErrors(work: Promise<void>): Promise<void> {
  try {
    await work;
  } catch (error) {
    if (!(error instanceof RpcError)) throw error;
  }
}
