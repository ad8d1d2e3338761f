import { MachineError } from './machine.ts';
import { finish, hashWords, type Hash } from './hash.ts';
import { MEMORY_BASE, PAGE_BYTES } from './layout.ts';

/** The most memory that a machine can have. */
export const MAX_MEMORY_BYTES = 0x4000_0000;

/** This page's hash is up to date, so a store must invalidate it. */
const CLEAN = 1;
/** This page has decoded instructions, so a store must invalidate them. */
const CODE = 2;
/** This page contains the word `tohost`, so a store may end the run. */
const WATCHED = 4;
/** Nothing has been stored in this page, so it contains only zeros. */
const BLANK = 8;

const ZERO_PAGE = new Uint8Array(PAGE_BYTES);
const ZERO_HASH: Hash = { low: 0, high: 0 };
hashWords(new DataView(ZERO_PAGE.buffer), 0, PAGE_BYTES, ZERO_HASH);

const PAGE_SHIFT = 12;

/** The size of a decoded instruction: one word for the operation and registers, and one for the immediate. */
const DECODED_BYTES = 8;

/**
 * The machine's memory, along with its decoded instructions and page hashes.
 *
 * Stores take the fast path if their page has no flags, since each flag means extra bookkeeping. Hashing marks a page
 * as clean and the next store clears the mark, so only that store takes the slow path.
 */
export class Memory {
  readonly bytes: Uint8Array;
  readonly view: DataView;
  /** The flags of each page. The processor can store directly to a page whose flags are 0. */
  readonly flags: Uint8Array;
  /**
   * The decoded instruction for each word of memory. Operation 0 means "not decoded yet". An extra entry at the end
   * is never decoded, and stops a processor that runs past the last word.
   */
  readonly decoded: DataView;
  /** The offset of the word `tohost`. If there is none, this is an offset that no store can reach. */
  #tohost = -8;
  /** Each page's hash as two words. It's valid only while the page is clean. */
  readonly #pageHashes: DataView;
  /** The sum of all page hashes, each mixed with its page number. Dirty pages still contribute their old hash. */
  readonly #sum: Hash = { low: 0, high: 0 };
  readonly #scratch: Hash = { low: 0, high: 0 };

  constructor(size: number) {
    if (
      !Number.isSafeInteger(size) ||
      size < PAGE_BYTES ||
      size > MAX_MEMORY_BYTES ||
      size % PAGE_BYTES !== 0
    )
      throw new MachineError(
        'misuse',
        `Expected memoryBytes to be a multiple of 4096, up to ${MAX_MEMORY_BYTES}, got ${size}.`,
      );
    const pages = size / PAGE_BYTES;
    this.bytes = new Uint8Array(size);
    this.view = new DataView(this.bytes.buffer);
    this.flags = new Uint8Array(pages).fill(BLANK);
    this.decoded = new DataView(new ArrayBuffer((size / 4 + 1) * DECODED_BYTES));
    this.#pageHashes = new DataView(new ArrayBuffer(pages * 8));
  }

  /** Offset of the watched word. */
  get tohost(): number {
    return this.#tohost;
  }

  /** Converts an address to a memory offset. The result is out of range if the address isn't in memory. */
  offsetOf(address: number): number {
    return (address >>> 0) - MEMORY_BASE;
  }

  /** Returns true if `length` bytes starting at `offset` are all in memory. */
  holds(offset: number, length: number): boolean {
    return offset >= 0 && offset + length <= this.bytes.length;
  }

  /** Makes {@link Memory.touch} report any store that overlaps the word at this offset. */
  watch(offset: number): void {
    this.#tohost = offset;
    this.flags[offset >>> PAGE_SHIFT] = (this.flags[offset >>> PAGE_SHIFT] ?? 0) | WATCHED;
  }

  /** Records that this word has been decoded as an instruction. */
  markDecoded(word: number): void {
    const page = word >>> (PAGE_SHIFT - 2);
    const flags = this.flags[page] ?? 0;
    if ((flags & CODE) === 0) this.flags[page] = flags | CODE;
  }

  /**
   * Invalidates the hashes and decoded instructions for a range. Call this for every store to a page with flags, and
   * for every write by a device.
   *
   * @returns true if the range overlaps the watched word
   */
  touch(offset: number, length: number): boolean {
    const end = offset + length;
    const last = (end - 1) >>> PAGE_SHIFT;
    for (let page = offset >>> PAGE_SHIFT; page <= last; page++) {
      const flags = this.flags[page] ?? 0;
      const start = page << PAGE_SHIFT;
      if ((flags & CODE) !== 0) this.#forget(Math.max(offset, start), Math.min(end, start + PAGE_BYTES));
      if ((flags & (CLEAN | BLANK)) !== 0) this.flags[page] = flags & ~(CLEAN | BLANK);
    }
    return this.#tohost >= offset - 3 && this.#tohost < offset + length;
  }

  /** Writes bytes on behalf of a device. */
  write(offset: number, bytes: Uint8Array): void {
    if (bytes.length === 0) return;
    this.touch(offset, bytes.length);
    this.bytes.set(bytes, offset);
  }

  /** Returns a copy of some bytes for a device. */
  read(offset: number, length: number): Uint8Array {
    return this.bytes.slice(offset, offset + length);
  }

  /** Returns true if a page contains only zeros. */
  isZero(page: number): boolean {
    if (((this.flags[page] ?? 0) & BLANK) !== 0) return true;
    const start = page * PAGE_BYTES;
    for (let at = start; at < start + PAGE_BYTES; at += 4)
      if (this.view.getInt32(at, true) !== 0) return false;
    return true;
  }

  /** Fills all memory with zeros. */
  clear(): void {
    for (let page = 0; page < this.flags.length; page++)
      if (!this.isZero(page)) this.write(page * PAGE_BYTES, ZERO_PAGE);
  }

  /** Computes the hash of all memory. Only the pages written since the last call are read again. */
  hash(into: Hash): void {
    for (let page = 0; page < this.flags.length; page++) {
      const flags = this.flags[page] ?? 0;
      if ((flags & CLEAN) !== 0) continue;
      this.flags[page] = flags | CLEAN;
      const own = (flags & BLANK) === 0 ? this.#scratch : ZERO_HASH;
      if (own !== ZERO_HASH) hashWords(this.view, page * PAGE_BYTES, PAGE_BYTES, own);
      const low = finish(own.low + Math.imul(page, 0x9e37_79b1));
      const high = finish(own.high + Math.imul(page, 0x85eb_ca77));
      this.#sum.low = (this.#sum.low - this.#pageHashes.getInt32(page * 8, true) + low) | 0;
      this.#sum.high = (this.#sum.high - this.#pageHashes.getInt32(page * 8 + 4, true) + high) | 0;
      this.#pageHashes.setInt32(page * 8, low, true);
      this.#pageHashes.setInt32(page * 8 + 4, high, true);
    }
    into.low = this.#sum.low;
    into.high = this.#sum.high;
  }

  #forget(start: number, end: number): void {
    for (let word = start >>> 2; word <= (end - 1) >>> 2; word++)
      this.decoded.setInt32(word * DECODED_BYTES, 0, true);
  }
}
