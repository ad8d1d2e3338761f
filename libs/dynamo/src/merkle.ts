const DIGITS = '0123456789abcdef'.split('');
/** The number of digits in a leaf's path. */
export const DEPTH = 3;

/**
 * A Merkle tree over keys (Dynamo §4.7). Two servers compare digests from the root down, and descend only where they
 * differ. A key's digest covers its state. A node's digest is the XOR of all key digests below it, so a change
 * updates only one path to the root.
 */
export class MerkleTree {
  readonly #nodes = new Map<string, number>();
  readonly #leaves = new Map<string, Map<string, number>>();

  /** Sets a key's digest, or removes the key if `digest` is undefined. Several trees can share the key's `path`. */
  set(key: string, digest: number | undefined, path = pathOf(key)): void {
    if (this.#leaves.get(path)?.get(key) === digest) return;
    const leaf = this.#leaves.get(path) ?? new Map<string, number>();
    const change = (leaf.get(key) ?? 0) ^ (digest ?? 0);
    for (let length = 0; length <= DEPTH; length++) {
      const node = path.slice(0, length);
      this.#nodes.set(node, (this.#nodes.get(node) ?? 0) ^ change);
    }
    if (digest === undefined) leaf.delete(key);
    else leaf.set(key, digest);
    this.#leaves.set(path, leaf);
  }

  /** The digest of all keys. */
  get root(): number {
    return this.#nodes.get('') ?? 0;
  }

  /** Returns the digests of a node's children. */
  children(path: string): number[] {
    return DIGITS.map((digit) => this.#nodes.get(path + digit) ?? 0);
  }

  /** Returns the paths of the children whose digests differ from `theirs`. */
  differing(path: string, theirs: readonly number[]): string[] {
    const ours = this.children(path);
    return DIGITS.filter((_, i) => ours[i] !== theirs[i]).map((digit) => path + digit);
  }

  /** Returns a leaf's keys and their digests. */
  leaf(path: string): [key: string, digest: number][] {
    return [...(this.#leaves.get(path) ?? [])];
  }
}

/** Returns the path of a key's leaf. */
export function pathOf(key: string): string {
  return digestOfText(key).toString(16).padStart(8, '0').slice(0, DEPTH);
}

const encoder = new TextEncoder();

/** Returns the digest of a text's UTF-8 bytes. */
export function digestOfText(text: string): number {
  return digestOf(encoder.encode(text));
}

/** Returns a 32-bit hash: FNV-1a, followed by MurmurHash3's finalizer to spread the bits. */
export function digestOf(bytes: Uint8Array): number {
  let hash = 0x811c9dc5;
  for (let i = 0; i < bytes.length; i++) hash = Math.imul(hash ^ (bytes[i] ?? 0), 0x01000193);
  hash = Math.imul(hash ^ (hash >>> 16), 0x85ebca6b);
  hash = Math.imul(hash ^ (hash >>> 13), 0xc2b2ae35);
  return (hash ^ (hash >>> 16)) >>> 0;
}
