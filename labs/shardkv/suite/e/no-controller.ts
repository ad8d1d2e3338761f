import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { keyOf, ONE_OF_EACH } from '../../src/keys.ts';
import { QUIET_MS } from '../../src/numbers.ts';
import { ClerkCache, readAll } from '../../src/tasks.ts';
import { say } from '../../src/words.ts';
import { LONGEST_PAUSE_MS, TRANSACTIONS_MS } from '../shared/limits.ts';
import { reliable } from '../shared/networks.ts';
import { PATIENT_MS } from '../shared/settings.ts';
import { pauseAll } from '../shared/steps.ts';

/** Tests that clerks and coordinators find the participants without the controller. */
export const noController = defineTest<Cluster>({
  id: 'shardkv/E/no-controller',
  title: 'Transactions while the controller is down',
  about:
    'A clerk reads every shard, and then the whole controller goes down. The clerk runs transactions across ' +
    'two groups: at once, after both groups have restarted, and two hours later. Neither the clerk nor a ' +
    'group may have to ask the controller where a shard is.',
  points: 1,
  servers: 3,
  network: reliable,
  settings: { groups: 2 },
  timeLimitMs: LONGEST_PAUSE_MS + PATIENT_MS,
  async run(cluster) {
    const [client, clerks] = [cluster.client(0), new ClerkCache()];
    await cluster.join(1, 2);
    const { shards } = await cluster.configuration();
    const [one, other] = [keyOf(shards.indexOf(1)), keyOf(shards.indexOf(2))];
    await cluster.run(client, 'a look with a clerk', async (machine) => {
      await Promise.all(ONE_OF_EACH.map((key) => clerks.of(machine).get(key)));
    });
    const transact = async (): Promise<void> => {
      const begun = await cluster.begin(client, 'transactions', async (machine) => {
        const writes = [one, other].map((key) => ({ key, value: cluster.token() }));
        await clerks.of(machine).transact([one], writes);
        await clerks.of(machine).transact([other, one], []);
      });
      await cluster.ended([begun], say('transactions know their groups', {}), TRANSACTIONS_MS);
    };
    cluster.crash(...cluster.controllers);
    await transact();
    const servers = cluster.groups.flatMap((group) => group.servers);
    cluster.crash(...servers);
    cluster.restart(...servers);
    await transact();
    await pauseAll(cluster, LONGEST_PAUSE_MS);
    // Let overdue timers fire before the next transaction starts.
    await cluster.sleep(QUIET_MS);
    await transact();
    cluster.restart(...cluster.controllers);
    await cluster.run(client, 'a last look', readAll([one, other]));
  },
});
