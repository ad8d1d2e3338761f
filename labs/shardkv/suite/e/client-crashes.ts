import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster, Task } from '../../src/cluster.ts';
import { readAll } from '../../src/tasks.ts';
import { TRANSACTIONS_MS } from '../shared/limits.ts';
import { reliable } from '../shared/networks.ts';
import { FEW } from '../shared/settings.ts';

/** Tests that a transaction ends without its client. */
export const clientCrashes = defineTest<
  Cluster,
  readonly { readonly effects: number; readonly order: number }[]
>({
  id: 'shardkv/E/client-crashes',
  title: 'A client crashes in the middle of a transaction',
  about:
    'A client crashes for good at a random point in a transaction. The transaction must take effect ' +
    'completely or not at all. Other clients must not be blocked.',
  points: 0.5,
  servers: 3,
  network: reliable,
  settings: { clients: 2 },
  plan: (draw) =>
    Array.from({ length: 12 }, () => ({ effects: draw.integer(1, 12), order: draw.integer(0, 3) })),
  async run(cluster, deaths) {
    const [mortal, witness] = [cluster.client(0), cluster.client(1)];
    await cluster.join(1, 2, 3);
    await cluster.run(witness, 'a first look', readAll());
    for (const { effects, order } of deaths) {
      const keys = [...FEW.slice(order), ...FEW.slice(0, order)];
      // The first transaction lets the clerk find all the groups.
      await cluster.begin(mortal, 'a transaction', async (machine) => {
        const clerk = machine.makeClerk();
        await clerk.transact(keys, []);
        await clerk.transact(
          keys.slice(0, 2),
          keys.map((key) => ({ key, value: cluster.token() })),
        );
      });
      cluster.world.crashAfterEffects(mortal, effects);
      await cluster.sleep(order);
      const read = readAndWrite(cluster, keys);
      await cluster.run(witness, 'a look, and a transaction of another client', read, TRANSACTIONS_MS);
      cluster.crash(mortal);
      await cluster.run(witness, 'a look after it died', read, TRANSACTIONS_MS);
      cluster.restart(mortal);
      await cluster.sleep(5);
    }
    await cluster.run(witness, 'a last look', readAll(FEW));
  },
});

function readAndWrite(cluster: Cluster, keys: readonly string[]): Task {
  return async (machine) => {
    const clerk = machine.makeClerk();
    await Promise.all(keys.map((key) => clerk.get(key)));
    await clerk.transact(
      keys,
      keys.slice(1).map((key) => ({ key, value: cluster.token() })),
    );
    await clerk.append(keys[0] ?? '', cluster.token());
  };
}
