import { sentences } from '@lockstep/test-harness/explain';

/** The texts of this lab's picture. */
export const DYNAMO_PICTURE = sentences('dynamo-picture', {
  key: 'key "{key}"',
  nothing: 'no version',
  one: '1 version',
  siblings: '{count} siblings',
  empty: 'empty',
  current: '{id}: no write has replaced it',
  replaced: '{id}: a later write has replaced it',
  read: '{held}, last read: {values}',
  'last read': 'read: {values}',
  versions: '{values, }',
  insert: 'added {item}',
  erase: 'removed {item}',
  'put in': '+ {item}',
  'take out': '− {item}',
  adds: 'A client of {node} adds the {item}.',
  removes: 'A client of {node} removes the {item}.',
  'read it': 'Read',
  reads: 'A client of {node} reads the cart.',
  stores: '{node} stores [{value}].',
  'has siblings': '{node} now has {count} siblings.',
  gets: '{node} returns {values, }.',
  version: '[{value}]',
  back: 'The {item} is back, although a client removed it.',
  replicas: 'All replicas',
  check: 'Heal and compare',
  checks: 'All faults end. After five quiet seconds, the replicas must agree.',
});

/** Creates one of these texts. */
export const { say } = DYNAMO_PICTURE;
