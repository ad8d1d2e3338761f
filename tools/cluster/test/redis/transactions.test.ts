import { expect, test } from 'vitest';
import { KvStrings } from '../../src/redis/kv-strings.ts';
import { ShardStrings } from '../../src/redis/shard-strings.ts';
import { MemoryClerk, through } from '../support/memory-clerk.ts';
import { MemoryShardClerk } from '../support/memory-shard-clerk.ts';
import { send, type } from '../support/typing.ts';

test('an unsupported transaction has no effect, even if all of it was sent', async () => {
  const clerk = new MemoryClerk();
  const store = new KvStrings(through(clerk));
  const answers = await type({ store }, 'MULTI', 'DECRBY mine 5', 'INCRBY yours 5', 'EXEC', 'SET after 1');
  expect(answers).toEqual([
    '+OK',
    '+QUEUED',
    '+QUEUED',
    '-EXECABORT Transaction discarded: this store has no transactions on several keys; use shardkv',
    '+OK',
  ]);
  expect([...clerk.entries.keys()]).toEqual(['after']);
  // A transaction on one key works.
  expect(await type({ store }, 'MULTI', 'INCR n', 'PING', 'INCR n', 'EXEC')).toContain(
    '*3\r\n:1\r\n+PONG\r\n:2',
  );
  expect(clerk.entries.get('n')?.version).toBe(1);
});

test('after WATCH is refused, the transaction that relies on it is refused too', async () => {
  const clerk = new MemoryShardClerk();
  const lines = ['WATCH n', 'MULTI', 'SET n 1', 'EXEC', 'MULTI', 'SET m 1', 'EXEC'];
  const answers = await type({ store: new ShardStrings(through(clerk)) }, ...lines);
  expect(answers[3]).toMatch(/^-EXECABORT/);
  expect([...clerk.entries.keys()]).toEqual(['m']);
});

test('a transaction is retried if a key that it only reads has changed', async () => {
  const clerk = new MemoryShardClerk();
  const store = new ShardStrings(through(clerk));
  await type({ store }, 'MSET seen old n 1');
  clerk.interfere = () => clerk.put('seen', '=new');
  expect((await type({ store }, 'MULTI', 'GET seen', 'INCR n', 'EXEC')).at(-1)).toBe('*2\r\n$3\r\nnew\r\n:2');
});

test('a transaction that grows too large is refused as a whole', async () => {
  const clerk = new MemoryShardClerk();
  const value = 'x'.repeat(1_048_000);
  const sets = Array.from({ length: 17 }, (_, n) => ['SET', `k${n}`, value]);
  const answers = await send({ store: new ShardStrings(through(clerk)) }, [['MULTI'], ...sets, ['EXEC']]);
  expect(answers.at(-2)).toBe("-ERR a transaction can't have more than 16777216 bytes");
  expect(answers.at(-1)).toMatch(/^-EXECABORT/);
  expect(clerk.entries.size).toBe(0);
});
