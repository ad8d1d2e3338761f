import type { KvClerk } from '@lockstep/api';
import { labrpc } from '@lockstep/test-harness/faults';
import { noteScales } from '@lockstep/test-harness/services';
import type { Drawn } from '@lockstep/test-harness/services';
import type { Task } from '../../src/client.ts';
import type { Cluster } from '../../src/cluster.ts';
import { readAll } from '../../src/load.ts';
import { SEQUENCE_MS } from '../shared/limits.ts';

/** The choices of a run. Retries are costly to simulate, so only a few operations wait through the whole outage. */
export const BACKLOG = {
  servers: [1, 3, 3, 5],
  /** The writes before the outage, which servers that restart have to apply again. */
  writes: [0, 1000],
  outage: ['power failure', 'power failure', 'client cut off'],
  outageMs: [0, 5000, 60_000],
  /** The operations that start shortly before the outage ends, and the clerks that share them. */
  waiting: [240, 300],
  clerks: [1, 1, 60],
} as const;

/** How many concurrent operations share a key. More would slow down the linearizability check. */
const PER_KEY = 4;
const WIDTH = 100;
/** Long enough for each of the late operations to try several servers. */
const LATE_MS = 2100;

/** Ends an outage while many operations wait. All of them must meet the deadline for a single one. */
export async function playBacklog(cluster: Cluster, plan: Drawn<typeof BACKLOG>): Promise<void> {
  const { writes, outage, outageMs, waiting, clerks } = plan;
  const client = cluster.client(0);
  noteScales(cluster.world, plan);
  await cluster.waitForLeader();
  // This clerk is registered before the outage, so its writes can't all be waiting for one request.
  const known: KvClerk[] = [];
  const fill: Task = async (machine) => {
    const clerk = machine.makeClerk();
    known.push(clerk);
    await clerk.put('old', '');
    for (let done = 0; done < writes; done += WIDTH)
      await Promise.all(Array.from({ length: WIDTH }, (_, i) => clerk.put(`old${i}`, `${done}`)));
  };
  await cluster.run(client, `${writes} writes`, fill, SEQUENCE_MS);
  cluster.network.use(labrpc({ longDelays: true }));
  if (outage === 'power failure') cluster.crash(...cluster.servers);
  cluster.network.disconnect(client);
  const operate =
    (count: number): Task =>
    async (machine) => {
      const all = Array.from({ length: Math.min(clerks, count) }, (_, i) => known[i] ?? machine.makeClerk());
      const operations = all.flatMap((clerk, place) =>
        Array.from({ length: Math.ceil(count / all.length) }, (_, i) => {
          const number = i * all.length + place;
          const key = `k${Math.floor(number / PER_KEY)}`;
          return number % PER_KEY === 1 ? clerk.get(key) : clerk.append(key, cluster.token());
        }),
      );
      await Promise.all(operations);
    };
  const started = [await cluster.begin(client, 'operations that have to wait', operate(2))];
  await cluster.sleep(outageMs);
  started.push(await cluster.begin(client, `${waiting} operations at once`, operate(waiting)));
  await cluster.sleep(LATE_MS);
  cluster.restart(...cluster.servers);
  // Reconnect only after the election. So many operations could otherwise retry faster than the simulator allows.
  const leader = await cluster.waitForLeader();
  await cluster.recover(started, { without: cluster.drawAbsent(leader) });
  await cluster.run(client, 'a last look', readAll(10));
}
