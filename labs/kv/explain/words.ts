import { sentences } from '@lockstep/sentences';

/** The sentences of this lab's explainers. */
export const KV_EXPLAIN = sentences('kv-explain', {
  forgotten:
    "{operation} threw OutcomeUnknown, although only {count} other clerks had written since its clerk's last write.",
  'previous write':
    "{operation} returned. After it, {count} other clerks wrote, and {total} did after this clerk's first write.",
  'who is remembered': 'The servers must remember the {maxClerks} clerks that wrote most recently.',
  acquired: 'acquire() returned on {node}',
  releasing: '{node} called release()',
  doubted: 'the lock on {node} got OutcomeUnknown for its write',
  made: '{operation} created version {version}',
  'was rejected': '{operation} returned a version mismatch',
  'had no outcome': '{operation} threw OutcomeUnknown',
  'stuck at a lock':
    'The test waited for {node}, which is stuck at the lock {lock} and keeps reading its key.',
  'last poll': 'The store still answers: {operation} last returned {read}.',
  'wrong result': '{operation} returned {actual}, but should have returned {expected}.',
  'changed reply': 'The server answered {operation} with {first}, but answered its duplicate with {last}.',
  'wrong long result': '{operation} returned a result that {difference}.',
  'changed long reply':
    'Compared with the first reply to {operation}, the reply to its duplicate {difference}.',
  queued: 'The clerk sent each request only after the previous call had ended.',
  'no Raft': 'A server answered without waiting for Raft: no server has sent a message to another one yet.',
  'no snapshots': 'No server has taken a snapshot, so the log only grows.',
});

export const { say } = KV_EXPLAIN;
