import { Controller, test, Workload } from '@lockstep/lab-reshard/test';

test('values move with their shards', { servers: 1, settings: { gids: [1, 2] } }, async (cluster) => {
  const controller = await Controller.first(cluster);
  const load = new Workload(cluster);
  await load.write();
  await controller.join(2);
  await controller.leave(1);
  cluster.crash(await cluster.leaderOf(2));
  await load.read();
});
