import type { Redis } from 'ioredis';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { followCluster, restoreBackup, takeBackup } from '../src/index.ts';
import type { Size } from '../src/index.ts';
import { Clusters } from './support/clusters.ts';

const clusters = new Clusters();
const { folder } = clusters;

/** All transfers compete for one account, so on a busy machine one may time out. It must still be atomic. */
async function transfer(client: Redis, to: string): Promise<void> {
  try {
    await client.multi().decr('account-0').incr(to).exec();
  } catch (error) {
    if (!/did not respond in time|was not started/.test((error as Error).message)) throw error;
  }
}

test("a cluster starts from another cluster's backup, and keeps its later writes across restarts", async () => {
  const backups = [join(folder, 'first.backup'), join(folder, 'second.backup')] as const;
  const first = await clusters.start('first');
  await first.redis.set('x', 'in the backup');
  await first.redis.incr('n');
  await takeBackup(first.at, backups[0]);
  await first.redis.set('x', 'too late');
  await first.stop();

  await restoreBackup(backups[0], join(folder, 'second'));
  const second = await clusters.start('second');
  expect([await second.redis.get('x'), await second.redis.incr('n')]).toEqual(['in the backup', 2]);
  await second.stop();
  const again = await clusters.start('second');
  expect([await again.redis.get('x'), await again.redis.incr('n')]).toEqual(['in the backup', 3]);
  await takeBackup(again.at, backups[1]);
  await again.stop();

  await restoreBackup(backups[1], join(folder, 'third'));
  const third = await clusters.start('third', { system: 'kv', servers: 3 });
  expect([await third.redis.get('x'), await third.redis.get('n')]).toEqual(['in the backup', '3']);
});

test('a backup of a sharded store has all of a transaction or none of it', async () => {
  const size: Size = { system: 'shardkv', servers: 1, groups: 2 };
  const { redis, at, stop } = await clusters.start('accounts', size);
  const accounts = Array.from({ length: 6 }, (_, n) => `account-${n}`);
  await redis.mset(...accounts.flatMap((account) => [account, 0]));
  await redis.multi().decr('account-0').incr('account-1').exec();
  let isOver = false;
  const transfers = accounts.slice(1).map(async (to) => {
    const client = redis.duplicate();
    while (!isOver) await transfer(client, to);
    client.disconnect();
  });
  await transfer(redis, 'account-1');
  const file = join(folder, 'accounts.backup');
  await takeBackup(at, file);
  isOver = true;
  await Promise.all(transfers);
  await stop();

  await restoreBackup(file, join(folder, 'restored-accounts'));
  const restored = await clusters.start('restored-accounts', size);
  const [first, ...others] = (await restored.redis.mget(...accounts)).map(Number);
  expect(first).toBeLessThan(0);
  expect(others.reduce((sum, amount) => sum + amount, 0)).toBe(-(first ?? 0));
});

test('a folder follows a cluster, and the cluster that is started there takes over', async () => {
  const first = await clusters.start('followed');
  await first.redis.incr('n');
  const data = join(folder, 'standby');
  const controller = new AbortController();
  const waiting: (() => void)[] = [];
  const followed = (): void => waiting.splice(0).forEach((resolve) => resolve());
  const round = (): Promise<void> => new Promise((resolve) => waiting.push(resolve));
  const follow = followCluster({ at: first.at, data, signal: controller.signal, followed });
  for (let n = 0; n < 3; n++) {
    await first.redis.incr('n');
    // A poll may already have been in flight.
    await round();
    await round();
  }
  await first.stop();
  controller.abort();
  await follow;
  const other = await clusters.start('other');
  const again = new AbortController();
  await expect(followCluster({ at: other.at, data, signal: again.signal })).rejects.toThrow(
    'is the standby of another cluster',
  );
  await other.stop();

  const second = await clusters.start('standby');
  expect(await second.redis.incr('n')).toBe(5);
  await second.stop();
  await expect(followCluster({ at: first.at, data, signal: again.signal })).rejects.toThrow(
    'A cluster has already run in',
  );
});
