import { COUNT_ID, fill, LIST_ID, pluralize, reword, Sentence, templateOf } from '@lockstep/sentences';
import type { Phrase, Text, Value, Words } from '@lockstep/sentences';
import { visibleLines } from '@lockstep/test-harness/text';
import { isPhrase } from '@lockstep/test-harness/trace';
import type { Localizer } from '../terminal/io.ts';
import type { Language } from './language.ts';
import type { Translations } from './translations.ts';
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
  return {
    translate: (text) => translate(text, language),
    page: { tag: language, words: pageWords(language) },
  };
}

/**
 * Translates a text. A sentence is looked up by its id, and a string by its English wording. A text without a
 * translation is returned in English.
 */
export function translate(text: Text, language: Language): string {
  if (language === 'en') return String(text);
  const translations = TRANSLATIONS[language];
  if (typeof text === 'string') return translations.texts.get(text) ?? text;
  const translated = isWellFormed(text, MAX_DEPTH) ? translatePhrase(text, translations) : undefined;
  return translated ?? String(text);
}

/** Our own messages nest far less deeply. */
const MAX_DEPTH = 32;

/** A phrase may come from a file, or from the process that runs a submission. */
function isWellFormed(value: unknown, depth: number): boolean {
  if (typeof value === 'string' || typeof value === 'number') return true;
  if (depth === 0) return false;
  const parts: unknown = isPhrase(value) ? Object.values(value.values) : value;
  return Array.isArray(parts) && parts.every((part) => isWellFormed(part, depth - 1));
}

/**
 * Translates a phrase. Returns `undefined` if any part has no translation, for example because it comes from another
 * version or a custom lab.
 */
function translatePhrase(phrase: Phrase, translations: Translations): string | undefined {
  const { id, values } = phrase;
  const template = templateOf(phrase);
  if (template !== undefined) return translateMessage(template, values, translations);
  if (id === LIST_ID) return translateList(values, translations);
  if (id === COUNT_ID) return translateCount(values, translations);
  // This phrase wraps a fixed text, such as a suite's message.
  if (id === 'world/text') return translateValue(values['text'], translations);
  return translateSentence(phrase, translations);
}

const PLACEHOLDER = /\{(=?)(\d+)\}/g;

/** A template without a translation, such as `{1}: {2}`, still gets its values translated. */
function translateMessage(
  template: string,
  values: Phrase['values'],
  translations: Translations,
): string | undefined {
  // Nested templates that repeat a value would grow exponentially, and `msg` makes no such template.
  if (template.matchAll(PLACEHOLDER).some(([, , number], i) => Number(number) !== i + 1)) return undefined;
  let isWhole = true;
  const translated = translations.texts.get(template) ?? visibleLines(template);
  const text = translated.replace(PLACEHOLDER, (_, verbatim: string, number: string) => {
    const value = values[number];
    // A path or a name keeps the spaces around it, which show where it ends.
    if (verbatim !== '' && typeof value === 'string') return value;
    const part = translateValue(value, translations);
    isWhole &&= part !== undefined;
    return withSeams(part ?? '');
  });
  return isWhole ? text.replace(SEAMS, '') : undefined;
}

/** The separator is repeated for each item, so a long one could make a small phrase fill the memory. */
const MAX_SEPARATOR = 20;

function translateList(
  { items, separator }: Phrase['values'],
  translations: Translations,
): string | undefined {
  if (!Array.isArray(items) || typeof separator !== 'string' || separator.length > MAX_SEPARATOR)
    return undefined;
  const parts = items.map((item: Value) => translateValue(item, translations));
  if (!parts.every((part) => part !== undefined)) return undefined;
  const between = translations.texts.get(separator) ?? separator;
  return parts.map(withSeams).join(between).replace(SEAMS, '');
}

function translateCount({ count, noun }: Phrase['values'], { counted }: Translations): string | undefined {
  if (typeof count !== 'number' || typeof noun !== 'string') return undefined;
  const name = counted.get(noun);
  return name === undefined ? String(pluralize(count, noun)) : `${count} ${name}`;
}

function translateValue(value: Value | undefined, translations: Translations): string | undefined {
  if (typeof value === 'number') return String(value);
  if (typeof value === 'string') return translations.texts.get(value) ?? value;
  if (value === undefined || !('id' in value)) return undefined;
  return translatePhrase(value, translations) ?? (Sentence.isOne(value) ? String(value) : undefined);
}

/** A marker that surrounds each inserted value while a sentence is being built. */
const SEAM = '\0';
/**
 * Matches the markers, so they can be removed. If a marker is between two Chinese characters, the space next to it
 * matches too, because Chinese has no spaces between words. So does a space after a full-width stop or comma.
 */
const SEAMS =
  /(?<=\p{Script=Han}) \0+(?=\p{Script=Han})|(?<=\p{Script=Han})\0+ (?=\p{Script=Han})|(?<=[。？！，；])\0+ (?! )|\0/gu;

function withSeams(value: string): string {
  return `${SEAM}${value}${SEAM}`;
}

/** Translates a sentence from one of the tables. */
function translateSentence({ id, values }: Phrase, translations: Translations): string | undefined {
  const words = wordsOf(id, translations);
  // An outdated translation may have a placeholder that the English sentence has dropped.
  if (words === undefined || !placeholdersIn(words).every((name) => Object.hasOwn(values, name)))
    return undefined;
  let isWhole = true;
  const text = fill(inOwnWords(words, values, translations), values, (value) => {
    const part = typeof value === 'object' ? translatePhrase(value, translations) : String(value);
    isWhole &&= part !== undefined;
    return withSeams(part ?? '');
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
