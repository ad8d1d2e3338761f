import { PROPERTIES } from '@lockstep/lab-reshard/words';
import { violations } from '@lockstep/test-harness/suite';

const OWN_PROPERTIES = { 'Put gives up': { headline: 'Put gives up' } } as const;

const ENGLISH = {
  'contract/GetClerk':
    "GetClerk(1) returned false after a Get and a Put. MIT's tester needs it, so keep each group's clerk in rcks.",
  'contract/Leader': "Leader() of a group's clerk returned {leader}, which isn't the index of a server",
  'not implemented/handlers': 'The handlers on {servers, } leave their replies empty, as the skeleton does',
  'not implemented/groups': "The groups' handlers leave their replies empty, as the skeleton does",
  'not implemented/package': 'There is a controller, but no package shardkv that compiles',
  'only the owner serves/misled':
    'Group {gid} answered {operation}, but that shard belongs to group {owner}. The answer must be ErrWrongGroup.',
  'snapshot kept/never':
    '{node} saved fewer than two different snapshots during {writes} writes, with maxraftstate = {max}',
  'snapshot kept/erased':
    '{node} saved a snapshot, and then erased it. Pass the current snapshot to every Save.',
  'Put gives up/ErrMaybe': [
    '{operation} on {node} returned ErrMaybe, but the key is still at version {found}. ',
    "Retry at the shard's new owner, because MIT's checker may reject this.",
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
  // The timeline.
  returns: 'returns from {method}',
  'delayed handovers': 'The test delays some RPCs between the groups.',
} as const;

/** The sentences for failures of the sharded stores in Go. */
export const GO_SHARDS = violations('go-shards', ENGLISH, PROPERTIES, OWN_PROPERTIES);

export const { broken, say } = GO_SHARDS;
