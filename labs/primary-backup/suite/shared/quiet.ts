import type { Cluster, Quiet } from '../../src/cluster.ts';

/** Has a quiet period that needs nothing from part D: crashed servers stay down, and nobody has to replace them. */
export function quietWithSurvivors(
  cluster: Cluster,
  options: Pick<Quiet, 'links' | 'withinMs'> = {},
): Promise<void> {
  const { world } = cluster;
  const without = world.servers.filter((server) => !world.isUp(server));
  return cluster.quiet({ ...options, without, needsBackup: false });
}
