import { fill, Sentence } from './sentences.ts';
import type { Value, Words } from './sentences.ts';

/** Words or runs of words, each with its replacement. The longest match wins. */
export type Replacements = Readonly<Record<string, string>>;

/** A lab's own words for sentences that it shares with another lab, such as `epoch` for `term`. */
export interface Vocabulary {
  /** A reworded phrase stores this name in its `vocabulary` value, so that translations can reword it too. */
  readonly name: string;
  readonly words: Replacements;
}

const patterns = new WeakMap<Replacements, RegExp>();

/** Matches a key as a whole word, or else a placeholder, whose name must not change. */
function patternOf(replacements: Replacements): RegExp {
  return patterns.getOrInsertComputed(replacements, () => {
    const keys = Object.keys(replacements)
      .toSorted((a, b) => b.length - a.length)
      .flatMap((key) => [key, capitalized(key)])
      .map(asWholeWord);
    return new RegExp([...keys, '\\{[^{}]*\\}'].join('|'), 'g');
  });
}

/** Only an end that is a letter or a digit has a word boundary. Chinese has none. */
function asWholeWord(key: string): string {
  const before = /^\w/.test(key) ? '\\b' : '';
  const after = /\w$/.test(key) ? '\\b' : '';
  return before + RegExp.escape(key) + after;
}

function capitalized(text: string): string {
  return text.charAt(0).toUpperCase() + text.slice(1);
}

/** Replaces words in a sentence's text. A capital at the start of a match is kept. */
export function reword(words: Words, replacements: Replacements): string {
  return [words]
    .flat()
    .join('')
    .replace(patternOf(replacements), (found) => {
      const lower = replacements[found.charAt(0).toLowerCase() + found.slice(1)];
      return replacements[found] ?? (lower === undefined ? found : capitalized(lower));
    });
}

/** Returns a sentence in a lab's own words. Quoted data stays the same. */
export function inVocabulary(sentence: Sentence, vocabulary: Vocabulary): Sentence {
  const { id, words } = sentence;
  if (words === undefined) return sentence;
  const convert = (value: Value): Value => {
    if (typeof value !== 'object' || value === null) return value;
    if (Array.isArray(value)) return value.map(convert);
    return Sentence.isOne(value) ? inVocabulary(value, vocabulary) : value;
  };
  const text = reword(words, vocabulary.words);
  const values = Object.fromEntries(
    Object.entries(sentence.values).map(([name, one]) => [name, convert(one)]),
  );
  if (text !== [words].flat().join('')) values['vocabulary'] = vocabulary.name;
  return new Sentence({ id, values }, () => fill(text, values, String));
}
