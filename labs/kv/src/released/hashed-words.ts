/**
 * The released wording of the sentences in `words.ts` that can reach a trace hash.
 * Never edit these: stored failures would no longer replay with their hashes.
 */
export const HASHED_WORDS = {
  'unknown outcome': '{operation} ended with OutcomeUnknown, but no clerk may be forgotten',
  'not remembered': 'one of the {count} clerks that wrote last was told that it is not remembered',
  'forgotten again':
    'a clerk that was forgotten is a new one from then on, and its next write was not remembered',
  'key of another': 'the lock {lock} has used the key {key}, which is not its own',
  'its outcome': '{operation}: its outcome is unknown',
  'another version': 'another version',
  version: 'version {version}',
  value: '{value} at version {version}',
  acquired: '{holder} has acquired the lock {lock}',
  releasing: '{holder} releases the lock {lock}',
  'padded value': '"…{end}"',
  'padded write': '{op}({key}, {value}{condition})',
} as const;
