import { labrpc } from '@lockstep/test-harness/faults';
import { definePart, defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from './cluster.ts';
import { onPaper } from './on-paper.ts';

/** A single controller server. The groups exist only as names. */
const ALONE = { groups: 0, isForgetful: true };

const first = defineTest<Cluster>({
  id: 'shardkv/0/first-configuration',
  title: 'The first configuration',
  about:
    'One server of the controller, and an administrator that asks for the latest configuration. Nothing has joined: ' +
    'it is number 0, and no shard belongs to a group.',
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
    'A group joins and has all shards; another one joins and has half of them. Each join makes a configuration, and ' +
    'those before it stay as they were.',
  points: 0,
  servers: 1,
  network: () => labrpc(),
  settings: ALONE,
  run: (cluster) =>
    cluster.administer('two joins', async (one) => {
      await one.join(onPaper(1));
      await one.query();
      await one.join(onPaper(2));
      await one.query();
      await one.query(1);
    }),
});

/** See `Lab.firstSteps`. */
export const firstSteps = definePart<Cluster>({
  id: '0',
  title: 'First steps, which count nothing',
  tests: [first, joins],
});
