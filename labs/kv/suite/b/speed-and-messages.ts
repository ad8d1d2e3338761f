import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { BATCHED_PUT_CALLS, PUT_CALLS } from '../shared/limits.ts';
import { reliable } from '../shared/networks.ts';
import { speedTest } from '../shared/speed-test.ts';

/** The number of operations in flight. */
const WIDTH = 64;
const BATCHED = 640;
const FOLLOWERS = 2;

const messages = defineTest<Cluster>({
  id: 'kv/B/messages',
  title: 'Messages per operation',
  about:
    'Sequential puts may take only a few messages each. When 64 puts are in flight at once, Raft must ' +
    'batch them, so that each costs much less than a full round of replication.',
  points: 2,
  servers: 1 + FOLLOWERS,
  network: reliable,
  async run(cluster) {
    const { world } = cluster;
    await cluster.waitForLeader();
    await puts(cluster, 1, 20);
    const before = world.counters().calls;
    await puts(cluster, 1, 100);
    const alone = (world.counters().calls - before) / 100;
    world.bound('calls per sequential put', Math.round(alone * 100) / 100, {
      atMost: 1 + FOLLOWERS * PUT_CALLS,
      of: 'calls',
    });

    const raftBefore = raftCalls(cluster);
    await puts(cluster, WIDTH, BATCHED);
    const batched = (raftCalls(cluster) - raftBefore) / BATCHED;
    world.bound('Raft calls per concurrent put', Math.round(batched * 100) / 100, {
      atMost: FOLLOWERS * BATCHED_PUT_CALLS,
      of: 'calls',
    });
  },
});

function raftCalls(cluster: Cluster): number {
  return cluster.world.counters(undefined, 'raft').calls;
}

async function puts(cluster: Cluster, width: number, count: number): Promise<void> {
  await cluster.run(cluster.client(0), 'puts', async (client) => {
    const clerk = client.makeClerk();
    let left = count;
    const threads = Array.from({ length: width }, async () => {
      while (left-- > 0) await clerk.put('k1', cluster.token());
    });
    await Promise.all(threads);
  });
}

/** Tests of what operations cost. */
export const speedAndMessages = [speedTest('B'), messages];
