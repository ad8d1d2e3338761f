import { sentences } from '@lockstep/linearizability';

/** Sentences that point from a violation to its cause. */
export const EVIDENCE = sentences('evidence', {
  sentences: '{parts }',
  uncaught: '{node} threw {error}, and nothing caught it{place}',
  place: ' ({frame})',
  // A value on the disks.
  'never written': '{value} was never written to a disk.',
  'lost in a crash': '{value} never reached a disk: {node} crashed at {at} before its write had finished.',
  'first dropped': '{node} was the first to drop {value}: {write}.',
  'only copy dropped': '{node} dropped the only copy of {value}: {write}.',
  'last dropped': '{node} dropped the last copy: {write}.',
  'still stored': '{value} is still on disk on {nodes, }.',
  'only stored': '{value} is on disk on {nodes, }, and never reached another disk.',
  'stored again': '{node} dropped {value} at {dropped}, then stored it again: {write}.',
  'stored late': '{node} stored {value} after {other} had dropped it at {dropped}: {write}.',
  'never dropped': '{nodes, } never dropped {value} from disk.',
  overwrote: 'at {at}{trigger}, it overwrote "{key}" with {content}',
  replaced: 'at {at}{trigger}, it overwrote "{key}"',
  wrote: 'at {at}{trigger}, it wrote "{key}"',
  deleted: 'at {at}{trigger}, it deleted "{key}"',
  'on a request': ', while handling {method} from {from}',
  'on a reply': ', while handling the reply to {method} from {from}',
  'on an operation': ', during {operation}',
  // What an amount consists of.
  calls: 'Calls between {from} and {to}: {parts; }.',
  messages: 'Messages between {from} and {to}: {parts; }.',
  bytes: 'Sent between {from} and {to}: {parts; }.',
  writes: 'Disk writes between {from} and {to}: {parts; }.',
  disk: 'On the disk of {node} now: {parts; }.',
  counted: '{count} × {name}{sender}',
  measured: '{bytes} bytes in {count} × {name}{sender}',
  replies: '{method} reply',
  'mostly from': ', mostly from {node}',
  'in a key': '{bytes} bytes in "{key}"{part}',
  'in keys': '{bytes} bytes in {count} keys such as "{key}"',
  'in a field': ', of which {bytes} are in {path}',
  'in a collection': ', of which {bytes} are in {path} (size {count})',
  rest: '{amount} in the rest',
});

export const { say } = EVIDENCE;
