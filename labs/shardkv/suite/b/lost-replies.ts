import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { keyOf } from '../../src/keys.ts';
import { LOG_BYTES } from '../../src/numbers.ts';
import { ClerkCache } from '../../src/tasks.ts';
import { startWithRepliesBlocked } from '../shared/lost-replies.ts';
import { reliable } from '../shared/networks.ts';

/** Without snapshots, these puts exceed the limit on the log. */
const PUTS = 40;
const VALUE_BYTES = 200;

/** Tests a group's sessions and snapshots, without handovers. */
export const lostReplies = defineTest<Cluster>({
  id: 'shardkv/B/lost-replies',
  title: 'A clerk retries at the same group',
  about:
    "A group executes a clerk's writes, but the replies are lost. Another clerk writes enough for " +
    'snapshots, and the group restarts. Each write must take effect once, and the log must stay short.',
  points: 0,
  servers: 1,
  network: reliable,
  settings: { groups: 1, groupSize: 1, clients: 2, maxLogBytes: LOG_BYTES },
  async run(cluster) {
    const { servers } = cluster.group(1);
    const [clerks, other] = [new ClerkCache(), cluster.clerk(cluster.client(1))];
    await cluster.join(1);
    await cluster.run(cluster.client(0), 'a first look', async (machine) => {
      await clerks.of(machine).get(keyOf(0));
    });
    const started = await startWithRepliesBlocked(cluster, servers, clerks, [0]);
    for (let i = 0; i < PUTS; i++) await other.put(keyOf(1), cluster.token(VALUE_BYTES));
    cluster.crash(...servers);
    cluster.restart(...servers);
    cluster.network.heal();
    await cluster.ended([started], 'replies could get through again');
    await other.get(keyOf(0));
    cluster.boundLogs();
  },
});
