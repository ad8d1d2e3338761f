import { checkBehaviors } from '@lockstep/test-harness/vitest';
import { join } from 'node:path';
import { test } from 'vitest';

const list = join(import.meta.dirname, '../../raft/test/behaviors.ts');
const readme = join(import.meta.dirname, '../../consensus/suite/README.md');
const first = [
  'C/overlapping-writes 1',
  'C/paused-leader 1',
  'E/clock-worlds 1',
  'E/clock-worlds 2',
  'E/cluster-worlds 2',
  'E/single-server 1',
  'E/snapshot-worlds 4',
];

test('everything that the contract allows happens in some test', () =>
  checkBehaviors('zab', { list, readme, first }));
