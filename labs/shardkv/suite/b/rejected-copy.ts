import { compose, repetition } from '@lockstep/test-harness/faults';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { keyOf } from '../../src/keys.ts';
import { readAll } from '../../src/tasks.ts';
import { reliable } from '../shared/networks.ts';

const KEY = keyOf(0);
/** The delay of each duplicate in ms. By then, the shard is back. */
const AGAIN_MS = 3000;

/** Tests that a group learns from a handover which requests are finished, and not only their results. */
export const rejectedCopy = defineTest<Cluster>({
  id: 'shardkv/B/rejected-copy',
  title: 'A rejected request arrives again after its shard has returned',
  about:
    "A clerk sends an append to a shard's old owner, which rejects it. The new owner executes it, and may " +
    "discard its result after the clerk's next write. Then the shard moves back, and a duplicate of the " +
    'rejected request arrives. The append must not take effect twice.',
  points: 0,
  servers: 1,
  network: reliable,
  settings: { groups: 2, groupSize: 1, clients: 2 },
  async run(cluster) {
    const clerk = cluster.clerk();
    const read = (): Promise<void> => cluster.run(cluster.client(1), 'a look', readAll([KEY]));
    await cluster.join(1, 2);
    await cluster.place({ [KEY]: 1 });
    await clerk.append(KEY, cluster.token());
    await cluster.place({ [KEY]: 2 });
    await read();

    // The clerk still has the old configuration.
    cluster.network.use(compose(reliable(), repetition(AGAIN_MS)));
    await clerk.append(KEY, cluster.token());
    cluster.network.use(reliable());
    await clerk.append(KEY, cluster.token());

    await cluster.place({ [KEY]: 1 });
    await cluster.sleep(AGAIN_MS);
    await read();
  },
});
