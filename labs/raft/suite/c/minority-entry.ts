import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { MAX_HEARTBEAT_MS } from '../shared/limits.ts';
import { commit, continueWith, elect, playEach, regroup, SETTLE_MS, STAGED } from '../shared/staging.ts';
import type { Roles } from '../shared/staging.ts';

const SITUATION = "an old entry was on a majority, and an entry of the leader's term on a minority";

export const minorityEntry = defineTest<Cluster>({
  ...STAGED,
  id: 'raft/C/minority-entry',
  title: "Figure 8, with the leader's own entry on a minority",
  about:
    'A leader copies an entry from an earlier term to a majority. An entry from its own term reaches only ' +
    'one of its four followers. A rival can still win without these two servers, so the leader must ' +
    'commit neither entry (Raft §5.4.2, Figure 8).',
  points: 0,
  servers: 5,
  situations: { [SITUATION]: 'always' },
  run: (cluster) => playEach(cluster, [play]),
});

async function play(cluster: Cluster, [leader, near, far, voter, rival]: Roles): Promise<void> {
  const { network } = cluster;
  network.partition([leader]);
  const old = await cluster.start(leader, 'old term');
  await cluster.sleep(SETTLE_MS);

  await regroup(cluster, rival, far, voter);
  await elect(cluster, rival);
  network.partition([rival]);
  const overwriting = await cluster.start(rival, 'overwrites');
  await cluster.sleep(SETTLE_MS);

  await regroup(cluster, leader, near, far);
  await elect(cluster, leader);
  // The followers reject the first heartbeat, so the old entry may come with the second.
  await cluster.sleep(2 * MAX_HEARTBEAT_MS);
  const isLeading = cluster.claimants().includes(leader);
  network.partition([leader, near]);
  await commit(cluster, leader, 'own term', MAX_HEARTBEAT_MS);
  if (old !== undefined && overwriting !== undefined && isLeading) cluster.reached(SITUATION);

  await continueWith(cluster, rival, far, voter);
}
