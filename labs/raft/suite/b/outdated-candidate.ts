import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { ELECTION_MS } from '../../src/numbers.ts';
import { reliable } from '../shared/networks.ts';

/** The outdated server's clock runs this many times faster than the others. */
const HASTE = 4;
const LOOKS = 2;

export const outdatedCandidate = defineTest<Cluster>({
  id: 'raft/B/outdated-candidate',
  title: 'An outdated candidate must not block elections',
  about:
    'A server with an outdated log can send but not receive, and it times out four times as often as the ' +
    'others. Each time, its higher term forces the leader to step down, and the others must elect a new ' +
    'leader. Reset the election timer when you grant a vote, not when you reject one (Raft §5.2, §5.4.1; ' +
    'Figure 2, followers).',
  points: 1,
  servers: 5,
  network: reliable,
  situations: { 'leaders were elected while an outdated server asked for votes': 'always' },
  avoidable: true,
  async run(cluster) {
    const { world, network } = cluster;
    await cluster.agree('101', cluster.size, { retry: true });
    const outdated = cluster.after(await cluster.checkOneLeader(), 1);
    cluster.disconnect(outdated);
    world.bendClock(outdated, { rate: HASTE });
    await cluster.agree('102', cluster.size - 1, { retry: true });
    for (const other of cluster.servers) if (other !== outdated) network.block(other, outdated);
    cluster.connect(outdated);
    const callsBefore = world.counters(outdated).calls;
    for (let look = 0; look < LOOKS; look++) {
      await cluster.sleep(ELECTION_MS);
      await cluster.waitForLeader();
    }
    if (world.counters(outdated).calls > callsBefore)
      cluster.reached('leaders were elected while an outdated server asked for votes');
    world.bendClock(outdated, { rate: 1 });
    network.heal();
    await cluster.agree('103', cluster.size, { retry: true });
  },
});
