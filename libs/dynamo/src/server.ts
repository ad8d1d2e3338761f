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
import { digestOfCopy, isEqual } from './store.ts';
import type { Copy, KeyCopy, Store } from './store.ts';
import { dataOf, replacedBy, update } from './types.ts';
import { eventsOf, merge, put, removal } from './versions.ts';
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

/** The interval between comparisons with another server, in ms. */
const COMPARE_MS = 100;
/** The delay before trying another server after a failed call, in ms. */
const AGAIN_MS = 5;
/** The maximum number of keys in one message. */
const KEYS = 50;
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

  async get(key: string): Promise<DynamoVersions> {
    const { clock, versions } = await this.#known(key);
    return { values: versions.map(({ value }) => String(value)), context: clock };
  }

  async put(key: string, value: string, context: Value = {}): Promise<void> {
    await this.#store.write(key, (known, event) => put(known, context as Clock, event, value));
    await this.#tell(key);
  }

  async remove(key: string, context: Value): Promise<void> {
    await this.#learn(key, removal(context as Clock));
    await this.#tell(key);
  }

  async update(key: string, change: DynamoUpdate): Promise<void> {
    const since = this.#host.clock.now();
    const known = await this.#known(key);
    await this.#learn(key, known);
    if (change.kind === 'erase') await this.#learn(key, removal(eventsOf(replacedBy(known, '', change))));
    else await this.#store.write(key, (latest, event) => update(latest, event, change));
    await this.#tell(key, since);
  }

  async read(key: string): Promise<DynamoData> {
    return dataOf(await this.#known(key));
  }

  setMembers(members: readonly NodeId[], change: number): Promise<void> {
    return this.#store.setMembers({ members, change });
  }

  /** The handlers for other servers' RPCs. */
  readonly service: DynamoRpc = {
    read: (key) => this.#store.read(key),
    exchange: async (copies) => {
      await this.#store.learn(copies);
      const ours = await this.#copies(copies.map(([key]) => key));
      return ours.filter(([, copy], i) => copies[i] === undefined || !isEqual(copy, copies[i][1]));
    },
    differing: async (keys) => {
      const ours = await this.#copies(keys.map(([key]) => key));
      return ours.filter((copy, i) => digestOfCopy(copy) !== keys[i]?.[1]).map(([key]) => key);
    },
    root: (_, { from }) => ({ membership: this.#store.ring.membership, digest: this.#store.tree(from).root }),
    digests: (paths, { from }) => paths.map((path) => this.#store.tree(from).children(path)),
    leaves: (paths, { from }) => paths.flatMap((path) => this.#store.tree(from).leaf(path)),
  };

  /**
   * Runs anti-entropy forever. It compares this server with each peer in turn, so every missed write arrives
   * eventually.
   */
  async compare(peers: readonly NodeId[]): Promise<void> {
    for (let turn = this.#host.random.integer(0, peers.length); ; turn++) {
      await this.#host.clock.sleep(COMPARE_MS);
      this.#store.forget(COMPARE_MS);
      const peer = peers[turn % peers.length];
      const began = this.#host.clock.now();
      if (peer !== undefined) await unlessCutOff(this.#compareWith(peer));
      // A server that has left may never reply. Waiting for it to time out must not delay the deletion of tombstones.
      const hasLeft = !this.#store.ring.members.includes(peer ?? this.#host.id);
      if (hasLeft && this.#host.clock.now() - began > CALL.timeoutMs - 1) this.#store.forget(CALL.timeoutMs);
    }
  }

  /** Descends the Merkle tree where the digests differ, and exchanges the keys that it finds. */
  async #compareWith(id: NodeId): Promise<void> {
    const peer = this.#peer(id);
    const { membership, digest } = await peer.root(undefined, CALL);
    await this.#store.setMembers(membership);
    await this.#handOff(id);
    const tree = this.#store.tree(id);
    if (digest === tree.root) return;
    let paths = [''];
    for (let level = 0; level < DEPTH && paths.length > 0; level++) {
      const theirs = await peer.digests(paths, CALL);
      paths = paths.flatMap((path, i) => tree.differing(path, theirs[i] ?? []));
    }
    if (paths.length === 0) return;
    const theirs = new Map(await peer.leaves(paths, CALL));
    const ours = new Map(paths.flatMap((path) => tree.leaf(path)));
    const keys = [...new Set([...theirs.keys(), ...ours.keys()])];
    await this.#exchangeWith(
      id,
      keys.filter((key) => theirs.get(key) !== ours.get(key)),
    );
  }

  /** Sends a peer the keys that we hold for it, unless it already got them from another server. */
  async #handOff(id: NodeId): Promise<void> {
    const strays = await this.#copies(this.#store.straysOf(id));
    if (strays.length === 0) return;
    const digests = strays.map((copy): KeyDigest => [copy[0], digestOfCopy(copy)]);
    const missing = await this.#peer(id).differing(digests, CALL);
    for (const copy of strays) if (!missing.includes(copy[0])) this.#store.given(copy, id);
    await this.#exchangeWith(id, missing);
  }

  /** Reads a key from a quorum and merges the results. */
  async #known(key: string): Promise<Versions> {
    const isLocal = this.#quorum === 1 && this.#holds(key);
    const copies = await this.#ask(key, isLocal ? 1 : undefined, (server) =>
      server === this.#host.id ? this.#store.read(key) : this.#peer(server).read(key, CALL),
    );
    return copies.reduce<Versions>(merge, await this.#store.read(key));
  }

  #learn(key: string, { clock, versions }: Versions): Promise<void> {
    return this.#store.learn([[key, { clock, versions, knownBy: [] }]]);
  }

  /** Waits until a quorum has this server's state for a key. */
  async #tell(key: string, since?: number): Promise<void> {
    const send = async (server: NodeId): Promise<void> => {
      if (server !== this.#host.id) await this.#exchangeWith(server, [key]);
    };
    await this.#ask(key, undefined, send, since);
  }

  /**
   * Calls `width` servers for a key (by default, as many as hold it), and returns the replies once there is a quorum.
   * If a server doesn't reply, the next one stands in for it (Dynamo §4.6, sloppy quorum).
   *
   * @param since when the client's request arrived.
   */
  #ask<T>(
    key: string,
    width: number | undefined,
    call: (server: NodeId) => Promise<T>,
    since = this.#host.clock.now(),
  ): Promise<T[]> {
    const { id } = this.#host;
    const others = this.#store.ring.order(key).filter((server) => server !== id);
    const waiting = this.#holds(key) ? [id, ...others] : [...others, id];
    const answers: T[] = [];
    const untried = new Set(waiting);
    return new Promise((resolve) => {
      const next = async (): Promise<void> => {
        const server = waiting.shift();
        if (server === undefined || answers.length >= this.#quorum) return;
        untried.delete(server);
        if (untried.size > 0 && this.#host.clock.now() - since >= HURRY_MS) void next();
        try {
          answers.push(await call(server));
        } catch (error) {
          if (!(error instanceof RpcError)) throw error;
          waiting.push(server);
          // Calls can fail immediately, so wait before retrying.
          await this.#host.clock.sleep(AGAIN_MS);
          return next();
        }
        if (answers.length === this.#quorum) resolve([...answers]);
      };
      const calls = Math.max(width ?? this.#store.ring.homes(key).length, this.#quorum);
      for (let i = 0; i < calls; i++) void next();
    });
  }

  async #exchangeWith(id: NodeId, keys: readonly string[]): Promise<void> {
    for (let from = 0; from < keys.length; from += KEYS) {
      const copies = await this.#copies(keys.slice(from, from + KEYS));
      await this.#store.learn(await this.#peer(id).exchange(copies, CALL));
      for (const copy of copies) this.#store.given(copy, id);
    }
  }

  #copies(keys: readonly string[]): Promise<KeyCopy[]> {
    return Promise.all(keys.map(async (key) => [key, await this.#store.read(key)] as const));
  }

  #holds(key: string): boolean {
    return this.#store.ring.homes(key).includes(this.#host.id);
  }

  #peer(id: NodeId): Client<DynamoRpc> {
    return this.#host.peer<DynamoRpc>(id);
  }
}

/** Awaits `work` and ignores RPC errors. An unreachable server will catch up in a later comparison. */
async function unlessCutOff(work: Promise<void>): Promise<void> {
  try {
    await work;
  } catch (error) {
    if (!(error instanceof RpcError)) throw error;
  }
}
