/**
 * `nx run bench:churn` sets and deletes ten million short-lived keys, and fails unless the store ends nearly empty.
 * `--keys N` sets their number, `--minutes N` stops earlier, `--mib N` sets the store's limit, `--servers N` its size,
 * and `--store` takes `kv`, `shardkv` or `dynamo`.
 */
import assert from 'node:assert/strict';
import { mkdtempDisposableSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { FORGET_MS } from '@lockstep/api';
import { startHost } from '@lockstep/host';
import { Redis } from 'ioredis';
import { print } from '../measure.ts';
import { startLockstep } from './lockstep.ts';

const MIB = 1_048_576;
const HOST = '127.0.0.1';
const CONNECTIONS = 32;
/** Sessions and the shards' bookkeeping take this much at most. */
const NEARLY_EMPTY_BYTES = 65_536;
const REPORT_EVERY_MS = 30_000;

const { values: options } = parseArgs({
  options: {
    store: { type: 'string', default: 'kv' },
    keys: { type: 'string', default: '10000000' },
    minutes: { type: 'string', default: 'Infinity' },
    mib: { type: 'string', default: '256' },
    servers: { type: 'string', default: '3' },
  },
});
const system = (['kv', 'shardkv', 'dynamo'] as const).find((name) => name === options.store);
if (system === undefined) throw new RangeError('--store takes kv, shardkv or dynamo');
const servers = Number(options.servers);
/** A batch is one transaction in `shardkv`, where large ones are much cheaper per key. */
const batchSize = system === 'shardkv' ? 500 : 16;

/** Sets a batch of new keys and deletes it. In `dynamo`, counters and sets have other records than strings. */
async function setAndDelete(redis: Redis, first: number, count: number): Promise<void> {
  const keys = Array.from({ length: count }, (_, n) => `session:${first + n}`);
  const create = (key: string, n: number): Promise<unknown> => {
    if (system !== 'dynamo' || n % 3 === 0) return redis.set(key, 'v');
    return n % 3 === 1 ? redis.incr(key) : redis.sadd(key, 'v');
  };
  if (system === 'shardkv') await redis.mset(keys.flatMap((key) => [key, 'v']));
  else await Promise.all(keys.map(create));
  assert.equal(await redis.del(keys), count);
}

async function churn(port: number): Promise<void> {
  const began = performance.now();
  const endAt = began + Number(options.minutes) * 60_000;
  const total = Number(options.keys);
  let next = 0;
  const report = (): void =>
    print(`${next.toLocaleString('en')} keys in ${Math.round((performance.now() - began) / 1000)} s`);
  const work = async (redis: Redis): Promise<void> => {
    while (next < total && performance.now() < endAt) {
      const count = Math.min(batchSize, total - next);
      next += count;
      await setAndDelete(redis, next - count, count);
    }
  };
  const clients = Array.from({ length: system === 'shardkv' ? 4 : CONNECTIONS }, () => new Redis(port, HOST));
  const timer = setInterval(report, REPORT_EVERY_MS);
  await Promise.all(clients.map(work)).finally(() => {
    clearInterval(timer);
    for (const client of clients) client.disconnect();
  });
  report();
}

async function usedMemory(port: number): Promise<number> {
  const redis = new Redis(port, HOST);
  const info = await redis.info('memory').finally(() => redis.disconnect());
  return Number(/used_memory:(\d+)/.exec(info)?.[1]);
}

/** `dynamo` has no size in `INFO`, so this reads a stopped server's disk. */
async function storedBytes(data: string, id: string): Promise<number> {
  const directory = join(data, id, 'disk');
  const { host, close } = await startHost({ id, address: { host: HOST, port: 0 }, peers: {}, directory });
  const { usedBytes } = host.scope('store').disk;
  await close();
  return usedBytes;
}

using data = mkdtempDisposableSync(join(tmpdir(), 'lockstep-bench-'));
const size = system === 'shardkv' ? { system, servers, groups: 2 } : { system, servers };
const store = await startLockstep(data.path, size, { maxBytes: Number(options.mib) * MIB });
let bytes = 0;
try {
  await churn(store.port);
  // Dynamo keeps a tombstone this long, and the last transaction of `shardkv` needs a moment to reach all groups.
  await sleep(system === 'dynamo' ? FORGET_MS : 1_000);
  if (system !== 'dynamo') bytes = await usedMemory(store.port);
} finally {
  await store.stop();
}
for (let n = 1; system === 'dynamo' && n <= servers; n++)
  bytes = Math.max(bytes, await storedBytes(data.path, `n${n}`));
print(`The store ends with ${bytes.toLocaleString('en')} bytes.`);
assert(bytes < NEARLY_EMPTY_BYTES, 'the store is not nearly empty');
