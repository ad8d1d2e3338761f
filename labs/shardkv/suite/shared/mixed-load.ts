import type { NetworkModel } from '@lockstep/test-harness/faults';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Test } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { ALL_SHARDS, keyOf } from '../../src/keys.ts';
import { drawSeeds, readAll } from '../../src/tasks.ts';
import { beginTransactions } from '../../src/transaction-load.ts';
import { LOSSY_MS, TRANSACTIONS_MS } from './limits.ts';
import { reliable } from './networks.ts';

/** How long the clients keep working. */
export const LOAD_MS = 350;

interface LoadTest {
  readonly id: string;
  readonly title: string;
  readonly about: string;
  readonly points: number;
  readonly network: () => NetworkModel;
  readonly keys: number;
}

/** Creates a test in which clients run mixed operations on a few keys in different groups. */
export function loadTest({ keys, ...rest }: LoadTest): Test<Cluster> {
  return defineTest<Cluster, number[]>({
    ...rest,
    servers: 3,
    settings: { clients: 4 },
    plan: (draw) => drawSeeds(draw, 4),
    async run(cluster, seeds) {
      if (rest.network !== reliable) cluster.allowAtLeast(LOSSY_MS);
      await cluster.join(1, 2, 3);
      const some = ALL_SHARDS.slice(0, keys).map((shard) => keyOf(shard));
      const started = await beginTransactions(cluster, seeds, { keys: some, restMs: 15 });
      await cluster.sleep(LOAD_MS);
      await cluster.stop();
      await cluster.ended(started, 'no server ever failed', TRANSACTIONS_MS);
      await cluster.run(cluster.client(0), 'a last look', readAll(some));
    },
  });
}
