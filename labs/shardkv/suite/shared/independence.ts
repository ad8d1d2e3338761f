import { shardOf } from '@lockstep/api';
import { keyOf } from '../../src/keys.ts';
import { ClerkCache } from '../../src/tasks.ts';
import { say } from '../../src/words.ts';
import { PER_OPERATION_MS, SETTLE_MS, TRANSACTIONS_MS } from './limits.ts';
import { operationsOf, weightOf } from './operations.ts';
import type { Workload } from './operations.ts';

/** The group that becomes unreachable. */
const AWAY = 3;
/** By this time, some calls to that group have failed. */
const FAILED_MS = 150;

/**
 * Checks that a clerk's operations don't wait for each other. Operations of every kind wait for an unreachable group:
 * first one of each, and then `most` in total. Meanwhile the same clerk must finish one of each on other shards.
 */
export async function checkIndependence(workload: Workload, most: number): Promise<void> {
  const { cluster, hasTransactions } = workload;
  const [client, clerks, operations] = [cluster.client(0), new ClerkCache(), operationsOf(workload)];
  const seriesMs = (count: number): number => count * weightOf(workload) * PER_OPERATION_MS;
  await cluster.join(1, 2, AWAY);
  const { shards } = await cluster.configuration();
  const [one, other, away] = [shards.indexOf(1), shards.indexOf(2), shards.indexOf(AWAY)];
  // The waiting transactions get their own reachable shard, because a design may lock whole shards.
  const shared = shards.lastIndexOf(1);
  await cluster.run(client, 'a look', async (machine) => {
    await Promise.all([one, other, away, shared].map((shard) => clerks.of(machine).get(keyOf(shard))));
  });
  for (const count of [operations.length, most]) {
    const { servers } = cluster.group(AWAY);
    cluster.cut(
      servers,
      cluster.world.nodes.filter((node) => !servers.includes(node)),
    );
    const [near, far] = [unusedKeys(away, count), unusedKeys(shared, count)];
    const blocked = await cluster.begin(client, `${count} operations on group ${AWAY}`, async (machine) => {
      await Promise.all(
        near.map(async (key, i) =>
          operations[i % operations.length]?.(clerks.of(machine), key, far[i] ?? ''),
        ),
      );
    });
    await cluster.sleep(FAILED_MS);
    const free = await cluster.begin(client, 'operations on other groups', async (machine) => {
      for (const operation of operations) await operation(clerks.of(machine), keyOf(one), keyOf(other));
    });
    const why = say('behind other operations', { group: AWAY, count });
    await cluster.ended([free], why, SETTLE_MS + seriesMs(operations.length));
    cluster.network.heal();
    const recoveryMs = hasTransactions ? TRANSACTIONS_MS : SETTLE_MS;
    await cluster.ended([blocked], 'the network had healed', recoveryMs + seriesMs(count));
  }
}

/** Returns keys of one shard that no other round uses. */
function unusedKeys(shard: number, count: number): string[] {
  const keys: string[] = [];
  for (let i = 0; keys.length < count; i++)
    if (shardOf(`w${count}-${i}`) === shard) keys.push(`w${count}-${i}`);
  return keys;
}
