import { checkBehaviors } from '@lockstep/test-harness/vitest';
import { test } from 'vitest';

const first = [
  'A/crash-worlds 3',
  'A/restart 1',
  'A/storm 1',
  'C/crash-worlds 2',
  'C/life-worlds 1',

  'D/life-worlds 2',
  'D/life-worlds 5',
  'D/storm 1',
  'C/membership-worlds 5',
  'C/transition-worlds 1',
  'D/crash-worlds 2',
  'D/scale-worlds 1',
];

test('everything that the contract allows happens in some test', () => checkBehaviors('dynamo', { first }));
