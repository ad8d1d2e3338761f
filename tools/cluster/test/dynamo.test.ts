import { cpSync } from 'node:fs';
import type { Redis } from 'ioredis';
import { beforeAll, expect, test, vi } from 'vitest';
import { referenceCode, runCluster } from '../src/index.ts';
import { encodeReply } from '../src/redis/reply.ts';
import { Clusters } from './support/clusters.ts';

const UNLESS_STUCK = { timeout: 600_000 };

const clusters = new Clusters();
let left: Redis;
let right: Redis;

/** Two servers that start from the disks of release eecf59b6. */
beforeAll(async () => {
  const sample = (name: string): URL => new URL(`samples/dynamo-eecf59b6/${name}`, import.meta.url);
  cpSync(sample('cluster.json'), clusters.in('cluster.json'));
  for (const id of ['n1', 'n2']) cpSync(sample(`${id}.disk`), clusters.in(`${id}/disk/disk.log`));
  const ending = new AbortController();
  const ports = new Map<string, number>();
  const outcome = runCluster({
    system: 'dynamo',
    servers: 2,
    code: await referenceCode('dynamo'),
    data: clusters.folder,
    listenAt: { host: '127.0.0.1', port: 0 },
    isEmbedded: true,
    signal: ending.signal,
    events: { listening: (port, id) => void ports.set(id, port) },
  });
  clusters.opened(() => (ending.abort(), outcome));
  // If the cluster can't start, this fails with its error and doesn't wait.
  await Promise.race([outcome, vi.waitUntil(() => ports.size === 2, UNLESS_STUCK)]);
  [left, right] = [clusters.connect(ports.get('n1') ?? 0), clusters.connect(ports.get('n2') ?? 0)];
});

/** Runs commands one after another. Errors become their text, and sets are sorted. */
async function replies(redis: Redis, lines: readonly string[]): Promise<unknown[]> {
  const all: unknown[] = [];
  for (const [name = '', ...args] of lines.map((line) => line.split(' '))) {
    const reply = await redis.call(name, ...args).catch((error: Error) => error.message);
    all.push(Array.isArray(reply) ? reply.map(String).toSorted() : reply);
  }
  return all;
}

type Step = readonly [command: string, reply: unknown];

async function expectReplies(redis: Redis, ...steps: Step[]): Promise<void> {
  const got = await replies(
    redis,
    steps.map(([line]) => line),
  );
  expect(steps.map(([line], n) => [line, got[n]])).toEqual(steps);
}

async function expectOnBoth(...steps: Step[]): Promise<void> {
  for (const redis of [left, right]) await vi.waitFor(() => expectReplies(redis, ...steps), UNLESS_STUCK);
}

const WRONG_TYPE = 'WRONGTYPE Operation against a key holding the wrong kind of value';

test('the data of release eecf59b6 opens intact, and supports every command', async () => {
  await expectOnBoth(
    ['GET old-count', '5'],
    ['GET old-number', '40'],
    ['GET old-text', 'café'],
    ['SMEMBERS old-set', ['a', 'c']],
  );
  await expectReplies(
    left,
    ['INCR old-count', 6],
    ['INCRBY old-number 2', 42],
    ['SADD old-set d', 1],
    ['DEL old-text', 1],
  );
  await expectOnBoth(
    ['GET old-count', '6'],
    ['GET old-number', '42'],
    ['GET old-text', null],
    ['SCARD old-set', 3],
  );
});

test('on one server, a key can be set, counted, deleted and reused as in Redis', async () => {
  await expectReplies(
    left,
    ['SET k 0', 'OK'],
    ['INCR k', 1],
    ['SET k 10', 'OK'],
    ['DECRBY k 3', 7],
    ['GET k', '7'],
    ['SADD k a', WRONG_TYPE],
    ['DEL k k none', 1],
    ['GET k', null],
    ['INCR k', 1],
    ['DECR k', 0],
    ['GET k', '0'],
    ['EXISTS k k none', 2],
    ['UNLINK k', 1],
    ['TYPE k', 'none'],
    ['SADD k a b', 2],
    ['TYPE k', 'set'],
    ['INCR k', WRONG_TYPE],
    ['SET k a=b', 'OK'],
    ['GET k', 'a=b'],
    ['INCR k', 'ERR value is not an integer or out of range'],
    ['DEL k', 1],
    ['SMEMBERS k', []],
    ['SET k 9223372036854775807', 'OK'],
    ['INCR k', 'ERR increment or decrement would overflow'],
  );
});

test('clients of one server that increment at the same time get different numbers', async () => {
  const other = left.duplicate();
  clusters.opened(() => other.disconnect());
  const numbers = await Promise.all([left, other, left, other].map((redis) => redis.incr('tickets')));
  expect(numbers.toSorted((a, b) => a - b)).toEqual([1, 2, 3, 4]);
});

test('both sides of a partition accept writes, and converge after it heals', async () => {
  await replies(left, [
    'SADD cart book lamp',
    'SADD tags old',
    'SET visits 10',
    'INCRBY gone 5',
    'INCRBY reset 5',
  ]);
  await expectOnBoth(
    ['SCARD cart', 2],
    ['SCARD tags', 1],
    ['GET visits', '10'],
    ['GET gone', '5'],
    ['GET reset', '5'],
  );

  await expectReplies(
    left,
    ['LOCKSTEP CUT n2', 'OK'],
    ['INCRBY visits 2', 12],
    ['SREM cart book pen', 1],
    ['DEL tags', 1],
  );
  await expectReplies(right, ['INCRBY visits 3', 13], ['SADD cart cup', 1], ['SADD tags new', 1]);
  for (const redis of [left, right]) await replies(redis, ['DEL gone', 'SET reset 0', 'INCR reset']);
  await expectReplies(left, ['SET name left', 'OK'], ['GET name', 'left']);
  await expectReplies(right, ['SET name right', 'OK'], ['GET name', 'right']);

  await expectReplies(left, ['LOCKSTEP HEAL', 'OK']);
  await expectOnBoth(
    ['GET visits', '15'],
    ['SMEMBERS cart', ['cup', 'lamp']],
    ['SMEMBERS tags', ['new']],
    ['GET gone', null],
    ['GET reset', '2'],
  );
  await vi.waitUntil(async () => (await left.get('name')) === (await right.get('name')), UNLESS_STUCK);
  await expect(left.call('lockstep', 'cut', 'n7')).rejects.toThrow('n7 is not one of the other servers: n2');
});

test('a request for a backup is refused with the reason', async () => {
  await expect(left.call('LOCKSTEP', 'BACKUP', '{}')).rejects.toThrow('dynamo has no backups');
});

test("an increment that is concurrent with a DEL doesn't bring the old number back", async () => {
  await replies(right, ['INCRBY raced 5', 'INCRBY fresh 5']);
  await expectOnBoth(['GET raced', '5'], ['GET fresh', '5']);
  await replies(left, ['LOCKSTEP CUT n2', 'DEL raced', 'INCR fresh']);
  await replies(right, ['INCR raced', 'DEL fresh']);
  await replies(left, ['LOCKSTEP HEAL']);
  await expectOnBoth(['GET raced', null], ['GET fresh', '1']);
});

test('a set is a set in RESP3 and an array in RESP2', () => {
  expect(encodeReply(new Set(['a']), 3)).toBe('~1\r\n$1\r\na\r\n');
  expect(encodeReply(new Set(['a']), 2)).toBe('*1\r\n$1\r\na\r\n');
});
