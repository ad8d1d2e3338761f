import type { Cluster } from '../../src/cluster.ts';
import { broken } from '../../src/words.ts';
import { CATCH_UP_MS } from './limits.ts';

/** Fails unless the backup catches up with the primary without a failover. */
export async function checkCaughtUp(cluster: Cluster): Promise<void> {
  await cluster.world.sleep(CATCH_UP_MS);
  const [primary, backup] = [cluster.countOf('n1'), cluster.countOf('n2')];
  if (primary !== backup)
    cluster.world.fail(broken('replay/lags', { primary, backup }, { kind: 'liveness' }));
  cluster.checkNobodyWentLive();
  cluster.world.reached('the backup had replayed everything');
}
