import { RpcError } from '@lockstep/api';
import type { Client, Host, NodeId } from '@lockstep/api';
import { digestOfCopy } from './copy.ts';
import { exchangeWith } from './exchange.ts';
import type { HorizonReport } from './horizon.ts';
import { DEPTH, ROOT } from './merkle.ts';
import { CALL } from './messages.ts';
import type { DynamoRpc, KeyDigest } from './messages.ts';
import type { Store } from './store.ts';

/** The interval between comparisons with another server, in ms. */
const COMPARE_MS = 100;

/**
 * Repairs in the background whatever the clients' requests missed. A comparison with a peer has four steps:
 *
 * 1. Adopt the peer's membership, if it is newer (Dynamo §4.8.1, gossip).
 * 2. Hand off the hints that we hold for the peer (§4.6).
 * 3. Descend both Merkle trees where their digests differ (§4.7).
 * 4. Exchange the keys that differ in those leaves.
 */
export class AntiEntropy {
  readonly #host: Host;
  readonly #store: Store;

  constructor(host: Host, store: Store) {
    this.#host = host;
    this.#store = store;
  }

  /** Compares this server with each peer in turn, forever, so every missed write arrives eventually. */
  async run(peers: readonly NodeId[]): Promise<void> {
    const { clock, random } = this.#host;
    // Start at a random peer, so that the servers don't all call the same one.
    for (let turn = random.integer(0, peers.length); ; turn++) {
      await clock.sleep(COMPARE_MS);
      this.#store.ageTombstones(COMPARE_MS);
      const peer = peers[turn % peers.length];
      // A server without peers still has tombstones to delete.
      if (peer === undefined) continue;
      const beganAt = clock.now();
      await ignoringRpcErrors(this.#compareWith(peer));
      this.#countTimeout(peer, clock.now() - beganAt);
    }
  }

  /** Compares this server with each peer once. Rejects if a peer is unreachable. */
  async compareWithAll(peers: readonly NodeId[]): Promise<void> {
    for (const id of peers) await this.#compareWith(id);
  }

  /** Tombstones age by `COMPARE_MS` a turn. A former member may time out in every round, so that wait counts too. */
  #countTimeout(peer: NodeId, waitedMs: number): void {
    const hasLeft = !this.#store.ring.members.includes(peer);
    const hasTimedOut = waitedMs > CALL.timeoutMs - 1; // The 1 ms allows for rounding.
    if (hasLeft && hasTimedOut) this.#store.ageTombstones(CALL.timeoutMs);
  }

  async #compareWith(id: NodeId): Promise<void> {
    const peer = this.#peer(id);
    const { membership, digest, horizon } = await peer.root(undefined, CALL);
    // Adopt the membership first. With different rings, each server could take the other for the owner, and drop a key.
    await this.#store.setMembers(membership);

    await this.#handOff(id);
    await this.#repair(id, digest);
    if (horizon !== undefined) await this.#adoptHorizon(id, horizon);
  }

  /** Exchanges the keys that differ from a peer whose tree has this root. */
  async #repair(id: NodeId, digest: number): Promise<void> {
    const peer = this.#peer(id);
    const tree = this.#store.tree(id);
    if (digest === tree.root) return;
    // These are the nodes that differ on the current level. After the last round, they are leaves.
    let paths = [ROOT];
    for (let level = 0; level < DEPTH; level++) {
      const theirChildren = await peer.digests(paths, CALL);
      paths = paths.flatMap((path, i) => tree.differing(path, theirChildren[i] ?? []));
      // The trees change while we wait, so a write in flight may have repaired the difference.
      if (paths.length === 0) return;
    }

    const theirLeaves = await peer.leaves(paths, CALL);
    const ourLeaves = paths.flatMap((path) => tree.leaf(path));
    const keys = differingKeys(ourLeaves, theirLeaves);
    await exchangeWith(this.#host, this.#store, id, keys);
  }

  /** After a repair, we have seen all writes that the peer had seen before it. */
  async #adoptHorizon(id: NodeId, before: HorizonReport): Promise<void> {
    if (this.#store.horizon?.isBehind(before) !== true) return;
    // If the peer has restarted in between, we may have compared ourselves with an old copy of its disk.
    const { horizon: after } = await this.#peer(id).root(undefined, CALL);
    if (after?.boot === before.boot) await this.#store.adoptHorizon(before);
  }

  /** Sends a peer the hints that we hold for it. It may have got them from another server, so we ask first. */
  async #handOff(id: NodeId): Promise<void> {
    const keys = this.#store.hintsFor(id);
    const hints = await this.#store.readAll(keys);
    if (hints.length === 0) return;
    const digests = hints.map(([key, copy]): KeyDigest => [key, digestOfCopy(key, copy)]);
    const missing = await this.#peer(id).differing(digests, CALL);
    const present = hints.filter(([key]) => !missing.includes(key));
    for (const hint of present) this.#store.acknowledge(hint, id);
    await exchangeWith(this.#host, this.#store, id, missing);
  }

  #peer(id: NodeId): Client<DynamoRpc> {
    return this.#host.peer<DynamoRpc>(id);
  }
}

/** Returns the keys that have different digests, or that only one side has. */
function differingKeys(ourLeaves: readonly KeyDigest[], theirLeaves: readonly KeyDigest[]): string[] {
  const ours = new Map(ourLeaves);
  const theirs = new Map(theirLeaves);
  const keys = new Set([...theirs.keys(), ...ours.keys()]);
  return [...keys].filter((key) => theirs.get(key) !== ours.get(key));
}

/** Awaits `work` and ignores RPC errors. An unreachable server will catch up in a later comparison. */
async function ignoringRpcErrors(work: Promise<void>): Promise<void> {
  try {
    await work;
  } catch (error) {
    if (!(error instanceof RpcError)) throw error;
  }
}
