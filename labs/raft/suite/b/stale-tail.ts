import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { STAGED } from '../shared/staging.ts';
import { electBy, firstLeader } from '../shared/chosen-leaders.ts';

const SITUATION = 'a server returned with a longer log than its new leader';

export const staleTail = defineTest<Cluster>({
  ...STAGED,
  id: 'raft/B/stale-tail',
  title: 'A repaired log was longer than the new one',
  about:
    'A disconnected leader accepts three commands, while the others commit only one. The old leader ' +
    'returns, gets that command, and leads again. When it replaced its first command, it had to delete ' +
    'the other two as well (Raft §5.3; Figure 2, AppendEntries rule 3).',
  points: 0,
  servers: 3,
  situations: { [SITUATION]: 'always' },
  async run(cluster) {
    const old = await firstLeader(cluster);
    const [successor, voter] = [cluster.after(old, 1), cluster.after(old, 2)];
    cluster.disconnect(old);
    await cluster.start(old, 'replaced');
    await cluster.start(old, 'stale 1');
    const tail = await cluster.start(old, 'stale 2');
    await electBy(cluster, successor, voter);
    const index = await cluster.agree('kept');

    cluster.connect(old);
    await cluster.untilApplied(old, index);
    if (tail !== undefined && tail.index > index) cluster.reached(SITUATION);
    await electBy(cluster, old, voter);
    await cluster.agree('last');
  },
});
