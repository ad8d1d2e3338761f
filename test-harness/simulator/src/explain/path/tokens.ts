import type { Value } from '@lockstep/sentences';
import { cut, withoutSplitCharacters } from '../../trace/bounded.ts';
import { textsIn } from '../../trace/news.ts';
import type { Phrases } from '../../trace/phrases.ts';

/** The values in a violation that we look for in the rest of the run. */
export class Tokens {
  readonly all: readonly string[];
  /** Whether the values are unique. If they are, events that don't contain them matter less. */
  readonly areUnique: boolean;
  readonly #indexes: readonly number[];
  readonly #phrases: Phrases;

  /** @param phrases the sentences behind the run's texts. */
  constructor(violation: Value, phrases: Phrases) {
    this.#indexes = indexesIn(violation);
    this.#phrases = phrases;
    const find = (pattern: RegExp): string[] => textsIn(violation).join('\n').match(pattern) ?? [];
    // Suites make values traceable: nonces in angle brackets, and packet bytes in hex.
    const unique = find(/<[^<>\s]{3,}>|\b[0-9a-f]{16,}/g);
    this.areUnique = unique.length > 0;
    this.all = this.areUnique ? unique : find(/"[^"]{2,}"|[\w.-]+\/[\w./-]*\w/g);
  }

  /** Reports whether a text contains one of the values. */
  areIn(text: string): boolean {
    return this.all.some((token) => text.includes(token)) && !this.#isAboutOtherEntry(text);
  }

  /** A log's texts leave out the nonce of a command, so only the index tells equal names apart. */
  #isAboutOtherEntry(text: string): boolean {
    if (this.areUnique || this.#indexes.length === 0) return false;
    const indexes = indexesIn(this.#phrases.of(text));
    return indexes.length > 0 && !indexes.some((index) => this.#indexes.includes(index));
  }

  /** Shortens a text to `characters`, keeping the first value that it contains. */
  shorten(text: string, characters: number): string {
    if (text.length <= characters) return text;
    const token = this.all.find((one) => text.includes(one)) ?? '';
    const end = text.indexOf(token) + token.length;
    if (end < characters) return cut(text, characters);
    const head = text.slice(0, Math.floor(characters / 3));
    return withoutSplitCharacters(`${head}…${text.slice(end - (characters - head.length - 2), end)}…`);
  }
}

/** Returns the log indexes that a sentence names. */
function indexesIn(value: Value): number[] {
  if (typeof value !== 'object') return [];
  if (!('id' in value)) return value.flatMap(indexesIn);
  const { index } = value.values;
  return [...(typeof index === 'number' ? [index] : []), ...indexesIn(Object.values(value.values))];
}
