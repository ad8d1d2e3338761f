import type { Cluster } from '../../src/cluster.ts';
import { ATTEMPT_MS } from './limits.ts';
import { commit, continueWith, elect, regroup, SETTLE_MS, standBy, type Roles } from './staging.ts';

/** A server learns a term only from that term's leader, and then restarts. */
export async function restartAfterCommand(
  cluster: Cluster,
  [old, late, leader, holder, absent]: Roles,
  situation: string,
): Promise<void> {
  const { world, network } = cluster;
  const stale: (() => void)[] = [];
  await cluster.sleep(SETTLE_MS);
  network.partition([old, late], [leader, holder, absent]);
  world.watch((arrival) => {
    if (arrival.type !== 'request' || arrival.from !== old || arrival.node !== late) return;
    stale.push(arrival.copy());
    arrival.hold();
  });
  await cluster.start(old, 'stale');
  await standBy(cluster, holder, absent);
  await elect(cluster, leader);
  network.partition([leader, holder, late]);
  if (await commit(cluster, leader, 'kept', 2 * ATTEMPT_MS)) cluster.reached(situation);

  await regroup(cluster, late);
  for (const deliver of stale) deliver();
  await cluster.sleep(SETTLE_MS);
  await continueWith(cluster, old, late, absent);
}
