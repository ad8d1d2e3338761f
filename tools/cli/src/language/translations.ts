import type { Replacements, Words } from '@lockstep/sentences';

/**
 * A sentence with placeholders such as `{1}`, whose values are translated separately. `{=1}` marks a value that must
 * stay unchanged, such as a path or a name.
 */
export type Pattern = readonly [english: string, translated: string];

/** Everything that a language provides. */
export interface Translations {
  /** The sentences about runs, keyed by table and then by id. */
  readonly tables: Readonly<Record<string, Readonly<Record<string, Words>>>>;
  /** Replacement terms for those sentences, keyed by the name of a lab's `Vocabulary`. */
  readonly vocabularies: Readonly<Record<string, Replacements>>;
  /** Titles, properties, help and other texts without values, keyed by the English text. */
  readonly texts: ReadonlyMap<string, string>;
  /** The words that follow a number, keyed by the English noun, such as `submission`. */
  readonly counted: ReadonlyMap<string, string>;
  /** The sentences of commands and reports. The first match wins. */
  readonly sentences: readonly Pattern[];
  /** The labels of the page that shows a run, keyed by the English text. */
  readonly page: Readonly<Record<string, string>>;
  /** The texts of the site, keyed by the English text. */
  readonly site: Readonly<Record<string, string>>;
  /** The texts of the site's lessons, keyed by the English text. */
  readonly lessons?: Readonly<Record<string, string>>;
}
