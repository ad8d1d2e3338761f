import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js';

/** 128 bits of key material. */
export type StreamKey = readonly [number, number, number, number];

/** The keys and nonces derived from one seed so far. */
class Derived {
  readonly seed: string;
  readonly keys = new Map<string, StreamKey>();
  readonly nonces: string[] = [];

  constructor(seed: string) {
    this.seed = seed;
  }
}

/** Caches the most recent seed. All tests with that seed need the same keys and nonces. */
let last = new Derived('');

function derivedOf(seed: string): Derived {
  if (last.seed !== seed) last = new Derived(seed);
  return last;
}

/**
 * Derives the key of a random stream. It uses SHA-256, so one stream reveals nothing about the seed or about streams
 * with other labels.
 */
export function deriveKey(seed: string, ...label: readonly (string | number)[]): StreamKey {
  const { keys } = derivedOf(seed);
  const name = JSON.stringify(label);
  let key = keys.get(name);
  if (key === undefined) {
    const digest = new DataView(digestOf([seed, ...label]).buffer);
    const word = (at: number): number => digest.getUint32(at, true);
    key = [word(0), word(4), word(8), word(12)];
    keys.set(name, key);
  }
  return key;
}

/** Derives a 64-bit nonce in hex. Code under test gets to see nonces. */
export function deriveNonce(seed: string, index: number): string {
  return (derivedOf(seed).nonces[index] ??= bytesToHex(digestOf([seed, 'nonce', index]).subarray(0, 8)));
}

function digestOf(label: readonly (string | number)[]): Uint8Array {
  return sha256(utf8ToBytes(JSON.stringify(label)));
}
