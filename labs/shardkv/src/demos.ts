import { labrpc } from '@lockstep/test-harness/faults';
import { definePart, defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from './cluster.ts';
import { keyOf } from './keys.ts';

/*
 * The runs for `lockstep demo`. Each uses as few machines and operations as it needs to show one thing. They aren't
 * part of any suite and earn no points. A correct store passes them all.
 */

/** Two accounts in different groups. */
const [MINE, YOURS] = [keyOf(0), keyOf(1)];

const transfer = defineTest<Cluster>({
  id: 'shardkv/Z/transfer',
  title: 'A transfer and a concurrent reader',
  about:
    'A transaction moves all the money from one account to an account in another group. Meanwhile, a ' +
    'second client reads the two accounts one after the other.',
  points: 0,
  servers: 1,
  network: () => labrpc(),
  settings: { groups: 2, groupSize: 1, clients: 2 },
  async run(cluster) {
    const [payer, reader] = [cluster.client(0), cluster.client(1)];
    await cluster.join(1, 2);
    await cluster.move(0, 1);
    await cluster.move(1, 2);
    await cluster.run(payer, 'money comes in', async (machine) => {
      await machine.makeClerk().transact([], [balance(MINE, 100), balance(YOURS, 0)]);
    });
    // Wait until both groups know the outcome.
    await cluster.sleep(100);
    const begun = [
      await cluster.begin(payer, 'a transfer', async (machine) => {
        await machine.makeClerk().transact([], [balance(MINE, 0), balance(YOURS, 100)]);
      }),
      await cluster.begin(reader, 'looks', async (machine) => {
        const clerk = machine.makeClerk();
        for (let look = 0; look < 4; look++) for (const key of [MINE, YOURS]) await clerk.get(key);
      }),
    ];
    await cluster.ended(begun, 'nothing has failed');
  },
});

function balance(key: string, amount: number): { key: string; value: string } {
  return { key, value: String(amount) };
}

export default definePart<Cluster>({ id: 'Z', title: 'Demonstrations', tests: [transfer] });
