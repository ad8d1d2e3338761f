import { sentences } from '@lockstep/test-harness/explain';

/** The texts of this lab's picture. */
export const RAFT_PICTURE = sentences('raft-picture', {
  follower: 'follower',
  candidate: 'candidate',
  leader: 'leader',
  term: 'term {term}',
  'voted for': 'voted for {candidate}',
  'vote for me': 'vote for me',
  heartbeat: 'heartbeat',
  entries: 'store {values, }',
  committed: '{value} at index {index}, term {term}: committed',
  pending: '{value} at index {index}, term {term}: not committed',
  conflict: '{value} at index {index}, term {term}: another server applied {other} here',
  'in a snapshot': 'index {index}: in a snapshot',
  window: '{role}, log from index {first}',
  'time out': 'Time out',
  'times out': '{node} times out early.',
  write: 'Write "{value}"',
  writes: 'A client writes "{value}" to {node}.',
  'is committed': '"{value}" is committed.',
  rejects: '{node} rejects "{value}", because it isn\'t the leader.',
  'steps down': '{node} steps down.',
  asks: '{node} asks for votes in term {term}.',
  elected: '{node} is elected leader of term {term}.',
  votes: '{node} votes for {candidate} in term {term}.',
  forgets: '{node} has forgotten its vote.',
  drops: '{node} drops "{value}" from its log.',
});

/** Creates one of these texts. */
export const { say } = RAFT_PICTURE;
