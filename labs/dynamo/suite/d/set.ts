import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { isolateAll } from '../shared/steps.ts';

/** Tests the `insert` and `erase` updates. */
export const set = defineTest<Cluster>({
  id: 'dynamo/D/set',
  title: 'Items that are erased from a cart stay erased',
  about:
    'Two partitioned servers change the same set. An erased member must stay gone, unless the other ' +
    'server inserted it concurrently. It must also be possible to insert an erased member again.',
  points: 4,
  servers: 2,
  async run(cluster) {
    const [left, right] = [cluster.at(0), cluster.at(1)];
    const change = (server: string, kind: 'insert' | 'erase', ...members: string[]): Promise<void> =>
      members.reduce(
        (before, member) => before.then(() => cluster.update(server, 'cart', { kind, member })),
        Promise.resolve(),
      );
    await cluster.ready();
    await change(left, 'insert', 'book', 'lamp', 'pen', 'tea');
    await cluster.settleData(['cart']);
    isolateAll(cluster);
    await change(left, 'erase', 'book', 'lamp');
    await change(right, 'insert', 'lamp', 'cup');
    await change(left, 'insert', 'mug');
    await cluster.settleData(['cart']);
    await change(right, 'erase', 'tea', 'lamp');
    await change(left, 'insert', 'book');
    await cluster.settleData(['cart']);
    await change(right, 'insert', 'tea');
    await cluster.settleData(['cart']);
  },
});
