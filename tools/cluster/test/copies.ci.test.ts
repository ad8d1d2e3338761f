import { cpSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { checkBackup, followCluster, restoreBackup, takeBackup } from '../src/index.ts';
import { Clusters, type Started } from './support/clusters.ts';

const SAMPLES = join(import.meta.dirname, 'samples/2.0.0');
const SMALL = { system: 'kv', servers: 1, maxBytes: 1_048_576 } as const;
const THREE = { system: 'kv', servers: 3 } as const;
const OLD_COPY = 'runs on an old copy of its folder';

const clusters = new Clusters();

function copy(from: string, to: string): void {
  rmSync(clusters.in(to), { recursive: true, force: true });
  cpSync(clusters.in(from), clusters.in(to), { recursive: true });
}

function followOnce({ at }: Started, name: string): Promise<void> {
  const stop = new AbortController();
  return followCluster({ at, data: clusters.in(name), signal: stop.signal, followed: () => stop.abort() });
}

async function causeSnapshot({ redis }: Started): Promise<void> {
  for (let n = 0; n < 5; n++) await redis.set('padding', 'x'.repeat(100_000));
}

async function valuesIn(name: string, ...keys: string[]): Promise<unknown[]> {
  const { redis, stop } = await clusters.start(name);
  const values = await Promise.all(keys.map((key) => redis.get(key)));
  await stop();
  return values;
}

test('a standby and a backup outlast snapshots, but never give their writes up for a rollback', async () => {
  const file = clusters.in('rolled.backup');
  const first = await clusters.start('rolled', SMALL);
  await followOnce(first, 'rolled-standby');
  await takeBackup(first.at, file);
  await first.stop();
  copy('rolled', 'snapshot');
  const second = await clusters.start('rolled', SMALL);
  await causeSnapshot(second);
  await second.redis.set('undone', 'yes');
  await followOnce(second, 'rolled-standby');
  const header = await takeBackup(second.at, file);
  await second.stop();

  copy('snapshot', 'rolled');
  const third = await clusters.start('rolled', SMALL);
  // The cluster is behind the copies at first, then past them, and then has compacted their positions away.
  const passCopies = async (): Promise<void> => {
    for (let n = 0; n < 30; n++) await third.redis.incr('new');
  };
  for (const goOn of [() => undefined, passCopies, () => causeSnapshot(third)]) {
    await goOn();
    await expect(followOnce(third, 'rolled-standby')).rejects.toThrow(OLD_COPY);
    await expect(takeBackup(third.at, file)).rejects.toThrow(OLD_COPY);
  }
  expect((await checkBackup(file)).header).toEqual(header);
  expect(await valuesIn('rolled-standby', 'undone', 'new')).toEqual(['yes', null]);
});

test('a backup replaces that of its cluster or its origin, and any other file only by force', async () => {
  const [file, later, notes] = [clusters.in('a.backup'), clusters.in('later.backup'), clusters.in('notes')];
  const origin = await clusters.start('origin');
  await takeBackup(origin.at, file);
  await origin.redis.set('k', 'later');
  await takeBackup(origin.at, later);
  await restoreBackup(file, clusters.in('restored'));
  const { at } = await clusters.start('restored');
  await takeBackup(at, file);
  await takeBackup(at, file);
  await expect(takeBackup(at, later)).rejects.toThrow(
    'is newer than the backup that this cluster was restored',
  );
  await expect(takeBackup(origin.at, file)).rejects.toThrow('is a backup of another cluster');
  writeFileSync(notes, 'mine');
  await expect(takeBackup(at, notes)).rejects.toThrow('--force');
  expect(readFileSync(notes, 'utf8')).toBe('mine');
  for (const forced of [later, notes])
    expect(await takeBackup(at, forced, { force: true })).toEqual((await checkBackup(forced)).header);
});

test('a standby of 2.0.0 keeps its old copy and goes on following, and its backup is replaced', async () => {
  for (const name of ['kv', 'kv-standby', 'kv.backup'])
    cpSync(join(SAMPLES, name), clusters.in(name), { recursive: true });
  const cluster = await clusters.start('kv', THREE);
  for (const value of ['upgraded', 'later']) {
    await cluster.redis.set('kept', value);
    await followOnce(cluster, 'kv-standby');
  }
  await takeBackup(cluster.at, clusters.in('kv.backup'));
  await cluster.stop();
  expect(readdirSync(clusters.in('kv-standby')).filter((name) => name.startsWith('earlier'))).toEqual([
    'earlier-3',
  ]);
  expect(await valuesIn('kv-standby/earlier-3', 'kept', 'count')).toEqual(['first', '7']);
  expect(await valuesIn('kv-standby', 'kept', 'count')).toEqual(['later', '7']);
});

test("the files of two standbys that were cloned from one don't fit together", async () => {
  const cluster = await clusters.start('followed');
  await cluster.redis.incr('n');
  await followOnce(cluster, 'one');
  copy('one', 'two');
  await cluster.redis.incr('n');
  for (const name of ['one', 'two']) await followOnce(cluster, name);
  await cluster.redis.incr('n');
  await followOnce(cluster, 'two');
  copy('two/restored-000000003.backup', 'one/restored-000000003.backup');
  await expect(clusters.start('one')).rejects.toThrow('is missing');
});
