import { cut, withoutSplitCharacters } from '../../trace/bounded.ts';

/** The values in a violation that we look for in the rest of the run. */
export class Tokens {
  readonly all: readonly string[];
  /** Whether the values are unique. If they are, events that don't contain them matter less. */
  readonly areUnique: boolean;

  /** @param texts the violation's values. */
  constructor(texts: readonly string[]) {
    const find = (pattern: RegExp): string[] => texts.join('\n').match(pattern) ?? [];
    // Suites make values traceable: nonces in angle brackets, and packet bytes in hex.
    const unique = find(/<[^<>\s]{3,}>|\b[0-9a-f]{16,}/g);
    this.areUnique = unique.length > 0;
    this.all = this.areUnique ? unique : find(/"[^"]{2,}"|[\w.-]+\/[\w./-]*\w/g);
  }

  /** Reports whether a text contains one of the values. */
  areIn(text: string): boolean {
    return this.all.some((token) => text.includes(token));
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
