import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { ELECTION_MS } from '../shared/choices.ts';
import {
  BATCHED_GET_CALLS,
  GET_CALLS,
  GET_WRITES,
  LEASED_GET_ALL_CALLS,
  LEASED_GET_CALLS,
} from '../shared/limits.ts';
import { reliable } from '../shared/networks.ts';

const READS = 200;
const FOLLOWERS = 2;

/** The counters that reads add to. */
interface Spent {
  readonly all: number;
  readonly raft: number;
  readonly writes: number;
}

function spent({ world }: Cluster): Spent {
  const [all, raft] = [world.counters(), world.counters(undefined, 'raft')];
  return { all: all.calls, raft: raft.calls, writes: all.diskWrites };
}

/** Measures the cost per read of `count` reads, `width` at a time. */
async function costOfReads(cluster: Cluster, width: number, count: number): Promise<Spent> {
  const before = spent(cluster);
  await cluster.run(cluster.client(0), 'reads', async (client) => {
    const clerk = client.makeClerk();
    let left = count;
    const threads = Array.from({ length: width }, async () => {
      while (left-- > 0) await clerk.get('k1');
    });
    await Promise.all(threads);
  });
  const after = spent(cluster);
  const each = (later: number, earlier: number): number =>
    Math.round(((later - earlier) / count) * 100) / 100;
  return {
    all: each(after.all, before.all),
    raft: each(after.raft, before.raft),
    writes: each(after.writes, before.writes),
  };
}

/** Writes a key, and lets the client find the leader. */
async function prepare(cluster: Cluster): Promise<void> {
  await cluster.waitForLeader();
  await cluster.run(cluster.client(0), 'a put', async (client) => {
    await client.makeClerk().put('k1', cluster.token());
  });
  await cluster.sleep(ELECTION_MS);
  await costOfReads(cluster, 1, 10);
}

const index = defineTest<Cluster>({
  id: 'kv/D/index-costs',
  title: 'The cost of a read with readIndex',
  about:
    'A read must not write to any disk. Each read needs one round of messages between the servers, and ' +
    '64 concurrent reads must share those rounds (Raft dissertation §6.4).',
  points: 4,
  servers: 1 + FOLLOWERS,
  network: reliable,
  settings: { reads: 'index' },
  async run(cluster) {
    await prepare(cluster);
    const alone = await costOfReads(cluster, 1, READS);
    cluster.world.bound('disk writes per read', alone.writes, { atMost: GET_WRITES, of: 'writes' });
    cluster.world.bound('Raft calls per sequential read', alone.raft, {
      atLeast: 0.5,
      atMost: FOLLOWERS * GET_CALLS,
      of: 'calls',
    });
    const together = await costOfReads(cluster, 64, 10 * 64);
    cluster.world.bound('Raft calls per concurrent read', together.raft, {
      atMost: FOLLOWERS * BATCHED_GET_CALLS,
      of: 'calls',
    });
  },
});

const lease = defineTest<Cluster>({
  id: 'kv/D/lease-costs',
  title: 'The cost of a read under a lease',
  about:
    "While the leader holds a lease, a read costs only the client's call. It must not write to disk or " +
    'add any messages to the usual heartbeats (Raft dissertation §6.4.1).',
  points: 4,
  servers: 1 + FOLLOWERS,
  network: reliable,
  settings: { reads: 'lease', clockDriftBound: 0.01 },
  async run(cluster) {
    await prepare(cluster);
    const alone = await costOfReads(cluster, 1, READS);
    cluster.world.bound('disk writes per read', alone.writes, { atMost: GET_WRITES, of: 'writes' });
    cluster.world.bound('Raft calls per read', alone.raft, {
      atMost: FOLLOWERS * LEASED_GET_CALLS,
      of: 'calls',
    });
    cluster.world.bound('total calls per read', alone.all, {
      atMost: LEASED_GET_ALL_CALLS,
      of: 'calls',
    });
  },
});

/** Tests of what reads cost. */
export const costs = [index, lease];
