import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { MAX_HEARTBEAT_MS } from '../shared/limits.ts';
import { elect, SETTLE_MS, STAGED, timeOut, waitAtMost } from '../shared/staging.ts';

const SITUATION = 'a request for a vote arrived after its term was over';

export const oldCandidate = defineTest<Cluster>({
  ...STAGED,
  id: 'raft/A/old-candidate',
  title: 'A request for a vote arrives after its term',
  about:
    "A candidate's requests are delayed, and a rival wins the term. The rival then learns of a newer term, " +
    'which clears its vote. Now the requests arrive. They must not give the old term a second leader (Raft §5.1).',
  points: 0.25,
  servers: 3,
  situations: { [SITUATION]: 'always' },
  async run(cluster) {
    const { world } = cluster;
    const voter = await cluster.checkOneLeader();
    const [late, rival] = [cluster.after(voter, 1), cluster.after(voter, 2)];
    await cluster.checkTerms();
    const requests: (() => void)[] = [];
    world.watch((arrival) => {
      if (arrival.type !== 'request') return;
      if (arrival.from === late && arrival.node === rival) requests.push(arrival.hold());
      else if (arrival.from !== rival || arrival.node === late) arrival.hold();
    });
    await timeOut(cluster, late);
    await elect(cluster, rival);
    const term = cluster.termOf(rival);
    // The voter's requests are lost, so the rival learns the next term from a reply, and has no vote in it.
    await timeOut(cluster, voter);
    const hasMoved = await waitAtMost(cluster, () => cluster.termOf(rival) > term, MAX_HEARTBEAT_MS);
    if (hasMoved && cluster.termOf(late) === term) cluster.reached(SITUATION);
    world.watch(undefined);
    for (const deliver of requests) deliver();
    await cluster.sleep(SETTLE_MS);
    await cluster.checkOneLeader();
  },
});
