import { checkBehaviors } from '@lockstep/test-harness/vitest';
import { test } from 'vitest';

const first = [
  'A/empty-partitions 1',
  'A/indexer 1',
  'B/event-worlds 1',
  'B/hung-to-the-end 1',
  'B/order-worlds 1',
  'B/order-worlds 3',
  'B/transition-worlds 1',
  'C/jobs 2',
  'C/single-fault-worlds 1',
  'C/worlds 3',
];

test('everything that the contract allows happens in some test', () =>
  checkBehaviors('mapreduce', { first }));
