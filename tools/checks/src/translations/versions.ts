import { createHash } from 'node:crypto';

/**
 * The English text of each page and of each sentence in a `words.ts`. Their translations are stored by name, not by
 * wording. So we record a hash to notice when the English changes.
 */
export type Originals = ReadonlyMap<string, string>;

/** The hash of each original at the time of its translation. */
export type Versions = Readonly<Record<string, string>>;

/** Lists the names of the originals that have changed since they were translated. */
export function outdated(originals: Originals, versions: Versions): string[] {
  return [...originals].filter(([name, text]) => versions[name] !== hashOf(text)).map(([name]) => name);
}

/** Records the current version of the originals whose names start with one of `prefixes`. */
export function accepted(originals: Originals, versions: Versions, prefixes: readonly string[]): Versions {
  const entries = [...originals.keys()].toSorted().flatMap((name) => {
    const isChosen = prefixes.some((prefix) => name.startsWith(prefix));
    const hash = isChosen ? hashOf(originals.get(name) ?? '') : versions[name];
    return hash === undefined ? [] : [[name, hash] as const];
  });
  return Object.fromEntries(entries);
}

/** Ignores where lines break. */
function hashOf(text: string): string {
  const words = text.replace(/\s+/g, ' ');
  return createHash('sha256').update(words).digest('hex').slice(0, 8);
}
