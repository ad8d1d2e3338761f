/** One write and its sequence number. */
export type Wish = readonly [number: number, verb: '=' | '+' | '?', key: string, value: string, version: number];

/** A batch of writes from one clerk. The clerk has the results of all writes below `heard`. */
export interface Letter {
  readonly from: number;
  readonly heard: number;
  readonly wishes: readonly Wish[];
}

/** A write's result: the key's version, or -1 if the condition failed. */
export type News = readonly [number: number, version: number];

export type Answer<T> = { readonly answer: T } | { readonly ask: string };

/** The RPCs that clerks send to servers. */
export interface Mailbox {
  /** Returns a number for a new clerk. */
  welcome(args: null): Promise<Answer<number>>;
  /** Returns the known results for the letter's writes (at least one), or `null` if the clerk has been forgotten. */
  post(letter: Letter): Promise<Answer<readonly News[] | null>>;
  /** Returns the keys' values and versions. */
  look(keys: readonly string[]): Promise<Answer<readonly (readonly [value: string, version: number])[]>>;
}
