import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { acquireLate, releaseLate } from '../shared/late-writes.ts';
import { SEQUENCE_MS } from '../shared/limits.ts';
import { reliable } from '../shared/networks.ts';

/** `kv/A/lock-in-doubt` carries the points for this rule. */
export const lateLockWrites = defineTest<Cluster>({
  id: 'kv/A/lock-late-writes',
  title: "A lock's write takes effect after OutcomeUnknown",
  about:
    'A write in acquire throws OutcomeUnknown, and takes effect only when the handle is about to write ' +
    'again. The handle must notice that it holds the lock. Then a write in release throws, and takes effect ' +
    'after another handle has acquired the lock. That write must not free the lock.',
  points: 0,
  servers: 1,
  network: reliable,
  settings: { isAlone: true },
  async run(cluster) {
    await cluster.run(cluster.client(0), 'locks', acquireLate);
    await cluster.run(cluster.client(0), 'locks', releaseLate, SEQUENCE_MS);
  },
});
