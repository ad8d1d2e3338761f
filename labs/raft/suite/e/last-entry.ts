import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { CATCH_UP_MS } from '../shared/limits.ts';
import { reliable } from '../shared/networks.ts';
import { AWAY_MS } from '../shared/timing.ts';

export const lastEntry = defineTest<Cluster>({
  id: 'raft/E/last-entry',
  title: 'A follower misses only the last entry',
  about:
    'A follower is disconnected for 40 ms, and misses one command. No further commands follow. The ' +
    "leader must notice that the entry didn't arrive and keep resending it (Raft §5.3: the leader " +
    'retries AppendEntries indefinitely).',
  points: 1,
  servers: 3,
  network: reliable,
  situations: { 'a follower missed the last entry, and its leader went on leading': 'always' },
  avoidable: true,
  async run(cluster) {
    const { world } = cluster;
    await cluster.agree('first', cluster.size, { retry: true });
    for (let round = 0; round < 5; round++) {
      const leader = await cluster.checkOneLeader();
      const term = cluster.termOf(leader);
      const follower = cluster.after(leader, 1 + (round % 2));
      cluster.disconnect(follower);
      const started = await cluster.start(leader, `missed ${round}`);
      await cluster.sleep(AWAY_MS);
      cluster.connect(follower);
      const index = started?.index ?? 0;
      const isMissing = world.driver(follower)?.appliedAt(index) === undefined;
      for (const node of cluster.servers) await cluster.untilApplied(node, index, { withinMs: CATCH_UP_MS });
      if (isMissing && cluster.termOf(leader) === term)
        cluster.reached('a follower missed the last entry, and its leader went on leading');
    }
  },
});
