import { SETTLE_MS } from '@lockstep/api';
import { CART_TEST, fillCarts } from '@lockstep/test-harness/services';
import type { CartPlan } from '@lockstep/test-harness/services';
import { definePart, defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from './cluster.ts';

/* The runs for `lockstep demo` and `lockstep compare`. They aren't part of any suite and earn no points. */

const cart = defineTest<Cluster>({
  id: 'dynamo/Z/cart',
  title: 'One cart on both sides of a partition',
  about:
    'Two partitioned servers change the same cart: one removes an item, and the other adds a different ' +
    'item.',
  points: 0,
  servers: 2,
  async run(cluster) {
    const [left, right] = [cluster.at(0), cluster.at(1)];
    await cluster.ready();
    await cluster.update(left, 'cart', { kind: 'insert', member: 'book' });
    await cluster.update(left, 'cart', { kind: 'insert', member: 'lamp' });
    await cluster.world.sleep(SETTLE_MS);
    cluster.split([left], [right]);
    await cluster.update(left, 'cart', { kind: 'erase', member: 'book' });
    await cluster.update(right, 'cart', { kind: 'insert', member: 'pen' });
    for (const server of cluster.servers) await cluster.readData(server, 'cart');
    await cluster.settleData(['cart']);
  },
});

const carts = defineTest<Cluster, CartPlan>({
  ...CART_TEST,
  id: 'dynamo/Z/carts',
  async run(cluster, plan) {
    await cluster.ready();
    await fillCarts(
      cluster.world,
      cluster.tasks,
      (server) => ({
        read: (key) => server.read(key),
        write: async (key, id, read) => {
          await server.write({ key, id, isRemoval: false, read });
          return true;
        },
      }),
      plan,
    );
  },
});

export default definePart<Cluster>({ id: 'Z', title: 'Demonstrations', tests: [cart, carts] });
