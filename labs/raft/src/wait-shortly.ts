import type { Cluster } from './cluster.ts';

/** Waits briefly for `condition`. If it never holds, the test simply continues. */
export async function waitShortly(
  cluster: Cluster,
  condition: () => boolean,
  withinMs: number,
): Promise<boolean> {
  const deadline = cluster.world.now + withinMs;
  while (!condition() && cluster.world.now < deadline) await cluster.sleep(1);
  return condition();
}
