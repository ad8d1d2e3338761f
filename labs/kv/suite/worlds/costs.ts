import type { KvClerk } from '@lockstep/api';
import { RAFT_SCOPE } from '@lockstep/test-harness/services';
import type { Cluster } from '../../src/cluster.ts';
import type { KvSettings } from '../../src/settings.ts';
import { boundLowest } from '../shared/bound-lowest.ts';
import { HEARTBEAT_CALLS } from '../shared/choices.ts';
import {
  BATCHED_GET_CALLS,
  BATCHED_PUT_CALLS,
  CLIENT_BYTES,
  GET_CALLS,
  GET_WRITES,
  LEASED_GET_CALLS,
  PUT_CALLS,
  PUT_GROWTH_BYTES,
  PUT_MS,
  RESULT_BYTES,
} from '../shared/limits.ts';

/** How many operations are measured in sequence, and how many at once. */
const OPERATIONS = 10;
const WIDTH = 64;
const KEY = 'k1';
/**
 * How many bytes a server may store for the measured clerk. This includes results that the clerk has received but not
 * yet acknowledged.
 */
export const MEASURED_BYTES = CLIENT_BYTES + WIDTH * RESULT_BYTES;

/** The cost of an operation: its duration, and the calls and disk writes of all machines. */
interface Cost {
  readonly ms: number;
  readonly calls: number;
  readonly raftCalls: number;
  readonly diskWrites: number;
}

/** Measures the operations of one clerk. */
class Meter {
  readonly #cluster: Cluster;
  #clerk: KvClerk | undefined;

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
  }

  put(width: number, count: number): Promise<Cost> {
    return this.#measure(width, count, (clerk) => clerk.put(KEY, this.#cluster.token()));
  }

  get(width: number, count: number): Promise<Cost> {
    return this.#measure(width, count, (clerk) => clerk.get(KEY));
  }

  async #measure(width: number, count: number, operate: (clerk: KvClerk) => Promise<unknown>): Promise<Cost> {
    let before = this.#spent();
    await this.#cluster.run(
      this.#cluster.client(0),
      `${count} operations, ${width} at a time`,
      async (machine) => {
        const clerk = (this.#clerk ??= machine.makeClerk());
        // Warm up: the clerk may have to find the leader.
        await operate(clerk);
        before = this.#spent();
        let left = count;
        const thread = async (): Promise<void> => {
          while (left-- > 0) await operate(clerk);
        };
        await Promise.all(Array.from({ length: width }, thread));
      },
    );
    const after = this.#spent();
    const each = (name: keyof Cost): number => Math.round((100 * (after[name] - before[name])) / count) / 100;
    return {
      ms: each('ms'),
      calls: each('calls'),
      raftCalls: each('raftCalls'),
      diskWrites: each('diskWrites'),
    };
  }

  #spent(): Cost {
    const { world } = this.#cluster;
    const { calls, diskWrites } = world.counters();
    return { ms: world.now, calls, raftCalls: world.counters(undefined, RAFT_SCOPE).calls, diskWrites };
  }
}

/**
 * Checks the cost of operations while nothing fails. It measures gets if reads bypass the log, and puts otherwise.
 */
export async function checkCosts(
  cluster: Cluster,
  { reads = 'log', maxLogBytes }: KvSettings,
): Promise<void> {
  const meter = new Meter(cluster);
  if (reads !== 'log') await checkGets(cluster, meter, reads);
  else await checkPuts(cluster, meter, maxLogBytes !== undefined);
}

async function checkPuts(cluster: Cluster, meter: Meter, isCompacted: boolean): Promise<void> {
  const { world } = cluster;
  const peers = cluster.servers.length - 1;
  const many = await meter.put(WIDTH, WIDTH);
  world.bound('Raft calls per concurrent put', many.raftCalls, {
    atMost: peers * BATCHED_PUT_CALLS,
    of: 'calls',
  });
  const puts = await meter.put(1, OPERATIONS);
  world.bound('ms per put', puts.ms, { atMost: PUT_MS });
  world.bound('calls per put', puts.calls, { atMost: 1 + peers * PUT_CALLS, of: 'calls' });
  if (!isCompacted) return;
  const before = cluster.largestSnapshot;
  await meter.put(WIDTH, 80);
  // Force another snapshot. Both snapshots hold equally few unacknowledged results, so we can compare their sizes.
  await meter.put(1, 20);
  const limit = { atMost: 100 * PUT_GROWTH_BYTES, of: 'disk' } as const;
  // A put needs only a majority, so a follower may still have a snapshot from the middle of the concurrent puts.
  await boundLowest(cluster, () =>
    Promise.resolve([['snapshot bytes added by 100 puts', cluster.largestSnapshot - before, limit]]),
  );
}

async function checkGets(cluster: Cluster, meter: Meter, reads: 'index' | 'lease'): Promise<void> {
  const { world } = cluster;
  const peers = cluster.servers.length - 1;
  const many = await meter.get(WIDTH, WIDTH);
  world.bound('Raft calls per concurrent get', many.raftCalls, {
    atMost: peers * BATCHED_GET_CALLS,
    of: 'calls',
  });
  const gets = await meter.get(1, OPERATIONS);
  world.bound('disk writes per get', gets.diskWrites, { atMost: GET_WRITES, of: 'writes' });
  world.bound('Raft calls per get', gets.raftCalls, {
    atMost: peers * (reads === 'lease' ? LEASED_GET_CALLS + HEARTBEAT_CALLS : GET_CALLS),
    of: 'calls',
  });
}
