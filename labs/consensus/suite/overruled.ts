import type { Cluster } from '@lockstep/lab-raft/cluster';
import { labrpc } from '@lockstep/test-harness/faults';
import { defineTest } from '@lockstep/test-harness/suite';

/** The fault depends on the next leader. */
const ROUNDS = 6;
/** After so long without a majority a leader has given up, and is quick to lead again. */
const GIVEN_UP_MS = 2000;

/** Which of two commands was committed at an index, when the next leader finds both. */
export const overruled = defineTest<Cluster>({
  id: 'overruled',
  title: 'Commands that others have overruled',
  about:
    'A leader that is cut off takes two commands, and the others commit two in their place. Then their leader dies, ' +
    'and the first one returns: one server has the old commands, and one the new. Whoever leads next has to keep ' +
    'those that were committed, and both of them. Six times, for it may be either server.',
  points: 1,
  servers: 3,
  network: () => labrpc({ longDelays: true }),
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
