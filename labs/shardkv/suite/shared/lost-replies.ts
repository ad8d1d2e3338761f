import type { StartedTask, Cluster, Task } from '../../src/cluster.ts';
import { keyOf } from '../../src/keys.ts';
import { QUIET_MS } from '../../src/numbers.ts';
import { ClerkCache } from '../../src/tasks.ts';

/** Starts appends and conditional puts on two keys of each shard. */
function unheard(cluster: Cluster, clerks: ClerkCache, shards: readonly number[]): Task {
  return async (machine) => {
    const clerk = clerks.of(machine);
    await Promise.all(
      shards.flatMap((shard) => [
        clerk.append(keyOf(shard), cluster.token()),
        clerk.putIf(keyOf(shard, 3), cluster.token(), 0),
        clerk.append(keyOf(shard), cluster.token()),
      ]),
    );
  };
}

/** Starts a client's operations while the replies from these servers are blocked. */
export async function startWithRepliesBlocked(
  cluster: Cluster,
  servers: readonly string[],
  clerks: ClerkCache,
  shards: readonly number[],
): Promise<StartedTask> {
  const deaf = cluster.client(0);
  for (const server of servers) cluster.network.block(server, deaf);
  const begun = await cluster.begin(deaf, 'operations that are not heard', unheard(cluster, clerks, shards));
  await cluster.sleep(QUIET_MS / 2);
  return begun;
}
