import { expect, test } from '@lockstep/lab-kv/test';

test('an append runs once if its reply is lost', { servers: 1 }, async (cluster) => {
  // One server is enough for part A. Without `servers`, a test has three, which must use Raft.
  const clerk = cluster.clerk();
  await clerk.put('x', 'a');
  // Without `await`, the script goes on while the fault waits for its message.
  void cluster.drop({ to: 'c1' });
  await clerk.append('x', 'b');
  expect((await clerk.get('x')).value).toBe('ab');
});
