import { sentences } from './sentences.ts';
import { HASHED_WORDS } from './hashed-words.ts';

const ENGLISH = {
  // Operations.
  'with a version': '{operation} = {value} at version {version}',
  'made a version': '{operation} made version {version}',
  'by a client': '{operation} by client {client}',
  'by a client, in time': '{operation} by client {client} {span}',
  span: '({from} to {to} ms)',
  'at once': '(at {at} ms)',
  unanswered: '(from {from} ms, no answer)',
  list: '{first, }, and {last}',
  more: '{count} more',
  'all of that': '{sentence} All of that is from {from} to {to} ms.',
  // A contradiction.
  'no culprit': 'No operation is to blame.',
  alone: '{operation}: no operations of this history, at whatever time and in whatever order, lead to that.',
  contradiction: '{operation}, but {facts}; no other operation can make up for that.',
  'returned before it': '{operation} had returned before it began',
  'returned before another': '{operation} had returned before {other} began',
  'began after it': '{operation} began only after it had returned',
  'never returned': '{operation} never returned',
  'at the same time': '{operation} ran at the same time',
  'more are involved': '{count} more operations are involved',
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
  'first without order':
    'the first {count} to return can be put in order, but no order is left when {operation} returns.{changes}',
  'without order': 'no order is left when {operation} returns, if not before.{changes}',
  'last change': ' The last change to return before it began was {operation}.',
  'changes under way': ' Changes under way while it ran: {operations, }.',
  // Fewer versions than writes.
  shortfall: [
    '{witness} shows {key} at version {version}, though {writes} had returned before it began. The last one is ',
    '{last}.',
  ],
  // Versions of two keys that there never were at once.
  skew: [
    '{witness} shows {one} and {other} as they never were together: {next} had returned before {write} began, and ',
    'only the later one is seen.',
  ],
  // More versions than writes.
  surplus:
    '{key} came to version {version}, as {witness} shows, but only {writes} had been called by then: {excess}',
  'surplus, or refused': [
    '{key} came to version {version}, as {witness} shows, but only {writes} had been called by then and not been ',
    'refused: {excess}',
  ],
  'one write': '1 write of it',
  writes: '{count} writes of it',
  'it twice': 'it took effect twice{doubt}. The write is {writes}.',
  'it more often': 'it took effect more than once{doubt}. The write is {writes}.',
  'one twice': 'one of them took effect twice{doubt}. {writes}.',
  'one more often': 'one of them took effect more than once{doubt}. {writes}.',
  'or a refused one': ', or a refused one took effect after all',
  'the writes': 'The writes are {writes}',
  'the last writes': 'The last {count} of them are {writes}',
} as const;

/** All that is said of operations and their order. */
export const HISTORY = sentences('history', ENGLISH, HASHED_WORDS);

/** Says something of operations. */
export const { say } = HISTORY;
