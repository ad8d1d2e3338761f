/**
 * `nx run bench:fill` fills three servers until they refuse a write. Then it kills and restarts them, reads, backs up,
 * deletes and writes again. `--mib N` sets the limit, and `--bytes A,B` the sizes of the values. It needs Linux.
 */
import assert from 'node:assert/strict';
import { mkdtempDisposableSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { checkBackup, takeBackup } from '@lockstep/cluster';
import { Redis } from 'ioredis';
import { startLockstep, type RunningLockstep } from './lockstep.ts';
import { untilItAnswers } from './programs.ts';

const MIB = 1_048_576;
const HOST = '127.0.0.1';
const { values: options } = parseArgs({
  options: { mib: { type: 'string', default: '256' }, bytes: { type: 'string', default: '1000000,200' } },
});
const maxBytes = Number(options.mib) * MIB;
const valueOf = (key: number, bytes: number): string => String(key).padEnd(bytes, 'x');
const batchSize = (bytes: number): number => Math.min(256, Math.ceil(65_536 / bytes));
const show = (...cells: unknown[]): unknown => process.stdout.write(`${cells.join(' | ')}\n`);

/** Returns the highest value of a field in /proc among the servers. */
function highest({ pids }: RunningLockstep, file: string, field: RegExp): number {
  const texts = ['n1', 'n2', 'n3'].map((id) => readFileSync(`/proc/${pids.get(id)}/${file}`, 'latin1'));
  return Math.max(...texts.map((text) => Number(field.exec(text)?.[1])));
}

/** Prints a row whenever the number of keys has doubled, and returns the acknowledged keys. */
async function fill(store: RunningLockstep, redis: Redis, bytes: number): Promise<number[]> {
  const term = async (): Promise<number> =>
    Math.max(...(await redis.info()).matchAll(/term=(\d+)/g).map(([, found]) => Number(found)));
  await redis.get('0');
  const firstTerm = await term();
  const keys: number[] = [];
  let [next, rowAt, longestMs, isFull] = [0, maxBytes / 32, 0, false];
  const set = (key: number): Promise<unknown> =>
    redis.set(String(key), valueOf(key, bytes)).then(
      () => keys.push(key),
      (error: Error) => (error.message.startsWith('OOM') ? (isFull = true) : show(error.message)),
    );
  show('keys', 'values, MiB', 'elections', 'written, MiB', 'longest pause, ms', 'peak memory, MiB');
  while (!isFull) {
    const began = performance.now();
    const expected = keys.length + batchSize(bytes);
    await Promise.all(Array.from({ length: batchSize(bytes) }, () => set(next++)));
    // A write gives up before a long pause is over, but a read waits for its end.
    if (keys.length < expected) await redis.get('0');
    longestMs = Math.max(longestMs, performance.now() - began);
    if ((keys.length * bytes < rowAt || rowAt >= maxBytes) && !isFull) continue;
    await redis.get('0');
    const written = highest(store, 'io', /^write_bytes: (\d+)/m) / MIB;
    const peak = highest(store, 'status', /^VmHWM:\s*(\d+)/m) / 1024;
    const elections = (await term()) - firstTerm;
    show(...[keys.length, (keys.length * bytes) / MIB, elections, written, longestMs, peak].map(Math.round));
    [rowAt, longestMs] = [2 * rowAt, 0];
  }
  return keys;
}

async function inBatches(
  keys: readonly number[],
  size: number,
  use: (key: number) => unknown,
): Promise<void> {
  for (let n = 0; n < keys.length; n += size) await Promise.all(keys.slice(n, n + size).map(use));
}

/** Stopping the cluster kills its processes with SIGKILL. */
async function withStore<T>(
  data: string,
  use: (store: RunningLockstep, redis: Redis) => Promise<T>,
): Promise<T> {
  const store = await startLockstep(data, { system: 'kv', servers: 3 }, { maxBytes });
  const redis = new Redis({ host: HOST, port: store.port, enableAutoPipelining: true });
  return use(store, redis).finally(() => {
    redis.disconnect();
    return store.stop();
  });
}

for (const bytes of options.bytes.split(',').map(Number)) {
  using data = mkdtempDisposableSync(join(tmpdir(), 'lockstep-bench-'));
  show(`\nValues of ${bytes} bytes, up to ${options.mib} MiB. Disk and memory are those of one server.`);
  const keys = await withStore(data.path, (store, redis) => fill(store, redis, bytes));
  const killedAt = performance.now();
  await withStore(data.path, async ({ port }, redis) => {
    await untilItAnswers(() => redis.get('0'));
    show(`Killed all; the first read returned after ${Math.round(performance.now() - killedAt)} ms.`);
    await inBatches(keys, batchSize(bytes), async (key) =>
      assert((await redis.get(String(key))) === valueOf(key, bytes), `key ${key} is lost`),
    );
    await assert.rejects(redis.set('more', 'x'), /OOM/);
    await takeBackup({ host: HOST, port }, join(data.path, 'backup'));
    await checkBackup(join(data.path, 'backup'));
    await inBatches(keys.slice(0, 2 + keys.length / 50), batchSize(bytes), (key) => redis.del(String(key)));
    await redis.set('more', 'x');
    show('Read every key, backed up, deleted and wrote again.');
  });
}
