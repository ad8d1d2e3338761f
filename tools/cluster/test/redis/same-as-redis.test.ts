import { connect } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import { ShardStrings } from '../../src/redis/shard-strings.ts';
import { through } from '../support/memory-clerk.ts';
import { MemoryShardClerk } from '../support/memory-shard-clerk.ts';
import { HAS_REDIS_SERVER, startRedis } from '../support/redis-server.ts';
import { type } from '../support/typing.ts';
import { EXAMPLES, MISTAKES } from './examples.ts';

/** More commands to compare: documentation examples, and what clients send on connecting. */
const MORE: readonly (readonly string[])[] = [
  ['MSET key1 "Hello" key2 "World"', 'GET key1', 'GET key2', 'MGET key1 key2 nonexisting', 'MSET a 1 b'],
  ['MULTI', 'INCR foo', 'INCR bar', 'EXEC', 'MULTI', 'INCR a b c', 'EXEC', 'EXEC', 'DISCARD'],
  ['SET foo 1', 'MULTI', 'INCR foo', 'DISCARD', 'GET foo', 'MULTI', 'SET a abc', 'INCR a', 'GET b', 'EXEC'],
  ['MULTI', 'MULTI', 'NOSUCH', 'EXEC', 'MULTI', 'EXEC'],
  ['SELECT 0', 'SELECT x', 'CLIENT GETNAME', 'CLIENT SETNAME me', 'CLIENT GETNAME', 'CLIENT SETNAME "a b"'],
  ['CLIENT', 'CLIENT ID x', 'PING a b', 'ECHO', 'HELLO', 'HELLO x', 'HELLO 2 SETNAME', 'HELLO 3'],
  ['AUTH x', 'AUTH default x', 'AUTH other x', 'AUTH a b c', 'QUIT now'],
  [
    'SET k v GET',
    'SET k w XX GET',
    'SET k x NX GET',
    'SET k',
    'set K v',
    'APPEND k ""',
    'APPEND new ""',
    'EXISTS new',
  ],
  [
    'SET n -9223372036854775808',
    'DECR n',
    'SET n 01',
    'INCR n',
    'SET n ""',
    'INCR n',
    'DEL',
    'DEL n n',
    'GETSET n',
  ],
  ['COMMAND INFO nosuch', 'COMMAND NOSUCH'],
  ['SET a 5', 'INCRBY a x', 'INCRBY a 9223372036854775807', 'DECRBY a -9223372036854775808', 'DECRBY a -1'],
  ['SET a x', 'INCRBY a 1', 'INCRBY a', 'DECRBY new 2', 'INCRBY new " 1"', 'GETDEL a b', 'UNLINK', 'TYPE'],
  ['SET m "some text"', 'GETRANGE m -1 -5', 'GETRANGE m 5 1', 'GETRANGE m x 1', 'GETRANGE none 0 -1'],
  ['SET m "some text"', 'GETRANGE m -200 -100', 'GETRANGE m 99 100', 'GETRANGE m -100 3', 'GETRANGE m 1'],
  ['CLUSTER', 'CLUSTER SLOTS', 'CLUSTER info', 'CLUSTER SLOTS x', 'CLUSTER NOSUCH', 'CLUSTER KEYSLOT'],
  ['MULTI', 'PING', 'SELECT 0', 'HELLO', 'CLIENT SETNAME me', 'SET k 1', 'CLUSTER INFO', 'GET k', 'EXEC'],
  ['MULTI', 'SELECT 9', 'PING a b', 'EXEC', 'MULTI', 'CLIENT NOSUCH', 'EXEC', 'MULTI', 'DISCARD x', 'EXEC'],
  ['MULTI', 'WATCH k', 'EXEC', 'UNWATCH', 'WATCH'],
];

/** Connection ids may differ. */
function withoutIds(answer: string): string {
  return answer.replace(/(\$2\r\nid\r\n):\d+/g, '$1:n').trimEnd();
}

/** Returns Redis's replies to these lines. */
async function ask(path: string, lines: readonly string[]): Promise<string> {
  const socket = connect(path);
  socket.write([...lines, 'QUIT', ''].join('\r\n'));
  let answer = '';
  for await (const chunk of socket) answer += (chunk as Buffer).toString('latin1');
  return withoutIds(answer);
}

test('replies are byte for byte the same as those of Redis', async ({ skip }) => {
  skip(!HAS_REDIS_SERVER, "redis-server isn't installed");
  const { path: redis, stop } = await startRedis();
  onTestFinished(stop);
  const typed = [...Object.values(EXAMPLES), MISTAKES].map((steps) => steps.map(([line]) => line));
  for (const start of [[], ['HELLO 3']])
    for (const lines of [...typed, ...MORE]) {
      const store = new ShardStrings(through(new MemoryShardClerk()));
      const own = await type({ store }, ...start, ...lines, 'QUIT');
      await ask(redis, ['FLUSHALL']);
      const same = await ask(redis, [...start, ...lines]);
      expect.soft(`${lines.join()}\n${withoutIds(own.join('\r\n'))}`).toBe(`${lines.join()}\n${same}`);
    }
});
