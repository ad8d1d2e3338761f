import { violations } from '@lockstep/test-harness/suite';

// Some of these equal the TypeScript lab's. We can't import them: a course without that lab loads this file too.
const PROPERTIES = {
  'Put gives up': { headline: 'Put gives up' },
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
  'contract/GetClerk':
    "GetClerk(1) returned false after a Get and a Put. MIT's tester needs it, so keep each group's clerk in rcks.",
  'contract/Leader': "Leader() of a group's clerk returned {leader}, which isn't the index of a server",
  'not implemented/handlers': 'The handlers on {servers, } leave their replies empty, as the skeleton does',
  'not implemented/groups': "The groups' handlers leave their replies empty, as the skeleton does",
  'not implemented/package': 'There is a controller, but no package shardkv that compiles',
  'progress/call': "{operation} on {node} hasn't returned after {seconds} s",
  'progress/constructor': "The function that starts {node} hasn't returned after {seconds} s",
  'leader election/none': 'None of {servers, } became leader within {seconds} s',
  'only the owner serves/down':
    'In configuration {number}, {operation} needs group {gid}. It returned although that whole group was down.',
  'only the owner serves/misled':
    'Group {gid} answered {operation}, but that shard belongs to group {owner}. The answer must be ErrWrongGroup.',
  'snapshot kept/never':
    '{node} saved fewer than two different snapshots during {writes} writes, with maxraftstate = {max}',
  'snapshot kept/erased':
    '{node} saved a snapshot, and then erased it. Pass the current snapshot to every Save.',
  'snapshot size/moved shards':
    'Half of the data has moved away from group {gid}, but its snapshot still has {percent}% of its earlier size',
  'Put gives up/ErrMaybe': [
    '{operation} on {node} returned ErrMaybe, but the key is still at version {found}. ',
    "Retry at the shard's new owner, because MIT's checker may reject this.",
  ],
  'speed/Get': "A Get on a shard that wasn't moving took {ms} ms on average, and the limit is {limit} ms.",
  'configurations/nil': 'Query() returned nil, although InitConfig had returned',
  'configurations/number':
    '{operation} returned {found} instead of configuration {number}, which an earlier Query had returned.',
  'configurations/two contents': [
    '{operation} returned {found}, but an earlier Query returned {earlier}. A number must always stand ',
    'for the same configuration.',
  ],
  'configurations/wrong': 'After {change}, Query(-1) returned {found}. {complaint}',
  'concurrent changes': 'all concurrent changes',
  'expected groups': 'The groups must be [{gids }], each with the servers that it joined with.',
  'expected number': 'Its number must be higher than {number}.',
  'expected owner': 'Shard {shard} must belong to group {gid}.',
  'configurations/move undone':
    'A later Move of another shard undid Move({shard}, {gid}). Query(-1) returned {found}.',
  'configurations/repeated':
    'A retry of {operation} took effect again, after another clerk had undone it. Query(-1) returned {found}.',
  'no owner': 'Shard {shard} belongs to none of its groups.',
  unbalanced: 'One group has {most} shards and another has {fewest}. They may differ by at most one.',
  'configurations/needless moves':
    'A change moved {moved} shards, although {fewest} would be enough: {before} became {after}.',
  'configurations/unexpected':
    'After {method} had returned, Query() returned {found}. Expected: {expected / }.',
  'configurations/too early':
    'ChangeConfigTo({config}) returned while group {gid} was down. It must keep trying until the shards have moved.',
  // The timeline.
  returns: 'returns from {method}',
  destroyed: 'Group {gid} has left. The test shuts it down and erases its disks.',
  delayed: "The test delays call {number} of {node}'s change, {method} to {to}, and all later ones.",
  'delayed move': 'The test delays {method} from {node}, and all of its later calls.',
  'delayed handovers': 'The test delays some RPCs between the groups.',
  resumes: 'The delayed calls of {node} go through.',
  // Explanations.
  owners: '{key} is in shard {shard}. Its latest owners: {owners, }.',
  owner: 'group {gid} from configuration {number}',
  'never moved': 'No server or controller has made a call that could move a shard.',
  rebooted: '{servers, } restarted.',
  'came late': 'A late {method} reached group {gid}, which had already seen Num {number} for this shard.',
} as const;

/** The sentences for failures of the sharded stores in Go. */
export const GO_SHARDS = violations('go-shards', ENGLISH, PROPERTIES);

export const { broken, say } = GO_SHARDS;
