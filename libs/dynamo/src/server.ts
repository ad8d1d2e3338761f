import type { Dynamo, DynamoData, DynamoVersions, Host, NodeId, Value } from '@lockstep/api';
import { AntiEntropy } from './anti-entropy.ts';
import { clockOf } from './clock.ts';
import type { Clock } from './clock.ts';
import type { Copy } from './copy.ts';
import { exchangeWith } from './exchange.ts';
import { CALL } from './messages.ts';
import type { DynamoRpc } from './messages.ts';
import { callQuorum } from './quorum.ts';
import type { Store } from './store.ts';
import { dataOf, eraseAll, insertAll, update, versionsOfMember } from './types.ts';
import type { Update } from './types.ts';
import { merge, put, removal } from './versions.ts';
import type { Versions } from './versions.ts';

/**
 * Coordinates clients' requests (Dynamo §4.5). Any server can coordinate any key.
 *
 * - A read collects a quorum's copies, and merges them. The merged clock is the client's context.
 * - A write changes this server's copy, and then sends that copy to the owners until a quorum has it.
 */
export class Server implements Dynamo {
  readonly #host: Host;
  readonly #store: Store;
  readonly #quorum: number;

  constructor(host: Host, store: Store, quorum: number) {
    this.#host = host;
    this.#store = store;
    this.#quorum = quorum;
  }

  // Versioned values (Dynamo §4.1)

  async get(key: string): Promise<DynamoVersions> {
    const { clock, versions } = await this.#readQuorum(key);
    const values = versions.map(({ value }) => String(value));
    return { values, context: clock };
  }

  async put(key: string, value: string, context: Value = {}): Promise<void> {
    const seen = context as Clock;
    await this.#store.write(key, (known, dot) => put(known, seen, dot, value));
    await this.#writeQuorum(key);
  }

  async remove(key: string, context: Value): Promise<void> {
    const seen = context as Clock;
    await this.#learn(key, removal(seen));
    await this.#writeQuorum(key);
  }

  // Counters, sets and registers

  async read(key: string): Promise<DynamoData> {
    return dataOf(await this.#readQuorum(key));
  }

  async update(key: string, change: Update): Promise<void> {
    // The client must get its reply within `ANSWER_MS`, so the read's time counts against the write.
    const arrivedAt = this.#host.clock.now();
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
    await this.#writeQuorum(key, arrivedAt);
  }

  // Membership (Dynamo §4.8.1)

  /** Only this server stores the change. Anti-entropy passes it on, and moves the keys. */
  setMembers(members: readonly NodeId[], change: number): Promise<void> {
    return this.#store.setMembers({ members, change });
  }

  // Beyond the lab's contract. `lockstep run` uses these for large commands, and to collect garbage.

  /** Inserts or erases distinct members of a set in one write. Each `update` would send the whole set. */
  async updateMembers(key: string, kind: 'insert' | 'erase', members: readonly string[]): Promise<void> {
    const known = await this.#readQuorum(key);
    await this.#learn(key, kind === 'erase' ? eraseAll(known, members) : known);
    if (kind === 'insert') {
      await this.#store.write(key, (latest, dot) => insertAll(latest, dot, members), members.length);
    }
    await this.#writeQuorum(key);
  }

  /** Returns the keys that this server has a record of, including tombstones. */
  storedKeys(): readonly string[] {
    return this.#store.keys;
  }

  /** Resolves once this server and each peer have each other's earlier writes. Rejects if a peer is unreachable. */
  compareWithAll(peers: readonly NodeId[]): Promise<void> {
    return new AntiEntropy(this.#host, this.#store).compareWithAll(peers);
  }

  // Quorums (Dynamo §4.5)

  /** Asks all owners, and merges the first quorum of replies. With a quorum of one, an owner asks only itself. */
  async #readQuorum(key: string): Promise<Versions> {
    const isOwnCopyEnough = this.#quorum === 1 && this.#isOwner(key);
    const copies = await callQuorum(this.#host.clock, {
      servers: this.#serversFor(key),
      width: isOwnCopyEnough ? 1 : this.#store.ring.ownersOf(key).length,
      quorum: this.#quorum,
      arrivedAt: this.#host.clock.now(),
      call: (server) => this.#readFrom(server, key),
    });
    // Even if we weren't part of the quorum, we may hold a hint that the others don't have yet.
    const ours = await this.#store.read(key);
    return copies.reduce<Versions>(merge, ours);
  }

  #readFrom(server: NodeId, key: string): Promise<Copy> {
    if (server === this.#host.id) return this.#store.read(key);
    return this.#host.peer<DynamoRpc>(server).read(key, CALL);
  }

  /** Waits until a quorum has this server's state for a key. */
  async #writeQuorum(key: string, arrivedAt = this.#host.clock.now()): Promise<void> {
    await callQuorum(this.#host.clock, {
      servers: this.#serversFor(key),
      width: this.#store.ring.ownersOf(key).length,
      quorum: this.#quorum,
      arrivedAt,
      call: (server) => this.#sendTo(server, key),
    });
  }

  async #sendTo(server: NodeId, key: string): Promise<void> {
    // The state is already on our own disk, so that counts as a reply.
    if (server === this.#host.id) return;
    await exchangeWith(this.#host, this.#store, server, [key]);
  }

  /** Returns the key's preference list, with this server moved to the front or to the back. */
  #serversFor(key: string): NodeId[] {
    const { id } = this.#host;
    const preferred = this.#store.ring.preferenceList(key);
    const others = preferred.filter((server) => server !== id);
    if (this.#isOwner(key)) return [id, ...others];
    // If we don't own the key, we go last. Counting ourselves early would keep read and write quorums from overlapping.
    return [...others, id];
  }

  #isOwner(key: string): boolean {
    return this.#store.ring.isOwner(this.#host.id, key);
  }

  /** Merges a state into this server's copy of a key. */
  #learn(key: string, { clock, versions }: Versions): Promise<void> {
    const copy: Copy = { clock, versions, knownBy: [] };
    return this.#store.learn([[key, copy]]);
  }
}
