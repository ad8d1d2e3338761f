import { violations } from '@lockstep/test-harness/suite';
import { HASHED_WORDS } from './hashed-words.ts';

const ENGLISH = {
  'answers need a majority/cut off':
    '{servers and } answered {client} without being able to reach a majority of the 5 servers',
  'answers need a majority/not asked':
    '{client} got the answer to a read, but at most {asked} of {count} servers were involved in answering it',
  'leader election/none': 'None of {servers, } became leader within {limit} s',
  'leader election/neither': 'Neither of {servers and } became leader within {limit} s',
  'progress/not saved': "{server} didn't finish saving its state",
  'progress/stalled': '{clients, } made no progress for {limit} s ({what}), although the store was reachable',
  'mutual exclusion/last writes': '{what}. The last writes to the lock: {parts; }.',
  write: '{client} called {operation} at {at} ms, which made version {version}',
  'unanswered write': '{client} called {operation} at {at} ms and has no answer yet',
  'smaller drift':
    'the server passed the clockDriftBound {passed} to Raft, although it was configured with {given}',
  'unknown outcome':
    '{operation} threw OutcomeUnknown, but in this test the servers must remember every clerk',
  'not remembered': 'the servers forgot one of the {count} clerks that wrote most recently',
  'key of another': "the lock {lock} used the key {key}, which doesn't belong to it",
  'a majority in reach': '{what}, while a majority of the servers was reachable',
  told: 'gets an answer ({what})',
  // Client events.
  'its outcome': '{operation}: outcome unknown',
  'another version': 'a version mismatch',
  version: 'version {version}',
  value: '{value} at version {version}',
  acquired: '{holder} acquires the lock {lock}',
  releasing: '{holder} releases the lock {lock}',
} as const;

/** This lab's sentences for violations and timelines. */
export const KV = violations('kv', ENGLISH, HASHED_WORDS);

export const { broken, say } = KV;
