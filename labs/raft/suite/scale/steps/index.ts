import type { Cluster } from '../../../src/cluster.ts';
import type { SmallClusterPlan } from '../plan.ts';
import { playCluster } from './clusters.ts';
import { playOutages } from './outages.ts';
import { playSizes } from './sizes.ts';

export { begin } from './common.ts';
export { playCluster, playOutages, playSizes };

/** Slows the cluster down. With one or two servers, it then plays the outages and the sizes too. */
export async function playSmallCluster(
  cluster: Cluster,
  { conditions, more }: SmallClusterPlan,
): Promise<void> {
  await playCluster(cluster, conditions);
  if (more === undefined || cluster.size >= 3) return;
  await playOutages(cluster, more.outages);
  await playSizes(cluster, [more.sizes], conditions.snapshots);
}
