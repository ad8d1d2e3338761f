import type { Phrase, Value, Vocabulary } from '@lockstep/sentences';
import { isPhrase } from './bounded.ts';

/** What a lab declares about its system, so that the simulator can explain failures. Verdicts don't depend on it. */
export interface TraceHints {
  /**
   * The Host scopes that replicate a log. Servers that exchange messages in these scopes form a group. Default: the
   * lab's `layers`.
   */
  readonly replicationScopes?: readonly string[];
  /** Set this if the lab uses another lab's sentences, but its handout has other words for the same things. */
  readonly vocabulary?: Vocabulary;
  /** Set this if the lab divides its data among groups. */
  readonly sharding?: {
    /** The name of the field that holds a shard's number, in messages, operations and sentences. */
    readonly field: string;
    /** The id of the sentence for a reply that tells a client that shards have been reassigned. */
    readonly reassigned: string;
  };
}

/** Returns all values of this name in a phrase, at any depth. */
export function valuesNamed(name: string, value: Value): Value[] {
  if (typeof value !== 'object') return [];
  if (!isPhrase(value)) return value.flatMap((one) => valuesNamed(name, one));
  return Object.entries(value.values).flatMap(([key, one]) =>
    key === name ? [one] : valuesNamed(name, one),
  );
}

/** Reports whether a phrase is a note of `noteScales`, which starts a round of a test. */
export function isScalesNote(phrase: Phrase | undefined): boolean {
  return phrase?.id === 'world/scales' || phrase?.id === 'world/usual scales';
}
