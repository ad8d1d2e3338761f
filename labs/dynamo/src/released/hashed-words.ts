/**
 * The released wording of the sentences in `words.ts` that can reach a trace hash.
 * Never edit these: stored failures would no longer replay with their hashes.
 */
export const HASHED_WORDS = {
  after: '{operation} after {seen}',
  confirmed: '{operation}: confirmed',
  nothing: 'nothing',
} as const;
