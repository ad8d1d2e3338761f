import { expect, test } from '@lockstep/lab-dynamo/test';

test('writes on both sides of a partition become siblings', async (cluster) => {
  await cluster.ready();
  cluster.partition('n1');
  // `put` makes up a unique value, so that the judges can follow it.
  await cluster.put('n1', 'cart');
  await cluster.put('n2', 'cart');
  // `settle` ends all faults, and waits until the replicas must agree.
  await cluster.settle(['cart']);
  expect((await cluster.read('n3', 'cart'))?.values.length).toBe(2);
});
