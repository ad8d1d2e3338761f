/**
 * Measures lost writes and downtime when servers, disks or whole clusters fail: `npx nx run cluster:losses`. One
 * client sends INCR in a loop throughout.
 */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { Redis } from 'ioredis';
import { followCluster, referenceCode, restoreBackup, takeBackup } from '../../src/index.ts';
import { RunningCluster } from '../support/running-cluster.ts';

// There are no options, so this refuses any argument.
parseArgs({});

/** How long to run before the failure and after the recovery. */
const USUAL_MS = 2_000;

const folder = mkdtempSync(join(tmpdir(), 'lockstep-losses-'));
const code = await referenceCode('kv', 'raft');

/** A client that increments a counter, and records when each value was acknowledged. */
class Counter {
  readonly #redis: Redis;
  readonly confirmedAt: number[] = [];
  #isOver = false;
  #done: Promise<void> = Promise.resolve();

  constructor(port: number) {
    this.#redis = new Redis({ port, maxRetriesPerRequest: 0 });
    this.#redis.on('error', () => undefined);
    this.#done = this.#count();
  }

  async #count(): Promise<void> {
    while (!this.#isOver)
      try {
        this.confirmedAt[await this.#redis.incr('n')] = performance.now();
      } catch {
        await sleep(5);
      }
  }

  async stop(): Promise<void> {
    this.#isOver = true;
    this.#redis.disconnect();
    await this.#done;
  }

  /** The longest gap between acknowledgements. */
  get pause(): number {
    const times = this.confirmedAt.filter((time) => time !== undefined);
    return Math.max(...times.map((time, n) => time - (times[n - 1] ?? time)));
  }
}

async function start(data: string): Promise<RunningCluster> {
  const cluster = new RunningCluster(join(folder, data), code);
  await cluster.ready();
  return cluster;
}

/** Injects a failure that the cluster survives. */
async function duringWork(
  data: string,
  fail: (cluster: RunningCluster) => Promise<unknown>,
): Promise<string> {
  const cluster = await start(data);
  const counter = new Counter(cluster.port);
  await sleep(USUAL_MS);
  await fail(cluster);
  await sleep(USUAL_MS);
  await counter.stop();
  const result = await compare(cluster, counter, counter.pause);
  await cluster.stop();
  return result;
}

/** Stops the whole cluster under load, and lets another one take over. */
async function takeOver(
  data: string,
  next: string,
  prepare: (cluster: RunningCluster) => Promise<() => Promise<unknown>>,
): Promise<string> {
  const cluster = await start(data);
  const counter = new Counter(cluster.port);
  await sleep(USUAL_MS);
  const recover = await prepare(cluster);
  await sleep(USUAL_MS);
  await cluster.stop();
  const diedAt = performance.now();
  await counter.stop();
  await recover();
  const successor = await start(next);
  const result = await compare(successor, counter, performance.now() - diedAt);
  await successor.stop();
  return result;
}

async function compare({ port }: RunningCluster, { confirmedAt }: Counter, pause: number): Promise<string> {
  const redis = new Redis(port);
  const kept = Number(await redis.get('n'));
  redis.disconnect();
  const confirmed = confirmedAt.length - 1;
  const lostMs = kept >= confirmed ? 0 : (confirmedAt[confirmed] ?? 0) - (confirmedAt[kept] ?? 0);
  const lost = `${Math.max(0, confirmed - kept)} of ${confirmed} (the last ${lostMs.toFixed(0)} ms)`;
  return `${lost.padEnd(34)} ${(pause / 1000).toFixed(1)} s`;
}

const backup = join(folder, 'kv.backup');
const cases: Readonly<Record<string, () => Promise<string>>> = {
  'the leader is killed': () =>
    duringWork('killed', async (cluster) =>
      process.kill(cluster.pids.get(cluster.leader?.id ?? '') ?? 0, 'SIGKILL'),
    ),
  'the disk of a server is gone': () =>
    duringWork('disk', async (cluster) => {
      const before = cluster.pids.get('n2');
      rmSync(join(folder, 'disk', 'n2'), { recursive: true });
      process.kill(before ?? 0, 'SIGKILL');
      await cluster.reaches('n2 rejoined');
    }),
  'all processes are killed': () => takeOver('all', 'all', async () => async () => undefined),
  'all disks are gone, with a standby': () =>
    takeOver('primary', 'standby', async ({ port }) => {
      const controller = new AbortController();
      const { signal } = controller;
      const data = join(folder, 'standby');
      const following = followCluster({ at: { host: '127.0.0.1', port }, data, signal });
      return () => (controller.abort(), following);
    }),
  'all disks are gone, with a backup': () =>
    takeOver('backed-up', 'restored', async ({ port }) => {
      await takeBackup({ host: '127.0.0.1', port }, backup);
      return () => restoreBackup(backup, join(folder, 'restored'));
    }),
};

try {
  console.log(`${''.padEnd(36)}${'confirmed commands lost'.padEnd(34)} no answer for`);
  for (const [name, measure] of Object.entries(cases)) console.log(`${name.padEnd(36)}${await measure()}`);
} finally {
  rmSync(folder, { recursive: true, force: true });
}
