import { compose, duplication, labrpc } from '@lockstep/test-harness/faults';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { drawRounds, snapshotRounds } from '../../src/snapshot-rounds.ts';

export const lateSnapshots = defineTest<Cluster, ReturnType<typeof drawRounds>>({
  id: 'raft/E/late-snapshots',
  title: 'Duplicated and late snapshots',
  about:
    'Disconnected servers fall behind and receive snapshots. The network delivers half of all messages ' +
    'again, up to three seconds later. An old snapshot must not roll the service back. A repeated ' +
    'snapshot must change nothing, whether it comes from the leader or from the service (Raft §7, Figure ' +
    '13).',
  points: 0.5,
  servers: 3,
  network: () => compose(labrpc({ longDelays: true }), duplication(0.5, 3000)),
  settings: { snapshots: true, repeatsSnapshots: true },
  situations: {
    'every server has taken snapshots': 'always',
    'a server that had fallen behind was sent a snapshot': 'always',
  },
  plan: (draw) => drawRounds(draw),
  async run(cluster, rounds) {
    await snapshotRounds(cluster, rounds.slice(-12), 'disconnect');
  },
});
