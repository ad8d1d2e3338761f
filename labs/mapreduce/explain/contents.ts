/*
 * Looks for pairs in bytes whose format is the student's.
 *
 * Most formats put a key's values after the key, as text: `the\t1\nthe\t1` or `["the",[1,1]]`. We read the bytes that
 * way, and then test the reading against what the application emitted and got. A format that fails the test counts as
 * unreadable, and the report says nothing about its contents.
 */
import { byKey, isSameBag, type Pairs } from './pairs.ts';

const WORD_OR_NEWLINE = /[\p{L}\p{N}/]+|\n/gu;

/** How many characters of a file an excerpt shows, starting at a key. */
const EXCERPT = 40;

/** Reads the keys of one reduce task. All lists of values are lists of their words here. */
export class PairReader {
  readonly #due: Pairs;
  readonly #got: Pairs;
  /** The keys that can be told from everything else in a file. */
  readonly #keys: ReadonlySet<string>;
  readonly #valueWords: ReadonlySet<string>;

  /**
   * @param due what the map attempts had to write, for all reduce tasks.
   * @param got what one reduce attempt passed to the application, for each key of its task.
   */
  constructor(due: Pairs, got: Pairs) {
    this.#due = splitIntoWords(due);
    this.#got = splitIntoWords(got);
    this.#valueWords = new Set([...this.#due.values(), ...this.#got.values()].flat());
    this.#keys = new Set(
      [...due.keys()].filter((key) => wordsOf(key)[0] === key && !this.#valueWords.has(key)),
    );
  }

  /** Returns the words of the values that follow each key. */
  read(streams: readonly Uint8Array[]): Pairs {
    return byKey(streams.flatMap((bytes) => [...this.#pairsIn(bytes)]));
  }

  /** True if a reading finds values, and each key of the task has those that were due or those that reduce got. */
  isCredible(reading: Pairs): boolean {
    const keys = [...this.#got.keys()].filter((key) => this.#keys.has(key));
    const isExplained = (key: string): boolean =>
      isSameBag(reading.get(key), this.#due.get(key)) || isSameBag(reading.get(key), this.#got.get(key));
    const hasMatch = reading.keys().some(isExplained);
    return hasMatch && keys.every(isExplained);
  }

  /** Says whether a reading has the values that were `due` for a key, or the wrong ones that reduce `got`. */
  compare(reading: Pairs, key: string): 'due' | 'got' | undefined {
    if (!this.#keys.has(key)) return undefined;
    const isDue = isSameBag(reading.get(key), this.#due.get(key));
    const isGot = isSameBag(reading.get(key), this.#got.get(key));
    if (isDue === isGot) return undefined;
    return isDue ? 'due' : 'got';
  }

  *#pairsIn(bytes: Uint8Array): Iterable<[key: string, word: string]> {
    let key: string | undefined;
    let hasValue = false;
    for (const word of wordsOf(new TextDecoder().decode(bytes))) {
      if (this.#keys.has(word)) {
        key = word;
        hasValue = false;
      } else if (word === '\n') {
        // The next line may start with a number that isn't a value, such as a partition.
        if (hasValue) key = undefined;
      } else if (key !== undefined && this.#valueWords.has(word)) {
        hasValue = true;
        yield [key, word];
      }
    }
  }
}

/** Splits values into their words, so that quotes and brackets don't matter. */
export function splitIntoWords(pairs: Pairs): Pairs {
  return new Map([...pairs].map(([key, values]) => [key, values.flatMap(wordsOf)]));
}

function wordsOf(text: string): string[] {
  return text.match(WORD_OR_NEWLINE) ?? [];
}

/** Returns the text that starts at a key's first occurrence, up to the end of its line. */
export function excerptAt(bytes: Uint8Array, key: string): string | undefined {
  const text = new TextDecoder().decode(bytes);
  const start = text.matchAll(WORD_OR_NEWLINE).find(([word]) => word === key)?.index;
  if (start === undefined) return undefined;
  const from = text[start - 1] === '"' ? start - 1 : start;
  return text.slice(from, from + EXCERPT).split('\n')[0];
}
