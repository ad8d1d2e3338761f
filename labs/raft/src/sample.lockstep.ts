import { expect, test } from '@lockstep/lab-raft/test';

test('a new leader keeps what the old one committed', async (cluster) => {
  // `agree` submits a command, waits until all connected servers have applied it, and returns its index.
  const first = await cluster.agree('x');
  const old = await cluster.waitForLeader();
  cluster.disconnect(old);
  expect(await cluster.waitForLeader()).not.toBe(old);
  expect(await cluster.agree('y')).toBeGreaterThan(first);
  cluster.connect(old);
  await cluster.agree('z');
});
