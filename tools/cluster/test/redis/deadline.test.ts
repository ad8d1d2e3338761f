import { once } from 'node:events';
import { connect } from 'node:net';
import { setImmediate } from 'node:timers/promises';
import { beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { FrontEnd } from '../../src/redis/front-end.ts';
import { KvStrings } from '../../src/redis/kv-strings.ts';
import { ShardStrings } from '../../src/redis/shard-strings.ts';
import type { Store } from '../../src/redis/store.ts';
import { through } from '../support/memory-clerk.ts';
import { MemoryShardClerk } from '../support/memory-shard-clerk.ts';
import { RespClient } from '../support/resp-client.ts';

/** How long redis-py and go-redis wait before they send a command again. */
const CLIENT_TIMEOUT_MS = 5_000;
const UNKNOWN = expect.stringMatching(/^-ERR .* may take effect later, or never/);
const NOT_STARTED = expect.stringMatching(/^-ERR .* was not started/);

/** A store whose reads wait until the test lets them go. */
class HeldClerk extends MemoryShardClerk {
  readonly held: (() => void)[] = [];
  isHolding = true;

  override async get(key: string): ReturnType<MemoryShardClerk['get']> {
    if (this.isHolding) await new Promise<void>((resolve) => this.held.push(resolve));
    return super.get(key);
  }

  async untilHeld(): Promise<void> {
    while (this.held.length === 0) await setImmediate();
  }

  /** Answers the reads that are waiting, and lets their commands go on. */
  async release(): Promise<void> {
    for (const resolve of this.held.splice(0)) resolve();
    await setImmediate();
  }
}

let clerk: HeldClerk;
beforeEach(() => {
  clerk = new HeldClerk();
  vi.useFakeTimers({ toFake: ['performance', 'setTimeout', 'clearTimeout', 'setInterval', 'clearInterval'] });
  return () => void vi.useRealTimers();
});

async function listen(store: Store = new KvStrings(through(clerk))): Promise<number> {
  const frontEnd = new FrontEnd({ store, info: () => Promise.withResolvers<string>().promise });
  onTestFinished(() => frontEnd.close());
  return frontEnd.listen('127.0.0.1', 0);
}

function clientOf(port: number): (...lines: string[]) => Promise<string[]> {
  const client = new RespClient(port);
  onTestFinished(() => client.close());
  return (...lines) => client.send(lines.map((line) => line.split(' ')));
}

/** Moves the clock without running timers, as if the process had been stopped. */
function pause(ms: number): void {
  const now = performance.now.bind(performance);
  vi.spyOn(performance, 'now').mockImplementation(() => now() + ms);
}

test.each([
  ['a write', ['INCR a'], [UNKNOWN]],
  ['a pipeline', ['INCR a', 'INCR b', 'PING', 'INCR c'], [UNKNOWN, NOT_STARTED, '+PONG\r\n', NOT_STARTED]],
  ['a transaction', ['MULTI', 'INCR a', 'EXEC'], ['+OK\r\n', '+QUEUED\r\n', UNKNOWN]],
  ['a read before a write', ['GET a', 'INCR b'], [expect.stringMatching(/^-ERR .* was read/), NOT_STARTED]],
])(
  '%s is answered before its client would resend it, and then writes nothing',
  async (_, lines, expected) => {
    const replies = clientOf(await listen())(...lines);
    await clerk.untilHeld();
    await vi.advanceTimersByTimeAsync(CLIENT_TIMEOUT_MS - 500);
    expect(await replies).toEqual(expected);
    await clerk.release();
    expect(clerk.entries.size).toBe(0);
  },
);

test("the time in a key's queue counts, and so does a slow INFO behind a write", async () => {
  const port = await listen();
  const clients = [clientOf(port), clientOf(port), clientOf(port)];
  await Promise.all(clients.map((send) => send('PING')));
  const replies = clients.map((send, n) => (n < 2 ? send('INCR a') : send('SET b 1', 'INFO')));
  while (!clerk.entries.has('b')) await setImmediate();
  await vi.advanceTimersByTimeAsync(CLIENT_TIMEOUT_MS - 500);
  expect(await Promise.all(replies)).toEqual([
    [UNKNOWN],
    [UNKNOWN],
    ['+OK\r\n', expect.stringMatching(/^-ERR/)],
  ]);
});

test('a read may wait longer, but a write behind it is then skipped', async () => {
  const send = clientOf(await listen());
  const read = send('GET a');
  await clerk.untilHeld();
  const write = send('SET a 1');
  await vi.advanceTimersByTimeAsync(CLIENT_TIMEOUT_MS + 1_000);
  await clerk.release();
  expect([await read, await write]).toEqual([['$-1\r\n'], [NOT_STARTED]]);
  expect(await send('SET a 2')).toEqual(['+OK\r\n']);
});

test.each([
  ['redis-py', [':1\r\n', ':1\r\n', ':1\r\n', ':1\r\n']],
  ['go-redis(,go1.26)', [':1\r\n', UNKNOWN, NOT_STARTED, NOT_STARTED]],
])('a slow pipeline of %s runs for as long as that client waits for it', async (library, expected) => {
  const send = clientOf(await listen());
  await send(`CLIENT SETINFO LIB-NAME ${library}`);
  const replies = send('INCR a', 'INCR b', 'INCR c', 'INCR d');
  await clerk.untilHeld();
  while (clerk.held.length > 0) {
    await vi.advanceTimersByTimeAsync(2_000);
    await clerk.release();
  }
  expect(await replies).toEqual(expected);
});

test('a write that may have arrived long ago, during a pause of the front end, is skipped', async () => {
  const send = clientOf(await listen());
  await send('PING');
  const replies = send('SET a 1');
  pause(CLIENT_TIMEOUT_MS);
  expect(await replies).toEqual([NOT_STARTED]);
  await vi.advanceTimersByTimeAsync(1_000);
  expect(await send('SET a 2')).toEqual(['+OK\r\n']);
});

test.each([[['INCR a']], [['INCR a', 'INCR b']]])(
  '%j writes nothing after a pause during its read',
  async (lines) => {
    const replies = clientOf(await listen(new ShardStrings(through(clerk))))(...lines);
    await clerk.untilHeld();
    pause(CLIENT_TIMEOUT_MS);
    clerk.isHolding = false;
    await clerk.release();
    await replies;
    expect(clerk.entries.size).toBe(0);
  },
);

test('a client may take its time to send a command', async () => {
  const socket = connect(await listen(), '127.0.0.1');
  socket.write('PING\r\nSET a');
  await once(socket, 'data');
  await vi.advanceTimersByTimeAsync(60_000);
  socket.end(' 1\r\n');
  expect(String(await once(socket, 'data'))).toBe('+OK\r\n');
});

test('a client can send a long pipeline while its first command waits', async () => {
  const socket = connect(await listen(), '127.0.0.1');
  onTestFinished(() => void socket.destroy());
  const pipeline = 'INCR a\r\n'.repeat(2_000_000);
  expect(await new Promise((resolve) => socket.write(pipeline, resolve))).toBeFalsy();
});
