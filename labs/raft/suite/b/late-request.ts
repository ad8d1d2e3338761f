import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { commit, SETTLE_MS, STAGED } from '../shared/staging.ts';
import { electBy, firstLeader } from '../shared/chosen-leaders.ts';

const SITUATION = 'a follower received an old request after it had acknowledged a later entry';

export const lateRequest = defineTest<Cluster>({
  ...STAGED,
  id: 'raft/B/late-request',
  title: 'An old request arrives after newer entries',
  about:
    "A leader commits two commands with one follower. Then that follower receives the leader's earlier " +
    'requests again, and takes over. It must still have both commands, because an old request conflicts ' +
    'with nothing in its log (Raft §5.3; Figure 2, AppendEntries rule 3).',
  points: 0,
  servers: 3,
  situations: { [SITUATION]: 'always' },
  async run(cluster) {
    const { world } = cluster;
    const leader = await firstLeader(cluster);
    const [follower, absent] = [cluster.after(leader, 1), cluster.after(leader, 2)];
    cluster.disconnect(absent);
    const oldRequests: (() => void)[] = [];
    world.watch((arrival) => {
      if (arrival.type === 'request' && arrival.from === leader) oldRequests.push(arrival.copy());
    });
    await commit(cluster, leader, 'earlier');
    world.watch(undefined);
    if (await commit(cluster, leader, 'later')) cluster.reached(SITUATION);

    // A running leader could repair the damage.
    world.pause(leader);
    for (const deliver of oldRequests.toReversed()) deliver();
    await cluster.sleep(SETTLE_MS);
    await electBy(cluster, follower, absent);
    await cluster.agree('last');
  },
});
