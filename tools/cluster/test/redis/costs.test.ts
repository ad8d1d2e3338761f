import { expect, test } from 'vitest';
import { ShardStrings } from '../../src/redis/shard-strings.ts';
import { Clusters } from '../support/clusters.ts';
import { through } from '../support/memory-clerk.ts';
import { MemoryShardClerk } from '../support/memory-shard-clerk.ts';
import { send } from '../support/typing.ts';

const clusters = new Clusters();
const keysUpTo = (count: number): string[] => Array.from({ length: count }, (_, n) => `k${n}`);

/** Has the operations of our own clerk, and lists the transactions that it sends. */
class RecordingClerk extends MemoryShardClerk {
  readonly sent: string[] = [];

  override transact(
    ...args: Parameters<MemoryShardClerk['transact']>
  ): ReturnType<MemoryShardClerk['transact']> {
    this.sent.push('transact');
    return super.transact(...args);
  }

  async measure(keys: readonly string[]): Promise<number[]> {
    this.sent.push('measure');
    return keys.map((key) => this.entries.get(key)?.value.length ?? 0);
  }
}

test.each([
  ['exists', ['measure']],
  ['del', ['measure']],
  ['unlink', ['measure']],
  ['mget', ['measure', 'transact']],
  ['mset', ['transact']],
])("shardkv's %s needs the transactions %j, however many keys it has", async (name, expected) => {
  for (const count of [1_000, 10_000]) {
    const clerk = new RecordingClerk();
    await clerk.put('k7', '=value');
    await send({ store: new ShardStrings(through(clerk)) }, [[name, ...keysUpTo(count)]]);
    expect(clerk.sent).toEqual(expected);
  }
});

test('shardkv counts and deletes keys across groups, with repeated, empty and missing ones', async () => {
  const { redis } = await clusters.start('counted', { system: 'shardkv', servers: 1, groups: 2 });
  const keys = keysUpTo(40);
  await redis.get('kept');
  await redis.mset([...keys.flatMap((key) => [key, 'v']), 'empty', '', 'kept', 'v']);
  const named = [...keys, 'k0', 'empty', 'missing'];
  expect([await redis.exists(named), await redis.del(named), await redis.del(named)]).toEqual([42, 41, 0]);
  expect(await redis.mget('k0', 'empty', 'missing', 'kept')).toEqual([null, null, null, 'v']);
});
