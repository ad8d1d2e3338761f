import type { Cluster } from '../cluster.ts';
import type { Settings } from '../run.ts';
import type { Workload } from '../workload.ts';

/** A store that is running and has data. */
export type Stage<Admin> = Readonly<{
  cluster: Cluster;
  world: Cluster['world'];
  admin: Admin;
  load: Workload;
}>;

/** The part of a test that comes after its setup. */
export type Script<Admin> = (stage: Stage<Admin>) => Promise<void>;

/** A test of one of MIT's sharded stores. Its id has neither the lab's nor the part's. */
export interface ShardTest extends Settings {
  readonly id: string;
  readonly title: string;
  readonly about: string;
  readonly points: number;
  readonly isUnreliable?: true;
  readonly run: (cluster: Cluster) => Promise<void>;
}
