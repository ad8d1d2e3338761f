/**
 * `nx run bench:pipelines OTHER [SECONDS [SYSTEM...]]` compares the throughput of one connection's pipelines, here and
 * in another checkout, such as a release. Both clusters work at once, so the machine's load affects them alike.
 */
import type { Size } from '@lockstep/cluster';
import { REPO_ROOT } from '@lockstep/test-harness/runner';
import { Redis } from 'ioredis';
import { mkdtempDisposableSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { print } from '../measure.ts';
import { startLockstep, type ClusterModule, type RunningLockstep } from './lockstep.ts';

const DEPTH = 64;
const KEYS = 10_000;
const VALUE = 'v'.repeat(256);

const SIZES: Readonly<Record<string, Size>> = {
  kv: { system: 'kv', servers: 3 },
  shardkv: { system: 'shardkv', servers: 3, groups: 2 },
  dynamo: { system: 'dynamo', servers: 3 },
};

const put = (n: number): string[] => ['set', `key-${n % KEYS}`, VALUE];
const get = (n: number): string[] => ['get', `key-${n % KEYS}`];

/** The nth command of each workload. */
const WORKLOADS: Readonly<Record<string, (n: number) => string[]>> = {
  puts: put,
  gets: get,
  'puts and gets in turn': (n) => (n % 2 === 0 ? put(n) : get(n)),
  increments: (n) => ['incr', `count-${n % KEYS}`],
};

const [other, seconds = '5', ...asked] = process.argv.slice(2);
if (other === undefined) throw new Error('Name another checkout, with its dependencies installed.');
const roots = [resolve(other), REPO_ROOT];

/** Returns the commands per second. */
async function measure(port: number, command: (n: number) => string[]): Promise<number> {
  const redis = new Redis({ host: '127.0.0.1', port });
  const began = performance.now();
  let sent = 0;
  try {
    while (performance.now() - began < Number(seconds) * 1000) {
      const results = await redis.pipeline(Array.from({ length: DEPTH }, () => command(sent++))).exec();
      for (const [error] of results ?? []) if (error !== null) throw error;
    }
  } finally {
    redis.disconnect();
  }
  return (sent * 1000) / (performance.now() - began);
}

async function compare(system: string, folder: string): Promise<void> {
  const size = SIZES[system];
  if (size === undefined) throw new Error(`There is no store "${system}": choose kv, shardkv or dynamo.`);
  await using running = new AsyncDisposableStack();
  const clusters: RunningLockstep[] = [];
  for (const [i, root] of roots.entries()) {
    const index = pathToFileURL(join(root, 'tools/cluster/src/index.ts'));
    const cluster = (await import(index.href)) as ClusterModule;
    clusters.push(running.use(await startLockstep(join(folder, `${system}-${i}`), size, { cluster })));
  }
  for (const [name, command] of Object.entries(WORKLOADS)) {
    const [theirs = NaN, ours = NaN] = await Promise.all(clusters.map(({ port }) => measure(port, command)));
    print(
      `${system}, ${name}: ${theirs.toFixed(0)} → ${ours.toFixed(0)} a second (${(ours / theirs).toFixed(2)})`,
    );
  }
}

using folder = mkdtempDisposableSync(join(tmpdir(), 'lockstep-bench-'));
for (const system of asked.length > 0 ? asked : Object.keys(SIZES)) await compare(system, folder.path);
