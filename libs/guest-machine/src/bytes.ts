import { MachineError } from './machine.ts';

/**
 * Serializes state in little-endian order. Numbers take one or two words and byte arrays are padded to whole words,
 * so the result can be hashed word by word. Stores use a DataView, because with frozen intrinsics a store into a
 * typed array is a hundred times slower.
 */
export class Writer {
  #view: DataView;
  #length = 0;

  /** @param capacity the expected number of bytes. The buffer grows if there are more. */
  constructor(capacity = 4096) {
    this.#view = new DataView(new ArrayBuffer(capacity));
  }

  /** The number of bytes written, a multiple of four. */
  get length(): number {
    return this.#length;
  }

  /** The bytes written so far. The view is valid only until the next write. */
  get view(): DataView {
    return this.#view;
  }

  /** Discards everything written so far. */
  clear(): void {
    this.#length = 0;
  }

  word(value: number): void {
    this.#reserve(4);
    this.#view.setInt32(this.#length, value, true);
    this.#length += 4;
  }

  /** Writes an integer from 0 to 2^53 - 1. */
  count(value: number): void {
    this.word(value | 0);
    this.word(Math.floor(value / 0x1_0000_0000));
  }

  bytes(value: Uint8Array): void {
    this.word(value.length);
    const padded = (value.length + 3) & ~3;
    this.#reserve(padded);
    // Clear the last word first, so that the padding doesn't depend on old contents.
    if (padded > 0) this.#view.setInt32(this.#length + padded - 4, 0, true);
    new Uint8Array(this.#view.buffer).set(value, this.#length);
    this.#length += padded;
  }

  /** Returns a copy of everything written. */
  finish(): Uint8Array {
    return new Uint8Array(this.#view.buffer).slice(0, this.#length);
  }

  #reserve(bytes: number): void {
    const needed = this.#length + bytes;
    if (needed <= this.#view.byteLength) return;
    const grown = new Uint8Array(Math.max(needed, 2 * this.#view.byteLength));
    grown.set(new Uint8Array(this.#view.buffer, 0, this.#length));
    this.#view = new DataView(grown.buffer);
  }
}

/** Reads what a {@link Writer} wrote. An invalid snapshot throws a `misuse` error. */
export class Reader {
  readonly #view: DataView;
  #at = 0;

  constructor(bytes: Uint8Array) {
    this.#view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  }

  /** True once everything has been read. */
  get isAtEnd(): boolean {
    return this.#at === this.#view.byteLength;
  }

  word(): number {
    const at = this.#take(4);
    return this.#view.getInt32(at, true);
  }

  /** Reads a word as a number from 0 to 2^32 - 1. */
  unsigned(): number {
    return this.word() >>> 0;
  }

  count(): number {
    const low = this.unsigned();
    return this.unsigned() * 0x1_0000_0000 + low;
  }

  bytes(): Uint8Array {
    const length = this.unsigned();
    const at = this.#take((length + 3) & ~3);
    return new Uint8Array(this.#view.buffer, this.#view.byteOffset, this.#view.byteLength).slice(
      at,
      at + length,
    );
  }

  #take(bytes: number): number {
    const at = this.#at;
    if (bytes < 0 || at + bytes > this.#view.byteLength)
      throw new MachineError('misuse', 'This is no snapshot: it is cut off.');
    this.#at += bytes;
    return at;
  }
}
