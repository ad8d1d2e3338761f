import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster, Task } from '../../src/cluster.ts';
import { keyOf } from '../../src/keys.ts';
import { AT_ONCE, QUIET_MS } from '../../src/numbers.ts';
import { ClerkCache } from '../../src/tasks.ts';
import { DELETION_MS, GROWTH_BYTES } from '../shared/limits.ts';
import { reliable } from '../shared/networks.ts';

/** Tests that a retry of a finished transaction isn't stored. */
export const lateBegins = defineTest<Cluster>({
  id: 'shardkv/E/late-begins',
  title: 'A retried transaction leaves nothing behind',
  about:
    "A transaction writes a large value, but the replies are lost for a while. The clerk's next " +
    'transactions replace that value with a short one. The group must not keep the large value.',
  points: 0,
  servers: 1,
  network: reliable,
  settings: { groups: 1, groupSize: 1, maxLogBytes: AT_ONCE },
  async run(cluster) {
    const [client, clerks] = [cluster.client(0), new ClerkCache()];
    const write =
      (length: number): Task =>
      async (machine) => {
        await clerks.of(machine).transact([], [{ key: keyOf(0), value: cluster.token(length) }]);
      };
    const bytesAfterShortValues = async (): Promise<number> => {
      for (let i = 0; i < 2; i++) await cluster.run(client, 'transactions', write(0));
      await cluster.sleep(DELETION_MS);
      return cluster.groupBytes();
    };
    await cluster.join(1);
    const before = await bytesAfterShortValues();
    for (const server of cluster.group(1).servers) cluster.network.block(server, client);
    const begun = await cluster.begin(client, 'transactions', write(2 * GROWTH_BYTES));
    await cluster.sleep(QUIET_MS);
    cluster.network.heal();
    await cluster.ended([begun], 'replies could get through again');
    const after = await bytesAfterShortValues();
    cluster.world.bound('bytes left by finished requests', after - before, {
      atMost: GROWTH_BYTES,
      of: 'disk',
    });
  },
});
