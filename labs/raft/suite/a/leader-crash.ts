import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { say } from '../../src/words.ts';
import { MAX_TIMEOUT_MS } from '../shared/limits.ts';
import { reliable } from '../shared/networks.ts';

export const leaderCrash = defineTest<Cluster>({
  id: 'raft/A/leader-crash',
  title: 'The followers notice that the leader is gone',
  about:
    'The leader runs for two seconds and then crashes. Its heartbeats stop, so a follower must time out ' +
    'and win a new election. It must then stay the leader, although one peer never replies (Raft §5.2).',
  points: 1,
  servers: 3,
  network: reliable,
  situations: { 'a leader crashed and was replaced': 'always' },
  async run(cluster) {
    await cluster.checkOneLeader();
    // By then, every timer that was set on boot has fired or been reset.
    await cluster.sleep(MAX_TIMEOUT_MS);
    cluster.crash(await cluster.checkOneLeader());
    await cluster.checkOneLeader();
    cluster.reached('a leader crashed and was replaced');
    // An election that was under way can still replace the first winner.
    await cluster.sleep(MAX_TIMEOUT_MS);
    const term = cluster.termOf(await cluster.checkOneLeader());
    await cluster.sleep(2 * MAX_TIMEOUT_MS);
    cluster.checkTermLasts(term, say('majority stayed', {}));
  },
});
