import { checkBehaviors } from '@lockstep/test-harness/vitest';
import { test } from 'vitest';

const first = [
  'B/clock-worlds 1',
  'B/power-failure-partitions 1',
  'B/scale-worlds 1',
  'C/forgotten-clients 1',
  'C/late-copies 1',
  'C/unreliable-recover 1',
  'D/index-scale-worlds 1',
  'D/index-worlds 1',
  'D/lease-worlds 1',
];

test('everything that the contract allows happens in some test', () => checkBehaviors('kv', { first }));
