import { checkBehaviors } from '@lockstep/test-harness/vitest';
import { test } from 'vitest';

const first = [
  'A/scale-worlds 1',
  'B/clock-worlds 2',
  'B/unassigned-restart 1',
  'B/unreliable 1',
  'C/late-acknowledgement 1',
  'D/leads-again 1',
  'E/bank 1',
  'E/client-crashes 1',
  'E/independent-transactions 1',
  'E/parked-worlds 1',
  'E/parked-worlds 2',
  'E/parked-worlds 3',
  'E/parked-worlds 4',
  'E/worlds 1',
  'E/worlds 2',
];

test('everything that the contract allows happens in some test', () => checkBehaviors('shardkv', { first }));
