/**
 * The words of an instance's memory from which a text was made. Comparing them is far cheaper than making the text
 * again, and a recording asks after every step.
 */
export class Reads {
  readonly #addresses: number[] = [];
  readonly #words: number[] = [];

  /** Remembers the aligned words that cover these bytes. */
  add(memory: Buffer, at: number, size: number): void {
    for (let address = at - (at % 4); address < at + size; address += 4) {
      // A pointer is often read twice in a row: to test it, and to follow it.
      if (address === this.#addresses.at(-1)) continue;
      this.#addresses.push(address);
      this.#words.push(memory.readInt32LE(address));
    }
  }

  /** Also depends on what another text was made from. */
  include(other: Reads): void {
    for (const address of other.#addresses) this.#addresses.push(address);
    for (const word of other.#words) this.#words.push(word);
  }

  areUnchanged(memory: DataView): boolean {
    for (let i = 0; i < this.#words.length; i++)
      if (memory.getInt32(this.#addresses[i] ?? 0, true) !== this.#words[i]) return false;
    return true;
  }
}
