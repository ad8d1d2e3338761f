import { sentences } from '@lockstep/sentences';

/** The sentences of this lab's explainers. */
export const DYNAMO_EXPLAIN = sentences('dynamo-explain', {
  'confirmed early':
    'When the write of {value} was confirmed at {at}, it was on {count} of the disks, but the quorum is {quorum}.',
  'restarted since': '{nodes, } restarted after storing it.',
  restarted: '{node} restarted at {at}.',
  'received, not stored':
    '{node} received it at {at} in a {method} request from {from}, but never stored it.',
  'returned, not stored':
    "{node} received it at {at} in {from}'s reply to {method}, but neither stored nor returned it.",
  'never received': 'No recorded message brought it to {node}.',
  'no calls since': '{nodes, } sent {node} no request after {at}.',
  replaced: 'At {at}, a client replaced or removed {value} on {node}.',
  'never dropped': "{nodes, } didn't drop {value} from disk.",
  'still held': 'At that time, the old value was still on disk on {nodes, }.',
  'not held': 'At that time, no disk had the old value.',
  entry: 'On {node}, the disk entry {key} contains {content}.',
  set: 'At {at}, {node} set {key} to {content}.',
  deleted: 'At {at}, {node} deleted {key}.',
  'calls for a key': 'Since the request began, {node} has sent these calls about the key: {parts; }.',
  round: '{method} at {at}, {outcomes, }',
  'never asked': 'It sent none to {nodes, }.',
  copies: 'For example, the value {value} of {key} belongs on {copies} of the servers, but is on {nodes, }.',
});

export const { say } = DYNAMO_EXPLAIN;
