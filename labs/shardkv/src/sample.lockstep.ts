import { expect, test } from '@lockstep/lab-shardkv/test';

test('a join survives the crash of a leader', { settings: { groups: 0 } }, async (cluster) => {
  // With `groups: 0`, only the controller runs, and a group is just a list of names.
  await cluster.administer('a join', (administrator) => administrator.join({ 1: ['x', 'y', 'z'] }));
  cluster.crash(await cluster.waitForLeader());
  await cluster.administer('a query', async (administrator) => {
    expect((await administrator.query()).number).toBe(1);
  });
});
