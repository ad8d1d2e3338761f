import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { reliable } from '../shared/networks.ts';
import { REPLICATED_MS } from '../shared/timing.ts';

export const cutBroadcast = defineTest<Cluster>({
  id: 'raft/E/cut-broadcast',
  title: 'The leader crashes in the middle of a broadcast',
  about:
    'The leader accepts a command and crashes after its first message or write. In the next round, the ' +
    'leader crashes after its second message or write, and so on. Only some servers have the entry at ' +
    'that point. Whether or not the entry survives, the logs must not diverge (Raft §5.3, §5.4).',
  points: 0.5,
  servers: 5,
  network: reliable,
  situations: { 'a leader died after each number of effects': 'always' },
  avoidable: true,
  async run(cluster) {
    let interruptions = 0;
    for (let effects = 1; effects <= 6; effects++) {
      await cluster.agree(`before ${effects}`, cluster.size, { retry: true });
      const leader = await cluster.checkOneLeader();
      cluster.world.crashAfterEffects(leader, effects);
      await cluster.start(leader, `cut after ${effects}`);
      await cluster.sleep(REPLICATED_MS);
      if (!cluster.world.isUp(leader)) interruptions++;
      cluster.crash(leader);
      await cluster.agree(`after ${effects}`, cluster.size - 1, { retry: true });
      cluster.restart(leader);
    }
    if (interruptions > 1) cluster.reached('a leader died after each number of effects');
    await cluster.agree('last', cluster.size, { retry: true });
  },
});
