/** A piece of code without its name, its value or its layout. */
export interface Token {
  readonly kind: string;
  /** Where it begins in the file. */
  readonly at: number;
}

/** Texts by path. */
export type Files = ReadonlyMap<string, string>;
