import { sentences } from '@lockstep/sentences';

/** The sentences of this lab's explainers. */
export const DYNAMO_EXPLAIN = sentences('dynamo-explain', {
  // A version that is missing.
  'lost/confirmed early':
    'The write of {value} was confirmed when it was on {count} of the disks, but the quorum is {quorum}.',
  'lost/dropped': '{node} had stored {value}, but later dropped it from its disk.',
  'lost/received': '{node} received {value} from {from}, but never stored it.',
  'lost/returned': '{node} received {value} in a reply from {from}, but neither stored nor returned it.',
  'lost/never sent': '{value} is on disk on {nodes, }, but no message brought it to {node}.',
  'lost/same dot': '{node} stored {value} with the same dot as the earlier {other}.',
  'lost/unwritten': 'The write of {value} was confirmed, but no disk write contained that value.',
  'lost/crashed': '{node} crashed before {value} was on its disk, and never got that value again.',
  numbered: '{node} wrote the version {content}.',
  'sent early': '{node} sent {value} to a peer before it was durable.',
  confirmed: 'A client was told that the write of {value} had succeeded.',
  got: "{node} got {value} in {from}'s {method} message.",
  booted: '{node} restarted.',
  'no calls since': '{nodes, } sent {node} no request after {at}.',
  // A quorum read that misses a version.
  'quorum/write': '{node} confirmed the write of {value} after replies from {nodes, }.',
  'quorum/write alone': '{node} confirmed the write of {value} without a reply to a request with that value.',
  'quorum/read': '{node} answered the read of {key} after replies from {nodes, }.',
  'quorum/read alone': '{node} answered the read of {key} without a reply to a request with that key.',
  // A version that should be gone.
  'stale/back': '{node} stored {value} after a client had replaced or removed it.',
  'was replaced': 'A client replaced or removed {value} on {node}.',
  'never dropped': "{nodes, } didn't drop {value} from disk.",
  // Disks.
  entry: 'On {node}, the disk entry {key} contains {content}.',
  wrote: '{node} set {key} to {content}.',
  erased: '{node} deleted {key}.',
  'erased early': '{node} deleted {key} while {value} was still on disk on {nodes, }.',
  copies: 'For example, the value {value} of {key} belongs on {copies} of the servers, but is on {nodes, }.',
  // A request.
  'not asked': '{node} sent nothing about that key to {nodes, }.',
  'no disk': 'No server has written anything to its disk.',
});

export const { say } = DYNAMO_EXPLAIN;
