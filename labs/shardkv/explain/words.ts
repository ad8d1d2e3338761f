import { sentences } from '@lockstep/sentences';

/** The sentences of this lab's explainers. */
export const SHARDKV_EXPLAIN = sentences('shardkv-explain', {
  group: 'group {id}',
  'no group': 'no group',
  // Openings.
  'served a moved shard':
    '{node} served {key} for group {id}, although configuration {number} had assigned its shard to {owner}.',
  'value left behind':
    'Group {id} answered for shard {shard}, but {write} never reached its log with that shard.',
  'session left behind':
    "{write} was executed again after shard {shard} reached group {id} without that clerk's id.",
  'old configuration':
    '{node} last got configuration {number} from the controller, but in {latest}, shard {shard} is elsewhere.',
  'group behind':
    'An operation on {key} needs configuration {needed}, but group {id} has reached only configuration {number}.',
  'group behind a move': [
    'An operation on {key} needs configuration {needed}, but group {id} is still in configuration {number}, which ',
    'moves shard {shard} from group {from} to group {to}.',
  ],
  // The logs.
  skipped:
    "Group {id}'s log has configuration {number} at index {index}, without configuration {previous} before it.",
  'went back':
    "Group {id}'s log has configuration {number} again at index {index}, after configuration {next}.",
  logged: 'Group {id} applied index {index}: {what}.',
  'assigns shard': 'configuration {number}, which assigns shard {shard} to {owner}',
  command: '{command}{notes}',
  'same as': ', a copy of index {index}',
  'with the value': ', with the missing value',
  'without the value': ', without the missing value',
  'request arrived': 'The request for {key} reached {node}.',
  'shard arrived': 'Group {id} applied index {index}: shard {shard}, with {write}.',
  'arrived without': '{node} logged an entry about shard {shard}, without {write}.',
  committed: '{operation}, the last operation on {key}, committed.',
  aborted: '{operation}, the last operation on {key}, aborted.',
  // Stalls.
  'owners of a key': '{key} is in shard {shard}, which went {parts, then }.',
  'owner since': 'to {owner} in configuration {number}',
  'last configuration': 'Group {id} applied its last configuration, {number}.',
  'new leader': '{node} became the leader of group {id}, in term {term}.',
  'no calls between groups': 'No group has called another since {at}.',
  'no recorded calls between groups': 'The last recorded call from one group to another was at {at}.',
  // The controller.
  'configuration changed': 'Configuration {number} changed after {node} had first returned it.',
  'servers differ': '{node} and {other} returned different contents for configuration {number}.',
  'two senders':
    "{node}'s configuration {number} doesn't follow from configuration {previous} of another server, {other}.",
  'change logged': 'The controller applied index {index}: {command}.',
  'no handover': 'No group has sent a message to another group, so no shard was handed over.',
});

export const { say } = SHARDKV_EXPLAIN;
