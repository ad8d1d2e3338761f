import type { Clock } from './clocks.ts';

/** One access to a range of bytes. */
export interface Access {
  readonly from: number;
  readonly to: number;
  readonly isWrite: boolean;
  readonly isAtomic: boolean;
  readonly slot: number;
  readonly time: number;
}

const WORD_BITS = 3;
/** Forgetting an access can only hide a race, and so these limits are safe. */
const MOST = { perWord: 4, words: 30_000, firstWords: 32, lastWords: 64 };

/** Reports whether two accesses are a race unless something orders them. */
export function conflict(one: Access, other: Access): boolean {
  return overlap(one, other) && (one.isWrite || other.isWrite) && !(one.isAtomic && other.isAtomic);
}

function overlap(one: Access, other: Access): boolean {
  return one.from < other.to && other.from < one.to;
}

/** The latest accesses to each word of one program's memory. */
export class Shadow<Known extends Access> {
  readonly #words = new Map<number, Known[]>();

  /** Returns the known accesses to the word at an address. */
  at(address: number): readonly Known[] {
    return this.#words.get(address >>> WORD_BITS) ?? [];
  }

  clear(): void {
    this.#words.clear();
  }

  /**
   * Adds an access, and returns an earlier one that races with it.
   *
   * @param clock the clock of the goroutine that makes the access.
   */
  add(access: Known, clock: Clock): Known | undefined {
    if (this.#words.size > MOST.words) this.clear();
    const first = access.from >>> WORD_BITS;
    const last = (access.to - 1) >>> WORD_BITS;
    for (let word = first; word <= last; word++) {
      if (word === first + MOST.firstWords) word = Math.max(word, last - MOST.lastWords);
      const rival = this.#addAt(word, access, clock);
      if (rival !== undefined) return rival;
    }
    return undefined;
  }

  #addAt(word: number, access: Known, clock: Clock): Known | undefined {
    const kept = [access];
    for (const earlier of this.#words.get(word) ?? []) {
      const isOrdered = earlier.slot === access.slot || earlier.time <= (clock[earlier.slot] ?? 0);
      if (!isOrdered && conflict(earlier, access)) return earlier;
      const isReplaced = isOrdered && overlap(earlier, access) && (access.isWrite || !earlier.isWrite);
      if (!isReplaced && (earlier.isWrite || kept.length < MOST.perWord)) kept.push(earlier);
    }
    this.#words.set(word, kept.length > 2 * MOST.perWord ? kept.slice(0, MOST.perWord) : kept);
    return undefined;
  }
}
