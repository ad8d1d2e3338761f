import type { Sentence } from '@lockstep/sentences';
import type { Finding } from '@lockstep/test-harness/explain';
import { say } from './words.ts';

/** In the order of guest/bridge/checks.go. */
const WARNINGS = [
  'labgob/lower case',
  'labgob/not zero',
  'labgob/kept old',
  'labgob/Encode',
  'labgob/Decode',
] as const;
const MAX_EXPLAINED = 3;

/** The warnings of labgob in one run. */
export class Warnings {
  readonly #given = new Set<string>();
  readonly #losses: Sentence[] = [];
  #staleField: string | undefined;

  /** Returns the warning about a field or an error, unless a machine has given it before. */
  add(kind: number, what: string): Sentence | undefined {
    const id = WARNINGS[kind];
    const key = `${kind} ${what}`;
    if (id === undefined || this.#given.has(key)) return undefined;
    this.#given.add(key);
    const sentence = say(id, { what });
    if (id === 'labgob/kept old') this.#staleField ??= what;
    else if (id !== 'labgob/not zero') this.#losses.push(sentence);
    return sentence;
  }

  /** A failure repeats the warnings about data that didn't arrive. The record doesn't show who read a stale field. */
  explain(): Finding[] {
    const field = this.#staleField;
    const stale = field === undefined ? [] : [say('labgob/old value', { field })];
    return [...this.#losses, ...stale].slice(0, MAX_EXPLAINED).map((loss) => ({ evidence: [loss] }));
  }
}
