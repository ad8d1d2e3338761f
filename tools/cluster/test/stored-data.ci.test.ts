import { cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { peekAtDisk } from '@lockstep/host';
import type { Redis } from 'ioredis';
import { expect, test, vi } from 'vitest';
import { checkBackup, referenceCode, restoreBackup, type Code, type Size } from '../src/index.ts';
import { headKey, membersKey, talliesKey, tallyKey } from '../src/redis/merged-layout.ts';
import { Clusters } from './support/clusters.ts';
import { RunningCluster } from './support/running-cluster.ts';

/*
 * Each release's own `lockstep run` and `lockstep backup` wrote these samples. In the logs of 1.9.0, `deleted-early`
 * was deleted before a snapshot, and `deleted-late` after it. Its shardkv added group 3 and removed group 1 in between.
 * The samples of 2.0.0 have the same history, and a README with their commands.
 */
const SAMPLES = join(import.meta.dirname, 'samples');
const CONTENTS = {
  kept: 'first',
  text: 'café 李婷',
  count: '7',
  reused: 'second',
  'deleted-early': null,
  'deleted-late': null,
  brief: null,
};

const ONE = { system: 'kv', servers: 1 } as const;
const SHARDED = { system: 'shardkv', servers: 1, groups: 2 } as const;
const UNLESS_STUCK = { timeout: 600_000 };

const clusters = new Clusters();

async function contentsOf(redis: Redis): Promise<Record<string, string | null>> {
  const keys = Object.keys(CONTENTS);
  return Object.fromEntries(await Promise.all(keys.map(async (key) => [key, await redis.get(key)])));
}

/** Copies a folder, or restores a backup, and returns the new folder. */
async function unpack(sample: string, name = sample): Promise<string> {
  const data = clusters.in(name);
  if (sample.endsWith('.backup')) await restoreBackup(join(SAMPLES, sample), data);
  else cpSync(join(SAMPLES, sample), data, { recursive: true });
  return data;
}

async function run(data: string, size: Size, log?: string): Promise<RunningCluster> {
  const code: Record<string, Code> = await referenceCode(size.system);
  if (log !== undefined)
    for (const { bundle } of Object.values(await referenceCode(log)))
      code['raft'] = { bundle, source: log === 'raft' ? 'reference' : `reference of ${log}` };
  const cluster = new RunningCluster(data, code, 0, { ...size, isEmbedded: true });
  clusters.opened(() => cluster.stop());
  return cluster;
}

test.each([
  ['2.0.0/kv', { system: 'kv', servers: 3 }, 'raft'],
  ['2.0.0/shardkv', SHARDED, 'raft'],
  ['2.0.0/kv-standby', ONE, 'raft'],
  ['2.0.0/kv.backup', ONE, 'raft'],
  ['2.0.0/shardkv.backup', SHARDED, 'raft'],
  ['1.9.0/kv', { system: 'kv', servers: 3 }, 'raft'],
  ['1.9.0/kv-paxos', ONE, 'paxos'],
  ['1.9.0/kv-zab', ONE, 'zab'],
  ['1.9.0/shardkv', SHARDED, 'raft'],
  ['1.9.0/kv.backup', ONE, 'raft'],
  ['1.9.0/shardkv.backup', SHARDED, 'raft'],
  ['1.4.0/kv-paxos', ONE, 'paxos'],
  ['1.4.0/shardkv.backup', SHARDED, 'raft'],
] as const)('%s keeps its keys, and its deleted keys stay deleted', async (sample, size, log) => {
  const data = await unpack(sample);
  // The second start reads what today's code has added to the folder.
  for (const starts of [1, 2]) {
    const cluster = await run(data, size, log);
    const redis = clusters.connect((await cluster.ready()).port);
    expect(await contentsOf(redis)).toEqual(CONTENTS);
    expect([await redis.incr('starts'), cluster.steps]).toEqual([starts, []]);
    redis.disconnect();
    await cluster.stop();
  }
});

test.each(['2.0.0/dynamo', '1.9.0/dynamo'])(
  '%s keeps its keys, and deletes what only one of its servers had deleted',
  async (sample) => {
    // n2 was cut off before n1 deleted `deleted-late`, `deleted-set` and the member `b`, so its disk still has them.
    const cluster = await run(await unpack(sample), { system: 'dynamo', servers: 2 });
    await cluster.until(() => cluster.ports.size === 2 || undefined);
    for (const redis of [...cluster.ports.values()].map((port) => clusters.connect(port)))
      await vi.waitFor(async () => {
        expect(await contentsOf(redis)).toEqual(CONTENTS);
        expect((await redis.smembers('set')).toSorted()).toEqual(['a', 'c']);
        expect(await redis.exists('deleted-count', 'deleted-set')).toBe(0);
      }, UNLESS_STUCK);
  },
);

test('1.9.0/dynamo removes the records of its deleted keys, and of keys that are deleted later', async () => {
  const data = await unpack('1.9.0/dynamo', 'collected');
  /** Returns the values of these Dynamo keys on n1's disk. A tombstone has none, and expires by itself. */
  const stored = async (...keys: string[]): Promise<unknown[]> => {
    const names = keys.map((key) => `key/${key}`);
    const records = await peekAtDisk(join(data, 'n1/disk'), 'n1', 'store', names);
    return (records as ({ copy: { versions: { value: unknown }[] } } | undefined)[]).flatMap(
      (record) => record?.copy.versions.map(({ value }) => value) ?? [],
    );
  };
  const deleted = ['deleted-early', 'deleted-late', 'deleted-count', 'brief'].flatMap((name) => [
    name,
    headKey(name),
  ]);
  expect(await stored(...deleted)).not.toEqual([]);
  const cluster = await run(data, { system: 'dynamo', servers: 2 });
  const redis = clusters.connect(await cluster.until(() => cluster.ports.get('n1')));
  await vi.waitFor(async () => expect(await stored(...deleted)).toEqual([]), UNLESS_STUCK);
  expect(await contentsOf(redis)).toEqual(CONTENTS);

  await redis.pipeline().sadd('new', 'a').set('new', '1').incr('new').exec();
  const [tally] = await stored(talliesKey('new'));
  const parts = [headKey('new'), membersKey('new'), talliesKey('new'), tallyKey('new', String(tally))];
  expect(await stored(...parts)).toHaveLength(3);
  await redis.del('new');
  expect(await stored(...parts)).toEqual([]);
  redis.disconnect();
  await cluster.stop();
});

test("a manifest that doesn't name its log gets the one that wrote the disks, and refuses another", async () => {
  const data = await unpack('1.4.0/kv-paxos', 'unnamed');
  await expect((await run(data, ONE, 'raft')).ready()).rejects.toThrow(
    'was created with kv from reference and raft from reference of paxos',
  );
  await (await run(data, ONE, 'paxos')).ready();
  expect(JSON.parse(readFileSync(join(data, 'cluster.json'), 'utf8'))).toMatchObject({
    code: { raft: 'reference of paxos' },
    namesLog: true,
  });
});

test("a sharded store's backup that doesn't list its groups has those of its first start", async () => {
  const { header } = await checkBackup(join(SAMPLES, '1.4.0/shardkv.backup'));
  expect(header.membership).toEqual({ founded: 2, members: [1, 2], highest: 2 });
});
