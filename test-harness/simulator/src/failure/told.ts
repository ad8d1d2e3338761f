import type { Phrase, Sentence } from '@lockstep/sentences';
import type { Told } from '../suite/verdict.ts';

export type { Told };

/** Converts a sentence for a file or a page. */
export function toldBy(sentence: Sentence): Told {
  const { id, values } = sentence;
  return { message: String(sentence), phrase: { id, values } satisfies Phrase };
}
