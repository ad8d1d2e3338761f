/**
 * `nx run bench:chain` starts real clusters on this machine. It measures what sharding, failures, replication and
 * consistent reads cost. Pass the name of a measurement to run only that one.
 *
 * - `one-server`: a single client waits for every disk sync, while many clients share one.
 * - `groups`: sharding helps only if each group has its own cores.
 * - `failure`: a single server is unavailable until it restarts; three only need to elect a leader.
 * - `replicas`: every replica repeats the work of each write.
 * - `reads`: a log read needs an entry, a batch of index reads one round trip, and a lease read no message.
 */
import { mkdtempDisposableSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import type { Reads, Size } from '@lockstep/cluster';
import { measure } from './load.ts';
import type { Op } from './load.ts';
import { startLockstep } from './lockstep.ts';
import type { RunningLockstep } from './lockstep.ts';
import { syncMs } from './sync-time.ts';

const IN_FLIGHT = 64;
const SPAN_MS = 2_500;

/** Long enough for a killed server to restart. */
const OUTAGE_MS = 6_000;

using folder = mkdtempDisposableSync(join(tmpdir(), 'lockstep-chain-'));
let clusters = 0;

const FIGURES: Readonly<Record<string, () => Promise<void>>> = {
  'one-server': async () => {
    await withCluster({ system: 'kv', servers: 1 }, async (cluster) => {
      await show('one server', cluster, 'put', 1);
      await show('one server', cluster, 'put');
      await show('one server', cluster, 'get');
    });
  },
  groups: async () => {
    for (const groups of [1, 2, 4])
      await withCluster({ system: 'shardkv', servers: 1, groups }, (cluster) =>
        show(`sharded into ${groups} × 1 server`, cluster, 'put'),
      );
  },
  failure: async () => {
    for (const servers of [1, 3])
      await withCluster({ system: 'kv', servers }, async (cluster) => {
        await measure(cluster, 'put', IN_FLIGHT, SPAN_MS / 3);
        const load = measure(cluster, 'put', IN_FLIGHT, OUTAGE_MS);
        setTimeout(() => cluster.killLeader(), OUTAGE_MS / 2);
        const { longest } = await load;
        print(`the leader of ${servers} killed`, `no answer for ${(longest / 1000).toFixed(1)} s`);
      });
  },
  replicas: async () => {
    for (const servers of [1, 3, 5])
      await withCluster({ system: 'kv', servers }, (cluster) =>
        show(`replicated on ${servers}`, cluster, 'put'),
      );
  },
  reads: async () => {
    for (const reads of ['log', 'index', 'lease'] as const)
      await withCluster(
        { system: 'kv', servers: 3 },
        async (cluster) => {
          await measure(cluster, 'put', IN_FLIGHT, SPAN_MS / 3);
          await show(`reads by ${reads}`, cluster, 'get');
        },
        reads,
      );
  },
};

async function withCluster(
  size: Size,
  use: (cluster: RunningLockstep) => Promise<void>,
  reads: Reads = 'log',
): Promise<void> {
  await using cluster = await startLockstep(join(folder.path, String(clusters++)), size, { reads });
  await use(cluster);
}

async function show(what: string, cluster: RunningLockstep, op: Op, inFlight = IN_FLIGHT): Promise<void> {
  const { perSecond, median, processorUs } = await measure(cluster, op, inFlight, SPAN_MS);
  const rate = `${Math.round(perSecond).toLocaleString('en').padStart(7)} ${op}s/s`;
  const processor = processorUs === undefined ? '' : `, ${Math.round(processorUs)} µs of CPU time each`;
  print(what, `${rate} with ${inFlight} in flight, ${median.toFixed(1)} ms${processor}`);
}

function print(what: string, figure: string): void {
  process.stdout.write(`${what.padEnd(36)} ${figure}\n`);
}

const [asked] = parseArgs({ allowPositionals: true }).positionals;
if (asked !== undefined && !Object.hasOwn(FIGURES, asked)) {
  process.stderr.write(`There is no figure "${asked}": choose from ${Object.keys(FIGURES).join(', ')}.\n`);
  process.exit(2);
}
print('this disk', `${syncMs(folder.path).toFixed(2)} ms to sync 4 KiB`);
for (const [name, figure] of Object.entries(FIGURES))
  if (asked === undefined || asked === name) await figure();
