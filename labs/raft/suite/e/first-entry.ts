import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { ELECTION_MS } from '../../src/numbers.ts';
import { reliable } from '../shared/networks.ts';
import { WRITTEN_MS } from '../shared/timing.ts';

export const firstEntry = defineTest<Cluster>({
  id: 'raft/E/first-entry',
  title: "An entry on disk isn't necessarily committed",
  about:
    'A disconnected leader accepts the very first command and restarts, still disconnected. The entry is ' +
    'in its log but was never committed, so it must not be applied. The other servers commit a different ' +
    'command at the same index (Raft §5.3, Figure 2: commitIndex is volatile).',
  points: 0.5,
  servers: 3,
  network: reliable,
  situations: { 'a server restarted with an entry that no other server had': 'always' },
  avoidable: true,
  async run(cluster) {
    const leader = await cluster.checkOneLeader();
    cluster.disconnect(leader);
    const started = await cluster.start(leader, 'alone');
    await cluster.sleep(WRITTEN_MS);
    cluster.crash(leader);
    cluster.world.restart(leader);
    await cluster.sleep(ELECTION_MS);
    if (started !== undefined) cluster.checkNotCommitted(started.index);
    if (started !== undefined) cluster.reached('a server restarted with an entry that no other server had');
    await cluster.agree('the others', 2, { retry: true });
    cluster.connect(leader);
    await cluster.agree('last', cluster.size, { retry: true });
  },
});
