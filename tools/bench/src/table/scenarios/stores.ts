/* `lockstep run` and the commands around it. A row counts the servers' processes, but not the client. */
import { Redis } from 'ioredis';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { startEtcd } from '../../cluster/etcd.ts';
import { findFreePorts, untilItAnswers } from '../../cluster/programs.ts';
import { RedisClients, startRedis } from '../../cluster/redis.ts';
import type { RunningStore } from '../../cluster/store.ts';
import { quoted } from '../../measure.ts';
import { withMeter, type Meter, type Scenario, type Trial } from '../trial.ts';

const IN_FLIGHT = 64;
const VALUE_BYTES = 256;

type Store = RunningStore & { readonly port: number };
/** Work for a store, by its feature's name. */
type Workloads<Kind> = Readonly<Record<string, (store: Kind) => Promise<unknown>>>;

/** Starts a command that runs until Ctrl-C. Returns a function that stops it. */
function startCommand(trial: Trial, [program = '', ...args]: readonly string[]): () => Promise<void> {
  trial.commands.push(quoted(program, ...args));
  const child = spawn(program, args, { cwd: trial.folder, stdio: 'ignore' });
  const closed = once(child, 'close');
  return async () => {
    child.kill('SIGINT');
    await closed;
  };
}

/** Calls `use` with a connection of its own, which fails instead of reconnecting. */
async function withRedis<T>(port: number, use: (redis: Redis) => Promise<T>): Promise<T> {
  const redis = new Redis({ host: '127.0.0.1', port, protocol: 2, retryStrategy: () => null });
  // The failed command reports the same error.
  redis.on('error', () => undefined);
  return use(redis).finally(() => redis.disconnect());
}

/** Runs `lockstep run`, and waits for the first read. */
async function startStore(trial: Trial, system: string, data = 'data'): Promise<Store> {
  const [port = 0] = await findFreePorts(1);
  const stop = startCommand(trial, trial.lockstep('run', system, '--port', port, '--data', data));
  await untilItAnswers(() => withRedis(port, (redis) => redis.get('key'))).catch(async (error: unknown) => {
    await stop();
    throw error;
  });
  const clients = new RedisClients(port);
  return { port, connect: (count) => clients.connect(count), stop: () => (clients.close(), stop()) };
}

function keysOf({ size, random }: Trial): string[] {
  return Array.from({ length: size }, (_, n) => `key-${random.integer(0, 1e9)}-${n}`);
}

/** Workloads for any store, with one request in flight for each client. */
function singleRequests(keys: readonly string[]): Workloads<RunningStore> {
  const each = async (store: RunningStore, op: 'put' | 'get'): Promise<void> => {
    const shared = keys.values();
    const clients = await store.connect(IN_FLIGHT);
    await Promise.all(
      clients.map(async (client) => {
        for (const key of shared) await client[op](key, op === 'put' ? key.padEnd(VALUE_BYTES) : '');
      }),
    );
  };
  return { puts: (store) => each(store, 'put'), gets: (store) => each(store, 'get') };
}

/** Workloads that use all keys in one pipeline or command. */
function longRequests(keys: readonly string[]): Workloads<Store> {
  const pipeline = (command: (key: string) => string[]) => async (redis: Redis) => {
    for (const [error] of (await redis.pipeline(keys.map(command)).exec()) ?? [])
      if (error !== null) throw error;
  };
  return {
    'a pipeline of `SET`s': ({ port }) =>
      withRedis(
        port,
        pipeline((key) => ['set', key, key.padEnd(VALUE_BYTES)]),
      ),
    'one `EXISTS`': ({ port }) => withRedis(port, (redis) => redis.exists([...keys])),
    'one `DEL`': ({ port }) => withRedis(port, (redis) => redis.del([...keys])),
  };
}

/** Starts a store, measures each workload on it, and stops it. */
async function measureStore<Kind extends RunningStore>(
  start: () => Promise<Kind>,
  workloads: Workloads<Kind>,
  record: Trial['record'],
): Promise<void> {
  await withMeter(async (meter) => {
    const store = await start();
    try {
      for (const [feature, work] of Object.entries(workloads))
        record(feature, await meter(() => work(store)));
    } finally {
      await store.stop();
    }
  });
}

function besidePeer(system: string): Scenario {
  return {
    name: `store/${system}`,
    size: [1_000, 'keys'],
    needs: ['etcd', 'redis-server'],
    async run(trial) {
      const keys = keysOf(trial);
      const [single, long] = [singleRequests(keys), system === 'dynamo' ? {} : longRequests(keys)];
      await measureStore(() => startStore(trial, system), { ...single, ...long }, trial.record.bind(trial));
      if (trial.isWarmUp) return;
      const asPeer =
        (name: string): Trial['record'] =>
        (feature, usage) =>
          trial.recordPeer(feature, name, usage);
      await measureStore(() => startEtcd(join(trial.folder, 'etcd')), single, asPeer('etcd'));
      await measureStore(() => startRedis(join(trial.folder, 'redis')), long, asPeer('one Redis'));
    },
  };
}

/** Measures a store's start, and then calls `use` while it runs. */
async function afterStart(
  trial: Trial,
  feature: string,
  data: string,
  use: (store: Store, meter: Meter) => Promise<void> = () => Promise.resolve(),
): Promise<void> {
  await withMeter(async (meter) => {
    const starting = startStore(trial, 'kv', data);
    trial.record(feature, await meter(() => starting));
    const store = await starting;
    await use(store, meter).finally(() => store.stop());
  });
}

/** The scenarios of real clusters. */
export const STORES: readonly Scenario[] = [
  ...['kv', 'shardkv', 'dynamo'].map(besidePeer),
  {
    name: 'backup',
    size: [1_000, 'keys'],
    async run(trial) {
      await afterStart(trial, 'a new store starts', 'data', async (store, meter) => {
        await singleRequests(keysOf(trial))['puts']?.(store);
        const backup = trial.lockstep('backup', 'kv.backup', '--port', store.port);
        trial.record('`backup`', await meter(() => trial.prepare(backup)));
        const stop = startCommand(
          trial,
          trial.lockstep('standby', '--port', store.port, '--data', 'standby'),
        );
        trial.record(
          'five seconds of `standby`',
          await meter(() => setTimeout(trial.isWarmUp ? 0 : 5_000)).finally(stop),
        );
      });
      await afterStart(trial, 'the store restarts', 'data');
      await trial.time('`restore`', trial.lockstep('restore', 'kv.backup', '--data', 'restored'));
      await afterStart(trial, 'the restored store starts', 'restored');
    },
  },
  {
    name: 'chaos',
    size: [2, 'seconds'],
    run: (trial) =>
      trial.time('`kv`', trial.lockstep('chaos', 'kv', '--seconds', trial.size, '--seed', trial.firstSeed)),
  },
];
