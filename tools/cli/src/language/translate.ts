import { fill, type Phrase, type Sentence, type Words } from '@lockstep/linearizability/sentences';
import type { Speech } from '../shared/io.ts';
import type { Language } from './language.ts';
import type { Pattern, Translations } from './translations.ts';
import { CHINESE } from './zh-cn/index.ts';

/** All languages but English, which texts are in already. */
const TRANSLATIONS: Readonly<Record<Exclude<Language, 'en'>, Translations>> = { 'zh-CN': CHINESE };

/** The own texts of the pages of runs, by the English ones. */
export function pageWords(language: Exclude<Language, 'en'>): Readonly<Record<string, string>> {
  return TRANSLATIONS[language].page;
}

/** The texts of the site's page, by their English wording. */
export function siteWords(language: Language): Readonly<Record<string, string>> {
  return language === 'en' ? {} : TRANSLATIONS[language].site;
}

/** Makes commands and pages use a language. */
export function speech(language: Language): Speech {
  if (language === 'en') return {};
  return { say: (text) => translate(text, language), page: { tag: language, words: pageWords(language) } };
}

/**
 * A text in another language: what is said of a run by its phrase; else a title, a property, or a sentence with names
 * and numbers in it. What there is no translation of stays as it is.
 */
export function translate(given: string | Sentence, language: Language): string {
  const text = String(given);
  if (language === 'en') return text;
  const { texts, counted, sentences } = TRANSLATIONS[language];
  const known = typeof given === 'string' ? texts.get(text) : tell(given, language);
  if (known !== undefined) return known;
  const [, figure = '', noun = ''] = /^([\d.,]+) ([a-z]+(?: [a-z]+)?)$/.exec(text) ?? [];
  const name = counted.get(noun) ?? counted.get(noun.replace(/s$/, ''));
  if (name !== undefined) return `${figure} ${name}`;
  return inSentences(text, sentences, (part) => translate(part, language));
}

/** Marks where a part of a sentence begins and ends, until the sentence is whole. */
const SEAM = '\0';
/** These marks, with the space that parts in Latin letters have beside Chinese, where both sides are Chinese. */
const SEAMS = /(?<=\p{Script=Han}) \0+(?=\p{Script=Han})|(?<=\p{Script=Han})\0+ (?=\p{Script=Han})|\0/gu;

/** A phrase by its table; `undefined` where a part of it has no words there, as of another version or another's lab. */
function tell({ id, values }: Phrase, language: Exclude<Language, 'en'>): string | undefined {
  // A text of a suite's, or a name of ours.
  if (id === 'world/text' && typeof values['text'] === 'string') return translate(values['text'], language);
  const words = wordsOf(id, TRANSLATIONS[language]);
  // An outdated translation may have a placeholder that the English sentence has dropped.
  if (words === undefined || !placeholdersIn(words).every((name) => Object.hasOwn(values, name)))
    return undefined;
  let isWhole = true;
  const text = fill(words, values, (value) => {
    const part = typeof value === 'object' ? tell(value, language) : String(value);
    isWhole &&= part !== undefined;
    return `${SEAM}${part ?? ''}${SEAM}`;
  });
  return isWhole ? text.replace(SEAMS, '') : undefined;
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

/** Files may name any id: only what a table has itself counts. */
function wordsOf(id: string, { tables }: Translations): Words | undefined {
  const [table = ''] = id.split('/');
  const name = id.slice(table.length + 1);
  const words = Object.hasOwn(tables, table) ? tables[table] : undefined;
  return words !== undefined && Object.hasOwn(words, name) ? words[name] : undefined;
}

/** The text by the first sentence that fits, with what stands in its places said by `say`; else the text itself. */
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
 * The texts in the places of a sentence; nothing when the text is another one. Each word of the sentence is looked
 * for once, and from left to right: the text may be a submission's, and made to cost time.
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
