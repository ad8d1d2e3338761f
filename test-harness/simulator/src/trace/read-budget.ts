/*
 * A limit on depth doesn't bound a walk. Forty levels of `tree = [tree, tree]` take a kilobyte of memory and have a
 * trillion leaves, and a few levels of wide objects do the same. So each walk over a user's value has a budget.
 */

/** How many fields and items we read of a value to show it. */
export const MAX_SHOWN_PARTS = 10_000;

/** How many fields and items we read of a value to find out what a line has changed. */
export const MAX_COMPARED_PARTS = 200_000;

/** Converting a bigint to decimal takes more than linear time. */
const MAX_BIGINT = 1n << 1024n;

/** Counts the parts that one walk reads. A shared part counts each time. */
export class ReadBudget {
  #left: number;

  constructor(parts = MAX_SHOWN_PARTS) {
    this.#left = parts;
  }

  /** Once this is true, the walk must open no more containers. */
  get isSpent(): boolean {
    return this.#left < 0;
  }

  /** Pays for a container's keys, and returns them. JavaScript can't list only some of an object's keys. */
  pay<Keys extends { readonly length: number }>(keys: Keys): Keys {
    this.#left -= 1 + keys.length;
    return keys;
  }
}

/** Returns a bigint's digits, or `…` if it has hundreds. */
export function digitsOf(value: bigint): string {
  return -MAX_BIGINT < value && value < MAX_BIGINT ? String(value) : '…';
}
