import { sentences } from '@lockstep/test-harness/explain';

/** The texts of this lab's picture. */
export const SHARDKV_PICTURE = sentences('shardkv-picture', {
  group: 'group {id}',
  'group at': 'group {id} · config {number}',
  configuration: 'config {number}',
  controller: 'controller',
  'on their way': 'On their way',
  held: 'shard {shard}',
  locked: "shard {shard}: a transaction has reached this group's log, and its decision may not have",
  moving: 'shard {shard} is on its way from group {from} to group {to}',
  key: 'key {key}, in shard {shard}',
  'should be': '{key} should be "{value}"',
  set: 'set {writes, }',
  idle: 'idle',
  waits: '{count} open',
  join: 'Join',
  joins: 'Group {id} asks to join.',
  leave: 'Leave',
  leaves: 'Group {id} asks to leave.',
  take: "Take x's shard",
  takes: 'The administrator moves shard {shard}, which holds x, to group {id}.',
  append: 'Append "{value}"',
  appends: '{node} appends "{value}" to x.',
  read: 'Read',
  reads: '{node} reads x.',
  transact: 'Set x and s',
  transacts: '{node} sets x and s to "{value}" in one transaction.',
  committed: '{operation} is committed in group {id}.',
  created: 'The controller creates configuration {number}.',
  adopts: 'Group {id} applies configuration {number}.',
  departs: 'Group {from} starts to hand over these shards: {shards, }.',
  arrives: 'Shard {shard} arrives in group {to}.',
  stranded: 'Shard {shard} has been on its way for two seconds, and no group serves it.',
  locks: 'Group {id} locks shard {shard}.',
  'still locked': 'Shard {shard} has been locked for two seconds.',
  returns: '{operation} returns on {node}.',
  'returns a value': '{node} reads "{value}".',
});

/** Creates one of these texts. */
export const { say } = SHARDKV_PICTURE;
