import { labrpc } from '@lockstep/test-harness/faults';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { FAILOVER_MS, PROMPT_MS } from '../shared/limits.ts';

/** Sends a packet every 10 ms for `ms`. */
async function greet({ world, network }: Cluster, ms: number): Promise<void> {
  for (const end = world.now + ms; world.now < end; await world.sleep(10))
    network.fromClient(new Uint8Array(4), 0.1);
}

export const halt = defineTest<Cluster>({
  id: 'primary-backup/C/halt',
  title: 'The guest halts',
  about:
    'The guest halts for good, but packets keep arriving. A halted machine accepts no more inputs, so ' +
    "don't inject them. A halt isn't a failure, and must not cause a failover. If the primary crashes " +
    'later, the backup still takes over.',
  points: 0.5,
  servers: 2,
  network: () => labrpc(),
  settings: { guest: 'corners' },
  situations: { 'the backup took over': 'always' },
  async run(cluster) {
    const { world } = cluster;
    // This guest halts after about 15 ms of work.
    await world.sleep(PROMPT_MS);
    await greet(cluster, FAILOVER_MS);
    cluster.checkNobodyWentLive();
    world.crash('n1');
    await cluster.nextLive('n1');
    await greet(cluster, 200);
    await cluster.settle();
    if (cluster.live === 'n2') world.reached('the backup took over');
  },
});
