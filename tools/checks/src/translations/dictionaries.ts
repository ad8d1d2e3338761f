import type { Text } from './texts.ts';

/** Looks up a text in one of the dictionaries. */
export type IsTranslated = (text: string, dictionary: Exclude<Text['dictionary'], 'none'>) => boolean;

const PLACEHOLDER = /\{\d+\}/;

/** Lists the user-facing texts that have no translation, without duplicates. */
export function missingTexts(texts: readonly Text[], isTranslated: IsTranslated): string[] {
  const missing = texts.filter(
    ({ text, dictionary }) =>
      dictionary !== 'none' && /[a-z]{2}/i.test(text) && !isTranslated(text, dictionary),
  );
  return [...new Map(missing.map(({ text, place }) => [text, place]))].map(
    ([text, place]) => `missing    ${place}  ${JSON.stringify(text)}`,
  );
}

/**
 * Reports whether a template can produce `key`. A placeholder may stand for any text, including part of a sentence.
 */
export function canProduce(template: string, key: string): boolean {
  const pieces = template.split(PLACEHOLDER).map((piece) => piece.replace(/[^\w ]/g, (c) => `\\${c}`));
  return new RegExp(`^${pieces.join('.*')}$`, 's').test(key);
}

/**
 * Lists the keys of a dictionary that no English text can produce. Code often builds a sentence from several strings,
 * so a key counts as used if it can be assembled from them.
 */
export function unusedKeys(keys: readonly string[], texts: readonly string[]): string[] {
  const all = texts.join('\n');
  const pieces = new Set(texts.flatMap((text) => text.split(PLACEHOLDER)).map(bare));
  const isUsed = (part: string): boolean => all.includes(bare(part)) || isAssembled(bare(part), pieces);
  return keys.filter((key) => !key.split(PLACEHOLDER).every(isUsed));
}

/** Strips the spaces and punctuation that code adds when it joins strings. */
function bare(text: string): string {
  return text.replace(/^\W+|\W+$/g, '');
}

/** Reports whether `text` can be built from the given pieces, in singular or plural form. */
function isAssembled(text: string, pieces: ReadonlySet<string>): boolean {
  const starts = [0];
  for (const { index, 0: gap } of text.matchAll(/\W+|$/g)) {
    const fits = starts.some((start) => {
      const piece = text.slice(start, index);
      return pieces.has(piece) || pieces.has(piece.replace(/s$/, '')) || /^\d+$/.test(piece);
    });
    if (fits) starts.push(index + gap.length);
  }
  return starts.at(-1) === text.length;
}
