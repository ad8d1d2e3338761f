import { violations } from '@lockstep/test-harness/suite';

/** The properties of a sharded store, in any language. */
export const PROPERTIES = {
  configurations: {
    headline: 'wrong configuration',
    expected: 'each change makes one configuration, the same on all servers',
  },
  'leader election': { headline: 'no leader', expected: 'a connected majority elects a leader in time' },
  'only the owner serves': {
    headline: 'wrong group serves a shard',
    expected: "only a shard's owner answers for its keys",
  },
  'snapshot kept': { headline: 'lost snapshot' },
  'snapshot size': { headline: 'too much stored data' },
  speed: { headline: 'too slow' },
} as const;

const ENGLISH = {
  'contract/configuration':
    'query() must return a configuration with its number, its groups, and a numeric owner for all {shards} shards',
  'contract/no method': 'The object that {factory}() returned has no method {method}()',
  'contract/gave up': [
    '{operation} on {node} threw OutcomeUnknown, but the key is still at version {found}. Keep retrying, ',
    "at the shard's new owner if it has moved.",
  ],
  'contract/no retry':
    '{operation} on {node} threw OutcomeUnknown without a retry. The reply to a first attempt leaves no doubt.',
  'progress/call': "{operation} on {node} hasn't returned after {seconds} s",
  'progress/constructor': "The function that starts {node} hasn't returned after {seconds} s",
  'leader election/none': 'None of {servers, } became leader within {seconds} s',
  'only the owner serves/down':
    'In configuration {number}, {operation} needs group {gid}. It returned although that whole group was down.',
  'snapshot kept/never': '{node} took no snapshot during {writes} writes, with maxLogBytes = {max}',
  'snapshot size/moved shards':
    'Half of the data has moved away from group {gid}, but its snapshot still has {percent}% of its earlier size',
  'snapshot size/moved shard': [
    "Group {gid} hasn't deleted shard {shard}, which has moved away with {bytes} bytes of data. Its snapshot had ",
    '{before} bytes before the move, and has {after} now.',
  ],
  'speed/Get': "A Get on a shard that wasn't moving took {ms} ms on average, and the limit is {limit} ms.",
  'configurations/none': '{operation} returned nothing, although the first configuration had been stored',
  'configurations/number':
    '{operation} went back to an older configuration. It returned {found}, after configuration {number}.',
  'configurations/two contents': [
    '{operation} returned {found}, but an earlier {query} returned {earlier}. A number must always stand ',
    'for the same configuration.',
  ],
  'configurations/unexpected':
    'After {method} had returned, {query}() returned {found}. Expected: {expected / }.',
  'configurations/too early':
    '{operation} returned while group {gid} was down. It must keep trying until the shards have moved.',
  // Quiet periods.
  'undone/leader': 'none of {servers, } has become leader',
  'undone/call': "{operation} on {node} hasn't returned",
  // Missed bounds, as `bound/LABEL/NAME`.
  'bound/too much stored data/bytes of Raft state on disk':
    "Raft's log takes up {value} bytes on one server. The limit is {limit}.",
  'bound/too many calls/calls per second by an idle server':
    "An idle server made {value} calls per second, not counting Raft's. The limit is {limit}.",
  // The timeline.
  returns: 'returns from {method}',
  destroyed: 'Group {gid} has left. The test shuts it down and erases its disks.',
  delayed: "The test delays call {number} of {node}'s change, {method} to {to}, and all later ones.",
  'delayed move': 'The test delays {method} from {node}, and all of its later calls.',
  resumes: 'The delayed calls of {node} go through.',
} as const;

/** This lab's sentences for violations and timelines. */
export const RESHARD = violations('reshard', ENGLISH, PROPERTIES);

export const { broken, isAbout, say } = RESHARD;
