// Everything that a file of your own tests imports. See docs/own-tests.md.
import { testsOf } from '@lockstep/test-harness/suite';
import type { Cluster } from './cluster.ts';
import type { KvSettings } from './settings.ts';

export * from '@lockstep/test-harness/faults';
export { expect } from '@lockstep/test-harness/suite';
export type { Cluster };

/** Declares a test of this lab. */
export const test = testsOf<Cluster, KvSettings>('kv', {
  clients: true,
  maxLogBytes: true,
  maxClerks: true,
  reads: true,
  clockDriftBound: true,
  isAlone: true,
  isDrawn: true,
  checksLockKeys: true,
  isScaled: true,
});
