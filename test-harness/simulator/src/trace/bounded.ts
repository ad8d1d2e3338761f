import { Sentence, type Phrase, type Value } from '@lockstep/sentences';

/*
 * The runner rejects rows that exceed its limits (see `row-schema.ts`), and so does the reader of failure files. Code
 * under test controls much of a row: its errors, its method and file names, the values it reports. So we truncate
 * each text and phrase as soon as it's created.
 */

/** The maximum length of a message, stack or event text. */
export const MAX_TEXT = 8000;

/** The maximum length of a name. */
export const MAX_NAME = 200;

/** How many characters {@link withEnd} adds at most. */
const MAX_END = 28;

/** The maximum nesting of phrases and arrays, counting the outermost phrase. */
export const MAX_DEPTH = 12;

/** Matches half of a surrogate pair next to an ellipsis. With the `u` flag, whole pairs don't match. */
const SPLIT_CHARACTER = /\p{Surrogate}(?=…)|(?<=…)\p{Surrogate}/gu;
const SURROGATE = /[\uD800-\uDFFF]/;

/**
 * Removes the leftover half of an emoji that was split by truncation. Labs and the code under test cut texts
 * with `slice`.
 */
export function withoutSplitCharacters(text: string): string {
  return SURROGATE.test(text) ? text.replace(SPLIT_CHARACTER, '') : text;
}

/** Shortens a text to `characters`. A shortened text ends in `…`. */
export function cut(text: string, characters = MAX_TEXT): string {
  return withoutSplitCharacters(text.length > characters ? `${text.slice(0, characters - 1)}…` : text);
}

/**
 * Appends the last words of a sentence to its shortened text. We look phrases up by their text, and the last words (a
 * log index, for example) may be all that tells two sentences apart.
 */
export function withEnd(shortened: string, whole: string): string {
  if (whole.length <= shortened.length + MAX_END) return whole;
  const start = whole.indexOf(' ', whole.length - MAX_END);
  return start < 0 ? shortened : shortened + whole.slice(start);
}

/** Shortens a text but keeps its end, which suits paths. A shortened text begins with `…`. */
export function cutFront(text: string, characters: number): string {
  return withoutSplitCharacters(text.length > characters ? `…${text.slice(1 - characters)}` : text);
}

/** Copies a phrase as plain data that survives JSON and that `phraseSchema` accepts. */
export function cutPhrase(phrase: Phrase, cutText: (text: string) => string = cut): Phrase {
  const copyPhrase = ({ id, values }: Phrase, depth: number): Phrase => {
    const copy = { ...values };
    for (const name in copy) copy[name] = copyValue(copy[name], depth + 1);
    return { id: cut(id), values: copy };
  };
  // Labs aren't always type-checked, so a value may be anything.
  const copyValue = (value: unknown, depth: number): Value => {
    if (typeof value === 'number' && Number.isFinite(value)) return value;
    if (typeof value !== 'object' || value === null) return value === undefined ? '' : cutText(textOf(value));
    if (depth <= MAX_DEPTH) {
      if (Array.isArray(value)) return value.map((one: unknown) => copyValue(one, depth + 1));
      if (isPhrase(value)) return copyPhrase(value, depth);
    }
    return Sentence.isOne(value) ? cutText(value.toString()) : '…';
  };
  return copyPhrase(phrase, 1);
}

/** Reports whether a value is a phrase, and not a text, a number or an array. */
export function isPhrase(value: unknown): value is Phrase {
  if (typeof value !== 'object' || value === null || !('id' in value && 'values' in value)) return false;
  return typeof value.id === 'string' && typeof value.values === 'object' && value.values !== null;
}

function textOf(primitive: unknown): string {
  return String(primitive);
}
