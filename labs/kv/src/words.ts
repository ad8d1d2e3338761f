import { violations, type PropertyName } from '@lockstep/test-harness/suite';

const PROPERTIES = {
  'answers need a majority': {
    headline: 'answer without a majority',
    expected: 'a server answers only with a majority behind it',
  },
  'leader election': { headline: 'no leader', expected: 'a connected majority elects a leader in time' },
} as const;

/** The name of one of this lab's properties. */
export type Property = PropertyName<typeof PROPERTIES>;

const ENGLISH = {
  'answers need a majority/cut off':
    '{servers and } answered {client} without being able to reach a majority of the 5 servers',
  'answers need a majority/not asked':
    '{client} got the answer to a read, but at most {asked} of {count} servers were involved in answering it',
  'leader election/none': 'None of {servers, } became leader within {limit} s',
  'leader election/neither': 'Neither of {servers and } became leader within {limit} s',
  'progress/not saved': "{server} didn't finish saving its state",
  'progress/stalled': [
    '{clients, } made no progress for {limit} s, although the store was reachable. The test was at the step ',
    '"{what}".',
  ],
  'smaller drift':
    'the server passed the clockDriftBound {passed} to Raft, although it was configured with {given}',
  'unknown outcome':
    '{operation} threw OutcomeUnknown, but in this test the servers must remember every clerk',
  'not remembered': 'the servers forgot a clerk that they had to remember (maxClerks = {count})',
  'forgotten again': "a forgotten clerk's next write must succeed, but it failed too",
  'key of another': "the lock {lock} used the key {key}, which doesn't belong to it",
  'leads again': 'the client could reach {leader}, which was the leader again',
  'never forgotten':
    "a new clerk's first write threw OutcomeUnknown, although the servers can't have forgotten it",
  'a majority in reach': 'a majority of the servers was reachable',
  'the server in reach': 'the server was reachable',
  told: 'gets an answer ({what})',
  // What a quiet period left undone.
  'undone/acquire': '{client} is still waiting for the lock {lock}, although no client has it',
  'undone/release': "{client}'s release of the lock {lock} still hasn't returned",
  'undone/no snapshot': "{log}. {server} hasn't called raft.snapshot since it booted",
  'undone/snapshot': '{log}. {server} has called raft.snapshot before, but not for these entries',
  'undone/task': "{client} still hasn't finished the operations that it began earlier",
  // Client events.
  'its outcome': '{operation}: outcome unknown',
  'another version': 'a version mismatch',
  version: 'version {version}',
  value: '{value} at version {version}',
  'padded value': '"{start}…"',
  'padded write': '{op}({key}, {value}{condition})',
  acquired: 'acquires the lock {lock}',
  releasing: 'releases the lock {lock}',
  // Missed bounds, as `bound/LABEL/NAME`.
  'bound/too many calls/Raft calls per concurrent put':
    'With 64 concurrent puts from one clerk, Raft made {value} calls per put. The limit is {limit}.',
  'bound/too many calls/Raft calls per concurrent get':
    'With 64 concurrent gets, Raft made {value} calls per get. The limit is {limit}.',
  'bound/too many calls/Raft calls per concurrent read':
    'With 64 concurrent reads, Raft made {value} calls per read. The limit is {limit}.',
  'bound/too many calls/Raft calls per sequential read':
    'With one read at a time, Raft made {value} calls per read. The limit is {limit}.',
  'bound/too many calls/Raft calls per read': 'Raft made {value} calls per read. The limit is {limit}.',
  'bound/too many calls/Raft calls per get': 'Raft made {value} calls per get. The limit is {limit}.',
  'bound/too many calls/total calls per read':
    "A read took {value} calls on average, including the client's. The limit is {limit}.",
  'bound/too many calls/calls per put': 'A put took {value} calls on average. The limit is {limit}.',
  'bound/too many calls/calls per sequential put':
    'With one put at a time, a put took {value} calls on average. The limit is {limit}.',
  'bound/too many calls/calls per operation':
    'An operation took {value} calls on average. The limit is {limit}.',
  'bound/too slow/ms per put': 'A put took {value} ms on average. The limit is {limit} ms.',
  'bound/too slow/ms per operation': 'An operation took {value} ms on average. The limit is {limit} ms.',
  'bound/too slow/round trips for concurrent operations':
    'Operations that started together took {value} round trips to finish. The limit is {limit}.',
  'bound/too much traffic/non-Raft bytes per operation':
    "The store sent {value} bytes per operation, not counting Raft's messages. The limit is {limit}.",
  'bound/too many disk writes/disk writes per get':
    'The servers made {value} disk writes per get. The limit is {limit}.',
  'bound/too many disk writes/disk writes per read':
    'The servers made {value} disk writes per read. The limit is {limit}.',
  'bound/too many disk writes/snapshots per server': 'A server took {value} snapshots. The limit is {limit}.',
  'bound/too much stored data/bytes in the snapshot':
    'The snapshot takes up {value} bytes. The limit is {limit}.',
  'bound/too much stored data/snapshot bytes added by 100 puts':
    'The snapshot grew by {value} bytes after 100 more puts. The limit is {limit}.',
  'bound/too much stored data/snapshot bytes per finished client':
    'The snapshot holds {value} bytes for each client that has finished. The limit is {limit}.',
  'bound/too much stored data/bytes kept per finished client':
    'The server keeps {value} bytes for each client that has finished. The limit is {limit}.',
  'bound/too much stored data/bytes added to the saved state':
    'The saved state grew by {value} bytes in this step. The limit is {limit}.',
  'bound/too much stored data/bytes of Raft state on disk':
    "Raft's log takes up {value} bytes on one server. The limit is {limit}.",
  'bound/too much stored data/bytes saved for a planned restart':
    'The server saved {value} bytes for a planned restart. The limit is {limit}.',
  'bound/too much stored data/bytes added to the restart state by 50 puts': [
    'After 50 more puts to the same key, the state saved for a planned restart grew by {value} bytes. ',
    'The limit is {limit}.',
  ],
  'bound/too many calls/calls per second while an operation waits':
    'A waiting operation made {value} calls per second. The limit is {limit}.',
  'bound/too many calls/calls per second while waiting for a lock':
    'A client made {value} calls per second while it waited for a lock. The limit is {limit}.',
  'bound/too many timers/timers per second on an idle server':
    'An idle server started {value} timers per second. The limit is {limit}.',
} as const;

/** This lab's sentences for violations and timelines. */
export const KV = violations('kv', ENGLISH, PROPERTIES);

export const { broken, isAbout, say } = KV;
