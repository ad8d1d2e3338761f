import { inVocabulary, Sentence } from '@lockstep/sentences';
import type { Vocabulary } from '@lockstep/sentences';
import type { Violation } from '../suite/verdict.ts';

/** Puts a sentence into the lab's own words; see `TraceHints.vocabulary`. Any other value is returned unchanged. */
export function reworded<T>(value: T, vocabulary: Vocabulary | undefined): T | Sentence {
  if (vocabulary === undefined || typeof value !== 'object' || value === null) return value;
  return Sentence.isOne(value) ? inVocabulary(value, vocabulary) : value;
}

/**
 * Like {@link reworded}, for a violation's message. The property's name isn't changed, because stored files refer to
 * it.
 */
export function rewordedViolation<V extends Violation>(violation: V, vocabulary: Vocabulary | undefined): V {
  const { message, phrase: given } = violation;
  if (vocabulary === undefined || given === undefined || !Sentence.isOne(given) || String(given) !== message)
    return violation;
  const phrase = inVocabulary(given, vocabulary);
  return { ...violation, message: String(phrase), phrase };
}
