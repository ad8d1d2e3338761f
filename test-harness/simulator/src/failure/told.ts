import type { Phrase, Sentence } from '@lockstep/sentences';
import type { Violation } from '../suite/verdict.ts';

/** A sentence as files and pages store it: in English and as data. */
export type Told = Pick<Violation, 'message' | 'phrase'>;

/** Converts a sentence for a file or a page. */
export function toldBy(sentence: Sentence): Told {
  const { id, values } = sentence;
  return { message: String(sentence), phrase: { id, values } satisfies Phrase };
}
