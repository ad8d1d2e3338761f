import { expect, test } from '@lockstep/lab-shardkv/test';

test('a value moves with its shard while a leader is down', { settings: { groups: 2 } }, async (cluster) => {
  await cluster.join(1);
  const clerk = cluster.clerk();
  await clerk.put('x', 'a');
  await cluster.join(2);
  await cluster.leave(1);
  cluster.crash(await cluster.waitForLeader(cluster.group(1).servers));
  expect((await clerk.get('x')).value).toBe('a');
});
