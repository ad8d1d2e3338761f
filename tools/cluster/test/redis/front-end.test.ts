import { once } from 'node:events';
import { existsSync, readFileSync } from 'node:fs';
import { connect } from 'node:net';
import { Redis } from 'ioredis';
import { afterEach, describe, expect, test } from 'vitest';
import { FrontEnd } from '../../src/redis/front-end.ts';
import { KvStrings } from '../../src/redis/kv-strings.ts';
import { MemoryClerk, through } from '../support/memory-clerk.ts';
import { HAS_REDIS_CLI, redisCli } from '../support/redis-cli.ts';
import { EXAMPLES, MISTAKES } from './examples.ts';

const open: { close(): unknown }[] = [];
afterEach(async () => {
  for (const { close } of open.splice(0).reverse()) await close();
});

async function start(clerk = new MemoryClerk(), patienceMs = 60_000, more: { password?: string } = {}) {
  const info = (): Promise<string> => Promise.resolve('loading:0\r\n');
  const parts = { store: new KvStrings(through(clerk, patienceMs)), info, ...more };
  const frontEnd = new FrontEnd(parts);
  open.push({ close: () => frontEnd.close() });
  return { clerk, frontEnd, port: await frontEnd.listen('127.0.0.1', 0) };
}

function client(port: number): Redis {
  const redis = new Redis(port, '127.0.0.1');
  open.push({ close: () => redis.disconnect() });
  return redis;
}

/** Sends bytes, and returns everything that the server replies before it closes the connection. */
async function exchange(port: number, ...pieces: (string | Buffer)[]): Promise<string> {
  const socket = connect(port, '127.0.0.1');
  for (const piece of pieces) socket.write(piece);
  let answer = '';
  for await (const chunk of socket) answer += (chunk as Buffer).toString('latin1');
  return answer;
}

const words = (line: string): string[] =>
  [...line.matchAll(/"([^"]*)"|(\S+)/g)].map(([, quoted, plain]) => quoted ?? plain ?? '');

describe("Redis's documentation", () => {
  test('holds for redis-cli', async ({ skip }) => {
    skip(!HAS_REDIS_CLI, "redis-cli isn't installed");
    const steps = [...(EXAMPLES['SET'] ?? []), ...MISTAKES];
    const { port } = await start();
    const typed = steps.map(([line]) => line);
    // redis-cli prints an empty line after each error.
    const printed = (await redisCli(port, typed, ['-3'])).filter((line) => line !== '');
    expect(printed).toEqual(steps.map(([, answer]) => answer));
  });

  test('holds for ioredis', async () => {
    for (const steps of [...Object.values(EXAMPLES), MISTAKES]) {
      const redis = client((await start()).port);
      for (const [line, answer] of steps) {
        const [name = '', ...args] = words(line);
        const got = await redis.call(name, ...args).then(
          (value) =>
            typeof value === 'number' ? `(integer) ${value}` : value === null ? '(nil)' : (value as string),
          (error: Error) => `(error) ${error.message}`,
        );
        expect([line, got]).toEqual([line, answer.replace(/^"(.*)"$/, '$1')]);
      }
    }
  });
});

test('a client that closes its side gets all replies, and a client that sends too much gets an error', async () => {
  const { port, frontEnd } = await start();
  const half = connect({ port, host: '127.0.0.1', allowHalfOpen: true });
  half.end('SET a 1\r\nGET a\r\n');
  let answers = '';
  for await (const chunk of half) answers += String(chunk);
  expect(answers).toBe('+OK\r\n$1\r\n1\r\n');

  // This client reads nothing until it has sent everything.
  const size = 16 * 1_048_576;
  const greedy = connect(port, '127.0.0.1');
  greedy.pause();
  greedy.write(`*3\r\n$3\r\nSET\r\n$1\r\na\r\n$${size}\r\n`);
  await new Promise((resolve) => greedy.write(Buffer.alloc(size), resolve));
  greedy.resume();
  expect(String((await once(greedy, 'data'))[0])).toMatch(/^-ERR/);
  greedy.destroy();
  await expect.poll(() => frontEnd.clients).toBe(0);
});

test('binary data and empty strings come back unchanged', async () => {
  const redis = client((await start()).port);
  const bytes = Buffer.from(Array.from({ length: 256 }, (_, byte) => byte));
  await redis.set(bytes, bytes);
  expect(await redis.getBuffer(bytes)).toEqual(bytes);
  expect(await redis.strlen(bytes)).toBe(256);
  await redis.set('empty', '');
  expect([await redis.get('empty'), await redis.exists('empty')]).toEqual(['', 1]);
  await redis.set('text', 'Käse ✓');
  expect(await redis.get('text')).toBe('Käse ✓');
});

test('commands on several keys at once are refused with the reason', async () => {
  const redis = client((await start()).port);
  for (const command of [() => redis.mget('a', 'b'), () => redis.mset('a', 1, 'b', 2)])
    await expect(command()).rejects.toThrow('this store has no transactions on several keys');
  await expect(redis.set('a', 1, 'EX', 10)).rejects.toThrow('keys do not expire');
});

test("a web page can't write by making a browser connect to the port", async () => {
  const { port, clerk } = await start();
  const headers = 'Host: 127.0.0.1:6379\r\nContent-Type: text/plain\r\n\r\n';
  expect(await exchange(port, `POST / HTTP/1.1\r\n${headers}SET a 1\r\n`)).toBe('');
  expect(await exchange(port, `PUT / HTTP/1.1\r\n${headers}SET a 1\r\n`)).toMatch(
    /^-ERR unknown command 'PUT'/,
  );
  expect(clerk.entries.size).toBe(0);
});

test('no increment is lost, even if other front ends write the same key', async () => {
  const clerk = new MemoryClerk();
  const clients = await Promise.all([1, 2, 3].map(async () => client((await start(clerk)).port)));
  const counts = await Promise.all(
    clients.flatMap((redis) => Array.from({ length: 20 }, () => redis.incr('n'))),
  );
  expect(counts.sort((a, b) => a - b)).toEqual(Array.from({ length: 60 }, (_, n) => n + 1));
});

test('the commands of one connection take effect in order, however they arrive', async () => {
  const { port } = await start();
  const bytes = Buffer.from(
    '*3\r\n$3\r\nSET\r\n$1\r\nk\r\n$4\r\na\r\nb\r\n*2\r\n$3\r\nget\r\n$1\r\nk\r\n*1\r\n$4\r\nQUIT\r\n',
  );
  const answer = '+OK\r\n$4\r\na\r\nb\r\n+OK\r\n';
  expect(await exchange(port, bytes)).toBe(answer);
  expect(await exchange(port, ...Array.from(bytes, (_, place) => bytes.subarray(place, place + 1)))).toBe(
    answer,
  );
});

test('lines can be typed, with quotes as in redis-cli', async () => {
  const { port } = await start();
  expect(await exchange(port, 'set k "a \\x41\\"\\n"\r\n\r\nget k\nquit\r\n')).toBe(
    '+OK\r\n$5\r\na A"\n\r\n+OK\r\n',
  );
  expect(await exchange(port, 'echo voilà\r\nquit\r\n')).toBe('$6\r\nvoil\xc3\xa0\r\n+OK\r\n');
  expect(await exchange(port, "echo 'it''s'\r\n")).toBe(
    '-ERR Protocol error: unbalanced quotes in request\r\n',
  );
});

test('invalid input closes the connection, with the same error as Redis', async () => {
  const { port } = await start();
  const refusals = {
    '*1\r\n+PING\r\n': "expected '$', got '+'",
    '*x\r\n': 'invalid multibulk length',
    '*9999999999\r\n': 'invalid multibulk length',
    '*1\r\n$-1\r\n': 'invalid bulk length',
    '*1\r\n$600000000\r\n': 'invalid bulk length',
    [`*${'1'.repeat(70_000)}`]: 'too big mbulk count string',
  };
  for (const [sent, reason] of Object.entries(refusals))
    expect(await exchange(port, sent)).toBe(`-ERR Protocol error: ${reason}\r\n`);
});

test('if no server responds, a client gets an error that says its write may still take effect', async () => {
  const clerk = new MemoryClerk();
  clerk.get = clerk.put = () => new Promise<never>(() => undefined);
  const redis = client((await start(clerk, 1)).port);
  await expect(redis.set('k', 1)).rejects.toThrow(
    /^ERR .* no leader that this node can reach\); the write may take effect later, or never$/,
  );
  await expect(redis.get('k')).rejects.toThrow(/^CLUSTERDOWN .* nothing was read$/);
  expect(await redis.ping()).toBe('PONG');
});

test.each([
  ['after', `${'GET k\r\n'.repeat(40)}SET k 1\r\n`],
  ['before', `SET k 1\r\n${'GET k\r\n'.repeat(40)}`],
])('no read invites a client to resend a long pipeline with a write %s it', async (_, pipeline) => {
  const clerk = new MemoryClerk();
  clerk.get = clerk.put = () => new Promise<never>(() => undefined);
  const replies = await exchange((await start(clerk, 1)).port, `${pipeline}QUIT\r\n`);
  expect(replies.match(/^-\w+/gm)).toEqual(Array.from({ length: 41 }, () => '-ERR'));
});

test('a rejected WATCH aborts a transaction that was already sent, but not a later one', async () => {
  const redis = client((await start()).port);
  await expect(redis.watch('k')).rejects.toThrow('WATCH is not supported');
  expect(await redis.multi().set('k', 'later').exec()).toEqual([[null, 'OK']]);

  const watching = redis.watch('k').catch(String);
  await expect(redis.multi().set('k', 'unguarded').exec()).rejects.toThrow('EXECABORT');
  expect(await watching).toContain('WATCH is not supported');
  expect(await redis.get('k')).toBe('later');
});

test('a store with a password rejects commands before AUTH, with the same errors as Redis', async () => {
  const { port } = await start(new MemoryClerk(), 60_000, { password: 'open sesame' });
  const denied = '-NOAUTH Authentication required.\r\n';
  const wrong = '-WRONGPASS invalid username-password pair or user is disabled.\r\n';
  expect(await exchange(port, 'GET k\r\nLOCKSTEP BACKUP\r\nNOSUCH\r\nQUIT\r\n')).toBe(
    `${denied.repeat(2)}-ERR unknown command 'NOSUCH', with args beginning with: \r\n+OK\r\n`,
  );
  expect(await exchange(port, 'AUTH x\r\nAUTH other "open sesame"\r\nGET k\r\nQUIT\r\n')).toBe(
    `${wrong.repeat(2)}${denied}+OK\r\n`,
  );
  expect(await exchange(port, 'AUTH "open sesame"\r\nGET k\r\nQUIT\r\n')).toBe('+OK\r\n$-1\r\n+OK\r\n');
  expect(await exchange(port, 'HELLO 3\r\nQUIT\r\n')).toMatch(/^-NOAUTH HELLO must be called/);
  expect(await exchange(port, 'HELLO 3 AUTH default "open sesame"\r\nGET k\r\nQUIT\r\n')).toMatch(
    /^%7[^]*_\r\n\+OK/,
  );
  expect(await exchange(port, '*11\r\n')).toBe('-ERR Protocol error: unauthenticated multibulk length\r\n');
  expect(await exchange(port, '*1\r\n$16385\r\n')).toBe(
    '-ERR Protocol error: unauthenticated bulk length\r\n',
  );
});

test('the operating system detects a client that disappears without closing', async ({ skip }) => {
  skip(!existsSync('/proc/net/tcp'), 'Only Linux shows the timers of its connections');
  const { port } = await start();
  await client(port).ping();
  const own = `0100007F:${port.toString(16).toUpperCase().padStart(4, '0')}`;
  const findTimers = (): unknown[] => {
    const lines = readFileSync('/proc/net/tcp', 'utf8').split('\n');
    const fields = lines.map((line) => line.trim().split(/\s+/));
    return fields.flatMap(([, local, , state, , timer]) =>
      local === own && state === '01' ? timer?.slice(0, 2) : [],
    );
  };
  // 02 is the kernel's code for the keepalive timer.
  await expect.poll(findTimers).toEqual(['02']);
});

test('clients over the limit get an error, and the others keep working', async () => {
  const parts = {
    store: new KvStrings(through(new MemoryClerk())),
    info: () => Promise.resolve(''),
  };
  const frontEnd = new FrontEnd(parts, 1);
  open.push({ close: () => frontEnd.close() });
  const port = await frontEnd.listen('127.0.0.1', 0);
  const first = new Redis({ port, enableReadyCheck: false });
  open.push({ close: () => first.disconnect() });
  await first.ping();
  expect(await exchange(port)).toBe('-ERR max number of clients reached\r\n');
  expect(await first.ping()).toBe('PONG');
});
