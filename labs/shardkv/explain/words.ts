import { sentences } from '@lockstep/sentences';

/** The sentences of this lab's explainers. */
export const SHARDKV_EXPLAIN = sentences('shardkv-explain', {
  group: 'group {id}',
  'no group': 'no group',
  skipped:
    "Group {id}'s log has configuration {number} at index {index}, without configuration {previous} before it.",
  'shard log': "The last entries about shard {shard} in group {id}'s log: {parts; }.",
  'log line': 'index {index} ({at}) {what}',
  assigns: 'configuration {number}, which assigns it to {owner}',
  'that write': 'that write',
  command: '{command}{notes}',
  'same as': ', a copy of index {index}',
  'with the value': ', with the missing value',
  'without the value': ', without the missing value',
  'not the owner': [
    '{node} served {key} at {at}, although its log already had configuration {number} (index {index}), which ',
    'assigns shard {shard} to {owner}.',
  ],
  'arrived before': 'The request had arrived at {at}, before that configuration was applied.',
  arrived: "Shard {shard} had reached group {id}'s log with {value}, at index {index} ({at}).",
  'its data': 'That entry is {data}.',
  'never arrived': 'Group {id} answered for shard {shard}, but no entry in its log contains {value}.',
  'last transfer': 'At {at}, {node} had sent {data} to {to}{note}.',
  'owners of a key': '{key} is in shard {shard}, which went {parts, then }.',
  'owner since': 'to {owner} in configuration {number}',
  'outdated client':
    'The last configuration that {node} received is number {number}. It last called the controller at {at}.',
  'all current': "Every group's log has the latest configuration, {latest}.",
  lagging: 'The controller has reached configuration {latest}, but {parts; }.',
  'no configuration yet': "group {id}'s log has no configuration",
  'stuck at': "group {id}'s log has none after {number} (logged at {at})",
  'stuck at a move': "group {id}'s log has none after {number} (logged at {at}), which moves {moves and }",
  move: 'shard {shards, } from {from} to {to}',
  'group leader': '{node} has led group {id} since {at}.',
  inspected: 'inspect() on {node} shows {fields, }.',
  'calls between groups': 'Calls from the groups since {at}: {parts; }.',
  'no calls between groups': 'No group has called another since {at}.',
  'keeps calling': '{node} sent {method} {request}: {outcomes, }',
  'last call': 'The last call about this shard was at {at}, when {call}.',
  'from a time': 'from {at}, {call}',
  'transaction calls': 'Calls to and from group {id} about that transaction: {parts; }.',
  'last committed': 'The last operation that finished on {key} was {operation}, which committed at {at}.',
  'last aborted': 'The last operation that finished on {key} was {operation}, which aborted at {at}.',
  sources: 'Who answered: {parts; }.',
  source: '{node} (up since {boot}) returned configuration {number} at {at}',
  'change twice': "The controller's log has the same change at indexes {first} and {again}: {command}.",
  conflict: 'Two writes both replaced version {version} of {key}: {first} and {second}.',
});

export const { say } = SHARDKV_EXPLAIN;
