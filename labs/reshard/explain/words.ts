import { sentences } from '@lockstep/sentences';

const ENGLISH = {
  owners: '{key} is in shard {shard}. Its latest owners: {owners, }.',
  owner: 'group {gid} from configuration {number}',
  'never moved': 'No server or controller has made a call that could move a shard.',
  crashed: '{node} crashed, and its change made no further calls.',
  rebooted: '{servers, } restarted.',
  arrived: '{node} received {request} from {from}{sent}, and {outcome}{place}.{late}',
  'sent at': ', which had sent it at {at}',
  replied: 'replied {reply}',
  'no reply': "didn't reply",
  rejected: 'rejected it',
  overtaken: ' It came late: the group had received a newer request for this shard at {at}.',
  proposed: '{node} proposed configuration {number}, with the owners [{owners}].',
  'proposed owner': '{node} proposed configuration {number}, with shard {shard} at group {gid}.',
  'store write': 'The store received {write} from {from}, and {outcome}.',
  'no write': 'We found no write to the store after {at}.',
  'outcome hidden':
    'A call from {node} to the store failed. During a putIf, that causes OutcomeUnknown even if a retry gets a reply.',
  recovered: '{node} began recover(). It {keys}, {groups}, and {end}.',
  keys: 'asked the store for {keys, }',
  'no keys': 'asked the store for no key',
  groups: 'called {groups, }',
  'no groups': 'called no group',
  returned: 'returned at {at}',
  'not returned': "didn't return",
  'cut off': '{node} was cut off from {peers, }{until}.',
  until: ', until {at}',
  'the store': 'the store',
  group: 'group {gid}',
} as const;

/** The sentences of this lab's explanations. */
export const RESHARD_EXPLAIN = sentences('reshard-explain', ENGLISH);

export const { say } = RESHARD_EXPLAIN;
