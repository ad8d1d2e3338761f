import { compose, uniformDelay } from '@lockstep/test-harness/faults';
import { overlapPairs, PAIRS_OVERLAPPED, singleOperations } from '@lockstep/test-harness/services';
import { defineGeneralTest } from '@lockstep/test-harness/suite';
import type { Task } from '../../src/client.ts';
import type { Cluster } from '../../src/cluster.ts';
import { readAll } from '../../src/load.ts';
import { SEQUENCE_MS } from '../shared/limits.ts';
import { reliable } from '../shared/networks.ts';

/** The longest delay of a message. The shortest is 5 ms. */
const DELAYS_MS = [5, 10, 30];

/** Tests operations that really compete. */
export const pairWorlds = defineGeneralTest<Cluster, number>({
  id: 'kv/B/pair-worlds',
  title: 'Each pair of operations meets on one key',
  about:
    'A second clerk starts each kind of operation while the first clerk is in the middle of another one on the ' +
    "same key. Both have the key's latest state, and the seed picks the moment. The results must fit some order " +
    "of the two. If this test fails, look for a result that's decided before the entry is applied.",
  points: 1,
  servers: 3,
  network: reliable,
  situations: { [PAIRS_OVERLAPPED]: 'always' },
  plan: (draw) => draw.pick(DELAYS_MS),
  world: (delayMs) => ({ network: () => compose(reliable(), uniformDelay(5, delayMs)) }),
  async run(cluster) {
    await cluster.waitForLeader();
    const contenders = singleOperations(() => cluster.token());
    const hasMet = await overlapPairs({
      contenders,
      keys: () => contenders.map((_, i) => ({ key: `k${i}`, other: `k${i}` })),
      uniform: () => cluster.draw.uniform(),
      run: (what, task: Task) => cluster.run(cluster.client(0), what, task, SEQUENCE_MS),
    });
    if (hasMet) cluster.reached(PAIRS_OVERLAPPED);
    await cluster.quiet();
    await cluster.run(cluster.client(0), 'a last look', readAll(contenders.length));
  },
});
