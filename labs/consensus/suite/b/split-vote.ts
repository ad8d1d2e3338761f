import type { Cluster } from '@lockstep/lab-raft/cluster';
import { MAX_HEARTBEAT_MS } from '@lockstep/lab-raft/limits';
import { holdPromises, playEach, regroup, STAGED } from '@lockstep/lab-raft/steps';
import type { Roles } from '@lockstep/lab-raft/steps';
import { defineTest } from '@lockstep/test-harness/suite';

const SITUATION = 'two servers timed out, and neither half chose a leader';

/** In `even-cluster`, phase 2 can't succeed, which hides a quorum that is too small in phase 1. */
export const splitVote = defineTest<Cluster>({
  ...STAGED,
  id: 'split-vote',
  title: 'Two candidates each reach half of the servers',
  about:
    'Four servers are split into two halves, and one server in each half tries to lead. Then both ' +
    'candidates can reach both other servers. Phase 1 needs a majority too, or a ballot or epoch can get ' +
    'two leaders.',
  points: 0.5,
  servers: 4,
  situations: { [SITUATION]: 'always' },
  run: (cluster) => playEach(cluster, [play]),
});

async function play(cluster: Cluster, [one, other, near, far]: Roles): Promise<void> {
  await regroup(cluster, ...cluster.servers);
  const promises = [
    ...(await holdPromises(cluster, one, [near])),
    ...(await holdPromises(cluster, other, [far])),
  ];
  if (cluster.claimants().length === 0) cluster.reached(SITUATION);
  cluster.network.heal();
  cluster.network.block(one, other);
  cluster.network.block(other, one);
  for (const deliver of promises) deliver();
  await cluster.sleep(MAX_HEARTBEAT_MS);
}
