import type { Cluster } from '../../src/cluster.ts';
import { Controller } from '../../src/controller.ts';
import type { Settings } from '../../src/settings.ts';
import { Workload } from '../../src/workload.ts';

/** A store that is running and has data. */
export type Stage<Admin = Controller> = Readonly<{
  cluster: Cluster;
  world: Cluster['world'];
  admin: Admin;
  load: Workload;
}>;

/** A test for any language. Its id has neither the lab's nor the part's, and each language gives it its own points. */
export interface ShardTest<Own extends Cluster = Cluster> extends Settings {
  readonly id: string;
  readonly title: string;
  readonly about: string;
  readonly isUnreliable?: true;
  readonly run: (cluster: Own) => Promise<void>;
}

/** How many shards stay without keys, in a test that restarts from such snapshots. */
export const EMPTY_SHARDS = 2;

/** Starts the store with group 1, and writes a key of each shard but the first `emptyShards`. Then it runs a script. */
export function withStore(script: (stage: Stage) => Promise<void>, emptyShards = 0): ShardTest['run'] {
  return async (cluster) => {
    const admin = await Controller.first(cluster);
    const load = new Workload(cluster);
    await cluster.start(1);
    await load.write(load.keys.slice(emptyShards));
    await script({ cluster, world: cluster.world, admin, load });
  };
}

/** Kills all controllers on a machine. */
export async function reboot({ world }: Cluster, node: string): Promise<void> {
  world.crash(node);
  world.restart(node);
  world.network.connect(node);
  await world.sleep(1);
}
