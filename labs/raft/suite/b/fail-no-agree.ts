import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { ELECTION_MS } from '../../src/numbers.ts';
import { commandRejected } from '../../src/timeouts.ts';
import { say } from '../../src/words.ts';
import { reliable } from '../shared/networks.ts';

export const failNoAgree = defineTest<Cluster>({
  id: 'raft/B/fail-no-agree',
  title: 'No agreement without a majority',
  about:
    'Three of four followers are disconnected, so the leader must not commit the command that it ' +
    'accepts. After the followers reconnect, the cluster may keep or discard that command, and must ' +
    'commit the next one. All five servers must then agree again (Raft §5.3).',
  points: 2,
  servers: 5,
  course: ['TestFailNoAgree2B', 'TestFailNoAgree3B'],
  network: reliable,
  situations: { 'a leader in a minority took a command': 'always' },
  async run(cluster) {
    const first = await cluster.agree('10', cluster.size, { retry: false });
    const leader = await cluster.checkOneLeader();
    const followers = [1, 2, 3].map((steps) => cluster.after(leader, steps));
    cluster.disconnect(...followers);
    const stuck = await cluster.start(leader, '20');
    if (stuck === undefined) {
      return cluster.world.fail(commandRejected(cluster, leader, say('rejected when cut off', {})));
    }
    cluster.checkNextIndex(stuck, first + 1);
    cluster.reached('a leader in a minority took a command');
    await cluster.sleep(2 * ELECTION_MS);
    cluster.checkNotCommitted(stuck.index);

    // If one of the three becomes leader, it lacks the uncommitted entry and overwrites it.
    cluster.connect(...followers);
    const next = await cluster.startAtLeader('30');
    cluster.checkNextIndex(next, stuck.index, stuck.index + 1);
    await cluster.agree('1000', cluster.size, { retry: true });
  },
});
