import { expect, test } from 'vitest';
import { Clerks } from '../../src/redis/clerks.ts';
import { KvStrings } from '../../src/redis/kv-strings.ts';
import { ShardStrings } from '../../src/redis/shard-strings.ts';
import { MemoryClerk, through } from '../support/memory-clerk.ts';
import { MemoryShardClerk } from '../support/memory-shard-clerk.ts';
import { send, type } from '../support/typing.ts';
import { startUnreliableKv } from '../support/unreliable-kv.ts';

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

test('our clerk sends consecutive puts in one message, and consecutive reads in another', async () => {
  const server = await startUnreliableKv(() => 0);
  const store = new KvStrings(through(server.clerk()));
  const replies = await type({ store }, 'SET a 1', 'SET b 2', 'SET c 3', 'GET b', 'GET none', 'STRLEN a');
  expect(replies).toEqual(['+OK', '+OK', '+OK', '$1\r\n2', '$-1', ':1']);
  // The first message opens the session.
  expect(server.calls).toEqual(['submit', 'submit', 'get']);
});

test('pipelined reads of long values take several messages', async () => {
  const server = await startUnreliableKv(() => 0);
  const store = new KvStrings(through(server.clerk()));
  const keys = ['a', 'b', 'c'];
  await send(
    { store },
    keys.map((key, n) => ['SET', key, 'x'.repeat(600_000 + n)]),
  );
  expect(await type({ store }, ...keys.map((key) => `STRLEN ${key}`))).toEqual([
    ':600000',
    ':600001',
    ':600002',
  ]);
  expect(server.calls.filter((method) => method === 'get')).toHaveLength(2);
});

test("a write doesn't start before an earlier read-modify-write of another key has finished", async () => {
  const clerk = new SlowClerk();
  await type({ store: new KvStrings(through(clerk)) }, 'APPEND events x', 'INCR count');
  expect(clerk.rounds).toEqual([['get events'], ['put events'], ['get count'], ['put count']]);
});

test('a long DEL keeps only a few keys in flight, and counts a repeated key once', async () => {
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
