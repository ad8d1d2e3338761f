import { fill, type Phrase, type Sentence, type Words } from '@lockstep/sentences';
import { reword } from '@lockstep/sentences';
import type { Localizer } from '../terminal/io.ts';
import type { Language } from './language.ts';
import type { Pattern, Translations } from './translations.ts';
import { CHINESE } from './zh-cn/index.ts';

/** The translations of every language except English. */
const TRANSLATIONS: Readonly<Record<Exclude<Language, 'en'>, Translations>> = { 'zh-CN': CHINESE };

/** Returns the translated labels for the page that shows a run, keyed by the English text. */
export function pageWords(language: Exclude<Language, 'en'>): Readonly<Record<string, string>> {
  return TRANSLATIONS[language].page;
}

/** Returns the translated texts for the site, keyed by the English text. */
export function siteWords(language: Language): Readonly<Record<string, string>> {
  return language === 'en' ? {} : TRANSLATIONS[language].site;
}

/** Returns the texts of the site's lessons, keyed by the English text. */
export function lessonWords(language: Language): Readonly<Record<string, string>> {
  return language === 'en' ? {} : (TRANSLATIONS[language].lessons ?? {});
}

/** Returns the functions that translate the output of commands and pages. */
export function localizerFor(language: Language): Localizer {
  if (language === 'en') return {};
  return { say: (text) => translate(text, language), page: { tag: language, words: pageWords(language) } };
}

/**
 * Translates a text. A sentence about a run is looked up by its id, and any other text by its English wording. A text
 * without a translation is returned unchanged.
 */
export function translate(given: string | Sentence, language: Language): string {
  const text = String(given);
  if (language === 'en') return text;
  const { texts, counted, sentences } = TRANSLATIONS[language];
  const known = typeof given === 'string' ? texts.get(text) : translatePhrase(given, language);
  if (known !== undefined) return known;
  const [, figure = '', noun = ''] = /^([\d.,]+) ([a-z]+(?: [a-z]+){0,2})$/.exec(text) ?? [];
  const name = counted.get(noun) ?? counted.get(noun.replace(/s$/, ''));
  if (name !== undefined) return `${figure} ${name}`;
  return inSentences(text, sentences, (part) => translate(part, language));
}

/** A marker that surrounds each inserted value while a sentence is being built. */
const SEAM = '\0';
/**
 * Matches the markers, so they can be removed. If a marker is between two Chinese characters, the space next to it
 * matches too, because Chinese has no spaces between words.
 */
const SEAMS = /(?<=\p{Script=Han}) \0+(?=\p{Script=Han})|(?<=\p{Script=Han})\0+ (?=\p{Script=Han})|\0/gu;

/**
 * Translates a phrase. Returns `undefined` if any part has no translation, for example because it comes from another
 * version or a custom lab.
 */
function translatePhrase({ id, values }: Phrase, language: Exclude<Language, 'en'>): string | undefined {
  // This phrase wraps plain text, such as a suite's message.
  if (id === 'world/text' && typeof values['text'] === 'string') return translate(values['text'], language);
  const words = wordsOf(id, TRANSLATIONS[language]);
  // An outdated translation may have a placeholder that the English sentence has dropped.
  if (words === undefined || !placeholdersIn(words).every((name) => Object.hasOwn(values, name)))
    return undefined;
  let isWhole = true;
  const text = fill(inOwnWords(words, values, TRANSLATIONS[language]), values, (value) => {
    const part = typeof value === 'object' ? translatePhrase(value, language) : String(value);
    isWhole &&= part !== undefined;
    return `${SEAM}${part ?? ''}${SEAM}`;
  });
  return isWhole ? text.replace(SEAMS, '') : undefined;
}

/** Applies the vocabulary that a phrase names, if the language has it. */
function inOwnWords(words: Words, { vocabulary }: Phrase['values'], { vocabularies }: Translations): Words {
  const [, replacements] = Object.entries(vocabularies).find(([name]) => name === vocabulary) ?? [];
  return replacements === undefined ? words : reword(words, replacements);
}

/** The names of a sentence's placeholders. */
export function placeholdersIn(words: Words): string[] {
  return [
    ...[words]
      .flat()
      .join('')
      .matchAll(/\{(\w+)/g),
  ].map(([, name = '']) => name);
}

/** Ids come from files, so inherited properties such as `constructor` must not match. */
function wordsOf(id: string, { tables }: Translations): Words | undefined {
  const [table = ''] = id.split('/');
  const name = id.slice(table.length + 1);
  const words = Object.hasOwn(tables, table) ? tables[table] : undefined;
  return words !== undefined && Object.hasOwn(words, name) ? words[name] : undefined;
}

/**
 * Translates a text with the first matching pattern, using `say` for its values. Without a match, returns the text.
 */
function inSentences(text: string, sentences: readonly Pattern[], say: (part: string) => string): string {
  for (const [english, translated] of sentences) {
    const parts = partsOf(text, english);
    if (parts === undefined) continue;
    return translated.replace(/\{(=?)(\d)\}/g, (_, asItIs: string, place: string) => {
      const part = parts[Number(place) - 1] ?? '';
      return asItIs === '' ? say(part) : part;
    });
  }
  return text;
}

/**
 * Extracts the values of a pattern's placeholders, or returns `undefined` if the text doesn't match. It scans once
 * from left to right, because a submission could craft a text that makes a regular expression backtrack.
 */
function partsOf(text: string, sentence: string): string[] | undefined {
  const [first = '', ...words] = sentence.split(/\{\d\}/);
  const last = words.pop();
  if (last === undefined) return text === sentence ? [] : undefined;
  if (!text.startsWith(first) || !text.endsWith(last)) return undefined;
  const end = text.length - last.length;
  const parts: string[] = [];
  let from = first.length;
  for (const word of words) {
    const at = text.indexOf(word, from);
    if (at < 0 || at + word.length > end) return undefined;
    parts.push(text.slice(from, at));
    from = at + word.length;
  }
  return from > end ? undefined : [...parts, text.slice(from, end)];
}
