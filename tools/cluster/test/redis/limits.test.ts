import { shardOf } from '@lockstep/api';
import { expect, onTestFinished, test } from 'vitest';
import type { Range, ReadLines } from '../../src/log.ts';
import { FrontEnd } from '../../src/redis/front-end.ts';
import { MAX_ARGUMENTS, MAX_LINE_BYTES, MAX_STRING_BYTES } from '../../src/redis/limits.ts';
import { LogLists } from '../../src/redis/log-lists.ts';
import { MergedData } from '../../src/redis/merged-data.ts';
import { ShardStrings } from '../../src/redis/shard-strings.ts';
import { Clusters } from '../support/clusters.ts';
import { through } from '../support/memory-clerk.ts';
import { MemoryShardClerk } from '../support/memory-shard-clerk.ts';
import { RespClient } from '../support/resp-client.ts';
import { send, type } from '../support/typing.ts';

const LONGEST = 'x'.repeat(MAX_STRING_BYTES);
const clusters = new Clusters();

const times = <T>(count: number, make: (n: number) => T): T[] =>
  Array.from({ length: count }, (_, n) => make(n));

async function connect(): Promise<RespClient> {
  const store = new ShardStrings(through(new MemoryShardClerk()));
  const frontEnd = new FrontEnd({ store, info: () => Promise.resolve('') });
  const client = new RespClient(await frontEnd.listen('127.0.0.1', 0));
  onTestFinished(() => frontEnd.close());
  return client;
}

test.each([
  ['a key or value', '1048576 bytes', ['set', 'k', `${LONGEST}x`]],
  ['a command', '16777216 bytes', ['del', ...times(16, () => LONGEST)]],
  ['a command', '20000 arguments', ['del', ...times(MAX_ARGUMENTS + 1, () => 'k')]],
  ['a reply', '67108864 bytes: ask for fewer values at a time', ['mget', ...times(600, () => 'k')]],
])('%s past %s gets an error, and the connection goes on', async (what, limit, request) => {
  const client = await connect();
  expect(await client.send([['set', 'k', LONGEST], request, ['strlen', 'k']])).toEqual([
    '+OK\r\n',
    `-ERR ${what} can't have more than ${limit}\r\n`,
    `:${MAX_STRING_BYTES}\r\n`,
  ]);
});

test('an inline command that is too long gets an error, and the next line runs', async () => {
  const store = new ShardStrings(through(new MemoryShardClerk()));
  expect(await type({ store }, `SET k ${'x'.repeat(MAX_LINE_BYTES)}`, 'GET k')).toEqual([
    "-ERR an inline command can't have more than 65536 bytes",
    '$-1',
  ]);
});

test.each([
  ['a command that is too large', [['set', 'big', `${LONGEST}x`]]],
  ['too many commands', times(MAX_ARGUMENTS, () => ['ping'])],
])('a transaction with %s has no effect', async (_, requests) => {
  const client = await connect();
  const replies = await client.send([['multi'], ['set', 'k', '1'], ...requests, ['exec'], ['get', 'k']]);
  expect(replies.slice(-2)).toEqual([expect.stringMatching(/^-EXECABORT/), '$-1\r\n']);
});

test('a transaction whose reply is too large says that it has run', async () => {
  const store = new ShardStrings(through(new MemoryShardClerk()));
  const replies = await send({ store }, [
    ['multi'],
    ['set', 'k', LONGEST],
    ...times(65, () => ['get', 'k']),
    ['exec'],
  ]);
  expect(replies.at(-1)).toMatch(/^-ERR a reply can't .* the transaction has run all the same$/);
});

test('shardkv refuses an MGET of too many long values before a server has to collect them', async () => {
  const clerk = new MemoryShardClerk();
  const keys = times(600, (n) => `k${n}`);
  for (const key of keys) await clerk.put(key, `=${LONGEST}`);
  const transact = clerk.transact.bind(clerk);
  let read = 0;
  clerk.transact = (reads, writes) => {
    read += reads.length;
    return transact(reads, writes);
  };
  const [reply] = await send({ store: new ShardStrings(through(clerk)) }, [['mget', ...keys]]);
  expect(reply).toBe('-ERR these keys hold more than 67108864 bytes: name fewer keys at a time');
  expect(read).toBeLessThanOrEqual(128);
});

test('shardkv measures the keys of a long command without two-phase commits', async () => {
  const clerk = new MemoryShardClerk();
  const keys = times(3_000, (n) => `k${n}`);
  await clerk.put('k7', '=value');
  const transact = clerk.transact.bind(clerk);
  const shardCounts: number[] = [];
  clerk.transact = (reads, writes) => {
    shardCounts.push(new Set(reads.map(shardOf)).size);
    return transact(reads, writes);
  };
  expect(await send({ store: new ShardStrings(through(clerk)) }, [['exists', ...keys]])).toEqual([':1']);
  expect(shardCounts.filter((count) => count > 1)).toHaveLength(1);
});

test('a range of several pages comes back whole', async () => {
  const { redis } = await clusters.start('pages', { system: 'raft', servers: 1 });
  const lines = times(9, (n) => String(n).repeat(100_000));
  await redis.rpush('list', ...lines);
  expect(await redis.lrange('list', -8, -2)).toEqual(lines.slice(1, -1));
  expect(await redis.lrange('list', -99, 99)).toEqual(lines);
});

function listsOn(read: (range: Range) => Omit<ReadLines, 'kind'>): LogLists {
  return new LogLists(
    through({
      append: () => Promise.resolve(0),
      read: async (range: Range) => ({ kind: 'lines', ...read(range) }),
    }),
  );
}

test('a range that is too long for a reply is read only up to the limit', async () => {
  let pages = 0;
  const store = listsOn(() => {
    pages++;
    return { length: 600, lines: [LONGEST] };
  });
  expect(await type({ store }, 'LRANGE list 0 -1')).toEqual([
    expect.stringMatching(/^-ERR a reply can't have/),
  ]);
  expect(pages).toBe(65);
});

test('a read of a list is repeated if it has overtaken an earlier read', async () => {
  const lengths = [5, 4, 6];
  const store = listsOn(() => ({ length: lengths.shift() ?? 0, lines: [] }));
  expect(await type({ store }, 'LLEN list', 'LLEN list')).toEqual([':5', ':6']);
});

test('dynamo lets other clients in during a long command', async () => {
  const read = () => Promise.resolve({ count: 0, members: [], value: undefined });
  const store = new MergedData({ read, update: read } as never, { id: 'n1' } as never, []);
  const finished: string[] = [];
  const long = send({ store }, [['exists', ...times(1_000, String)]]).then(() => finished.push('long'));
  setImmediate(() => finished.push('other'));
  await long;
  expect(finished).toEqual(['other', 'long']);
});
