import { rmSync } from 'node:fs';
import type { Redis } from 'ioredis';
import { expect, test } from 'vitest';
import { Clusters } from './support/clusters.ts';

const clusters = new Clusters();

/** Deletes these disks, and runs the cluster until all servers have started and `use` has finished. */
async function runWithout(lost: readonly string[], use: (redis: Redis) => Promise<unknown>): Promise<void> {
  for (const id of lost) rmSync(clusters.in(`store/${id}`), { recursive: true });
  const { cluster, redis, stop } = await clusters.start('store', { system: 'kv', servers: 3 });
  await use(redis);
  await cluster.until(() => (cluster.pids.size === 4 ? true : undefined));
  expect(cluster.lostDisks).toEqual(lost);
  await stop();
}

test('servers lose their disks one after the other, and the data stays', async () => {
  await runWithout([], (redis) => redis.set('x', 'kept'));
  for (const id of ['n2', 'n1'])
    await runWithout([id], async (redis) => expect(await redis.get('x')).toBe('kept'));
  await expect(runWithout(['n1', 'n2'], () => Promise.resolve())).rejects.toThrow(
    'The disks of n1, n2 are gone, so the store has no majority',
  );
});
