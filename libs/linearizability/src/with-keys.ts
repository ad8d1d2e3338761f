import { Sentence } from '@lockstep/sentences';

/**
 * Formats an operation so that an empty key prints as `""`. Trace hashes still cover the text without the quotes.
 *
 * @param format passes each key through `name`.
 * @param shorten abbreviates a key for people. Trace hashes cover the whole key.
 * @example withKeys((name) => `get(${name(key)})`)
 */
export function withKeys(
  format: (name: (key: string) => string) => string,
  shorten: (key: string) => string = String,
): string | Sentence {
  const changed: string[] = [];
  const text = format((key) => {
    const shown = shorten(key) || '""';
    if (shown !== key) changed.push(key);
    return shown;
  });
  if (changed.length === 0) return text;
  return new Sentence({ id: 'history/text', values: { text } }, (isForHash) =>
    isForHash ? format(String) : text,
  );
}
