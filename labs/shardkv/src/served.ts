import type { NodeId } from '@lockstep/api';
import { textOf } from '@lockstep/test-harness/suite';
import type { StartedTask, Cluster } from './cluster.ts';
import { ALL_SHARDS, keyOf } from './keys.ts';
import { QUIET_MS, SETTLE_MS } from './numbers.ts';
import { broken } from './words.ts';

/** The shards that the latest configuration assigns to one of these groups. */
export async function shardsOf(cluster: Cluster, ...groups: readonly number[]): Promise<readonly number[]> {
  const { shards } = await cluster.configuration();
  return ALL_SHARDS.filter((shard) => groups.includes(shards[shard] ?? 0));
}

/** Returns all other shards. */
export function othersThan(shards: readonly number[]): readonly number[] {
  return ALL_SHARDS.filter((shard) => !shards.includes(shard));
}

interface Expectation {
  /** A sentence that explains why only these shards can be served. */
  readonly why: string;
  readonly client?: NodeId;
  readonly withinMs?: number;
  /** The controller servers that the clients use. Default: the test's main controller. */
  readonly controllers?: readonly NodeId[];
}

/**
 * Requests a key from each shard, each with its own clerk. The shards in `served` must answer promptly. The others
 * must not answer within the time that an answer could take. Returns the requests that are still pending.
 */
export async function expectServed(
  cluster: Cluster,
  served: readonly number[],
  { why, client = cluster.client(0), withinMs = SETTLE_MS, controllers }: Expectation,
): Promise<readonly StartedTask[]> {
  const ask = (shard: number): Promise<StartedTask> =>
    cluster.begin(client, `a look at shard ${shard}`, async (machine) => {
      await machine.makeClerk(controllers).get(keyOf(shard));
    });
  const open: StartedTask[] = [];
  for (const shard of othersThan(served)) open.push(await ask(shard));
  const answered: StartedTask[] = [];
  for (const shard of served) answered.push(await ask(shard));
  await cluster.ended(answered, why, withinMs);
  if (open.length > 0) await cluster.sleep(QUIET_MS);
  const wrong = othersThan(served).filter((_, place) => {
    const started = open[place];
    return started !== undefined && cluster.hasEnded(started);
  });
  if (wrong.length > 0) {
    cluster.world.fail(broken('only the owner serves/others', { shards: wrong, why: textOf(why) }));
  }
  return open;
}
