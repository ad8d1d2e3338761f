import { expect, test } from 'vitest';
import { Clerks } from '../../src/redis/clerks.ts';
import { KvStrings } from '../../src/redis/kv-strings.ts';
import { ShardStrings } from '../../src/redis/shard-strings.ts';
import { MemoryClerk, through } from '../support/memory-clerk.ts';
import { MemoryShardClerk } from '../support/memory-shard-clerk.ts';
import { send, type } from '../support/typing.ts';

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

test('pipelined commands go to the servers together and in order', async () => {
  const clerk = new SlowClerk();
  const store = new KvStrings(through(clerk));
  expect(await type({ store }, 'SET a 1', 'SET b 2', 'GET none', 'PING', 'SET c 3', 'GET a')).toEqual([
    '+OK',
    '+OK',
    '$-1',
    '+PONG',
    '+OK',
    '$1\r\n1',
  ]);
  expect(clerk.rounds).toEqual([
    ['put a', 'put b', 'get none'],
    ['put c', 'get a'],
  ]);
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
