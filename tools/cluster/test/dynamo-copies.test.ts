import { cpSync, rmSync, statSync } from 'node:fs';
import type { Redis } from 'ioredis';
import { expect, test, vi } from 'vitest';
import { Clusters } from './support/clusters.ts';

const UNLESS_STUCK = { timeout: 600_000 };

const clusters = new Clusters();

/** Runs two servers on a folder, while `use` talks to them. */
async function run(data: string, use: (n1: Redis, n2: Redis) => Promise<unknown>): Promise<void> {
  const cluster = await clusters.begin(data, { system: 'dynamo', servers: 2 });
  const connect = async (id: string): Promise<Redis> =>
    clusters.connect(await cluster.until(() => cluster.ports.get(id)));
  const [n1, n2] = [await connect('n1'), await connect('n2')];
  await use(n1, n2);
  n1.disconnect();
  n2.disconnect();
  await cluster.stop();
}

function replace(folder: string, withCopyOf: string): void {
  rmSync(clusters.in(folder), { recursive: true, force: true });
  cpSync(clusters.in(withCopyOf), clusters.in(folder), { recursive: true });
}

async function expectSoon(redis: Redis, expected: Record<string, string | null>): Promise<void> {
  const read = (): Promise<unknown[]> => Promise.all(Object.keys(expected).map((key) => redis.get(key)));
  await vi.waitFor(async () => expect(await read()).toEqual(Object.values(expected)), UNLESS_STUCK);
}

test("an old copy's writes count, although it takes them before it has reached a peer", async () => {
  await run('back', (n1) =>
    n1.pipeline().incrby('n', 5).incrby('reset', 5).set('k', 'v1').set('gone', 'v').exec(),
  );
  replace('old', 'back/n1');
  await run('back', async (n1, n2) => {
    await n1
      .pipeline()
      .incrby('n', 20)
      .set('k', 'v2')
      .set('k', 'v3')
      .set('k', 'v4')
      .del('reset', 'gone')
      .exec();
    await expectSoon(n2, { n: '25', k: 'v4', reset: null, gone: null });
  });

  // With an empty disk, n2 has nothing to tell the old copy.
  replace('newest', 'back/n2');
  replace('back/n1', 'old');
  rmSync(clusters.in('back/n2'), { recursive: true });
  await run('back', (n1) => n1.pipeline().incrby('n', 100).incr('reset').set('k', 'last').exec());

  replace('back/n2', 'newest');
  await run('back', async (...both) => {
    for (const redis of both) await expectSoon(redis, { n: '125', k: 'last', reset: '1', gone: null });
  });
});

test("a server doesn't start on a copy of another server's folder", async () => {
  await run('cloned', (n1) => n1.set('k', 'v'));
  replace('cloned/n1', 'cloned/n2');
  const cluster = await clusters.begin('cloned', { system: 'dynamo', servers: 2 });
  await cluster.until(() => (cluster.deaths.includes('n1') && cluster.ports.has('n2')) || undefined);
  expect(cluster.ports.has('n1')).toBe(false);
  await cluster.stop();
});

test('SADD, SREM and DEL write a set once, however many members they change', async () => {
  const members = Array.from({ length: 200 }, (_, n) => `member-${n}`);
  await run('large', async (n1) => {
    expect(await n1.sadd('set', members)).toBe(200);
    expect(await n1.srem('set', members.slice(100))).toBe(100);
    expect(await n1.del('set')).toBe(1);
  });
  // The disk is a log, and a log this short still has every write.
  expect(statSync(clusters.in('large/n1/disk/disk.log')).size).toBeLessThan(100 * members.length);
});
