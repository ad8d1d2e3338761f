import { expect, test } from '@lockstep/lab-mapreduce/test';

test('a job survives the loss of a worker and its files', async (cluster) => {
  // The default job counts the words in three small files. The judges check its output.
  const { mapTasks } = cluster.post();
  await cluster.sleep(100);
  cluster.crash('n1', 'lost');
  await cluster.succeed();
  expect(cluster.progress?.map.done).toBe(mapTasks);
});
