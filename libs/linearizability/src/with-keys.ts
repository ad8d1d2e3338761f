import { Sentence } from './sentences.ts';

/**
 * Formats an operation so that an empty key prints as `""`. Trace hashes still cover the text without the quotes.
 *
 * @param format passes each key through `name`.
 * @example withKeys((name) => `get(${name(key)})`)
 */
export function withKeys(format: (name: (key: string) => string) => string): string | Sentence {
  const keys: string[] = [];
  const text = format((key) => {
    keys.push(key);
    return key || '""';
  });
  if (!keys.includes('')) return text;
  return new Sentence({ id: 'history/text', values: { text } }, (isForHash) =>
    isForHash ? format(String) : text,
  );
}
