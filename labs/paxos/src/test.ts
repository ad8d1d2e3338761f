// Everything that a file of your own tests imports. See docs/own-tests.md.
import { testsOf } from '@lockstep/test-harness/suite';
import type { Cluster } from './cluster.ts';
import { SETTINGS, type ServiceSettings } from '@lockstep/lab-raft/service';

export * from '@lockstep/test-harness/faults';
export { expect } from '@lockstep/test-harness/suite';
export type { Cluster };

/** Declares a test of this lab. */
export const test = testsOf<Cluster, ServiceSettings>('paxos', SETTINGS);
