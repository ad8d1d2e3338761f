import type { EnglishText } from './texts.ts';

/** A JSON file of translations, keyed by the English. */
export interface Dictionary {
  readonly path: string;
  readonly kind: EnglishText['dictionary'];
  readonly entries: Readonly<Record<string, string>>;
}

/**
 * Compares the English texts with the dictionaries. A required text with words needs exactly its key, each key needs
 * a text, and a translation has its key's placeholders.
 */
export function checkDictionaries(
  texts: readonly EnglishText[],
  dictionaries: readonly Dictionary[],
): string[] {
  return [...missingTexts(texts, dictionaries), ...dictionaries.flatMap((one) => checkKeys(one, texts))];
}

function missingTexts(texts: readonly EnglishText[], dictionaries: readonly Dictionary[]): string[] {
  const hasKey = ({ text, dictionary }: EnglishText): boolean =>
    dictionaries.some(({ kind, entries }) => kind === dictionary && Object.hasOwn(entries, text));
  const missing = texts.filter((one) => one.isRequired && /[a-z]{2}/i.test(one.text) && !hasKey(one));
  return [...new Map(missing.map(({ text, place }) => [text, place]))].map(
    ([text, place]) => `missing    ${place}  ${JSON.stringify(text)}`,
  );
}

/** These translations leave out the lab's name, because it's in English and the table's column is narrow. */
const SHORTENED = new Set(['not implemented: {1} part 0: {2}', 'not implemented: {1} part {2}: {3}']);

function checkKeys({ path, entries }: Dictionary, texts: readonly EnglishText[]): string[] {
  const english = new Set(texts.map(({ text }) => text));
  return Object.entries(entries).flatMap(([key, translation]) => {
    const entry = `${path}  ${JSON.stringify(key)}`;
    if (!english.has(key)) return [`left over  ${entry}`];
    const isSame = placeholdersIn(key).symmetricDifference(placeholdersIn(translation)).size === 0;
    return isSame || SHORTENED.has(key)
      ? []
      : [`outdated   ${entry}  The translation has other placeholders.`];
  });
}

function placeholdersIn(text: string): Set<string | undefined> {
  return new Set(text.matchAll(/\{=?(\d+)\}/g).map(([, number]) => number));
}
