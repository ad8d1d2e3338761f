import type { CallContext } from '@lockstep/api';
import { digestOfCopy, isEqual, UNKNOWN } from './copy.ts';
import type { Copy, KeyCopy } from './copy.ts';
import type { DynamoRpc, KeyDigest, RootReply } from './messages.ts';
import type { Store } from './store.ts';

/** Handles other servers' requests. A handler never calls another server, so it waits for nothing but the disk. */
export class Receivers implements DynamoRpc {
  readonly #store: Store;

  constructor(store: Store) {
    this.#store = store;
  }

  // Quorums and hinted handoff (Dynamo §4.5, §4.6)

  read(key: string): Promise<Copy> {
    return this.#store.read(key);
  }

  async exchange(copies: readonly KeyCopy[]): Promise<readonly KeyCopy[]> {
    // The reply counts toward a write quorum, and lets a stand-in drop its hint. So the copies must be on disk first.
    await this.#store.learn(copies);
    const keys = copies.map(([key]) => key);
    const ours = await this.#store.readAll(keys);
    const theirs = new Map(copies);
    return ours.filter(([key, copy]) => !isEqual(copy, theirs.get(key) ?? UNKNOWN));
  }

  async differing(digests: readonly KeyDigest[]): Promise<readonly string[]> {
    const keys = digests.map(([key]) => key);
    const ours = await this.#store.readAll(keys);
    const theirs = new Map(digests);
    const differing: string[] = [];
    for (const [key, copy] of ours) {
      if (digestOfCopy(key, copy) !== theirs.get(key)) differing.push(key);
    }
    return differing;
  }

  // Anti-entropy (Dynamo §4.7). The caller descends our tree one level for each call.

  root(_args: undefined, { from }: CallContext): RootReply {
    const tree = this.#store.tree(from);
    const reply = { membership: this.#store.ring.membership, digest: tree.root };
    const { horizon } = this.#store;
    return horizon === undefined ? reply : { ...reply, horizon: horizon.report };
  }

  digests(paths: readonly string[], { from }: CallContext): readonly (readonly number[])[] {
    const tree = this.#store.tree(from);
    return paths.map((path) => tree.children(path));
  }

  leaves(paths: readonly string[], { from }: CallContext): readonly KeyDigest[] {
    const tree = this.#store.tree(from);
    return paths.flatMap((path) => tree.leaf(path));
  }
}
