import type { Replacements, Words } from '@lockstep/sentences';

/** Everything that a language provides. */
export interface Translations {
  /** The sentences about runs, keyed by table and then by id. */
  readonly tables: Readonly<Record<string, Readonly<Record<string, Words>>>>;
  /** Replacement terms for those sentences, keyed by the name of a lab's `Vocabulary`. */
  readonly vocabularies: Readonly<Record<string, Replacements>>;
  /**
   * Fixed texts and the templates of messages, keyed by the English. In a translated template, `{1}` is the first
   * value. If that is a string, it's looked up as a fixed text. `{=1}` keeps it unchanged, as for a path or a name.
   */
  readonly texts: ReadonlyMap<string, string>;
  /** The words that follow a number, keyed by the English noun, such as `submission`. */
  readonly counted: ReadonlyMap<string, string>;
  /** The labels of the page that shows a run, keyed by the English text. */
  readonly page: Readonly<Record<string, string>>;
  /** The texts of the site, keyed by the English text. */
  readonly site: Readonly<Record<string, string>>;
  /** The texts of the site's lessons, keyed by the English text. */
  readonly lessons?: Readonly<Record<string, string>>;
}
