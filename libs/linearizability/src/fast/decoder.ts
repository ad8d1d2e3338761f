import { AMBIGUOUS, NONE, type Chains } from './chains.ts';

/** The write that produced a value, or the operations that contradict it. */
export type Decoded = { readonly write: number } | { readonly contradiction: readonly number[] };

/** The longest value seen so far that begins with the text of a given put, and the writes that produced that value. */
interface KnownChain {
  text: string;
  readonly writes: number[];
}

/**
 * Splits a string into the writes that produced it: an optional put, followed by appends. The result is AMBIGUOUS if
 * there is more than one way to split it.
 *
 * Values can have any length, and need no terminator. The decoder reads the string from left to right for as long as
 * only one value fits at each position. If several fit, the decoder counts all possible splits.
 */
export class Decoder {
  readonly #chains: Chains;
  readonly #puts = new Map<string, number>();
  readonly #appends = new Map<string, number>();
  #putLengths: number[] = [];
  #appendLengths: number[] = [];
  /** True if no appended value is a prefix of another. The decoder can then split a string without looking ahead. */
  #isPrefixFree = false;
  readonly #known = new Map<string, number>();
  readonly #longest = new Map<number, KnownChain>();
  /** The writes of the value that is being parsed. */
  #writes: number[] = [];

  constructor(chains: Chains) {
    this.#chains = chains;
    this.#puts.set('', chains.initial);
  }

  addPut(value: string, write: number): void {
    this.#puts.set(value, this.#puts.has(value) ? AMBIGUOUS : write);
  }

  addAppend(value: string, write: number): void {
    this.#appends.set(value, this.#appends.has(value) ? AMBIGUOUS : write);
  }

  /** Call this after the last write has been added. */
  seal(): void {
    this.#putLengths = lengthsOf(this.#puts);
    this.#appendLengths = lengthsOf(this.#appends);
    this.#isPrefixFree = [...this.#appends.keys()].every((value) =>
      this.#appendLengths.every(
        (length) => length >= value.length || !this.#appends.has(value.slice(0, length)),
      ),
    );
  }

  /** Parses a value and links its writes into a chain. `reader` is the operation that proves their order. */
  decode(value: string, reader: number): Decoded {
    const known = this.#known.get(value);
    if (known !== undefined) return { write: known };
    const write = this.#parse(value);
    if (write < 0) return { write };
    const contradiction = this.#link(reader);
    if (contradiction !== undefined) return { contradiction };
    this.#known.set(value, write);
    this.#rememberLongest(value);
    return { write };
  }

  /** Parses a value without recording it as observed. */
  peek(value: string): number {
    return this.#known.get(value) ?? this.#parse(value);
  }

  /** Returns the value's last write, and leaves all its writes in `#writes`. */
  #parse(value: string): number {
    const root = this.#match(value, 0, this.#puts, this.#putLengths);
    this.#writes = [];
    // Start from the initial state only if no put fits, because its empty string is a prefix of every value.
    const first = this.#firstOf(value, root);
    if (first === AMBIGUOUS) return this.#parseAllWays(value);
    this.#writes.push(first.write);
    let place = this.#skipKnown(value, first.write, first.length);
    while (place < value.length) {
      const length = this.#match(value, place, this.#appends, this.#appendLengths);
      if (length === AMBIGUOUS) return this.#parseAllWays(value);
      if (length === NONE) return NONE;
      const write = this.#appends.get(value.slice(place, place + length)) ?? NONE;
      if (write === AMBIGUOUS) return this.#parseAllWays(value);
      place += length;
      this.#writes.push(write);
    }
    return this.#writes.at(-1) ?? NONE;
  }

  #firstOf(
    value: string,
    putLength: number,
  ): { readonly write: number; readonly length: number } | typeof AMBIGUOUS {
    if (putLength === AMBIGUOUS) return AMBIGUOUS;
    const initial = this.#puts.get('') ?? NONE;
    if (putLength === NONE) return initial === AMBIGUOUS ? AMBIGUOUS : { write: initial, length: 0 };
    const couldAppend = this.#match(value, 0, this.#appends, this.#appendLengths) !== NONE;
    const write = this.#puts.get(value.slice(0, putLength)) ?? NONE;
    return couldAppend || write === AMBIGUOUS ? AMBIGUOUS : { write, length: putLength };
  }

  /**
   * Skips the part of `value` that is already decoded, if it extends the longest known value with the same first
   * write.
   */
  #skipKnown(value: string, root: number, place: number): number {
    const chain = this.#isPrefixFree ? this.#longest.get(root) : undefined;
    if (chain === undefined || chain.text.length <= place || !value.startsWith(chain.text)) return place;
    this.#writes = [...chain.writes];
    return chain.text.length;
  }

  /** Returns the length of the only non-empty written value that fits at `place`, or NONE or AMBIGUOUS. */
  #match(value: string, place: number, written: Map<string, number>, lengths: readonly number[]): number {
    let found = NONE;
    for (const length of lengths) {
      if (length === 0 || place + length > value.length) continue;
      if (!written.has(value.slice(place, place + length))) continue;
      if (found !== NONE) return AMBIGUOUS;
      found = length;
    }
    return found;
  }

  /** Counts the splits of a value, working backward. We only need to know whether there are zero, one or several. */
  #parseAllWays(value: string): number {
    const ways = new Array<number>(value.length + 1).fill(0);
    const step = new Array<number>(value.length + 1).fill(0);
    ways[value.length] = 1;
    for (let place = value.length - 1; place >= 0; place -= 1) {
      for (const length of this.#appendLengths) {
        const rest = length > 0 ? (ways[place + length] ?? 0) : 0;
        if (rest === 0) continue;
        const write = this.#appends.get(value.slice(place, place + length));
        if (write === undefined) continue;
        ways[place] = Math.min(2, (ways[place] ?? 0) + (write === AMBIGUOUS ? 2 : rest));
        step[place] = length;
      }
    }
    const roots = this.#putLengths
      .filter((length) => this.#puts.has(value.slice(0, length)) && value.length >= length)
      .filter((length) => (ways[length] ?? 0) > 0);
    const [root] = roots;
    if (root === undefined) return NONE;
    const put = this.#puts.get(value.slice(0, root)) ?? NONE;
    if (roots.length > 1 || put === AMBIGUOUS || (ways[root] ?? 0) > 1) return AMBIGUOUS;
    this.#writes = [put];
    for (let place = root; place < value.length;) {
      const length = step[place] ?? 0;
      this.#writes.push(this.#appends.get(value.slice(place, place + length)) ?? NONE);
      place += length;
    }
    return this.#writes.at(-1) ?? NONE;
  }

  #link(reader: number): readonly number[] | undefined {
    const chain = this.#longest.get(this.#writes[0] ?? NONE);
    // Skip the links that an earlier value has already established.
    let from = 1;
    while (chain !== undefined && from < this.#writes.length && chain.writes[from] === this.#writes[from])
      from += 1;
    for (let place = from; place < this.#writes.length; place += 1) {
      const contradiction = this.#chains.link(
        this.#writes[place - 1] ?? NONE,
        this.#writes[place] ?? NONE,
        reader,
      );
      if (contradiction !== undefined) return contradiction;
    }
    return undefined;
  }

  #rememberLongest(text: string): void {
    const root = this.#writes[0] ?? NONE;
    const chain = this.#longest.get(root);
    if (chain === undefined || chain.text.length < text.length)
      this.#longest.set(root, { text, writes: this.#writes });
  }
}

function lengthsOf(written: ReadonlyMap<string, number>): number[] {
  return [...new Set(written.keys().map((value) => value.length))];
}
