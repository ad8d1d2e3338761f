import type { Passage } from './passages.ts';
import type { Files } from './tokens.ts';

/** Code that isn't a classmate's. */
export interface KnownCode {
  /** What the report calls it. */
  readonly title: string;
  /** Its folder under `--sources`. */
  readonly name: string;
  readonly files: Files;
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
  readonly other: string;
  readonly isKnown: boolean;
  /** How much of the smaller one is shared, from 0 to 1. */
  readonly share: number;
  /** Empty for all but the closest pairs. */
  readonly passages: readonly Passage[];
}

/** The outcome of comparing a class. It never affects points, and isn't part of `results.json`. */
export interface Similarity {
  /** How many submissions had code to compare. */
  readonly compared: number;
  /** The submissions with a file that couldn't be parsed. */
  readonly unread: readonly string[];
  /** Closest first. */
  readonly pairs: readonly SimilarPair[];
}
