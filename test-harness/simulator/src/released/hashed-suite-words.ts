/**
 * The released wording of the sentences in `words.ts` that can reach a trace hash.
 * Code under test can catch these as errors and then log or send them.
 * Never edit these: stored failures would no longer replay with their hashes.
 */
export const HASHED_WORDS = {
  'contract/second Raft': 'the server starts Raft a second time in the same boot',
  'contract/status below': [
    'status() of the Raft below gave something else than a term, which is an integer from 0, whether it leads, and ',
    'perhaps the id of a server',
  ],
  'contract/Raft below': 'the Raft below is not written for "{contract}"',
  'contract/no Raft below': 'the Raft below has no default export that makes one',
  'contract/version': "{operation}() gave {given} instead of the key's new version, an integer from 1",
  'contract/entry':
    '{operation}() gave something else than a value, which is a string, and a version, an integer from 0',
} as const;
