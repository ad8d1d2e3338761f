import type { Cluster } from '@lockstep/lab-raft/cluster';
import { MAX_TIMEOUT_MS } from '@lockstep/lab-raft/limits';
import { waitAtMost } from '@lockstep/lab-raft/steps';
import { defineTest } from '@lockstep/test-harness/suite';
import { reliable } from '../shared/networks.ts';

const SITUATION = 'the only connected servers were two former leaders';

/** Elsewhere, the next leader's requests restart a deposed leader's timer, or another server times out. */
export const deposed = defineTest<Cluster>({
  id: 'deposed',
  title: 'A deposed leader tries to lead again',
  about:
    "Two leaders learn of a higher ballot or epoch from the third server's replies. Then that server is " +
    'disconnected. One of the two must take over, so a leader that steps down needs a running timer.',
  points: 1,
  servers: 3,
  network: reliable,
  situations: { [SITUATION]: 'always' },
  avoidable: true,
  async run(cluster) {
    const { world, servers } = cluster;
    const first = await cluster.checkOneLeader();
    cluster.disconnect(first);
    const second = await cluster.checkOneLeader();
    // The timers from their elections expire while they lead.
    await cluster.sleep(MAX_TIMEOUT_MS);
    const term = cluster.termOf(second);
    const third = servers.find((node) => node !== first && node !== second) ?? '';
    cluster.disconnect(third);
    await waitAtMost(cluster, () => cluster.termOf(third) > term, MAX_TIMEOUT_MS);

    world.watch((arrival) => {
      if (arrival.type === 'request' && arrival.node !== third) arrival.hold();
    });
    cluster.connect(first, third);
    const areDeposed = (): boolean => cluster.claimants().every((node) => cluster.termOf(node) > term);
    if (await waitAtMost(cluster, areDeposed, 2 * MAX_TIMEOUT_MS)) cluster.reached(SITUATION);
    cluster.disconnect(third);
    world.watch(undefined);
    await cluster.checkOneLeader();
  },
});
