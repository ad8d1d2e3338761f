// Everything that a file of your own tests imports. See docs/own-tests.md.
import { testsOf } from '@lockstep/test-harness/suite';
import type { Cluster } from './cluster.ts';
import type { ShardSettings } from './settings.ts';

export * from '@lockstep/test-harness/faults';
export { expect } from '@lockstep/test-harness/suite';
export type { Cluster };

/** Declares a test of this lab. */
export const test = testsOf<Cluster, ShardSettings>('shardkv', {
  groups: true,
  groupSize: true,
  clients: true,
  administrators: true,
  otherControllers: true,
  isForgetful: true,
  maxLogBytes: true,
});
