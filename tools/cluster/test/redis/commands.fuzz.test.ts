import type { KvClerk, ShardClerk } from '@lockstep/api';
import * as fc from 'fast-check';
import { afterAll, expect } from 'vitest';
import { fuzz } from '../../../../test-harness/test/fuzz.ts';
import { FrontEnd } from '../../src/redis/front-end.ts';
import { KvStrings } from '../../src/redis/kv-strings.ts';
import type { Request } from '../../src/redis/request-reader.ts';
import { ShardStrings } from '../../src/redis/shard-strings.ts';
import type { Store } from '../../src/redis/store.ts';
import { Clusters } from '../support/clusters.ts';
import { through } from '../support/memory-clerk.ts';
import { HAS_REDIS_SERVER, startRedis } from '../support/redis-server.ts';
import { RespClient } from '../support/resp-client.ts';
import { MemoryShardClerk } from '../support/memory-shard-clerk.ts';
import type { ClusterSize } from '../support/running-cluster.ts';
import { delay, startUnreliableKv, type Luck } from '../support/unreliable-kv.ts';
import { findOrder, type Answered, type Unit } from './interleavings.ts';

/* Several clients send drawn pipelines at once. Redis must give the same replies in some order of the commands. */

const KEYS = ['@a', '@b', '@c'];
const key = fc.constantFrom(...KEYS);
const number = fc.integer({ min: -99, max: 99 }).map(String);
const value = fc.oneof({ arbitrary: number, weight: 4 }, fc.constantFrom('', 'x', '\xff\r\n'));
const index = fc.integer({ min: -4, max: 4 }).map(String);

type Word = string | fc.Arbitrary<string>;
const command = (...words: Word[]): fc.Arbitrary<Request> =>
  fc.tuple(...words.map((word) => (typeof word === 'string' ? fc.constant(word) : word)));

const [get, set] = [command('get', key), command('set', key, value)];
const everywhere = [
  get,
  set,
  command('incrby', key, number),
  command(fc.constantFrom('del', 'exists', 'incr'), key),
];
const oneKey = fc.oneof(
  ...everywhere,
  command(fc.constantFrom('append', 'getset', 'setnx'), key, value),
  command('set', key, value, fc.constantFrom('nx', 'xx', 'get')),
  command(fc.constantFrom('getdel', 'strlen', 'type'), key),
);
const severalKeys = fc.oneof(
  command(fc.constantFrom('mget', 'del', 'exists'), key, key, key),
  command('mset', key, value, key, value),
);
const onLists = fc.oneof(
  command('rpush', key, number, number),
  command('llen', key),
  command('lindex', key, index),
  command('lrange', key, index, index),
);

const alone = (requests: fc.Arbitrary<Request>): fc.Arbitrary<Unit> => requests.map((request) => [request]);
const transaction = (requests: fc.Arbitrary<Request>): fc.Arbitrary<Unit> =>
  fc.array(requests, { minLength: 1, maxLength: 3 }).map((queued) => [['multi'], ...queued, ['exec']]);
const pipeline = (units: fc.Arbitrary<Unit>): fc.Arbitrary<Unit[]> =>
  fc.array(units, { minLength: 2, maxLength: 6 });

/** A batch that only reads or only writes takes a shorter path, so such batches need to be common. */
const uniform = [pipeline(alone(get)), pipeline(alone(set))];
const onFirstKey = oneKey.map((request) => request.with(1, '@a'));
const ONE_KEY_EACH = fc.oneof(
  ...uniform,
  pipeline(alone(oneKey)),
  pipeline(fc.oneof(alone(oneKey), transaction(onFirstKey))),
);
const counting = command(fc.constantFrom('del', 'exists'), key, key, key);
const KV = fc.oneof({ arbitrary: ONE_KEY_EACH, weight: 2 }, pipeline(alone(fc.oneof(set, counting))));
const SHARDKV = fc.oneof(
  ...uniform,
  pipeline(alone(oneKey)),
  pipeline(fc.oneof(alone(severalKeys), transaction(fc.oneof(oneKey, severalKeys)))),
);

/** The pipelines of each client. */
type Clients = readonly (readonly (readonly Unit[])[])[];

const clientsOf = (pipelines: fc.Arbitrary<Unit[]>): fc.Arbitrary<Clients> =>
  fc.array(fc.array(pipelines, { minLength: 1, maxLength: 3 }), { minLength: 2, maxLength: 4 });

const redis = HAS_REDIS_SERVER ? await startRedis() : undefined;
const oracle = redis && new RespClient(redis.path);
afterAll(() => {
  oracle?.close();
  return redis?.stop();
});

let trials = 0;

/** Runs the clients on new keys, and spreads them over the ports. */
async function expectWhatRedisCouldGive(clients: Clients, ports: readonly number[]): Promise<void> {
  const prefix = `${++trials}:`;
  const named = (request: Request): Request => request.map((word) => word.replace('@', prefix));
  let now = 0;
  const converse = async (pipelines: Clients[number], n: number): Promise<Answered[]> => {
    const client = new RespClient(ports[n % ports.length] ?? 0);
    const answered: Answered[] = [];
    for (const units of pipelines) {
      const sentAt = now++;
      const replies = await client.send(units.flat().map(named));
      const answeredAt = now++;
      for (const unit of units)
        answered.push({ unit, replies: replies.splice(0, unit.length).join(''), sentAt, answeredAt });
    }
    client.close();
    return answered;
  };
  const history = await Promise.all(clients.map(converse));
  const order = findOrder(history, KEYS);
  if (order === undefined)
    expect.fail(`No order of the commands gives these replies: ${JSON.stringify(history)}`);
  if (oracle === undefined) return;
  const [, ...replies] = await oracle.send([['flushall'], ...order.flatMap(({ unit }) => unit)]);
  expect(order.map((one) => one.replies).join('')).toBe(replies.join(''));
}

/** Returns a clerk with just the contract's methods, whose requests go through `relay`. */
function relayed(clerk: KvClerk, relay: <T>(request: () => Promise<T>) => Promise<T>): KvClerk {
  return {
    get: (name) => relay(() => clerk.get(name)),
    put: (name, text) => relay(() => clerk.put(name, text)),
    append: (name, text) => relay(() => clerk.append(name, text)),
    putIf: (name, text, version) => relay(() => clerk.putIf(name, text, version)),
  };
}

/** Tests two front ends of one store in memory, with drawn delays and faults. */
function fuzzInMemory(
  title: string,
  pipelines: fc.Arbitrary<Unit[]>,
  start: (luck: Luck) => Promise<() => Store> | (() => Store),
): void {
  const draws = fc.array(fc.nat(9), { minLength: 200, maxLength: 200 });
  const check = async ([clients, numbers]: readonly [Clients, readonly number[]]): Promise<void> => {
    const left = [...numbers];
    const open = await start(() => left.pop() ?? 0);
    const frontEnds = [open(), open()].map(
      (store) => new FrontEnd({ store, info: () => Promise.resolve('') }),
    );
    try {
      const ports = await Promise.all(frontEnds.map((frontEnd) => frontEnd.listen('127.0.0.1', 0)));
      await expectWhatRedisCouldGive(clients, ports);
    } finally {
      await Promise.all(frontEnds.map((frontEnd) => frontEnd.close()));
    }
  };
  fuzz(title, fc.tuple(clientsOf(pipelines), draws), check, 60);
}

fuzzInMemory(
  'kv gives what Redis could give, while replies get lost and leaders step down',
  KV,
  async (luck) => {
    const server = await startUnreliableKv(luck);
    return () => new KvStrings(through(server.clerk()));
  },
);

fuzzInMemory(
  'kv gives what Redis could give, with a clerk that only keeps the contract',
  ONE_KEY_EACH,
  async (luck) => {
    const server = await startUnreliableKv(luck);
    return () => new KvStrings(through(relayed(server.clerk(), (request) => request())));
  },
);

fuzzInMemory('shardkv gives what Redis could give, while requests overtake each other', SHARDKV, (luck) => {
  const store = new MemoryShardClerk();
  // The store's operations take several microtasks, and each starts in a turn of its own.
  const late = <T>(request: () => Promise<T>): Promise<T> => delay(() => luck() + 1).then(request);
  const clerk: ShardClerk = {
    ...relayed(store, late),
    transact: (reads, writes) => late(() => store.transact(reads, writes)),
  };
  return () => new ShardStrings(through(clerk));
});

const clusters = new Clusters();

function fuzzCluster(size: ClusterSize, pipelines: fc.Arbitrary<Unit[]>): void {
  let port: Promise<number> | undefined;
  const start = async (): Promise<number> => {
    const cluster = await clusters.begin(size.system, size);
    return cluster.until(() => cluster.port || undefined);
  };
  fuzz(
    `a cluster of ${size.system} gives what Redis could give`,
    clientsOf(pipelines),
    async (clients) => expectWhatRedisCouldGive(clients, [await (port ??= start())]),
    10,
  );
}

fuzzCluster({ system: 'kv', servers: 1 }, KV);
fuzzCluster({ system: 'shardkv', servers: 1, groups: 2 }, SHARDKV);
fuzzCluster({ system: 'raft', servers: 1 }, pipeline(alone(onLists)));
fuzzCluster({ system: 'dynamo', servers: 1 }, pipeline(alone(fc.oneof(...everywhere))));
