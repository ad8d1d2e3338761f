import { EventEmitter, once } from 'node:events';
import { setImmediate as nextTurn, setTimeout as sleep } from 'node:timers/promises';
import { expect, test, vi } from 'vitest';
import { Clerks } from '../../src/redis/clerks.ts';
import type { BatchingClerk } from '../../src/redis/kv-batches.ts';
import { KvStrings } from '../../src/redis/kv-strings.ts';
import { MAX_ARGUMENTS } from '../../src/redis/limits.ts';
import { ShardStrings } from '../../src/redis/shard-strings.ts';
import { MemoryClerk, through } from '../support/memory-clerk.ts';
import { MemoryShardClerk } from '../support/memory-shard-clerk.ts';
import { send, type } from '../support/typing.ts';
import { startUnreliableKv } from '../support/unreliable-kv.ts';

// A turn has a time limit, which a busy machine could reach. Here, only a test can end a turn early.
vi.mock(import('node:timers/promises'), async (original) => ({
  ...(await original()),
  setTimeout: vi.fn<typeof sleep>(() => new Promise(() => undefined)) as typeof sleep,
}));

/** Records requests in rounds, and replies only once no more requests are coming. */
class SlowClerk extends MemoryClerk {
  readonly rounds: string[][] = [];
  #round: Promise<void> | undefined;

  #take(what: string): Promise<void> {
    this.#round ??= new Promise((resolve) => {
      this.rounds.push([]);
      setImmediate(() => {
        this.#round = undefined;
        resolve();
      });
    });
    this.rounds.at(-1)?.push(what);
    return this.#round;
  }

  override async get(key: string): ReturnType<MemoryClerk['get']> {
    await this.#take(`get ${key}`);
    return super.get(key);
  }

  override async put(key: string, value: string): Promise<number> {
    await this.#take(`put ${key}`);
    return super.put(key, value);
  }
}

test("a clerk that can't keep an order gets a pipeline's operations one at a time", async () => {
  const clerk = new SlowClerk();
  await type({ store: new KvStrings(through(clerk)) }, 'SET a 1', 'SET b 2', 'GET c', 'GET d');
  expect(clerk.rounds).toEqual([['put a'], ['put b'], ['get c'], ['get d']]);
});

/** Returns a front end of our store, its clerk, another client, and the calls since the session was opened. */
async function startOurs(isUpgraded = true) {
  const server = await startUnreliableKv(() => 0);
  const clerk: BatchingClerk = server.clerk();
  await clerk.put('', '');
  const opened = server.calls.length;
  const store = new KvStrings(through(clerk), undefined, () => isUpgraded);
  return { store, clerk, other: server.clerk(), calls: () => server.calls.slice(opened) };
}

test.each([
  [['SET a 1', 'SET b 2', 'SET c 3'], ['+OK', '+OK', '+OK'], ['submit']],
  [['GET a', 'STRLEN b'], ['$-1', ':0'], ['query']],
  [
    ['GET a', 'SET a 1', 'SET b 2', 'GET a'],
    ['$-1', '+OK', '+OK', '$1\r\n1'],
    ['query', 'submit'],
  ],
  [
    ['INCR a', 'INCR b', 'INCR a'],
    [':1', ':1', ':2'],
    ['query', 'submit'],
  ],
  [['DEL a b c'], [':0'], ['submit']],
  [['EXISTS a b c'], [':0'], ['query']],
])('our kv answers %j with %j, after the calls %j', async (lines, replies, expected) => {
  const { store, calls } = await startOurs();
  expect(await type({ store }, ...lines)).toEqual(replies);
  expect(calls()).toEqual(expected);
});

test('kv sends no batch until every server is upgraded', async () => {
  const { store, clerk } = await startOurs(false);
  const stop = (): Promise<never> => Promise.reject(new Error('a server of 1.9.0 has stopped'));
  Object.assign(clerk, { query: stop, writeBatch: stop });
  const replies = await type({ store }, 'SET a 1', 'INCR b', 'EXISTS a b', 'DEL a b c');
  expect(replies).toEqual(['+OK', ':1', ':2', ':2']);
});

test('a pipeline finishes even if another client changes a key before each of its batches commits', async () => {
  const { store, clerk, other } = await startOurs();
  const writeBatch = clerk.writeBatch?.bind(clerk);
  clerk.writeBatch = async (batch) => {
    await other.append('hot', '');
    return writeBatch?.(batch);
  };
  const replies = await type({ store }, 'INCR a', 'INCR b', 'INCR hot', 'INCR a', 'GET hot', 'DEL a b hot');
  expect(replies).toEqual([':1', ':1', ':1', ':2', '$1\r\n1', ':3']);
});

test("several connections' batches on the same keys take turns, and those that wait share one", async () => {
  const { store, calls } = await startOurs();
  const replies = await Promise.all([1, 2, 3].map(() => type({ store }, 'INCR a', 'INCRBY b 2')));
  expect(replies).toEqual([
    [':1', ':2'],
    [':2', ':4'],
    [':3', ':6'],
  ]);
  expect(calls()).toEqual(['query', 'submit', 'query', 'submit']);
});

test('a DEL is one log entry, unless the names of its keys are longer than a value can be', async () => {
  const { store, calls } = await startOurs();
  const many = Array.from({ length: MAX_ARGUMENTS }, (_, n) => `item:${n}`);
  const long = ['a', 'b', 'c'].map((key) => key.repeat(400_000));
  await send({ store }, [['DEL', ...many]]);
  expect(calls()).toHaveLength(1);
  await send({ store }, [['DEL', ...long]]);
  expect(calls()).toHaveLength(3);
  const sets = long.map((key) => ['SET', key, 'x']);
  const replies = await send({ store }, [...sets, ['EXISTS', ...long], ['DEL', ...long]]);
  expect(replies.slice(-2)).toEqual([':3', ':3']);
});

test('a batch that waits for a silent group lets other clients use its other keys', async () => {
  const clerk = new MemoryShardClerk();
  vi.mocked(sleep).mockResolvedValueOnce(undefined);
  const group = new EventEmitter();
  clerk.interfere = () => once(group, 'back');
  const store = new ShardStrings(through(clerk));
  const waiting = type({ store }, 'INCR here', 'INCR there');
  await nextTurn();
  expect(await type({ store }, 'INCR here')).toEqual([':1']);
  group.emit('back');
  expect(await waiting).toEqual([':2', ':1']);
});

test('a batch of long values runs in smaller ones', async () => {
  const { store, calls } = await startOurs();
  const keys = ['a', 'b', 'c', 'd'];
  const sets = keys.map((key) => ['SET', key, 'x'.repeat(400_000)]);
  await send({ store }, sets);
  expect(await type({ store }, ...keys.map((key) => `STRLEN ${key}`))).toEqual(keys.map(() => ':400000'));
  expect(calls()).toEqual([...keys.map(() => 'submit'), 'query', 'query', 'query']);
});

test('shardkv runs a mixed pipeline as one transaction, which writes no key that is only read', async () => {
  const clerk = new MemoryShardClerk();
  const transact = vi.spyOn(clerk, 'transact');
  await type({ store: new ShardStrings(through(clerk)) }, 'SET a 1', 'GET b', 'INCR c', 'GET a');
  const writes = [
    { key: 'c', value: '=1', version: 0 },
    { key: 'a', value: '=1' },
  ];
  expect(transact.mock.calls).toEqual([[['b'], writes]]);
});

test('commands that had nothing to write do write if a key changes before the final read', async () => {
  const clerk = new MemoryShardClerk();
  const transact = clerk.transact.bind(clerk);
  vi.spyOn(clerk, 'transact').mockImplementationOnce(async (reads, writes) => {
    await clerk.put('b', '=late');
    return transact(reads, writes);
  });
  const store = new ShardStrings(through(clerk));
  expect(await type({ store }, 'DEL a b')).toEqual([':1']);
  expect(await type({ store }, 'GET b')).toEqual(['$-1']);
});

test("a write doesn't start before an earlier read-modify-write of another key has finished", async () => {
  const clerk = new SlowClerk();
  await type({ store: new KvStrings(through(clerk)) }, 'APPEND events x', 'INCR count');
  expect(clerk.rounds).toEqual([['get events'], ['put events'], ['get count'], ['put count']]);
});

test('without batches, a long DEL keeps only a few keys in flight, and counts a repeated key once', async () => {
  const clerk = new SlowClerk();
  const keys = Array.from({ length: 1_000 }, (_, n) => `k${n}`);
  const store = new KvStrings(through(clerk));
  const commands = [
    ['SET', 'k7', 'x'],
    ['SET', 'k999', 'x'],
    ['EXISTS', 'k7', ...keys],
    ['DEL', 'k7', ...keys],
  ];
  expect(await send({ store }, commands)).toEqual(['+OK', '+OK', ':3', ':2']);
  expect(Math.max(...clerk.rounds.map(({ length }) => length))).toBe(64);
});

test('after a write has timed out, nothing else in its pipeline starts', async () => {
  const clerk = new MemoryClerk();
  const put = clerk.put.bind(clerk);
  clerk.put = (key, value) => (key === 'slow' ? new Promise<never>(() => undefined) : put(key, value));
  const store = new KvStrings(through(clerk, 1));
  const replies = await type({ store }, 'SET slow 1', 'PING', 'SET a 1', 'MULTI', 'SET b 1', 'EXEC');
  expect(replies.filter((reply) => reply.endsWith('this command was not started'))).toHaveLength(2);
  expect(clerk.entries.size).toBe(0);
});

test('a command sees all earlier writes and no later ones, whatever their keys', async () => {
  const lines = [
    'GET k',
    'SET k 1',
    'INCR k',
    'GET k',
    'SET l 5',
    'APPEND k 0',
    'DEL k l none',
    'EXISTS k l l',
    'INCR k',
  ];
  const right = ['$-1', '+OK', ':2', '$1\r\n2', '+OK', ':2', ':2', ':0', ':1'];
  expect(await type({ store: new KvStrings(through(new SlowClerk())) }, ...lines)).toEqual(right);
  expect(await type({ store: new ShardStrings(through(new MemoryShardClerk())) }, ...lines)).toEqual(right);
});

test('consecutive commands on one key become one write', async () => {
  const clerk = new MemoryClerk();
  const answers = await type(
    { store: new KvStrings(through(clerk)) },
    'INCR n',
    'INCRBY n 4',
    'SET n x',
    'INCR n',
  );
  expect(answers).toEqual([':1', ':5', '+OK', '-ERR value is not an integer or out of range']);
  expect(clerk.entries.get('n')).toEqual({ value: '=x', version: 1 });
});

test('after a timeout, the old clerk is stopped and later requests use a new one', async () => {
  const silent = new MemoryClerk();
  silent.put = () => new Promise<never>(() => undefined);
  const opened = [silent, new MemoryClerk()];
  const ended: unknown[] = [];
  const open = () => {
    const clerk = opened.shift() ?? silent;
    return { clerk, end: () => void ended.push(clerk) };
  };
  const store = new KvStrings(new Clerks(open, 1));
  const [first, second] = await type({ store }, 'SET k 1', 'INCR l');
  expect(first).toMatch(/^-ERR .* the write may take effect later, or never$/);
  expect(second).toMatch(/^-ERR .* this command was not started$/);
  expect(ended).toEqual([silent]);
  expect(await type({ store }, 'GET k')).toEqual(['$-1']);
  expect(ended).toEqual([silent]);
});

test('no reply invites a client to resend a pipeline or transaction that has a write', async () => {
  const silent = new MemoryClerk();
  silent.get = silent.put = () => new Promise<never>(() => undefined);
  const codes = async (...lines: string[]): Promise<unknown[]> =>
    (await type({ store: new KvStrings(through(silent, 1)) }, ...lines)).map((reply) => reply.split(' ')[0]);
  expect(await codes('GET a', 'SET b 1')).toEqual(['-ERR', '-ERR']);
  expect(await codes('MULTI', 'INCR a', 'EXEC')).toEqual(['+OK', '+QUEUED', '-ERR']);
  expect(await codes('DEL a b')).toEqual(['-ERR']);
  expect(await codes('GET a', 'GET b')).toEqual(['-CLUSTERDOWN', '-CLUSTERDOWN']);
});

test('a long value comes back unchanged, and the servers store it as ASCII', async () => {
  const clerk = new MemoryClerk();
  const store = new KvStrings(through(clerk));
  const bytes = Array.from({ length: 2_000 }, (_, n) => String.fromCharCode(n % 256 || 1)).join('');
  const [set, got] = await send({ store }, [
    ['SET', 'k', bytes],
    ['GET', 'k'],
  ]);
  expect([set, got]).toEqual(['+OK', `$2000\r\n${bytes}`]);
  expect(clerk.entries.get('k')?.value).toMatch(/^[\x20-\x7e]+$/);
});
