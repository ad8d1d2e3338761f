/*
 * Up to 1.9.0, a key's members and increments were in a body, and SET and DEL reset the body by moving the head on to
 * the next generation. A mark told a counter at 0 from a missing key. Generation 0 has the name of the Redis key.
 *
 * Servers may have stopped with different copies, so none of them can convert a body. It's read in place instead, gets
 * no more increments or members, and is removed once it has been reset.
 */
import { SEPARATOR, type MergingStore } from '../redis/merged-layout.ts';

/** What one generation adds to its key. */
export interface Body {
  readonly name: string;
  readonly generation: number;
  /** Its Dynamo key. */
  readonly key: string;
  readonly count: number;
  readonly isCounter: boolean;
  readonly members: readonly string[];
  /** See `register-without-head.ts`. */
  readonly register: string | undefined;
}

/** Reads one generation of a key. */
export async function readBody(store: MergingStore, name: string, generation: number): Promise<Body> {
  const key = generation === 0 ? name : `${name}${SEPARATOR}${generation}`;
  const markKey = `${name}${SEPARATOR}mark ${generation}`;
  const [{ count, members, value }, mark] = await Promise.all([store.read(key), store.read(markKey)]);
  return { name, generation, key, count, members, register: value, isCounter: count !== 0 || mark.count > 0 };
}

/** Returns true if a body adds nothing to its key. */
export function isEmpty({ isCounter, members }: Body): boolean {
  return !isCounter && members.length === 0;
}

/** Returns the first empty generation from this body on. A reset that lost to another may have used later ones. */
export async function generationAfterReset(store: MergingStore, current: Body): Promise<number> {
  let body = current;
  while (!isEmpty(body)) body = await readBody(store, body.name, body.generation + 1);
  return body.generation;
}

/** Returns the generation of a body or a mark, and undefined for any other Dynamo key. */
export function generationOf(key: string): number | undefined {
  const [, part = '0'] = key.split(SEPARATOR);
  const digits = /^(?:mark )?(\d+)$/.exec(part)?.[1];
  return digits === undefined ? undefined : Number(digits);
}
