import { checkBehaviors } from '@lockstep/test-harness/vitest';
import { test } from 'vitest';

const first = [
  'D/snapshot-init 1',
  'E/clock-worlds 1',
  'E/clock-worlds 2',
  'E/cluster-worlds 2',
  'E/paused-leader 1',
  'E/single-server 1',
];

test('everything that the contract allows happens in some test', () => checkBehaviors('raft', { first }));
