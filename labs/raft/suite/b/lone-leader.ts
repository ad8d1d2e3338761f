import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { ATTEMPT_MS } from '../shared/limits.ts';
import { reliable } from '../shared/networks.ts';

const COMMANDS = 3;
const SITUATION = 'a single server applied several commands';

export const loneLeader = defineTest<Cluster>({
  id: 'raft/B/lone-leader',
  title: 'One server applies its log',
  about:
    'A single server is a majority, so it commits without any messages. It gets three commands in a row, ' +
    'and another later. It must apply them in order, one at a time. The service is slow, and changes each ' +
    'command after it has called start (Raft §5.3).',
  points: 0,
  servers: 1,
  network: reliable,
  settings: { applyMs: 10, changesData: true, leaderMustAccept: true },
  situations: { [SITUATION]: 'always' },
  async run(cluster) {
    // Most designs have no leader yet, and must reject this command.
    await cluster.sleep(50);
    let last = (await cluster.start(cluster.at(0), 'early'))?.index ?? 0;
    const leader = await cluster.checkOneLeader();
    for (let i = 1; i <= COMMANDS; i++) {
      const started = await cluster.start(leader, `${i}`);
      if (started !== undefined) cluster.checkNextIndex(started, ++last);
    }
    await cluster.untilApplied(leader, last, { withinMs: ATTEMPT_MS });
    // The apply loop has ended by then, and must start again.
    await cluster.sleep(50);
    await cluster.agree('later', 1, { retry: false });
    cluster.reached(SITUATION);
  },
});
