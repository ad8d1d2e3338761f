import { disk } from '@lockstep/test-harness/faults';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster, Task } from '../../src/cluster.ts';
import { QUIET_MS } from '../../src/numbers.ts';
import { ClerkCache, readAll } from '../../src/tasks.ts';
import { all, keysOf } from '../shared/across-groups.ts';
import { TRANSACTIONS_MS } from '../shared/limits.ts';
import { reliable } from '../shared/networks.ts';
import { PATIENT_MS } from '../shared/settings.ts';
import { pauseAll } from '../shared/steps.ts';

/** Each step of a commit takes one disk write, so a slow disk spreads the steps out. */
const WRITE_MS = 20;
/** Each round cuts the link one write earlier, so some round cuts it between a vote and the decision. */
const ROUNDS = 6;
/** Longer than any timeout that a participant might use. A pause costs nothing to simulate. */
const PAUSE_MS = 600_000;

/** Tests that a participant never decides by itself. */
export const longWait = defineTest<Cluster>({
  id: 'shardkv/E/long-wait',
  title: 'A participant waits ten minutes for the decision',
  about:
    'Two groups lose contact in the middle of a transaction, and ten minutes pass. A participant that has ' +
    'voted must keep its part and its locks, because the transaction may have committed.',
  points: 0.25,
  servers: 1,
  network: reliable,
  settings: { groups: 2, groupSize: 1 },
  timeLimitMs: PATIENT_MS + ROUNDS * PAUSE_MS,
  async run(cluster) {
    const [client, clerks] = [cluster.client(0), new ClerkCache()];
    await cluster.join(1, 2);
    const keys = await keysOf(cluster, [1, 2], 0);
    const write: Task = async (machine) => {
      const writes = keys.map((key) => ({ key, value: cluster.token() }));
      await clerks.of(machine).transact([], writes);
    };
    // Let everyone find the shards first, so that the cut hits a transaction and not a search.
    await cluster.run(client, 'a transaction', write, TRANSACTIONS_MS);
    for (const server of all(cluster, [1, 2]))
      cluster.world.useDisk(server, disk({ writeMs: [WRITE_MS, WRITE_MS] }));
    for (let writes = ROUNDS; writes > 0; writes--) {
      await cluster.sleep(QUIET_MS / 2);
      const begun = await cluster.begin(client, 'a transaction', write);
      await cluster.sleep((writes + 0.5) * WRITE_MS);
      cluster.cut(all(cluster, [1]), all(cluster, [2]));
      await cluster.sleep(QUIET_MS / 2);
      await pauseAll(cluster, PAUSE_MS);
      await cluster.sleep(QUIET_MS / 2);
      cluster.network.heal();
      await cluster.ended([begun], 'the network had healed', TRANSACTIONS_MS);
      await cluster.run(client, 'a look at both keys', readAll(keys), TRANSACTIONS_MS);
    }
  },
});
