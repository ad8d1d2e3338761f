import type { Cluster } from '@lockstep/lab-raft/cluster';
import { defineTest } from '@lockstep/test-harness/suite';
import { reliable } from '../shared/networks.ts';

/** We run several rounds, because whether a bug shows up depends on which server becomes the next leader. */
const ROUNDS = 6;
/** After this long without a majority, a leader has stepped down and will soon start a new election. */
const GIVEN_UP_MS = 2000;

/** The next leader finds two commands at one index, and has to pick the committed one. */
export const overruled = defineTest<Cluster>({
  id: 'overruled',
  title: 'The next leader finds conflicting commands',
  about:
    'A disconnected leader accepts two commands, while the others commit two different ones at the same ' +
    'indexes. Then the new leader crashes and the old one returns. The next leader must keep both ' +
    'committed commands. The test runs six rounds, because either server may win.',
  points: 1,
  servers: 3,
  network: reliable,
  situations: { 'two servers had different commands at the same indexes': 'always' },
  avoidable: true,
  async run(cluster) {
    for (let round = 0; round < ROUNDS; round++) {
      await cluster.agree(`before ${round}`, cluster.size, { retry: true });
      const first = await cluster.checkOneLeader();
      cluster.disconnect(first);
      const lost = [
        await cluster.start(first, `lost ${round}`),
        await cluster.start(first, `lost, too ${round}`),
      ];
      const index = await cluster.agree(`kept ${round}`, cluster.size - 1, { retry: true });
      await cluster.agree(`kept, too ${round}`, cluster.size - 1, { retry: true });
      const second = await cluster.checkOneLeader();
      if (round % 2 === 1) await cluster.sleep(GIVEN_UP_MS);
      cluster.crash(second);
      cluster.connect(first);
      if (lost.some((start) => start?.index === index))
        cluster.reached('two servers had different commands at the same indexes');
      await cluster.agree(`after ${round}`, cluster.size - 1, { retry: true });
      cluster.restart(second);
    }
    await cluster.agree('last', cluster.size, { retry: true });
  },
});
