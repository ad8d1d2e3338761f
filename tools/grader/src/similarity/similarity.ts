import type { Text } from '@lockstep/sentences';
import type { Passage } from './passages.ts';
import type { Files } from './tokens.ts';

/** Code that isn't a classmate's. */
export interface KnownCode {
  /** What the report calls it. */
  readonly title: Text;
  /** Its folder under `--sources`. */
  readonly name: string;
  readonly files: Files;
  /** The teacher named it under `with`, and must be told if it can't be compared. */
  readonly isNamed?: true;
}

/** What a lab's submissions are compared with, besides each other. */
export interface Baseline {
  readonly known: readonly KnownCode[];
  /** Code that students were given, which never counts. */
  readonly given: readonly Files[];
}

/** A submission and the code that it matches. */
export interface SimilarPair {
  readonly lab: string;
  readonly submission: string;
  /** A classmate's submission, or the title of known code. */
  readonly other: Text;
  readonly isKnown: boolean;
  /** How much of the smaller one is shared, from 0 to 1. */
  readonly share: number;
  /** Present if only this file is identical, and the solutions don't match as a whole. */
  readonly file?: string;
  /** Empty for all but the closest pairs. */
  readonly passages: readonly Passage[];
}

/** The matches of a class. They never affect points, and `results.json` says only what was compared. */
export interface Similarity {
  /** How many submissions had code to compare. */
  readonly compared: number;
  /** The submissions with a file that couldn't be parsed. */
  readonly unread: readonly string[];
  /** The closest pairs that connect each group, closest first. */
  readonly pairs: readonly SimilarPair[];
}
