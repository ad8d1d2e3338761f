import { renameSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { shardOf } from '@lockstep/api';
import type { Redis } from 'ioredis';
import { expect, test } from 'vitest';
import { referenceCode, restoreBackup, takeBackup } from '../src/index.ts';
import { REPLY_WITHIN_MS } from '../src/redis/deadline.ts';
import { MIB, UsageMeter } from '../src/size/usage.ts';
import { Clusters } from './support/clusters.ts';
import { RunningCluster } from './support/running-cluster.ts';

const clusters = new Clusters();
const SMALL = { system: 'kv', servers: 1, maxBytes: MIB } as const;
const LARGE_VALUE = 'x'.repeat(50_000);
const OOM = "OOM command not allowed when used memory > 'maxmemory'.";

/** Repeats a write that a busy machine has made miss its deadline. Repeating it must do no harm. */
async function untilAnswered<T>(write: () => Promise<T>): Promise<T> {
  for (;;) {
    try {
      return await write();
    } catch (error) {
      if (!/did not respond in time|was not started/.test((error as Error).message)) throw error;
      // The write goes on after its timeout. Retries without a pause would pile up behind it.
      await sleep(REPLY_WITHIN_MS);
    }
  }
}

/** Writes in batches until the store refuses, and returns the acknowledged keys. */
async function fill(write: (key: string) => Promise<unknown>, batch = 1): Promise<string[]> {
  const keys: string[] = [];
  const errors: string[] = [];
  while (errors.length === 0 && keys.length < 100 * batch) {
    const names = Array.from({ length: batch }, (_, n) => `key-${keys.length + n}`);
    await Promise.all(
      names.map((key) =>
        untilAnswered(() => write(key)).then(
          () => keys.push(key),
          (error: Error) => errors.push(error.message),
        ),
      ),
    );
  }
  expect(errors[0]).toContain(OOM);
  return keys;
}

async function count(redis: Redis, command: 'exists' | 'del', keys: readonly string[]): Promise<number> {
  let sum = 0;
  for (let n = 0; n < keys.length; n += 30) sum += await redis[command](keys.slice(n, n + 30));
  return sum;
}

/** Deletes large keys or values a few at a time. On a busy machine, one `DEL` of all would always miss its deadline. */
async function deleteAll(redis: Redis, keys: readonly string[]): Promise<void> {
  for (let n = 0; n < keys.length; n += 3) {
    const some = keys.slice(n, n + 3);
    let attempts = 0;
    const deleted = await untilAnswered(() => {
      attempts++;
      return redis.del('missing', ...some);
    });
    // An attempt that timed out may have deleted them.
    expect(attempts === 1 ? [some.length] : [0, some.length]).toContain(deleted);
  }
}

async function used(redis: Redis): Promise<number> {
  return Number(/used_memory:(\d+)/.exec(await redis.info('memory'))?.[1]);
}

test.each([50_000, 300])(
  'three servers that are full of %i-byte values lose nothing',
  { tags: 'ci' },
  async (bytes) => {
    const value = 'x'.repeat(bytes);
    const size = { ...SMALL, servers: 3 };
    const first = await clusters.start(`full-${bytes}`, size);
    const keys = await fill((key) => first.redis.set(key, value), 30);
    await first.stop();

    const { redis, at, stop } = await clusters.start(`full-${bytes}`, size);
    await expect(redis.set('more', 'x')).rejects.toThrow(OOM);
    expect((await used(redis)) / MIB).toBeCloseTo(1.04, 1);
    expect(await count(redis, 'exists', keys)).toBe(keys.length);
    await takeBackup(at, clusters.in(`full-${bytes}.backup`));
    await count(redis, 'del', keys.slice(0, keys.length / 5));
    expect(await used(redis)).toBeLessThan(MIB);
    expect(await redis.set('more', 'x')).toBe('OK');
    await stop();

    await restoreBackup(clusters.in(`full-${bytes}.backup`), clusters.in(`restored-${bytes}`));
    const restored = await clusters.start(`restored-${bytes}`, SMALL);
    expect(await count(restored.redis, 'exists', keys)).toBe(keys.length);
    await restored.stop();
  },
);

test('overwrites never fill a store, and a full one refuses only the writes of a pipeline', async () => {
  const { redis, stop } = await clusters.start('pipeline', SMALL);
  for (let n = 0; n < 50; n++) await redis.set('key-0', LARGE_VALUE);
  await fill((key) => redis.set(key, LARGE_VALUE));
  await expect(redis.multi().set('new', 'x').del('new').exec()).rejects.toThrow(OOM);
  const replies = await redis.pipeline().strlen('key-0').append('key-0', 'x').strlen('key-0').exec();
  expect(replies?.map(([error, reply]) => error?.message.slice(0, 3) ?? reply)).toEqual([
    50_000,
    'OOM',
    50_000,
  ]);
  await stop();
});

test('a higher limit makes room', async () => {
  const first = await clusters.start('higher', SMALL);
  await fill((key) => first.redis.set(key, LARGE_VALUE));
  await expect(first.redis.set('x', 'x')).rejects.toThrow(/DEL makes room.*higher --max-size/);
  await first.stop();
  const second = await clusters.start('higher', { ...SMALL, maxBytes: 2 * MIB });
  expect(await second.redis.set('x', 'x')).toBe('OK');
  await second.stop();
});

test.each([SMALL, { ...SMALL, system: 'shardkv', groups: 2 } as const])(
  'short-lived keys never fill $system, and a full one is nearly empty once its keys are deleted',
  async (size) => {
    const { redis, stop } = await clusters.start(`short-lived-${size.system}`, size);
    for (let n = 0; n < 60; n++) {
      await untilAnswered(() => redis.set(n + LARGE_VALUE, 'x'));
      await untilAnswered(() => redis.del(n + LARGE_VALUE));
    }
    const keys = await fill((key) => redis.set(key + LARGE_VALUE, 'x'));
    await deleteAll(
      redis,
      keys.map((key) => key + LARGE_VALUE),
    );
    // A transaction returns before the other group has applied it.
    await expect.poll(() => used(redis)).toBeLessThan(LARGE_VALUE.length);
    await stop();
  },
);

test.each([
  ['copies its options', '{ ...options }', 'OK'],
  ['takes no snapshots', '{}', 'OOM'],
])('a store that %s fills up too', async (name, options, afterDeleting) => {
  const { kv, ...below } = await referenceCode('kv', 'raft');
  if (kv === undefined) throw new Error('there is no store');
  const js = `${kv.bundle.js}
    const store = __lockstepExports.default;
    const server = (host, peers, deps, options) => store.server(host, peers, deps, ${options});
    __lockstepExports = { default: { ...store, server } };`;
  const code = { ...below, kv: { source: name, bundle: { ...kv.bundle, js } } };
  const cluster = new RunningCluster(clusters.in(name), code, 0, { ...SMALL, isEmbedded: true });
  clusters.opened(() => cluster.stop());
  const redis = clusters.connect((await cluster.ready()).port);
  const keys = await fill((key) => redis.set(key, LARGE_VALUE));
  await untilAnswered(() => redis.del(keys));
  expect(await untilAnswered(() => redis.set('more', 'x')).catch(String)).toContain(afterDeleting);
});

test('a store that is full of deleted keys has room once it runs with a clerk that sweeps', async () => {
  const { kv, ...below } = await referenceCode('kv', 'raft');
  if (kv === undefined) throw new Error('there is no store');
  const js = kv.bundle.js.replace('dropEmptyKeys', 'unused');
  const code = { kv: { ...kv, bundle: { ...kv.bundle, js } }, ...below };
  const first = new RunningCluster(clusters.in('unswept'), code, 0, { ...SMALL, isEmbedded: true });
  clusters.opened(() => first.stop());
  const redis = clusters.connect((await first.ready()).port);
  await redis.set('kept', 'x');
  await fill((key) => redis.set(key + LARGE_VALUE, 'x').then(() => redis.del(key + LARGE_VALUE)));
  redis.disconnect();
  await first.stop();

  // This process has cached the code under its path in the folder.
  renameSync(clusters.in('unswept'), clusters.in('swept'));
  const second = await clusters.start('swept', SMALL);
  expect(await second.redis.append('kept', 'y')).toBe(2);
  expect(await used(second.redis)).toBeLessThan(LARGE_VALUE.length);
  await second.stop();
});

test('a full log can still be read', async () => {
  const { redis, stop } = await clusters.start('log', { ...SMALL, system: 'raft' });
  const { length } = await fill(() => redis.rpush('list', LARGE_VALUE));
  expect([length, await redis.llen('list')]).toEqual([21, 21]);
  await stop();
});

test("a new group makes room, and can't leave while its shards don't fit elsewhere", async () => {
  const { redis, stop } = await clusters.start('sharded', { ...SMALL, system: 'shardkv', groups: 1 });
  const keys = await fill((key) => redis.set(key, LARGE_VALUE));
  await expect(redis.mset('a', '1', 'b', '2')).rejects.toThrow('LOCKSTEP ADDGROUP');
  await redis.call('lockstep', 'addgroup');
  await expect.poll(() => redis.mset('a', LARGE_VALUE, 'b', '2')).toBe('OK');
  await expect(redis.call('lockstep', 'removegroup', '2')).rejects.toThrow(/have no room.*--max-size/);
  await deleteAll(redis, keys);
  await stop();
});

test.each([
  ['stays if one shard holds all its data', 1, 'OOM the other groups have no room'],
  ['leaves if the same data is spread over its shards', 4, 'group 3 has left'],
])('a group %s', { tags: 'ci' }, async (_, spread, reply) => {
  const { redis, stop } = await clusters.start(`spread-${spread}`, {
    ...SMALL,
    system: 'shardkv',
    groups: 3,
  });
  const lines = (await redis.call('lockstep', 'shards')) as string[];
  const names = Array.from({ length: 1_000 }, (__, n) => `key-${n}`);
  for (const group of [1, 2, 3]) {
    const shards = [...lines.keys()].filter((shard) => lines[shard]?.endsWith(`group ${group}`));
    for (const shard of shards.slice(0, spread))
      for (const key of names.filter((name) => shardOf(name) === shard).slice(0, 12 / spread))
        await redis.set(key, LARGE_VALUE);
  }
  expect(await redis.call('lockstep', 'removegroup', '3').catch(String)).toContain(reply);
  await stop();
});

test('the snapshots of a growing store add up to about twice its size', () => {
  const meter = new UsageMeter(MIB);
  const value = new Uint8Array(10_000);
  const state: Uint8Array[] = [];
  let written = 0;
  while (state.push(value) < 1_000) {
    meter.addCommand(value, value.length);
    if (meter.addSnapshot(state, false)) written += state.length;
  }
  expect(written).toBeGreaterThan(state.length / 2);
  expect(written).toBeLessThan(2.1 * state.length);
});
