/**
 * The released wording of the sentences in `words.ts` that can reach a trace hash.
 * Never edit these: stored failures would no longer replay with their hashes.
 */
export const HASHED_WORDS = {
  configuration: 'configuration {number}',
  'configuration with its shards': 'configuration {number}: {shards }',
} as const;
