import { sentences } from '@lockstep/sentences';

/** The sentences of this lab's explainers. */
export const KV_EXPLAIN = sentences('kv-explain', {
  'got no outcome': '{operation}, called at {at}, threw OutcomeUnknown.',
  'others since': [
    'Its previous write had returned at {at}. Other clerks that wrote since that write: {count}. Since its ',
    'first write: {total}.',
  ],
  'who is remembered': 'The servers must remember the {maxClerks} clerks that wrote most recently.',
  evictable: [
    '{count} other clerks wrote between those copies. With maxClerks = {maxClerks}, the servers were allowed ',
    'to forget {clerk}, but not to execute its write again.',
  ],
  'lock steps': 'The last steps on the lock {lock}: {parts; }.',
  step: 'at {at}, {what}',
  'acquire returned': 'acquire() returned on {node}',
  'release called': '{node} called release()',
  doubted: 'the lock on {node} got OutcomeUnknown for its write',
  made: '{operation} created version {version}',
  'was rejected': '{operation} returned a version mismatch',
  'had no outcome': '{operation} threw OutcomeUnknown',
  'last poll': 'The store still answers: {operation} last returned {read}.',
});

export const { say } = KV_EXPLAIN;
