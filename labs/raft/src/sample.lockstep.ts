import { expect, test } from '@lockstep/lab-raft/test';

test('the others replace a leader that is cut off', async (cluster) => {
  // `waitForLeader` returns the name of a connected server that claims to be the leader.
  const old = await cluster.waitForLeader();
  cluster.disconnect(old);
  expect(await cluster.waitForLeader()).not.toBe(old);
  cluster.connect(old);
  // The judges check every event, also while the test sleeps.
  await cluster.sleep(1000);
});
