/**
 * The released wording of the sentences in `words.ts` that can reach a trace hash.
 * Never edit these: stored failures would no longer replay with their hashes.
 */
export const HASHED_WORDS = {
  'with a version': '{operation} = {value} at version {version}',
  'made a version': '{operation} made version {version}',
  'without reads': '{operation} = {outcome} ()',
} as const;
