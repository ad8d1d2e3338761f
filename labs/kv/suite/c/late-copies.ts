import { compose, duplication, labrpc } from '@lockstep/test-harness/faults';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { readAll } from '../../src/load.ts';
import { LOG_BYTES } from '../shared/choices.ts';
import { leadsAgain } from '../shared/leaders.ts';
import { fill } from '../shared/sessions.ts';

const ROUNDS = 2;
/** A round counts only if the same server is the leader after the restart. */
const MAX_ROUNDS = 6;
const APPENDS = 12;
/** Duplicates arrive within this time: before the snapshot, during the outage, or after it. */
const COPY_MS = 3000;
/** The clock rate of the servers that should not become leader. */
const SLOW = 0.3;
const COMPACTED = 'the leader took a snapshot that has the appends, and leads again after its restart';

/** Tests late duplicates of finished requests, which arrive after the servers have restarted from snapshots. */
export const lateCopies = defineTest<Cluster>({
  id: 'kv/C/late-copies',
  title: 'Duplicates of requests that are older than the snapshot',
  about:
    'A client makes appends one at a time and receives every reply. The servers take snapshots, lose ' +
    'power and restart. Then duplicates of the old requests arrive, up to three seconds late. The ' +
    'snapshot must record that those requests are finished.',
  points: 1,
  servers: 3,
  network: () => compose(labrpc(), duplication(1, COPY_MS)),
  settings: { clients: 2, maxLogBytes: LOG_BYTES },
  situations: { [COMPACTED]: 'always' },
  async run(cluster) {
    const [one, other] = [cluster.client(0), cluster.client(1)];
    for (let round = 0, shown = 0; round < MAX_ROUNDS && shown < ROUNDS; round++) {
      const leader = await cluster.waitForLeader();
      await cluster.run(one, 'appends', async (machine) => {
        const clerk = machine.makeClerk();
        for (let i = 0; i < APPENDS; i++) await clerk.append('k0', cluster.token());
      });
      const taken = (): number => cluster.below(leader)?.taken ?? 0;
      const before = taken();
      await cluster.run(other, 'enough for snapshots', fill(cluster));
      const isCompacted = taken() > before;
      const rest = cluster.servers.filter((server) => server !== leader);
      for (const server of rest) cluster.world.bendClock(server, { rate: SLOW });
      cluster.crash(...cluster.servers);
      cluster.restart(...cluster.servers);
      // Each duplicate goes to the same server as its original.
      if (await leadsAgain(cluster, leader)) {
        shown++;
        if (isCompacted) cluster.reached(COMPACTED);
        await cluster.sleep(COPY_MS);
      }
      for (const server of rest) cluster.world.bendClock(server, { rate: 1 });
    }
    await cluster.run(other, 'a last look', readAll(2));
  },
});
