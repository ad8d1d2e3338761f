import { sentences } from '@lockstep/sentences';

const ENGLISH = {
  // Operations.
  'with a version': '{operation} = {value} at version {version}',
  'made a version': '{operation} = version {version}',
  'by a client': '{operation} by client {client}',
  'by a client, in time': '{operation} by client {client} {span}',
  span: '({from} to {to} ms)',
  'at once': '(at {at} ms)',
  unanswered: '(from {from} ms, no reply)',
  list: '{first, }, and {last}',
  more: '{count} more',
  'all of that': '{sentence} This all happened between {from} and {to} ms.',
  // A contradiction.
  'no culprit': 'No single operation is at fault.',
  alone: '{operation}: no ordering of the operations in this history can produce this result.',
  'never written': '{operation}, but no operation wrote {value}, and the initial value is {initial}.',
  'never added': '{operation}, but no operation added {value}.',
  contradiction: '{operation}, but {facts}; no other operation can explain this.',
  'returned before it': '{operation} had returned before it started',
  'returned before another': '{operation} had returned before {other} started',
  'began after it': '{operation} started only after it had returned',
  'never returned': '{operation} never returned',
  'at the same time': '{operation} ran at the same time',
  'more are involved': '{count} more operations are involved',
  // A result that is out of date.
  'stale read': '{operation} is a stale read: it missed {other}, which had returned before it started.',
  'older read':
    '{operation} is stale: it saw an older state than {other}, which had returned before it started.',
  'stale update':
    '{operation} acted on stale state: it fits only before {other}, which had returned before it started.',
  // Two operations that conflict.
  'two holders': '{operation} got the lock while {other} still held it.',
  'not locked': '{operation} released a lock that nobody held: {other} had already released it.',
  'refused though free': '{operation} was refused, but the lock had been free since {other}.',
  'same token': '{operation} got the same token as {other}.',
  'token out of order': '{operation} did not get the next token: the latest one came from {other}.',
  'lease lost': '{operation} succeeded, but that lease had ended with {other}.',
  'dequeued twice': '{operation} and {other} took the same value.',
  'value skipped': '{operation} skipped the value of {other}, which was still in the queue.',
  // The longest prefix.
  'first without order': [
    'the first {count} operations to return are linearizable, but no valid order remains ',
    'once {operation} returns.{changes}',
  ],
  'without order': 'no valid order remains by the time {operation} returns.{changes}',
  'last change': ' The last write that returned before it started was {operation}.',
  'changes under way': ' Concurrent writes: {operations, }.',
  // Fewer versions than writes.
  'missed a transaction': [
    '{sentence} That write was a transaction, so either its commit never took effect on that key, or the operation ',
    "didn't wait for the commit.",
  ],
  'shortfall of a write': [
    'A write created version {version} of {key}, but {writes} had already returned by then. ',
    'That write was {witness}. The previous write was {last}.',
  ],
  shortfall: [
    'An operation saw {key} at version {version}, but {writes} had returned before it started. ',
    'The operation was {witness}. The last write was {last}.',
  ],
  // A conditional write with the wrong outcome.
  'false condition': [
    'A write succeeded although it required {key} at version {required}, and its own result shows that {key} was ',
    'at version {found}. The operation was {operation}.',
  ],
  'outdated condition': [
    'A write succeeded although it required {key} at version {required}, and {key} had already reached version ',
    '{count}. The operation was {operation}. The last write before it was {last}.',
  ],
  'true condition': [
    'A write was refused although its own result shows that every condition held: {key} was at version ',
    '{required}, as required. The operation was {operation}.',
  ],
  // Versions of two keys that never existed together.
  'torn read': [
    'A read saw only part of a transaction: it got the new value of {one}, but an older value of {other}. The read ',
    'was {witness}. The transaction was {write}.',
  ],
  skew: [
    'A transaction read {one} and {other} in a state that never existed. The transaction was {witness}. It saw ',
    '{write}, but missed {next}, which had returned before that write started. So {one} changed while the ',
    'transaction was running.',
  ],
  // More versions than writes.
  surplus: [
    'An operation saw {key} at version {version}, but only {writes} had started by then. The operation was ',
    '{witness}. So {excess}',
  ],
  'surplus, or refused': [
    'An operation saw {key} at version {version}, but only {writes} had started by then, not counting rejected ',
    'writes. The operation was {witness}. So {excess}',
  ],
  'rejected, but seen':
    'An operation read the value of a rejected write. The operation was {witness}. The write was {write}.',
  'one write': '1 write to it',
  writes: '{count} writes to it',
  'it twice': 'that write took effect twice or got a wrong version{doubt}. The write was {writes}.',
  'it more often':
    'that write took effect more than once or got a wrong version{doubt}. The write was {writes}.',
  'one twice': 'one write took effect twice or got a wrong version{doubt}. {writes}.',
  'one more often': 'at least one write took effect more than once or got a wrong version{doubt}. {writes}.',
  'or a refused one': ', or a rejected write took effect anyway',
  'the writes': 'The writes were {writes}',
  'the last writes': 'The last {count} writes were {writes}',
  // A value that was cut short.
  truncated: [
    'A read got version {version} of {key}, but the end of the value is missing: its length is {count} instead of ',
    '{total}. The read was {witness}. The write was {write}.',
  ],
  // One version from two writes.
  'same version': [
    'Two writes to {key} both returned version {version}, but each write must create a new version. The writes were ',
    '{first} and {second}.',
  ],
} as const;

/** The sentences about operations and their order. */
export const HISTORY = sentences('history', ENGLISH);

/** Creates one of these sentences. */
export const { say } = HISTORY;
