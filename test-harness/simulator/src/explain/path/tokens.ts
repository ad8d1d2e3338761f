/*
 * Recognizes the events that are about the same data as a violation. If a get wrongly returns "<a7f><a7f>", every
 * event that mentions <a7f> is a candidate for the timeline.
 */
import type { Value } from '@lockstep/sentences';
import { cut, withoutSplitCharacters } from '../../trace/bounded.ts';
import { textsIn } from '../../trace/key-events.ts';
import type { Phrases } from '../../trace/phrases.ts';

/** Suites make values traceable: nonces in angle brackets, and packet bytes in hex. */
const UNIQUE_VALUE = /<[^<>\s]{3,}>|\b[0-9a-f]{16,}/g;

/** A quoted string or a file's path. Unrelated events may contain these too. */
const ORDINARY_VALUE = /"[^"]{2,}"|[\w.-]+\/[\w./-]*\w/g;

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
    const text = textsIn(violation).join('\n');
    const unique = text.match(UNIQUE_VALUE);
    this.areUnique = unique !== null;
    this.all = unique ?? text.match(ORDINARY_VALUE) ?? [];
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
    const firstToken = this.all.find((token) => text.includes(token)) ?? '';
    const tokenEnd = text.indexOf(firstToken) + firstToken.length;
    if (tokenEnd < characters) return cut(text, characters);

    // Keep the start of the text, and as much as fits before the token's end. The two ellipses take room too.
    const head = text.slice(0, Math.floor(characters / 3));
    const room = characters - head.length - 2;
    const tail = text.slice(tokenEnd - room, tokenEnd);
    return withoutSplitCharacters(`${head}…${tail}…`);
  }
}

/** Returns the log indexes that a sentence names. */
function indexesIn(value: Value): number[] {
  if (typeof value !== 'object') return [];
  if (!('id' in value)) return value.flatMap(indexesIn);
  const { index } = value.values;
  const nested = indexesIn(Object.values(value.values));
  return typeof index === 'number' ? [index, ...nested] : nested;
}
