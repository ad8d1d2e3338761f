import { RAFT_SCOPE } from '@lockstep/test-harness/services';
import type { Cluster } from '../../src/cluster.ts';
import { STORE_SCOPE } from '../../src/scopes.ts';
import { MAX_LOG_BYTES } from '../../src/settings.ts';

/** Raft's state, without the snapshot, may be this many times `maxLogBytes`. */
export const LOG_FACTOR = 8;
/** The calls per second of an idle server, without Raft's. */
export const IDLE_CALLS = 60;
/** The average time of a get on a shard that isn't moving. */
export const GET_MS = 50;
/** MIT gives a change 2 s once its group is back. */
export const RESUME_MS = 2000;

export { STALL_MS } from '../../src/cluster.ts';
export { MAX_PERCENT } from '../../src/workload.ts';

const LOG_BOUND = 'bytes of Raft state on disk';
const IDLE_BOUND = 'calls per second by an idle server';
/** The time that a server gets to catch up and take a snapshot. */
const TRIM_MS = 5000;

/** See `Lab.costs`. */
export const costBounds = [[LOG_BOUND], [IDLE_BOUND]];

/** Checks the size of Raft's state on the servers of these groups. */
export async function checkLogs(cluster: Cluster, gids: readonly number[]): Promise<void> {
  const { world } = cluster;
  const atMost = LOG_FACTOR * MAX_LOG_BYTES;
  const logBytes = (node: string): number =>
    world.diskBytes(node, RAFT_SCOPE) - cluster.snapshotOn(node).bytes;
  const largest = (): number => Math.max(...cluster.servers(...gids).map(logBytes));
  await cluster.allowTime(TRIM_MS, () => largest() <= atMost);
  world.bound(LOG_BOUND, largest(), { atMost, of: 'disk' });
}

/** Counts the calls that the servers of these groups make in a second without requests. */
export async function checkIdleCalls(cluster: Cluster, gids: readonly number[]): Promise<void> {
  const { world } = cluster;
  const servers = cluster.servers(...gids);
  const count = (): number[] => servers.map((node) => world.counters(node, STORE_SCOPE).calls);
  const before = count();
  await world.sleep(1000);
  const made = count().map((calls, i) => calls - (before[i] ?? 0));
  world.bound(IDLE_BOUND, Math.max(...made), { atMost: IDLE_CALLS });
}
