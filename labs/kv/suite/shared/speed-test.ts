import { defineTest } from '@lockstep/test-harness/suite';
import type { Test } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { LOG_BYTES } from './choices.ts';
import { PUT_MS } from './limits.ts';
import { reliable } from './networks.ts';
import { boundLog } from './storm.ts';

const PUTS = 300;

/** Creates the speed test, with or without snapshots. */
export function speedTest(part: 'B' | 'C'): Test<Cluster> {
  const isCompacted = part === 'C';
  return defineTest<Cluster>({
    id: `kv/${part}/speed`,
    title: isCompacted ? 'Three hundred puts, with snapshots' : 'Three hundred puts',
    about:
      'One client makes three hundred puts in a row. On average, each put may take a third of a heartbeat ' +
      'interval. A server will be too slow if it waits for the next heartbeat before it replicates, or for ' +
      'a timer before it replies.',
    points: 1,
    servers: 3,
    course: isCompacted ? ['TestSpeed4C', 'TestSpeed3B'] : ['TestSpeed4B', 'TestSpeed3A'],
    network: reliable,
    ...(isCompacted ? { settings: { maxLogBytes: LOG_BYTES } } : {}),
    async run(cluster) {
      await cluster.waitForLeader();
      const from = cluster.world.now;
      await cluster.run(
        cluster.client(0),
        'three hundred puts',
        async (client) => {
          const clerk = client.makeClerk();
          for (let i = 0; i < PUTS; i++) await clerk.put('k0', cluster.token());
        },
        60_000,
      );
      const perPut = (cluster.world.now - from) / PUTS;
      cluster.world.bound('ms per put', Math.round(perPut * 10) / 10, { atMost: PUT_MS });
      if (isCompacted) boundLog(cluster);
    },
  });
}
