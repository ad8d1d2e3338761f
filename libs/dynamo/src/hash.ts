/* The hash function behind the ring and the Merkle trees. It is quick and spreads well, but isn't cryptographic. */

const FNV_BASIS = 0x811c9dc5;
const FNV_PRIME = 0x01000193;
const LAST_ASCII_CODE = 0x7f;

const encoder = new TextEncoder();

/** Returns a 32-bit hash: FNV-1a, followed by MurmurHash3's finalizer to spread the bits. */
export function digestOf(bytes: Uint8Array): number {
  let hash = FNV_BASIS;
  for (let i = 0; i < bytes.length; i++) hash = addByte(hash, bytes[i] ?? 0);
  return finalize(hash);
}

/** Returns the digest of a text's UTF-8 bytes. */
export function digestOfText(text: string): number {
  let hash = FNV_BASIS;
  // Encoding is slow, and ASCII doesn't need it.
  for (let i = 0; i < text.length; i++) {
    const code = text.charCodeAt(i);
    if (code > LAST_ASCII_CODE) return digestOf(encoder.encode(text));
    hash = addByte(hash, code);
  }
  return finalize(hash);
}

function addByte(hash: number, byte: number): number {
  return Math.imul(hash ^ byte, FNV_PRIME);
}

function finalize(fnv: number): number {
  let hash = fnv;
  hash ^= hash >>> 16;
  hash = Math.imul(hash, 0x85ebca6b);
  hash ^= hash >>> 13;
  hash = Math.imul(hash, 0xc2b2ae35);
  hash ^= hash >>> 16;
  return hash >>> 0;
}
