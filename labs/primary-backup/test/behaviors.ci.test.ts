import { checkBehaviors } from '@lockstep/test-harness/vitest';
import { test } from 'vitest';

const first = [
  'B/slow-disk 1',
  'D/clock-worlds 2',
  'D/disk-worlds 1',
  'D/just-copied 1',
  'D/last 1',
  'D/transition-worlds 1',
  'D/transition-worlds 2',
];

test('everything that the contract allows happens in some test', () =>
  checkBehaviors('primary-backup', { first }));
