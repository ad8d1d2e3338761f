/**
 * `nx run bench:cluster` measures puts and gets per second with 1 to 256 requests in flight. It compares three
 * Lockstep servers, three etcd members and a single Redis, all with synced disks. `--seconds N` sets the time per
 * figure (default 2), and `--only WORD` selects the stores whose names contain WORD. `--against PATH` compares
 * Lockstep with the checkout at that absolute path instead.
 */
import { mkdtempDisposableSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { startEtcd } from './etcd.ts';
import { measure } from './load.ts';
import type { Figure, Op } from './load.ts';
import { startLockstep } from './lockstep.ts';
import { compareCheckouts } from './side-by-side.ts';
import { syncMs } from './sync-time.ts';
import { isInstalled } from './programs.ts';
import { startRedis } from './redis.ts';
import type { RunningStore } from './store.ts';

const IN_FLIGHT = [1, 16, 64, 256];
const OPS: readonly Op[] = ['put', 'get'];

/** The number of requests in flight for the comparison with etcd. */
const COMPARED = 64;

const STORES: readonly {
  readonly name: string;
  readonly start: (folder: string) => Promise<RunningStore>;
  /** The required program and its Debian package. */
  readonly needs?: readonly [program: string, debianPackage: string];
}[] = [
  { name: 'lockstep, 3 servers', start: (folder) => startLockstep(folder, { system: 'kv', servers: 3 }) },
  { name: 'etcd, 3 servers', start: startEtcd, needs: ['etcd', 'etcd-server'] },
  { name: 'redis, 1 server', start: startRedis, needs: ['redis-server', 'redis-server'] },
];

const { values: options } = parseArgs({
  options: {
    seconds: { type: 'string', default: '2' },
    only: { type: 'string', default: '' },
    against: { type: 'string' },
  },
});
const ms = Number(options.seconds) * 1000;
if (!(ms > 0)) throw new RangeError('--seconds takes a number above 0');
using folder = mkdtempDisposableSync(join(tmpdir(), 'lockstep-bench-'));
const compared = new Map<string, number>();

function show(name: string, op: string, cells: readonly string[]): void {
  process.stdout.write(
    `${name.padEnd(20)} ${op.padEnd(4)}${cells.map((cell) => cell.padStart(25)).join('')}\n`,
  );
}

function cellOf({ perSecond, median, processorUs }: Figure): string {
  const processor = processorUs === undefined ? '' : `, ${Math.round(processorUs)} µs`;
  return `${Math.round(perSecond).toLocaleString('en')} (${median.toFixed(1)} ms${processor})`;
}

async function compareStores(): Promise<void> {
  process.stdout.write(`This disk takes ${syncMs(folder.path).toFixed(2)} ms to sync 4 KiB.\n`);
  process.stdout.write(
    'Operations per second (median latency and CPU time per operation), by number of requests in ' +
      'flight:\n',
  );
  show('', '', IN_FLIGHT.map(String));
  for (const { name, start, needs } of STORES.filter((store) => store.name.includes(options.only))) {
    if (needs !== undefined && !isInstalled(needs[0])) {
      process.stdout.write(
        `${name}: ${needs[0]} is not installed; Debian has it in the package ${needs[1]}\n`,
      );
      continue;
    }
    const store = await start(join(folder.path, name.slice(0, 5)));
    try {
      for (const op of OPS) {
        const figures: Figure[] = [];
        for (const inFlight of IN_FLIGHT) {
          figures.push(await measure(store, op, inFlight, ms));
          if (inFlight === COMPARED) compared.set(`${name} ${op}`, figures.at(-1)?.perSecond ?? NaN);
        }
        show(name, op, figures.map(cellOf));
      }
    } finally {
      await store.stop();
    }
  }
  for (const op of OPS) {
    const ratio =
      (compared.get(`${STORES[0]?.name} ${op}`) ?? NaN) / (compared.get(`${STORES[1]?.name} ${op}`) ?? NaN);
    if (ratio > 0) process.stdout.write(`${op}s at ${COMPARED}: ${ratio.toFixed(2)} times etcd's\n`);
  }
}

if (options.against === undefined) await compareStores();
else await compareCheckouts({ other: options.against, folder: folder.path, inFlight: COMPARED, ms });
