// Everything that a file of your own tests imports. See docs/own-tests.md.
import { testsOf } from '@lockstep/test-harness/suite';
import type { PlaygroundCluster as Cluster } from './playground-cluster.ts';
import type { Settings } from './settings.ts';

export * from '@lockstep/test-harness/faults';
export { expect } from '@lockstep/test-harness/suite';
export { toggled } from './config.ts';
export { Controller } from './controller.ts';
export { Workload } from './workload.ts';
export type { Cluster };

/** Declares a test of this lab. */
export const test = testsOf<Cluster, Omit<Settings, 'isTimed'>>('reshard', {
  gids: true,
  clients: true,
  hasSnapshots: true,
});
