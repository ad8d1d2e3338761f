import { compose, labrpc, repetition } from '@lockstep/test-harness/faults';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { history, placeholderGroups } from '../../src/placeholder-groups.ts';
import { ALONE } from '../shared/settings.ts';

/** The delay of each duplicate. */
const COPY_MS = 1000;

/** Tests that the controller recognizes a change whose result it has discarded. */
export const lateCopies = defineTest<Cluster>({
  id: 'shardkv/A/late-copies',
  title: 'Duplicates arrive after later changes',
  about:
    'One administrator makes several changes. A second later, every message arrives again. The duplicates ' +
    'must not create any configuration.',
  points: 0.5,
  servers: 1,
  network: () => compose(labrpc(), repetition(COPY_MS)),
  settings: ALONE,
  async run(cluster) {
    await cluster.administer('changes', async (one) => {
      for (const group of [1, 2, 3]) await one.join(placeholderGroups(group));
    });
    await cluster.sleep(2 * COPY_MS);
    await cluster.administer('a last look', history);
  },
});
