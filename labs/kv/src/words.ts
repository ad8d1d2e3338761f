import { violations } from '@lockstep/test-harness/suite';
import { HASHED_WORDS } from './hashed-words.ts';

const ENGLISH = {
  'answers need a majority/cut off':
    '{servers and } have answered {client}, though they could reach no majority of the 5 servers',
  'answers need a majority/not asked':
    '{client} got the answer to a read for which {asked} of {count} servers can have been asked',
  'leader election/none': 'None of {servers, } came to lead within {limit} s',
  'leader election/neither': 'Neither of {servers and } came to lead within {limit} s',
  'progress/not saved': '{server} was not saved',
  'unknown outcome': '{operation} ended with OutcomeUnknown, but no clerk may be forgotten',
  'not remembered': 'one of the {count} clerks that wrote last was told that it is not remembered',
  'key of another': 'the lock {lock} has used the key {key}, which is not its own',
  'a majority in reach': '{what}, with a majority of the servers in reach',
  told: 'is told that {what}',
  // What clients do.
  'its outcome': '{operation}: its outcome is unknown',
  'another version': 'another version',
  version: 'version {version}',
  value: '{value} at version {version}',
  acquired: '{holder} has acquired the lock {lock}',
  releasing: '{holder} releases the lock {lock}',
} as const;

/** All that this lab says of a run. */
export const KV = violations('kv', ENGLISH, HASHED_WORDS);

export const { broken, say } = KV;
