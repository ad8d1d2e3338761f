import { labrpc } from '@lockstep/test-harness/faults';
import { definePart, defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from './cluster.ts';
import { placeholderGroups } from './placeholder-groups.ts';

/** A single controller server. The groups exist only as names. */
const ALONE = { groups: 0, isForgetful: true };

const first = defineTest<Cluster>({
  id: 'shardkv/0/first-configuration',
  title: 'The first configuration',
  about:
    'An administrator asks a single controller server for the latest configuration. No group has joined ' +
    "yet, so it's number 0 and no shard is assigned.",
  points: 0,
  servers: 1,
  network: () => labrpc(),
  settings: ALONE,
  run: (cluster) => cluster.administer('a first look', (one) => one.query()),
});

const joins = defineTest<Cluster>({
  id: 'shardkv/0/join',
  title: 'Two groups join',
  about:
    'One group joins and gets all shards. A second group joins and gets half of them. Each join creates ' +
    'a new configuration and leaves the earlier ones unchanged.',
  points: 0,
  servers: 1,
  network: () => labrpc(),
  settings: ALONE,
  run: (cluster) =>
    cluster.administer('two joins', async (one) => {
      await one.join(placeholderGroups(1));
      await one.query();
      await one.join(placeholderGroups(2));
      await one.query();
      await one.query(1);
    }),
});

/** See `Lab.firstSteps`. */
export const firstSteps = definePart<Cluster>({
  id: '0',
  title: 'First steps (not graded)',
  tests: [first, joins],
});
