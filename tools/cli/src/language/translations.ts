import type { Words } from '@lockstep/linearizability';

/**
 * A sentence with places, `{1}` and so on, for parts that are translated by themselves; `{=1}` is a path or a name of
 * the user's, which stays as it is.
 */
export type Pattern = readonly [english: string, translated: string];

/** All that a language has to have. */
export interface Translations {
  /** The sentences about runs: by the name of each table of sentences, and their ids. */
  readonly tables: Readonly<Record<string, Readonly<Record<string, Words>>>>;
  /** Titles, properties, helps and other texts without values, by the English ones. */
  readonly texts: ReadonlyMap<string, string>;
  /** The words behind a number, by the English noun: `submission`. */
  readonly counted: ReadonlyMap<string, string>;
  /** The sentences of commands and reports. The first one that fits is taken. */
  readonly sentences: readonly Pattern[];
  /** The own texts of the pages of runs, by the English ones. */
  readonly page: Readonly<Record<string, string>>;
  /** The texts of the site's page, by their English wording. */
  readonly site: Readonly<Record<string, string>>;
}
