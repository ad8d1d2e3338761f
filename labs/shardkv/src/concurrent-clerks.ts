import type { ShardWrite } from '@lockstep/api';
import type { Cluster, Task } from './cluster.ts';
import { ALL_SHARDS, keyOf } from './keys.ts';

/**
 * Crowds of clients get separate keys, which start at this position in each shard. That keeps the histories short for
 * the judge.
 */
const FIRST = 3;

/** Returns one key from every other shard. Even and odd rounds use different shards. */
export function concurrentClerkKeys(round: number): string[] {
  return ALL_SHARDS.filter((shard) => shard % 2 === round % 2).map((shard) => keyOf(shard, FIRST + round));
}

/**
 * Starts one clerk per key, all at once. Each changes its key and then reads the next one, so many requests are in
 * flight and get retried. With transactions, two more clerks read all keys and write half of them, across all groups.
 */
export function concurrentClerks(cluster: Cluster, round: number, isTransacting: boolean): Task {
  const keys = concurrentClerkKeys(round);
  const halves = isTransacting ? [0, 1].map((rest) => keys.filter((_, place) => place % 2 === rest)) : [];
  return async (machine) => {
    await Promise.all([
      ...halves.map((half) => machine.makeClerk().transact(keys, writesTo(cluster, half))),
      ...keys.map(async (key, place) => {
        const clerk = machine.makeClerk();
        await clerk.append(key, cluster.token());
        await clerk.get(keys[(place + 1) % keys.length] ?? '');
      }),
      // Whether these conditional writes succeed depends on the concurrent writes. A retry must return the original
      // result.
      ...(halves[0] ?? keys).map((key) => {
        const [clerk, value] = [machine.makeClerk(), cluster.token()];
        return isTransacting ? clerk.transact([], [{ key, value, version: 1 }]) : clerk.putIf(key, value, 1);
      }),
    ]);
  };
}

/** One write that involves all groups. The client may learn the outcome before the groups do. */
export function writeToAllGroups(cluster: Cluster, round: number, isTransacting: boolean): Task {
  const keys = concurrentClerkKeys(round);
  return async (machine) => {
    const clerk = machine.makeClerk();
    if (isTransacting) await clerk.transact([], writesTo(cluster, keys));
    else await clerk.append(keys[0] ?? '', cluster.token());
  };
}

function writesTo(cluster: Cluster, keys: readonly string[]): ShardWrite[] {
  return keys.map((key) => ({ key, value: cluster.token() }));
}
