import type { CallContext } from '@lockstep/api';
import type { Copy, KeyCopy } from './copy.ts';
import type { HorizonReport } from './horizon.ts';
import type { Membership } from './ring.ts';

/** The options of every call. A server that doesn't reply in this time counts as unreachable. */
export const CALL = { timeoutMs: 150 };

/** A key and the digest of its state. */
export type KeyDigest = readonly [key: string, digest: number];

/** The reply that opens a comparison of two servers. */
export interface RootReply {
  readonly membership: Membership;
  /** The root digest of the keys that the two servers share. */
  readonly digest: number;
  /** Only from a store that survives rollbacks. */
  readonly horizon?: HorizonReport;
}

/** The RPCs between servers. */
export interface DynamoRpc {
  /** Returns this server's state for a key. */
  read(key: string): Promise<Copy>;
  /** Merges in the caller's copies, and returns this server's copies where they differ. */
  exchange(copies: readonly KeyCopy[]): Promise<readonly KeyCopy[]>;
  /** Returns the keys whose digests differ on this server. */
  differing(digests: readonly KeyDigest[]): Promise<readonly string[]>;
  /** Returns the membership, and the root of the Merkle tree that this server shares with the caller. */
  root(args: undefined, context: CallContext): RootReply;
  /** Returns the digests of these nodes' children in that tree. */
  digests(paths: readonly string[], context: CallContext): readonly (readonly number[])[];
  /** Returns the keys and digests in these leaves of that tree. */
  leaves(paths: readonly string[], context: CallContext): readonly KeyDigest[];
}
