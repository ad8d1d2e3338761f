import type { KvClerk } from '@lockstep/api';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Test } from '@lockstep/test-harness/suite';
import type { Task } from '../../src/client.ts';
import type { Cluster } from '../../src/cluster.ts';
import { again, readAll } from '../../src/load.ts';
import type { KvSettings } from '../../src/settings.ts';
import { ELECTION_MS } from '../shared/choices.ts';
import { delayApply } from '../shared/leaders.ts';
import { DRIFT_BOUND } from '../shared/leases.ts';
import { SETTLE_MS } from '../shared/limits.ts';
import { reliable } from '../shared/networks.ts';

const KEY = 'k0';
const ROUNDS = 3;
/** Longer than it takes a new leader to be elected and return a read index. */
const LAG_MS = 700;
const BEHIND = 'a new leader knew of an answered put that had not reached its service';

const reading = again((clerk) => clerk.get(KEY), { width: 3, restMs: 50 });

/**
 * Tests that a read waits until its read index has been applied.
 *
 * @param reads how the servers serve reads.
 */
function appliedLateTest(
  id: string,
  title: string,
  reads: Pick<KvSettings, 'reads' | 'clockDriftBound'>,
): Test<Cluster> {
  return defineTest<Cluster>({
    id,
    title,
    about:
      'On the followers, committed entries are applied only after a long delay. The leader answers a put ' +
      'and crashes, and a new leader takes over before its service has applied that put. A read must wait ' +
      'until everything up to the read index has been applied (Raft dissertation §6.4, step 4).',
    points: 2,
    servers: 3,
    network: reliable,
    settings: { clients: 2, ...reads },
    situations: { [BEHIND]: 'always' },
    avoidable: true,
    async run(cluster) {
      const [writer, reader] = [cluster.client(0), cluster.client(1)];
      let clerk: KvClerk | undefined;
      const put: Task = async (client) => {
        clerk ??= client.makeClerk();
        await clerk.put(KEY, cluster.token());
      };
      for (let round = 0; round < ROUNDS; round++) {
        await cluster.run(writer, 'a first put', put);
        const leader = await cluster.waitForLeader();
        const others = cluster.servers.filter((server) => server !== leader);
        delayApply(cluster, others, LAG_MS);
        await cluster.run(writer, 'a put', put);
        cluster.crash(leader);
        const reads = await cluster.begin(reader, 'reads', reading);
        const next = await cluster.waitForLeader();
        if ((cluster.below(next)?.late ?? 0) > 0) cluster.reached(BEHIND);
        await cluster.sleep(ELECTION_MS);
        await cluster.stop();
        await cluster.ended([reads], SETTLE_MS, 'a majority of the servers was reachable');
        delayApply(cluster, others, 0);
        cluster.restart(leader);
        await cluster.sleep(ELECTION_MS / 2);
      }
      await cluster.run(reader, 'a last look', readAll(1));
    },
  });
}

/** Tests both kinds of reads that bypass the log. */
export const appliedLate = [
  appliedLateTest('kv/D/index-applied-late', 'Reads with readIndex while entries are applied late', {
    reads: 'index',
  }),
  appliedLateTest('kv/D/lease-applied-late', 'Reads under a lease while entries are applied late', {
    reads: 'lease',
    clockDriftBound: DRIFT_BOUND,
  }),
];
