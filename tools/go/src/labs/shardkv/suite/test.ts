import type { ShardTest } from '@lockstep/lab-reshard/suite/test';
import type { GoCluster } from '../cluster.ts';
import type { Settings } from '../run.ts';

/** A test of one of MIT's sharded stores. */
export interface GoTest extends ShardTest<GoCluster>, Settings {
  readonly points: number;
}
