import type { NodeId } from '@lockstep/api';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { ATTEMPT_MS, MAX_HEARTBEAT_MS } from '../shared/limits.ts';
import { raiseTerm, STAGED, waitAtMost } from '../shared/staging.ts';
import { connectOnly, electAndCutOff, electBy, firstLeader } from '../shared/chosen-leaders.ts';

const SITUATION = 'a leader was cut off before it could repair a log';

export const repairPoint = defineTest<Cluster>({
  ...STAGED,
  id: 'raft/B/repair-point',
  title: 'A leader is cut off in the middle of a repair',
  about:
    "A follower has a committed entry, but doesn't know that it's committed. Its next entry differs from " +
    "the leader's, so it rejects a request. Then the leader is cut off, and the follower takes over. It " +
    'must still have the entry before the conflict (Raft §5.3; Figure 2, AppendEntries rules 2 and 3).',
  points: 0,
  servers: 5,
  situations: { [SITUATION]: 'always' },
  async run(cluster) {
    const old = await firstLeader(cluster);
    const [follower, successor] = [cluster.after(old, 1), cluster.after(old, 2)];
    const [voter, other] = [cluster.after(old, 3), cluster.after(old, 4)];
    const isCommitted = await commitUnannounced(cluster, old, follower, successor);

    await electAndCutOff(cluster, successor, voter, other);
    const conflicting = await cluster.start(successor, 'conflicting');
    // After another election, nextIndex starts beyond the conflict.
    await raiseTerm(cluster, voter, cluster.termOf(successor));
    await electAndCutOff(cluster, successor, voter, other);

    // The follower's rejections get lost, so the repair gets no further.
    cluster.network.block(follower, successor);
    connectOnly(cluster, successor, follower);
    await cluster.sleep(MAX_HEARTBEAT_MS);
    if (isCommitted && conflicting !== undefined) cluster.reached(SITUATION);
    await electBy(cluster, follower, voter, other);
    await cluster.agree('last');
  },
});

/** Commits a command on three servers. Only the leader knows that, and only `follower` gets its next command too. */
async function commitUnannounced(
  cluster: Cluster,
  leader: NodeId,
  follower: NodeId,
  other: NodeId,
): Promise<boolean> {
  connectOnly(cluster, leader, follower, other);
  cluster.network.block(follower, leader);
  const kept = await cluster.start(leader, 'kept');
  if (kept === undefined) return false;
  await cluster.sleep(MAX_HEARTBEAT_MS);
  cluster.disconnect(other);
  await cluster.start(leader, 'uncommitted');
  cluster.network.unblock(follower, leader);
  return waitAtMost(cluster, () => cluster.appliedBy(kept.index).includes(leader), ATTEMPT_MS);
}
